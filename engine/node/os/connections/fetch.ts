// A program's request: packets open the connection, and the process behind the listener that they reach gives the response.
// Data and FIN are sent as packets too if a capture, an edit or an unusual MTU could tell the difference.
import { hostOf, type Millis } from "../../../foundations/kernel/process.ts";
import type { Answer, Exchange } from "../../../network/stack/exchange.ts";
import { TCP_CONNECT_TIMEOUT_MILLIS, type FetchResponse } from "../../../foundations/posix/web/request.ts";
import type { LoggedRequest } from "../processes/task.ts";
import { awaitReply } from "../../queries.ts";
import type { RuntimeState } from "../../state.ts";
import { respondToRequest } from "./response-at.ts";
import { isBoundElsewhere } from "./bound-addresses.ts";
import { requestApiServer } from "./api-server.ts";
import { type ConnectResult, ON_NODE, type OpenConnection, type ConnectOptions } from "./connection.ts";
import { payloadsOf } from "./payloads.ts";
import { transferData, open, waitForTimeout } from "./sockets.ts";
import { acceptsDefaultCertificate, keyMismatch, requestAfterHandshake } from "./served-tls.ts";
import { API_PORT, ETCD_PORTS, HANDSHAKE_PORTS, SELF_SIGNED_PORTS } from "./well-known.ts";
import type { NetworkAccess } from "./network-state.ts";
import { withHealthCheckHead } from "./web-responses.ts";

export interface Request extends Pick<ConnectOptions, "space" | "crossing" | "ip" | "number" | "isTraced"> {
  readonly visits: LoggedRequest[];
  readonly exchange: Exchange;
  readonly now: Millis;
  readonly timeLimitMillis?: Millis | undefined;
  /** How long the client waits for the response, if `timeLimitMillis` limits only the handshake. */
  readonly responseMillis?: Millis | undefined;
  /** The step's access to the tables. Without it the client is not a program of this node, and keeps its own time. */
  readonly nodeNetwork?: NetworkAccess;
}

export function fetchFrom(state: RuntimeState, request: Request): FetchResponse {
  const { space, ip, exchange, number, isTraced, nodeNetwork, timeLimitMillis = TCP_CONNECT_TIMEOUT_MILLIS } = request;
  const opening = {
    ...(space === undefined ? {} : { space }),
    ...(request.crossing === undefined ? {} : { crossing: request.crossing }),
    ip,
    port: exchange.port,
    number,
    timeLimitMillis,
    isTraced,
    ...datagramOf(exchange),
    ...("isRoutine" in exchange && { isRoutine: true as const }),
  };
  const connection = nodeNetwork?.keptAlive?.[connectionKey(request)] ?? open(state, nodeNetwork, opening);
  const fetched = sendRequest(state, request, opening, connection);
  keepOpen(request, connection, fetched);
  const isServed = fetched.kind === "http" || fetched.kind === "accepted";
  if (nodeNetwork !== undefined && !isTraced)
    nodeNetwork.untraced = {
      destination: ip,
      backend: connection.kind === "opened" ? connection.ip : undefined,
      isServed,
    };
  return fetched;
}

export function connectionKey({ space, exchange }: Pick<Request, "space" | "exchange">): string {
  return `${space} ${exchange.kind === "http" ? exchange.connection : undefined}`;
}

/** Remembers a kept-alive connection for the client's next request, unless either end closes it. */
function keepOpen(request: Request, connection: ConnectResult, fetched: FetchResponse): void {
  const { nodeNetwork, exchange } = request;
  if (nodeNetwork === undefined || exchange.kind !== "http" || exchange.connection === undefined) return;
  const staysOpen = exchange.isLast !== true && fetched.kind === "http" && fetched.closes !== true;
  nodeNetwork.keptAlive = { ...nodeNetwork.keptAlive, [connectionKey(request)]: staysOpen ? connection : undefined };
}

function sendRequest(
  state: RuntimeState,
  request: Request,
  opening: ConnectOptions,
  connection: ConnectResult,
): FetchResponse {
  const { exchange, isTraced, nodeNetwork } = request;
  if (connection.kind === "dropped" && connection.hasWaited !== true && nodeNetwork !== undefined)
    waitForTimeout(state, opening);
  if (connection.kind !== "opened") return { kind: connection.kind };
  const { sockets, port } = connection;
  const head = sockets?.isCaptured === true && exchange.kind === "http" ? ({ showsHead: true } as const) : {};
  const source = clientPortOf(connection, request);
  const answer = respond(state, connection, { ...request, exchange: { ...exchange, port, ...head, ...source } });
  if (sockets?.client.tuple.protocol !== "tcp" || (answer.kind !== "http" && answer.kind !== "accepted")) return answer;
  if (transferData(state, nodeNetwork, { sockets, ...payloadsOf(exchange, answer, sockets), isTraced })) return answer;
  if (nodeNetwork !== undefined) waitForTimeout(state, opening);
  return { kind: "silent" };
}

/** An unobserved connection may reuse the path of an earlier one, and so has no port of its own. */
function clientPortOf(
  { sockets, clientPort }: OpenConnection,
  { exchange, isTraced }: Request,
): { readonly clientPort?: number } {
  return exchange.kind === "http" && (isTraced || sockets !== undefined) ? { clientPort } : {};
}

function datagramOf(exchange: Exchange): Pick<ConnectOptions, "datagram" | "sourcePort"> {
  if (exchange.kind !== "tcp" || exchange.udp === undefined) return {};
  return { ...exchange.udp, datagram: { bytes: exchange.body?.length ?? 0, text: exchange.body ?? "" } };
}

function respond(state: RuntimeState, connection: OpenConnection, request: Request): FetchResponse {
  const { exchange } = request;
  const { responder, client, port } = connection;
  const send = (next: Exchange): FetchResponse => deliver(state, connection, { ...request, exchange: next });
  if (exchange.kind !== "http" || exchange.isTls !== true || responder === undefined || !HANDSHAKE_PORTS.includes(port))
    return send(exchange);
  const mismatch = exchange.key === undefined ? undefined : keyMismatch(exchange);
  if (mismatch !== undefined) return mismatch;
  const { host, ip } = responder;
  const isApiServer = ip === state.settings.network?.apiServer && port === API_PORT;
  const isPlain =
    exchange.tls === undefined &&
    port !== ETCD_PORTS.client &&
    !verifiesSelfSigned(exchange) &&
    (!isApiServer ||
      exchange.trusts === undefined ||
      acceptsDefaultCertificate(state, exchange, { name: hostOf(host), ip }));
  if (isPlain) return send(exchange);
  const shakeHands = (next: Exchange): FetchResponse =>
    isApiServer
      ? requestFromHost(state, host, { kind: "connect", ip, client, exchange: next, isOpen: true }, request)
      : send(next);
  return requestAfterHandshake(exchange, shakeHands, send);
}

function verifiesSelfSigned({ port, isWary, trusts }: Extract<Exchange, { readonly kind: "http" }>): boolean {
  return SELF_SIGNED_PORTS.includes(port) && (isWary === true || trusts !== undefined);
}

function deliver(
  state: RuntimeState,
  { responder, client, listener, port }: OpenConnection,
  request: Request,
): FetchResponse {
  const { exchange, number, isTraced, responseMillis, timeLimitMillis = TCP_CONNECT_TIMEOUT_MILLIS } = request;
  const { node, network } = state.settings;
  // These listeners do not speak HTTP.
  const isNotHttp = responder === undefined || listener.endsWith(ON_NODE) || (listener === "coredns" && port === 53);
  if (isNotHttp) return fixedResponse(exchange, { kind: "silent" });
  const health = responder.answers?.[port];
  if (health !== undefined)
    return fixedResponse(exchange, withHealthCheckHead(health, exchange, state.epochMillis + request.now));
  const { host, ip } = responder;
  if (ip === node.ip && client.startsWith("127.") && isBoundElsewhere(state, port, client)) return { kind: "refused" };
  if (ip === network?.apiServer && port === API_PORT)
    return requestApiServer(state, exchange, timeLimitMillis, { now: request.now, client });
  const visit = { ip, client, exchange, number, ...(isTraced ? { isTraced } : {}) };
  if (host === `${node.name}/containerd`)
    return respondToRequest(state, { ...visit, now: request.now, timeLimitMillis, responseMillis }, request.visits);
  return requestFromHost(state, host, { kind: "connect", ...visit, isOpen: true }, request);
}

function requestFromHost(state: RuntimeState, to: string, message: object, request: Request): FetchResponse {
  const { responseMillis, timeLimitMillis = TCP_CONNECT_TIMEOUT_MILLIS } = request;
  const reply = awaitReply(state, {
    kind: "send",
    to,
    message,
    timeLimitMillis: responseMillis ?? timeLimitMillis,
  }).message;
  if (reply.kind === "silent")
    return responseMillis === undefined ? { kind: "dropped" } : { kind: "silent", hasWaited: true };
  return reply.kind === "connected"
    ? (reply as unknown as { readonly answer: Answer }).answer
    : { kind: "unreachable" };
}

function fixedResponse({ kind }: Exchange, answer: Answer): Answer {
  return kind === "tcp" ? { kind: "accepted", latencyMillis: 0 } : answer;
}
