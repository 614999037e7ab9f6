import type { Millis } from "../../../foundations/kernel/process.ts";
import { type Answer, type Exchange, isPooled } from "../../../network/stack/exchange.ts";
import { diskOf } from "../files/container-disk.ts";
import { endpointOf } from "./dependencies.ts";
import { applicationResponse, serverAt } from "./application-request.ts";
import { nodePortResponse } from "./node-ports.ts";
import { asSeenByPool, pooledResponse } from "./pooled-response.ts";
import { isBoundElsewhere } from "./bound-addresses.ts";
import { open, networkNamespaceAt } from "./sockets.ts";
import { answerAsEtcd, answerHandshake } from "./served-tls.ts";
import { ETCD_PORTS, HANDSHAKE_PORTS } from "./well-known.ts";
import { accepts, serverResponse, listensOn } from "../processes/server.ts";
import { serversOf } from "./servers-in.ts";
import { completeResponse } from "./web-responses.ts";
import { awaitReply } from "../../queries.ts";
import { TCP_CONNECT_TIMEOUT_MILLIS, type FetchResponse } from "../../../foundations/posix/web/request.ts";
import type { ListenedPort, LoggedRequest } from "../processes/task.ts";
import { type Container, containersIn, type RuntimeState, type Sandbox, sandboxesAt, sandboxOf } from "../../state.ts";

/** Returns the response that a client would get from an address of this node now. */
export function responseAt(state: RuntimeState, ip: string, exchange: Exchange, now: Millis): Answer {
  const sandboxes = sandboxesAt(state, ip).filter(({ view }) => view.state === "ready");
  if (sandboxes.length === 0 && ip !== state.settings.node.ip) return { kind: "unreachable" };
  return responseAmong(state, sandboxes, exchange, now);
}

/** Adds the source address, on which a web server's response may depend. */
export function withClientAddress(client: string, exchange: Exchange): Exchange {
  return exchange.kind === "http" ? { client, ...exchange } : exchange;
}

interface IncomingRequest extends Pick<LoggedRequest, "ip" | "exchange" | "client"> {
  readonly number: number;
  readonly timeLimitMillis?: Millis | undefined;
  readonly responseMillis?: Millis | undefined;
  readonly isTraced?: true | undefined;
  readonly now: Millis;
}

/** The response to a single request that has arrived at an address of this node. */
export function respondToRequest(
  state: RuntimeState,
  request: IncomingRequest,
  visits: LoggedRequest[],
): FetchResponse {
  const { ip, exchange, client, now } = request;
  if (ip === state.settings.node.ip && isBoundElsewhere(state, exchange.port, client)) return { kind: "refused" };
  if (ip === state.settings.node.ip && exchange.kind === "http" && exchange.isTls === true) {
    const send = (next: Exchange): FetchResponse => respondToRequest(state, { ...request, exchange: next }, []);
    if (HANDSHAKE_PORTS.includes(exchange.port) && exchange.tls?.isHandshakeOnly === true)
      return answerHandshake(state, exchange, now, send);
    if (exchange.port === ETCD_PORTS.client) return answerAsEtcd(exchange, (next) => responseAt(state, ip, next, now));
  }
  const own = ip === state.settings.node.ip ? nodePortResponse(state, exchange, client) : undefined;
  if (own !== undefined) return own;
  if (request.isTraced === true) traceDependencies(state, request);
  const direct = responseAt(state, ip, exchange.kind === "grpc" ? exchange : { ...exchange, client }, now);
  if ("isRelayed" in direct) return relayRequest(state, request);
  const answer = forwardToHandler(
    state,
    applicationResponse(state, afterQueue(state, direct, request), request),
    request,
  );
  visits.push({ ip, client, exchange, answer, at: now });
  return answer;
}

/** Adds the time for which a request waits behind earlier ones. */
function afterQueue(state: RuntimeState, answer: Answer, request: IncomingRequest): Answer {
  const { exchange, now } = request;
  if (state.settings.isMonitored !== true || answer.kind !== "http" || exchange.kind !== "http") return answer;
  const { container, program } = serverAt(state, request) ?? {};
  if (program?.paths[exchange.path.split("?")[0]]?.isQueued !== true) return answer;
  return { ...answer, latencyMillis: answer.latencyMillis + Math.max(0, (container?.meter?.busyUntil ?? 0) - now) };
}

/** More proxies in a row than this are a loop. */
const PROXIES_MAX = 8;

/** nginx and HAProxy forward a request in steps of their own: see `engine/node/applications/reverse-proxy/relay.ts`. */
export function relayRequest(state: RuntimeState, request: IncomingRequest): Answer {
  const { ip, exchange, client, number, timeLimitMillis = TCP_CONNECT_TIMEOUT_MILLIS, isTraced } = request;
  if (exchange.kind === "http" && (exchange.proxies ?? 0) >= PROXIES_MAX)
    return { kind: "http", status: 508, latencyMillis: 0, body: "workbook: not simulated: a loop of proxies\n" };
  const message = { kind: "relay", ip, exchange, client, number, ...(isTraced === undefined ? {} : { isTraced }) };
  const reply = awaitReply(state, {
    kind: "send",
    to: `${state.settings.node.name}/containerd`,
    message,
    timeLimitMillis,
  });
  return (reply.message as { readonly answer?: Answer }).answer ?? { kind: "silent" };
}

/** Forwards the request to the process that handles it for the program, if there is one. */
function forwardToHandler(state: RuntimeState, answer: Answer, request: IncomingRequest): Answer {
  if (answer.kind !== "http" || answer.handler === undefined) return answer;
  const { ip, exchange, client, number, timeLimitMillis = TCP_CONNECT_TIMEOUT_MILLIS, isTraced } = request;
  const message = { kind: "connect", ip, exchange, client, number, ...(isTraced === undefined ? {} : { isTraced }) };
  const reply = awaitReply(state, { kind: "send", to: answer.handler, message, timeLimitMillis }).message;
  return reply.kind === "connected" ? (reply as unknown as { readonly answer: Answer }).answer : { kind: "silent" };
}

/** Shows the connections that a program makes to its dependencies for this request. */
function traceDependencies(state: RuntimeState, { ip, exchange, now }: IncomingRequest): void {
  const path = exchange.kind === "http" ? exchange.path.split("?")[0] : "";
  const servers = sandboxesAt(state, ip)
    .flatMap((sandbox) => containersIn(state, sandbox))
    .flatMap(serversOf)
    .filter((server) => listensOn(server, exchange.port, now) && server.program.paths[path]?.isDependent === true);
  for (const [number, name] of servers.flatMap(({ program }) => program.dependencies).entries()) {
    const to = endpointOf(state, name);
    if (to === undefined) continue;
    open(state, undefined, {
      ...to,
      space: networkNamespaceAt(state, ip),
      number,
      timeLimitMillis: TCP_CONNECT_TIMEOUT_MILLIS,
      isTraced: true,
    });
  }
}

/** Like `responseAt`, but skips the search for the address if the caller knows the Pod. */
export function podResponse(
  state: RuntimeState,
  { ip, sandbox }: { readonly ip: string; readonly sandbox: Sandbox | undefined },
  exchange: Exchange,
  now: Millis,
): Answer {
  const ownsAddress = sandbox?.view.ip === ip && sandbox.view.state === "ready" && !sandbox.config.isHostNetwork;
  return ownsAddress ? responseAmong(state, [sandbox], exchange, now) : responseAt(state, ip, exchange, now);
}

function responseAmong(state: RuntimeState, sandboxes: readonly Sandbox[], exchange: Exchange, now: Millis): Answer {
  for (const container of sandboxes.flatMap((sandbox) => containersIn(state, sandbox))) {
    const answer = containerResponse(state, container, exchange, now);
    if (answer !== undefined) return answer;
  }
  return { kind: "refused" };
}

/** Returns undefined if no server in the container listens on the port. */
function containerResponse(
  state: RuntimeState,
  container: Container,
  exchange: Exchange,
  now: Millis,
): Answer | undefined {
  for (const task of serversOf(container)) {
    const server = isPooled(exchange) ? asSeenByPool(task) : task;
    if (!accepts(server, exchange, now)) continue;
    const sandbox = sandboxOf(state, container);
    if (server.program.ports.some((port) => hasOtherAddress(port, exchange, sandbox))) continue;
    const disk = diskOf(state, container, sandbox);
    const answer = serverResponse(server, disk, exchange, now);
    if (answer.kind !== "http" || exchange.kind !== "http") return answer;
    const signed = state.settings.isMonitored === true ? { ...answer, servedBy: container.view.id } : answer;
    const context = { program: server.program, disk, now, epochMillis: state.epochMillis };
    const response = completeResponse(signed, exchange, context);
    return isPooled(exchange) ? pooledResponse(server, response) : response;
  }
  return drainingResponse(container, exchange.port);
}

/** A client has a loopback address exactly if it connects to one. Any other has connected to the Pod's address. */
function hasOtherAddress({ port, isLoopback, address }: ListenedPort, exchange: Exchange, sandbox?: Sandbox): boolean {
  if (port !== exchange.port) return false;
  if ("client" in exchange && exchange.client.startsWith("127.")) return address !== undefined;
  return isLoopback === true || (address !== undefined && address !== sandbox?.view.ip);
}

/** A described server that drains refuses new requests, and works on the others until it is done or killed. */
function drainingResponse(container: Container, port: number): Answer | undefined {
  if (container.config.placeholder?.profile === undefined) return undefined;
  const [server] = serversOf(container);
  if (server?.drainsUntil === undefined || !server.program.ports.some((it) => it.port === port)) return undefined;
  const { drainsUntil, program } = server;
  const missingMillis = Math.max(0, drainsUntil - (container.stopping?.killAt ?? drainsUntil));
  return { kind: "refused", drainMillis: program.latencyMillis + server.slownessMillis - missingMillis };
}
