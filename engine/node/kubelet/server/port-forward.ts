// Port forwarding. Each connection carries one HTTP request and its response. Not modeled: other protocols, half-open
// connections.
// Follows kubernetes v1.36 pkg/kubelet/server/server.go getPortForward, containerd sandbox_portforward_linux.go.
import { PORT_ERROR_CHANNEL, type ToServer } from "../../../api/wire.ts";
import type { Address } from "../../../foundations/kernel/process.ts";
import { forEach, get, keys, remove, set } from "../../../foundations/kernel/sorted-map.ts";
import type { Answer, Exchange } from "../../../network/stack/exchange.ts";
import { workerNamed } from "./logged-container.ts";
import { EMPTY_POD_RUNTIME } from "../pod-runtime.ts";
import type { KubeletTurn, PortForwardStream, RuntimeCallPurpose } from "../state.ts";

type Request = Extract<ToServer, { readonly kind: "request" }>;
type ForwardCall = Extract<RuntimeCallPurpose, { readonly kind: "forward" }>;
type StreamMessage = Extract<ToServer, { readonly kind: "stream" }>;

/** Opens a port-forward stream. Each later message is a request to the port whose number is the message's channel. */
export function openForward(turn: KubeletTurn, { request, id }: Request, from: Address): void {
  const [, , namespace = "", name = ""] = request.path.split("/");
  const worker = workerNamed(turn, { namespace, name });
  const sandbox = get(turn.state.actual, worker?.uid ?? "")?.sandboxes.find((it) => it.state === "ready");
  const respond = (code: number, body: unknown): void => {
    turn.effects.push({ kind: "send", to: from, message: { kind: "response", id, response: { code, body } } });
  };
  if (sandbox === undefined) return respond(404, `pod does not exist`);
  const forwardId = turn.state.nextId;
  const entry = { client: from, id, uid: sandbox.uid, sandbox: sandbox.id, ip: sandbox.ip };
  turn.state = { ...turn.state, nextId: forwardId + 1, forwards: set(turn.state.forwards, forwardId, entry) };
  respond(101, undefined);
}

/** Forwards a message to a Pod's port. Returns false if it belongs to no port-forward stream. */
export function forwardToPod(
  turn: KubeletTurn,
  { id, channel: port, text, tunneled }: StreamMessage,
  from: Address,
): boolean {
  const { forwards } = turn.state;
  const forward = keys(forwards).find((key) => get(forwards, key)?.client === from && get(forwards, key)?.id === id);
  const entry = forward === undefined ? undefined : get(forwards, forward);
  if (forward === undefined || entry === undefined) return false;
  if (text === "" && tunneled === undefined) return true;
  const purpose = { kind: "forward", forward, port, ...(tunneled && { tunneled }) } as const;
  const { sandboxes, containers } = get(turn.state.actual, entry.uid) ?? EMPTY_POD_RUNTIME;
  if (!sandboxes.some((it) => it.id === entry.sandbox && it.state === "ready")) {
    sendError(turn, entry, purpose, `network namespace for sandbox "${entry.sandbox}" is closed`);
    return true;
  }
  const send = (message: object): void =>
    void turn.effects.push({ kind: "send", to: turn.state.settings.runtime, message });
  const placeholder = containers.findLast((view) => view.takesTargetPorts === true && view.state === "running");
  if (placeholder !== undefined)
    send({ kind: "target-ports", container: placeholder.id, ports: [port], isForwarded: true });
  const call = turn.state.nextId;
  turn.state = { ...turn.state, nextId: call + 1, calls: set(turn.state.calls, call, purpose) };
  const exchange = { ...((tunneled?.content as Exchange | undefined) ?? parseRequest(text)), port };
  send({ kind: "connect", id: call, ip: entry.ip, exchange, client: "127.0.0.1" });
  return true;
}

/** Reads the bytes of a real client. */
function parseRequest(text: string): Exchange {
  const [head, ...rest] = text.split("\r\n\r\n");
  const [, method = "GET", path = "/"] = /^(\S+) (\S+)/.exec(head) ?? [];
  const fields = [...head.matchAll(/\n([^:\s]+): *(.*)/g)].map(
    ([, name = "", value = ""]) => [name.toLowerCase(), value] as const,
  );
  const { host, ...headers } = Object.fromEntries(fields);
  const body = rest.join("\r\n\r\n");
  return {
    kind: "http",
    port: 0,
    path,
    method,
    headers,
    showsHead: true,
    ...(host && { host }),
    ...(body && { body }),
  };
}

/** Sends the Pod's response back to the client. */
export function sendForwardResponse(turn: KubeletTurn, call: ForwardCall, answer: Answer): void {
  const { forward, port, tunneled } = call;
  const entry = get(turn.state.forwards, forward);
  if (entry === undefined) return;
  if (answer.kind === "refused" || answer.kind === "unreachable")
    return sendError(turn, entry, call, connectionRefusedMessage(entry.sandbox, port));
  const text =
    answer.kind === "http" && tunneled === undefined
      ? [...(answer.head ?? [`HTTP/1.1 ${answer.status}`]), "", answer.body ?? ""].join("\r\n")
      : "";
  sendData(turn, entry, { channel: port, text, ...(tunneled && { tunneled: { ...tunneled, content: answer } }) });
}

/** kubectl has already accepted the client's connection, so the client sees it close without a reply. */
function sendError(turn: KubeletTurn, entry: PortForwardStream, { port, tunneled }: ForwardCall, cause: string): void {
  const text = `error forwarding port ${port} to pod ${entry.sandbox}, uid : ${cause}`;
  const content: Answer = { kind: "accepted", latencyMillis: 0 };
  sendData(turn, entry, {
    channel: port + PORT_ERROR_CHANNEL,
    text,
    ...(tunneled && { tunneled: { ...tunneled, content } }),
  });
}

function sendData(
  turn: KubeletTurn,
  { client, id }: PortForwardStream,
  data: Omit<StreamMessage, "kind" | "id">,
): void {
  turn.effects.push({ kind: "send", to: client, message: { kind: "stream", id, ...data } });
}

/** Source of the words: test/parity/data/kubelet-kubectl/16-port-forward-service-env. */
function connectionRefusedMessage(sandbox: string, port: number): string {
  const inside = `failed to connect to localhost:${port} inside namespace "${sandbox}"`;
  const dialErrors = `IPv4: dial tcp4 127.0.0.1:${port}: connect: connection refused IPv6 dial tcp6 [::1]:${port}: connect: connection refused `;
  return `failed to execute portforward in network namespace "/var/run/netns/cni-${sandbox.slice(0, 8)}": ${inside}, ${dialErrors}`;
}

export function closeForward(turn: KubeletTurn, client: Address, id: number): void {
  forEach(turn.state.forwards, (entry, forwardId) => {
    if (entry.client === client && entry.id === id)
      turn.state = { ...turn.state, forwards: remove(turn.state.forwards, forwardId) };
  });
}
