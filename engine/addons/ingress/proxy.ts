// The ingress controller's reverse proxy, which terminates the client's connection and opens another to a Pod. Status
// codes follow Go's net/http/httputil ReverseProxy and the Gateway API (HTTPRouteRule).
// Not modeled: HTTP/2, WebSocket, retries, streamed bodies, keep-alive.
import { dateText } from "../../foundations/formats/date-text.ts";
import { HTTP_TO_HTTPS } from "../../api/plain-http.ts";
import { handshake, type HandshakeResult } from "../../api/x509/handshake.ts";
import type { Lister } from "../../control-plane/controllers/library/cache.ts";
import type { Millis } from "../../foundations/kernel/process.ts";
import type { Answer, Exchange } from "../../network/stack/exchange.ts";
import { HTTP_REASON_PHRASES } from "../../network/stack/http-messages.ts";
import type { IngressRequest } from "./routing.ts";
import { resolveBackend, type BackendServer } from "./backend.ts";
import { certificateFor, defaultCertificate } from "./certificate.ts";
import { routeByIngress } from "./ingress-rules.ts";
import { routeByGateway } from "./route-rules.ts";

export type HttpExchange = Extract<Exchange, { readonly kind: "http" }>;

/** The proxy either ends a request itself, with a response or a failed TLS handshake, or forwards it to a Pod. */
export type ProxyAction =
  | { readonly kind: "answer"; readonly answer: Answer | { readonly kind: "untrusted"; readonly problem?: string } }
  | {
      readonly kind: "forward";
      readonly servers: readonly BackendServer[];
      readonly service: string;
      readonly isTls: boolean;
    };

const TLS_PORT = 443;

export function routeRequest(exchange: HttpExchange, lister: Lister, context: ProxyContext): ProxyAction {
  const isTls = exchange.isTls === true;
  if (isTls !== (exchange.port === TLS_PORT))
    return isTls
      ? { kind: "answer", answer: { kind: "accepted", latencyMillis: 1 } }
      : { kind: "answer", answer: textResponse(400, HTTP_TO_HTTPS, context) };
  const problem = shakeHands(exchange, lister, context.date)?.problem;
  if (problem !== undefined) return { kind: "answer", answer: { kind: "untrusted", problem } };
  if (exchange.tls?.isHandshakeOnly === true) return { kind: "answer", answer: { kind: "accepted", latencyMillis: 1 } };
  const request = toIngressRequest(exchange, context.chance);
  const decision = routeByGateway(request, lister) ?? routeByIngress(request, lister);
  if (decision === undefined) return { kind: "answer", answer: statusResponse(404, context) };
  if (decision.kind === "answer")
    return { kind: "answer", answer: statusResponse(decision.status, context, decision.location) };
  const { servers, isTls: isSecure } = resolveBackend(decision, lister);
  const service = `${decision.namespace}/${decision.name}`;
  if (servers.length === 0) return { kind: "answer", answer: statusResponse(503, context) };
  return { kind: "forward", servers, service, isTls: isSecure };
}

interface ProxyContext {
  /** The date, in milliseconds since 1970. */
  readonly date: Millis;
  /** A random number for choosing among weighted backends. */
  readonly chance: number;
}

/** The handshake uses the URL's host, even if the Host header differs. */
export function shakeHands(exchange: HttpExchange, lister: Lister, date: Millis): HandshakeResult | undefined {
  const { host = "", isTls, port, isWary, trusts, tls } = exchange;
  if (isTls !== true || port !== TLS_PORT || (isWary ?? trusts ?? tls) === undefined) return undefined;
  const withCertificate = (certificate = defaultCertificate()): HandshakeResult | undefined =>
    handshake({ certificate, isHttp2: false }, exchange, date);
  return withCertificate(certificateFor(hostnameOf(host), lister)) ?? withCertificate();
}

function hostnameOf(host: string): string {
  return host.split(":")[0].toLowerCase();
}

function toIngressRequest(
  { path, host = "", headers = {}, method = "GET", isTls = false }: HttpExchange,
  random: number,
): IngressRequest {
  const [pathname, query = ""] = path.split("?");
  return { host: hostnameOf(headers["host"] ?? host), path: pathname, query, method, headers, isTls, chance: random };
}

function statusResponse(status: number, context: ProxyContext, location?: string): Answer {
  return textResponse(
    status,
    location === undefined ? `${HTTP_REASON_PHRASES[status] ?? ""}\n` : "",
    context,
    location,
  );
}

function textResponse(status: number, body: string, { date }: ProxyContext, location?: string): Answer {
  const head = [
    `HTTP/1.1 ${status} ${HTTP_REASON_PHRASES[status] ?? ""}`,
    ...(location === undefined ? [] : [`Location: ${location}`]),
    ...(body === "" ? [] : ["Content-Type: text/plain; charset=utf-8", "X-Content-Type-Options: nosniff"]),
    `Date: ${dateText("%a, %d %b %Y %T GMT", date)}`,
    `Content-Length: ${body.length}`,
  ];
  const answer = { kind: "http", status, latencyMillis: 1, body, head } as const;
  return location === undefined ? answer : { ...answer, location };
}

/** Builds the request for the Pod. Appends the client's address to any X-Forwarded-For header that the client sent. */
export function upstreamRequest(
  exchange: HttpExchange,
  { port }: BackendServer,
  to: { readonly client: string; readonly isTls: boolean },
): HttpExchange {
  const {
    isWary: _wary,
    trusts: _trusts,
    tls: _tls,
    certificate: _certificate,
    key: _key,
    headers = {},
    host = "",
    ...rest
  } = exchange;
  const forwardedFor = headers["x-forwarded-for"];
  const requestHost = headers["host"] ?? host;
  return {
    ...rest,
    port,
    host: requestHost,
    isTls: to.isTls,
    headers: {
      ...headers,
      host: requestHost,
      "x-forwarded-for": forwardedFor === undefined ? to.client : `${forwardedFor}, ${to.client}`,
      "x-forwarded-host": requestHost,
      "x-forwarded-proto": exchange.isTls === true ? "https" : "http",
    },
  };
}

/** Passes on the Pod's response. A timeout becomes 504, and any other failure 502. */
export function clientResponse(answer: Answer, context: ProxyContext): Answer {
  return answer.kind === "http" ? answer : statusResponse(answer.kind === "silent" ? 504 : 502, context);
}
