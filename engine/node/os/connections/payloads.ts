// The data of a request and its response, for the packets that carry them.
import { byteLength } from "../../../api/names.ts";
import type { Answer, Exchange } from "../../../network/stack/exchange.ts";
import { HTTP_REASON_PHRASES } from "../../../network/stack/http-messages.ts";
import type { Payload } from "../../../network/stack/tcp.ts";
import type { DataTransfer, Sockets } from "./connection.ts";

/** The assumed size of response headers that were not generated: about what nginx sends. */
const HEAD_BYTES = 238;

/** tcpdump decodes HTTP on these ports. Source: tcpdump 4.99, print-tcp.c. */
const HTTP_PORTS: readonly number[] = [80, 8080];

type HttpExchange = Extract<Exchange, { readonly kind: "http" }>;
type HttpAnswer = Extract<Answer, { readonly kind: "http" }>;

const NO_DATA: Payload = { bytes: 0 };

/** Only packets that may be captured carry their text. */
export function payloadsOf(
  exchange: Exchange,
  answer: Answer,
  { isCaptured = false }: Sockets,
): Pick<DataTransfer, "request" | "response"> {
  if (exchange.kind === "grpc") return { request: NO_DATA, response: NO_DATA };
  if (exchange.kind === "tcp") {
    const { body: text = "" } = exchange;
    return { request: { bytes: text.length, ...(isCaptured && { text }) }, response: NO_DATA };
  }
  const isPlain = exchange.isTls !== true;
  const visible = ({ bytes, summary, text }: Payload): Payload => ({
    bytes,
    ...(isPlain && HTTP_PORTS.includes(exchange.port) && summary !== undefined && { summary }),
    ...(isPlain && isCaptured && text !== undefined && { text }),
  });
  return {
    request: visible(requestOf(exchange)),
    response: answer.kind === "http" ? visible(responseOf(answer, isCaptured ? answer.head : undefined)) : NO_DATA,
  };
}

function requestOf({ method = "GET", path, host = "", headers = {}, body = "" }: HttpExchange): Payload {
  const fields = Object.entries({ host, ...headers, ...(body !== "" && { "content-length": byteLength(body) }) });
  const lines = fields.map(([name, value]) => `${name.replaceAll(/\b[a-z]/g, (it) => it.toUpperCase())}: ${value}`);
  return messageOf([`${method} ${path} HTTP/1.1`, ...lines], body);
}

function responseOf({ status, body = "", bodyBytes }: HttpAnswer, head: HttpAnswer["head"]): Payload {
  if (head !== undefined && bodyBytes === undefined) return messageOf(head, body);
  const summary = `HTTP: HTTP/1.1 ${status} ${HTTP_REASON_PHRASES[status] ?? ""}`;
  return { bytes: HEAD_BYTES + (bodyBytes ?? body.length), summary };
}

function messageOf(head: readonly string[], body: string): Payload {
  const text = `${head.join("\r\n")}\r\n\r\n${body}`;
  return { bytes: byteLength(text), summary: `HTTP: ${head[0] ?? ""}`, text };
}
