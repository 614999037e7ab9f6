import { randomUUID } from "node:crypto";
import type { IncomingMessage, ServerResponse } from "node:http";
import { TLSSocket } from "node:tls";
import { gzipSync } from "node:zlib";
import { ADMIN, type ApiResponse, type FromServer, type Identity, isAlwaysIndented, printYaml } from "@workbook/engine";
import { withDescriptions } from "./descriptions.ts";
import { apiRequestOf, BodyTooLarge, readBody } from "./http-request.ts";
import { encodeSwagger } from "./protobuf/openapi-v2.ts";
import { jsonLine } from "./json-line.ts";
import { isLocalRequest } from "./loopback.ts";
import type { PacedWorld } from "./paced-world.ts";

/** Answers above this size are compressed. Source: k8s.io/apiserver responsewriters, defaultGzipThresholdBytes. */
const GZIP_BYTES_MIN = 128 * 1024;

/** The content type in which kubectl requests the OpenAPI v2 document. */
const OPENAPI_V2_PROTOBUF = "application/com.github.proto-openapi.spec.v2.v1.0+protobuf";

const ONE_WRITE_BYTES_MAX = 32 * 1024;

/** How far a client may fall behind a watch or a log. */
const UNREAD_BYTES_MAX = 32 * 1024 * 1024;

/** Passes an HTTP request to the simulated API server, and writes its response. */
export async function handleHttpRequest(
  paced: PacedWorld,
  message: IncomingMessage,
  reply: ServerResponse,
): Promise<void> {
  if (!isLocalRequest(message)) {
    reply
      .writeHead(403, { "content-type": "text/plain", ...connectionCloseHeader(message) })
      .end("Forbidden: loopback only\n");
    return;
  }
  let body: Buffer;
  try {
    body = await readBody(message);
  } catch (error) {
    if (!(error instanceof BodyTooLarge)) throw error;
    reply.writeHead(413, { "content-type": "text/plain", ...connectionCloseHeader(message) }).end(error.message);
    return;
  }
  if (hasInvalidCertificate(message)) {
    reply.writeHead(401, { "content-type": "application/json" }).end(jsonLine(UNAUTHORIZED));
    return;
  }
  const request = apiRequestOf(message, body);
  const writer = new ResponseWriter(paced, message, reply);
  writer.exchange = paced.open(request, identityOf(message), (update) => {
    try {
      const isResponse = update.kind === "response";
      writer.receive(isResponse ? { ...update, response: withDescriptions(request, update.response) } : update);
    } catch (error) {
      failReply(reply, error);
    }
  });
  await paced.answerTogether();
  if (paced.failure !== undefined && !reply.headersSent)
    failReply(reply, `the engine stopped: ${paced.failure.message}`);
}

/** HTTP/2 has no `Connection` header. */
function connectionCloseHeader({ httpVersionMajor }: IncomingMessage): Readonly<Record<string, string>> {
  return httpVersionMajor === 1 ? { connection: "close" } : {};
}

/**
 * Authenticates a request. Over TLS, the identity comes from the client certificate. Plain HTTP acts as the
 * administrator, as behind `kubectl proxy`.
 * Null leaves it to the API server, which checks bearer tokens. Source: kubernetes v1.36 authentication/request/x509:
 * common name and organizations.
 */
export function identityOf({ headers, socket }: IncomingMessage): Identity | null {
  if (!(socket instanceof TLSSocket)) return headers.authorization === undefined ? ADMIN.identity : null;
  const { subject } = socket.getPeerCertificate();
  if (!socket.authorized || subject === undefined) return null;
  return { user: String(subject.CN), groups: [subject.O ?? [], "system:authenticated"].flat() };
}

/** Whether the client presented a certificate that is expired or not from the cluster's CA. */
function hasInvalidCertificate({ socket }: IncomingMessage): boolean {
  return socket instanceof TLSSocket && !socket.authorized && socket.getPeerCertificate().subject !== undefined;
}

/** Source: apiserver/pkg/endpoints/filters/authentication.go failedAuthentication. */
const UNAUTHORIZED = {
  kind: "Status",
  apiVersion: "v1",
  metadata: {},
  status: "Failure",
  message: "Unauthorized",
  reason: "Unauthorized",
  code: 401,
};

/** One exchange: the response head, then, for a watch or a log that is followed, one chunk for each thing that happens. */
class ResponseWriter {
  exchange = 0;
  #unreadMax: number | undefined;
  readonly #message: IncomingMessage;
  readonly #reply: ServerResponse;

  constructor(paced: PacedWorld, message: IncomingMessage, reply: ServerResponse) {
    this.#message = message;
    this.#reply = reply;
    reply.on("close", () => paced.hangUp(this.exchange));
  }

  receive(update: FromServer): void {
    switch (update.kind) {
      case "response":
        return this.#respond(update.response);
      case "events":
        return this.#stream(update.events.map((event) => jsonLine(event)));
      case "stream":
        return this.#stream([update.text]);
      case "closed":
        this.#reply.end();
    }
  }

  /** Disconnects a client that has stopped reading, as the API server does. The first batch, which can be a whole collection, does not count. */
  #stream(chunks: readonly (string | Buffer)[]): void {
    if (this.#reply.writableLength > (this.#unreadMax ?? Number.POSITIVE_INFINITY)) {
      this.#reply.destroy();
      return;
    }
    for (const chunk of chunks) this.#reply.write(chunk);
    this.#unreadMax ??= this.#reply.writableLength + UNREAD_BYTES_MAX;
  }

  #respond(response: ApiResponse): void {
    const headers = headersOf(response);
    if (response.body === undefined && response.code === 200) {
      const chunked = this.#message.httpVersionMajor === 1 ? { "transfer-encoding": "chunked" } : {};
      this.#reply.writeHead(200, { ...headers, ...chunked });
      this.#reply.flushHeaders();
      return;
    }
    const { body = "" } = response;
    if (typeof body !== "string" && headers["content-type"] === OPENAPI_V2_PROTOBUF)
      return this.#send(response.code, headers, encodeSwagger(body as Readonly<Record<string, unknown>>));
    if (typeof body !== "string" && wantsYaml(this.#message.headers.accept)) {
      const yaml = printYaml(JSON.parse(jsonLine(body).toString()));
      return this.#send(response.code, { ...headers, "content-type": "application/yaml" }, yaml);
    }
    this.#send(response.code, headers, typeof body === "string" ? body : this.#print(body));
  }

  /** Browsers and curl get indented JSON. Source: apiserver/pkg/endpoints/handlers/negotiation isPrettyPrint. */
  #print(body: unknown): string | Buffer {
    const { headers, url = "" } = this.#message;
    const prettyParameter = /[?&]pretty=([^&]*)/.exec(url)?.[1];
    const isForPeople = /^(?:curl|Wget|Mozilla\/5\.0)/.test(headers["user-agent"] ?? "");
    const isPretty =
      isAlwaysIndented(url) ||
      (prettyParameter === undefined ? isForPeople : prettyParameter !== "0" && prettyParameter !== "false");
    const line = jsonLine(body);
    return isPretty ? JSON.stringify(JSON.parse(line.toString()), undefined, 2) : line;
  }

  #send(code: number, headers: Record<string, string | string[]>, body: string | Buffer): void {
    const length = Buffer.byteLength(body);
    if (length > ONE_WRITE_BYTES_MAX || this.#message.method === "HEAD")
      return this.#sendLong(code, headers, typeof body === "string" ? Buffer.from(body) : body);
    this.#reply.writeHead(code, { ...headers, "content-length": length });
    // A short string is sent in one write with the headers. Latin-1 is the fastest encoding when each character is one
    // byte.
    const isAscii = typeof body === "string" && length === body.length;
    this.#reply.end(isAscii ? body : Buffer.from(body).toString("latin1"), "latin1");
  }

  #sendLong(code: number, headers: Record<string, string | string[]>, body: Buffer): void {
    const accepts = this.#message.headers["accept-encoding"] ?? "";
    const isCompressed = body.length >= GZIP_BYTES_MIN && accepts.includes("gzip");
    const payload = isCompressed ? gzipSync(body, { level: 4 }) : body;
    const encoding = isCompressed ? { "content-encoding": "gzip", vary: "Accept-Encoding" } : {};
    this.#reply.writeHead(code, { ...headers, ...encoding, "content-length": payload.length });
    this.#reply.end(this.#message.method === "HEAD" ? undefined : payload);
  }
}

/** Whether YAML is the first type that the client takes. */
function wantsYaml(accept = ""): boolean {
  return /^\s*application\/yaml\b/.test(accept);
}

/** Several warnings are several headers. */
export function headersOf(response: ApiResponse): Record<string, string | string[]> {
  const isText = typeof response.body === "string";
  const headers: Record<string, string | string[]> = {
    "audit-id": randomUUID(),
    "cache-control": "no-cache, private",
    "content-type": isText ? "text/plain" : "application/json",
  };
  for (const [name, value] of Object.entries(response.headers ?? {})) {
    // Go sends a header as UTF-8, and Node.js takes one character for each byte.
    const bytes = Buffer.from(value).toString("latin1");
    headers[name] = name === "warning" ? bytes.split("\n") : bytes;
  }
  return headers;
}

/** Answers with an error, or breaks off a response that has begun. */
export function failReply(reply: ServerResponse, cause: unknown): void {
  if (reply.headersSent) reply.destroy();
  else
    reply.writeHead(500, { "content-type": "text/plain; charset=utf-8" }).end(`${String(cause)}
`);
}
