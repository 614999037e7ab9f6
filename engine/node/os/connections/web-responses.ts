// The response headers and error pages of web servers. Any other program responds like Go's net/http. Not modeled:
// headers that a configuration adds.
// Source: curl against nginx 1.22.1, httpd 2.4.68 and busybox httpd 1.35 of Debian 12; for Go,
// test/parity/data/kube-proxy, healthz.txt.
import { dateText } from "../../../foundations/formats/date-text.ts";
import { byteLength } from "../../../api/names.ts";
import type { Millis } from "../../../foundations/kernel/process.ts";
import type { Answer, Exchange } from "../../../network/stack/exchange.ts";
import { HTTP_REASON_PHRASES } from "../../../network/stack/http-messages.ts";
import type { Disk, File } from "../files/file-system.ts";
import { siteResponseFor, siteFor } from "../../applications/nginx/respond.ts";
import { servedFile } from "../processes/served-files.ts";
import type { ServerProgram, WebServer } from "../processes/task.ts";

type HttpResponse = Extract<Answer, { readonly kind: "http" }>;
type HttpExchange = Extract<Exchange, { readonly kind: "http" }>;

export interface WebServerContext {
  readonly program: ServerProgram;
  readonly disk: Disk;
  readonly now: Millis;
  readonly epochMillis: number;
}

/** Adds the server's error page and headers to a response, and removes the body for HEAD. */
export function completeResponse(
  answer: HttpResponse,
  exchange: HttpExchange,
  context: WebServerContext,
): HttpResponse {
  const { software, version = "" } = context.program;
  const page =
    answer.body === undefined && software !== undefined ? ERROR_PAGES[software](answer.status, version) : undefined;
  // BusyBox's httpd closes every connection after one response.
  const isBusyBox = context.program.name === "httpd" && software !== "apache";
  const closing = isBusyBox && exchange.connection !== undefined ? ({ closes: true } as const) : {};
  const { head, ...response } = { ...answer, ...(page === undefined ? {} : { body: page }), ...closing };
  const withHead =
    exchange.showsHead === true ? { ...response, head: head ?? headOf(response, exchange, context) } : response;
  if (exchange.method !== "HEAD") return withHead;
  const { body: _, ...rest } = withHead;
  return rest;
}

/** Source: kubernetes v1.36 pkg/proxy/healthcheck/service_health.go, hcHandler. */
export function withHealthCheckHead(answer: Answer, exchange: Exchange, dateMillis: number): Answer {
  if (answer.kind !== "http" || answer.body === undefined || !("showsHead" in exchange)) return answer;
  const { localEndpoints } = JSON.parse(answer.body) as { readonly localEndpoints: number };
  const head = [
    `HTTP/1.1 ${answer.status} ${reasonPhrase(answer.status)}`,
    "Content-Type: application/json",
    "X-Content-Type-Options: nosniff",
    `X-Load-Balancing-Endpoint-Weight: ${localEndpoints}`,
    `Date: ${httpDate(dateMillis)}`,
    `Content-Length: ${byteLength(answer.body)}`,
  ];
  return { ...answer, head };
}

function reasonPhrase(status: number, software?: WebServer): string {
  if (status === 504 && software === "nginx") return "Gateway Time-out";
  return status === 405 && software === "nginx" ? "Not Allowed" : (HTTP_REASON_PHRASES[status] ?? "");
}

const ERROR_PAGES: Readonly<Record<WebServer, (status: number, version: string) => string | undefined>> = {
  nginx: (status, version) => {
    if (status < 300) return undefined;
    const title = `${status} ${status === 401 ? "Authorization Required" : reasonPhrase(status, "nginx")}`;
    return [
      "<html>",
      `<head><title>${title}</title></head>`,
      "<body>",
      `<center><h1>${title}</h1></center>`,
      `<hr><center>nginx/${version}</center>`,
      "</body>",
      "</html>",
      "",
    ].join("\r\n");
  },
  apache: (status) =>
    status === 404
      ? '<!DOCTYPE HTML PUBLIC "-//W3C//DTD HTML 4.01//EN" "http://www.w3.org/TR/html4/strict.dtd">\n<html><head>\n<title>404 Not Found</title>\n</head><body>\n<h1>Not Found</h1>\n<p>The requested URL was not found on this server.</p>\n</body></html>\n'
      : undefined,
  busybox: (status) =>
    status === 404
      ? "<HTML><HEAD><TITLE>404 Not Found</TITLE></HEAD>\n<BODY><H1>404 Not Found</H1>\nThe requested URL was not found\n</BODY></HTML>\n"
      : undefined,
};

interface HeaderValues {
  readonly date: string;
  readonly type: string;
  readonly length: number;
  readonly version: string;
  readonly connection: string;
  readonly location: readonly string[];
  /** Set if a file is served. `seconds` and `micros` are its modification time in hexadecimal, for the ETag. */
  readonly file: { readonly modified: string; readonly seconds: string; readonly micros: string } | undefined;
}

function headOf(
  { status, body = "", location }: HttpResponse,
  exchange: HttpExchange,
  context: WebServerContext,
): readonly string[] {
  const { program, disk, now, epochMillis } = context;
  const { software, documentRoot, sites, version = "" } = program;
  const path = exchange.path.split("?")[0];
  const site = siteFor(sites, exchange);
  const { served: configured, realm } = site === undefined ? {} : siteResponseFor(site, disk, path, exchange);
  const served = documentRoot === undefined ? configured : servedFile(disk, documentRoot, path);
  const isFile = status === 200 && served !== undefined;
  const values: HeaderValues = {
    date: httpDate(epochMillis + now),
    type: isFile
      ? contentTypeOf(served.path)
      : defaultContentType({ software, isText: site !== undefined && status === 200 }),
    length: byteLength(body),
    version,
    connection: exchange.headers?.["connection"] ?? "keep-alive",
    location: location === undefined ? [] : [`Location: ${location}`],
    file: isFile ? datesOf(served.file, epochMillis) : undefined,
  };
  const headers = software === undefined ? goHeaders(values) : HEADERS[software](values);
  return [`HTTP/1.1 ${status} ${reasonPhrase(status, software)}`, ...headers, ...challengeFor(realm)];
}

function challengeFor(realm: string | undefined): readonly string[] {
  return realm === undefined ? [] : [`WWW-Authenticate: Basic realm="${realm}"`];
}

/** Source: `default_type` of docker-library/nginx; net/http of Go. */
function defaultContentType({
  software,
  isText,
}: {
  readonly software: WebServer | undefined;
  readonly isText: boolean;
}): string {
  if (software === undefined) return "text/plain; charset=utf-8";
  return isText ? "application/octet-stream" : "text/html";
}

function goHeaders({ location, type, length, date }: HeaderValues): readonly string[] {
  return [
    ...location,
    ...(length === 0 ? [] : [`Content-Type: ${type}`]),
    `Date: ${date}`,
    `Content-Length: ${length}`,
  ];
}

const HEADERS: Readonly<Record<WebServer, (values: HeaderValues) => readonly string[]>> = {
  nginx: ({ version, date, type, length, location, connection, file }) => [
    `Server: nginx/${version}`,
    `Date: ${date}`,
    `Content-Type: ${type}`,
    `Content-Length: ${length}`,
    ...location,
    ...(file === undefined ? [] : [`Last-Modified: ${file.modified}`]),
    `Connection: ${connection}`,
    ...(file === undefined ? [] : [`ETag: "${file.seconds}-${length.toString(16)}"`, "Accept-Ranges: bytes"]),
  ],
  apache: ({ version, date, type, length, location, file }) => [
    `Date: ${date}`,
    `Server: Apache/${version} (Unix)`,
    ...location,
    ...(file === undefined
      ? [`Content-Length: ${length}`, `Content-Type: ${type}; charset=iso-8859-1`]
      : [
          `Last-Modified: ${file.modified}`,
          `ETag: "${length.toString(16)}-${file.micros}"`,
          "Accept-Ranges: bytes",
          `Content-Length: ${length}`,
          `Content-Type: ${type}`,
        ]),
  ],
  busybox: ({ date, type, length, file }) => [
    `Date: ${date}`,
    "Connection: close",
    `Content-type: ${type}`,
    ...(file === undefined
      ? []
      : [
          "Accept-Ranges: bytes",
          `Last-Modified: ${file.modified}`,
          `ETag: "${file.seconds}-${length.toString(16)}"`,
          `Content-Length: ${length}`,
        ]),
  ],
};

function datesOf({ modifiedAt }: File, epochMillis: number): NonNullable<HeaderValues["file"]> {
  const seconds = Math.trunc((epochMillis + modifiedAt) / 1000);
  return {
    modified: httpDate(seconds * 1000),
    seconds: seconds.toString(16),
    micros: ((epochMillis + modifiedAt) * 1000).toString(16),
  };
}

/** Source: RFC 9110, 5.6.7. */
function httpDate(millis: number): string {
  return dateText("%a, %d %b %Y %T GMT", millis);
}

/** Source: conf/mime.types of nginx. */
const MIME_TYPES: Readonly<Record<string, string>> = {
  html: "text/html",
  css: "text/css",
  js: "application/javascript",
  json: "application/json",
  txt: "text/plain",
  xml: "text/xml",
  svg: "image/svg+xml",
  png: "image/png",
};

function contentTypeOf(path: string): string {
  return MIME_TYPES[path.slice(path.lastIndexOf(".") + 1)] ?? "application/octet-stream";
}
