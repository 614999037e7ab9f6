// Follows kubernetes v1.36 staging/src/k8s.io/apimachinery/pkg/util/proxy/transport.go; not modeled: the rewriting of links in HTML.
import type { Address, Millis } from "../../../foundations/kernel/process.ts";
import { get, remove, set } from "../../../foundations/kernel/sorted-map.ts";
import type { Answer } from "../../../network/stack/exchange.ts";
import { statusResponse, serviceUnavailable } from "../failure.ts";
import { type ClientExchange, respond, type ServerTurn } from "../state.ts";

export const PROXY_WAKE = "proxy ";

/** How long Go's transport waits for a connection. Source: apimachinery/pkg/util/net/http.go SetTransportDefaults: net.Dialer Timeout 30 s. */
const DIAL_TIMEOUT_MILLIS: Millis = 30_000;

/** Proxies a request to a Pod as one HTTP exchange on its node's network. */
export function proxyToPod(
  turn: ServerTurn,
  exchange: ClientExchange,
  target: {
    readonly to: Address;
    readonly ip: string;
    readonly port: number;
    readonly path: string;
  },
): void {
  const id = turn.state.exchanges + 1;
  const { to, ip, port, path } = target;
  const { method, body, text, headers } = exchange.request;
  const proxyCalls = set(turn.state.proxyCalls, id, { exchange, dialled: `${ip}:${port}` });
  turn.state = { ...turn.state, exchanges: id, proxyCalls };
  const bodyText = text ?? (body === undefined ? undefined : JSON.stringify(body));
  const httpRequest = { kind: "http", port, path, method, headers: headers ?? {}, body: bodyText, showsHead: true };
  turn.effects.push({ kind: "send", to, message: { kind: "connect", id, ip, exchange: httpRequest } });
  turn.effects.push({ kind: "wake", key: `${PROXY_WAKE}${id}`, at: turn.moment.now + DIAL_TIMEOUT_MILLIS });
}

/** Handles a Pod's response. Returns false if the ID is not that of a proxy call. */
export function handleProxyResponse(turn: ServerTurn, id: number, answer: Answer): boolean {
  const call = get(turn.state.proxyCalls, id);
  if (call === undefined) return false;
  if (answer.kind === "unreachable" || answer.kind === "silent") return true;
  if (answer.kind === "refused") fail(turn, id, `dial tcp ${call.dialled}: connect: connection refused`);
  else if (answer.kind === "http") forwardResponse(turn, id, answer);
  else fail(turn, id, "EOF");
  return true;
}

function forwardResponse(turn: ServerTurn, id: number, answer: Extract<Answer, { readonly kind: "http" }>): void {
  const call = get(turn.state.proxyCalls, id);
  if (call === undefined) return;
  finishCall(turn, id);
  const { status, latencyMillis, body = "", head = [] } = answer;
  const response = { code: status, headers: headersOf(head), body };
  const message = { kind: "response", id: call.exchange.id, response };
  turn.effects.push({ kind: "send", to: call.exchange.client, message, delayMillis: latencyMillis });
}

/** Parses the header lines after the status line. */
function headersOf(head: readonly string[]): Readonly<Record<string, string>> {
  const headers = head.slice(1).map((line): [string, string] => {
    const [name, ...value] = line.split(": ");
    return [name.toLowerCase(), value.join(": ")];
  });
  return Object.fromEntries(headers.filter(([name]) => name !== "connection"));
}

/** Fails a call whose dial timeout has expired. */
export function handleProxyTimeout(turn: ServerTurn, id: number): void {
  const call = get(turn.state.proxyCalls, id);
  if (call !== undefined) fail(turn, id, `dial tcp ${call.dialled}: i/o timeout`);
}

export function handleProxyRefused(turn: ServerTurn, id: number): boolean {
  const call = get(turn.state.proxyCalls, id);
  if (call === undefined) return false;
  fail(turn, id, `dial tcp ${call.dialled}: connect: no route to host`);
  return true;
}

function fail(turn: ServerTurn, id: number, problem: string): void {
  const call = get(turn.state.proxyCalls, id);
  if (call === undefined) return;
  finishCall(turn, id);
  respond(turn, call.exchange, statusResponse(serviceUnavailable(`error trying to reach service: ${problem}`)));
}

function finishCall(turn: ServerTurn, id: number): void {
  turn.state = { ...turn.state, proxyCalls: remove(turn.state.proxyCalls, id) };
  turn.effects.push({ kind: "cancel", key: `${PROXY_WAKE}${id}` });
}
