// After kubernetes v1.36 pkg/kubelet/server/server.go; not modelled: input for an attached container, metrics in the Prometheus format.
import { selectLogLines, textOf } from "../../container-runtime/log-text.ts";
import type { ApiRequest, ApiResponse, ToServer } from "../../../api/wire.ts";
import type { Address, Moment } from "../../../foundations/kernel/process.ts";
import { forEach, get, remove, set, values } from "../../../foundations/kernel/sorted-map.ts";
import { type CriReply, type FromRuntime, type LogLine, RUNTIME_UNAVAILABLE } from "../../container-runtime/cri.ts";
import { withProbeLines } from "../probes/access-lines.ts";
import { logProbes } from "../probes/manager.ts";
import { callRuntime } from "../send.ts";
import { configzText, runningPods } from "./inspection.ts";
import { screenRequest } from "./screen.ts";
import { loggedContainer, type RequestedContainer, workerNamed } from "./logged-container.ts";
import { closeForward, openForward } from "./port-forward.ts";
import { EMPTY_POD_RUNTIME } from "../pod-runtime.ts";
import type { KubeletTurn, ContainerStream, PodWorker } from "../state.ts";
import { parseTime } from "../../../foundations/formats/time.ts";

/** Handles a message to the kubelet's server: logs, exec, attach, port-forward, statistics and health checks. */
export function serve(turn: KubeletTurn, message: ToServer, moment: Moment): void {
  if (message.kind === "hang-up") {
    closeStream(turn, moment.from, message.id);
    if (turn.state.forwards !== null) closeForward(turn, moment.from, message.id);
  }
  if (message.kind === "stream") return receiveInput(turn, moment.from, message);
  if (message.kind !== "request") return;
  const { runtime, fromFile } = turn.state.settings;
  // The runtime has authenticated and authorized what it sends.
  const server = moment.from === runtime ? undefined : fromFile?.server;
  if (server !== undefined && screenRequest(turn, server, message, moment.from)) return;
  route(turn, message, (message as { readonly onBehalfOf?: Address }).onBehalfOf ?? moment.from);
}

function route(turn: KubeletTurn, message: Extract<ToServer, { readonly kind: "request" }>, from: Address): void {
  const { request, id } = message;
  const respond = (response: ApiResponse): void => {
    turn.effects.push({ kind: "send", to: from, message: { kind: "response", id, response } });
  };
  const [, verb = "", namespace = "", name = "", ...rest] = request.path.split("/");
  if (request.path === "/healthz") return respond({ code: 200, body: "ok" });
  if (/^\/pods\/?$/.test(request.path)) return respond({ code: 200, body: podList(turn) });
  if (verb === "runningpods") return respond({ code: 200, body: runningPods(turn) });
  if (request.path === "/configz")
    return respond({ code: 200, headers: { "content-type": "application/json" }, body: configzText(turn) });
  if (request.path === "/stats/summary")
    return callRuntime(turn, { kind: "summary", client: from, id }, { call: "NodeLoad" });
  if (verb === "portForward") return openForward(turn, message, from);
  if (UNSIMULATED.includes(verb)) return respond({ code: 501, body: `not simulated: the kubelet's ${request.path}\n` });
  if (!SERVED.includes(verb)) return respond({ code: 404, body: "404 page not found\n" });
  openStream(turn, message, {
    from,
    verb,
    target: { namespace, name, container: rest.at(-1) ?? "", isPrevious: request.query?.["previous"] === "true" },
  });
}

interface StreamRequest {
  readonly from: Address;
  readonly verb: string;
  readonly target: RequestedContainer;
}

/**
 * Opens a log, exec or attach stream. The container's name is the last path segment, as in
 * `/exec/namespace/pod/uid/container`.
 */
function openStream(
  turn: KubeletTurn,
  { request, id }: Extract<ToServer, { readonly kind: "request" }>,
  { from, verb, target }: StreamRequest,
): void {
  const respond = (response: ApiResponse): void => {
    turn.effects.push({ kind: "send", to: from, message: { kind: "response", id, response } });
  };
  const query = request.query ?? {};
  const worker = workerNamed(turn, target);
  const search = verb === "containerLogs" ? loggedContainer : execContainer;
  const found = worker === undefined ? `pod "${target.name}" not found` : search(turn, worker, target);
  if (typeof found === "string") return respond(errorResponse(verb, target, found));
  if (turn.state.health.runtimeDownAt !== undefined)
    return respond(verb === "containerLogs" ? noLogs(found.id) : errorResponse(verb, target, RUNTIME_UNAVAILABLE));
  const streamId = turn.state.nextId;
  const entry: ContainerStream = {
    client: from,
    id,
    container: found.id,
    uid: worker?.uid ?? "",
    kind: verb === "exec" || verb === "run" ? "exec" : "logs",
    query,
    ...(verb === "attach" ? { attachedAt: turn.now, typedFor: "program" as const } : {}),
    hasBegun: false,
  };
  turn.state = { ...turn.state, nextId: streamId + 1, visitors: set(turn.state.visitors, streamId, entry) };
  if (verb === "attach") attach(turn, streamId, found.id, respond);
  else if (entry.kind === "exec") beginCommand(turn, streamId, commandOf(request));
  else if (query["follow"] === "true") follow(turn, streamId, found.id, respond);
  else callRuntime(turn, { kind: "visitor", visitor: streamId }, { call: "ReadLogs", container: found.id });
}

/** Source: pkg/kubelet/kuberuntime/kuberuntime_container.go GetContainerLogs, when the runtime reports no status. */
function noLogs(container: string): ApiResponse {
  const body = `unable to retrieve container logs for containerd://${container}`;
  return { code: 200, headers: { "content-type": "text/plain" }, body };
}

function errorResponse(verb: string, target: RequestedContainer, problem: string): ApiResponse {
  if (verb === "containerLogs") return { code: 400, body: problem };
  const isAttach = verb === "attach";
  return {
    code: 404,
    body: isAttach ? `container ${target.container} not found in pod ${target.name}_${target.namespace}` : problem,
  };
}

/** A shell without a script reads its commands as they come. */
const SHELL = /^(?:\S*\/)?(?:ba|a|da)?sh$/;

/** Starts a command immediately, unless it must wait for all of its input. Only shells can read from a terminal. */
function beginCommand(turn: KubeletTurn, streamId: number, command: readonly string[]): void {
  const session = get(turn.state.visitors, streamId);
  if (session === undefined) return;
  const { client, id, container, query } = session;
  const purpose = { kind: "visitor", visitor: streamId } as const;
  const hasTerminal = query["tty"] === "true";
  const [program = "", ...args] = command;
  const isShell = SHELL.test(program) && args.every((arg) => /^-[il]+$/.test(arg));
  const isInteractive = hasTerminal || isShell;
  if (query["stdin"] !== "true")
    return callRuntime(turn, purpose, { call: "ExecSync", container, command, streamsOutput: true });
  const call = turn.state.nextId;
  const begun: ContainerStream = isInteractive ? { ...session, typedFor: call } : { ...session, command, input: "" };
  turn.state = { ...turn.state, visitors: set(turn.state.visitors, streamId, { ...begun, hasBegun: true }) };
  const response: ApiResponse = { code: 101, body: undefined };
  turn.effects.push({ kind: "send", to: client, message: { kind: "response", id, response } });
  if (isInteractive) callRuntime(turn, purpose, { call: "Exec", container, command, hasTerminal });
}

/** The channels of a stream. Source: apimachinery pkg/util/remotecommand/constants.go, protocol v5. */
const STDIN = 0;
const CLOSE = 255;

/**
 * Passes input to an interactive command, or buffers it and starts the command at its end. Output before that is not
 * modeled.
 */
function receiveInput(
  turn: KubeletTurn,
  client: Address,
  message: Extract<ToServer, { readonly kind: "stream" }>,
): void {
  const isEnd = message.isEnd === true || message.channel === CLOSE;
  forEach(turn.state.visitors, (session, streamId) => {
    const { command, input } = session;
    if (session.client !== client || session.id !== message.id) return;
    if (message.channel === STDIN || isEnd) sendInput(turn, session, { text: isEnd ? "" : message.text, isEnd });
    if (command === undefined || input === undefined) return;
    const stdin = message.channel === STDIN ? input + message.text : input;
    const { input: _input, ...begun } = session;
    const next: ContainerStream = isEnd ? begun : { ...session, input: stdin };
    turn.state = { ...turn.state, visitors: set(turn.state.visitors, streamId, next) };
    if (isEnd)
      callRuntime(
        turn,
        { kind: "visitor", visitor: streamId },
        { call: "ExecSync", container: session.container, command, stdin, streamsOutput: true },
      );
  });
}

/** Sends interactive input to the runtime. */
function sendInput(
  turn: KubeletTurn,
  { typedFor, container }: ContainerStream,
  typed: { readonly text: string; readonly isEnd: boolean },
): void {
  if (typedFor === undefined) return;
  const message = { kind: "typed", id: typedFor === "program" ? undefined : typedFor, container, ...typed };
  turn.effects.push({ kind: "send", to: turn.state.settings.runtime, message });
}

/** Streams a command's output to its client. */
export function sendExecOutput(
  turn: KubeletTurn,
  { id: call, stdout, stderr }: Extract<FromRuntime, { readonly kind: "printed" }>,
): void {
  const purpose = get(turn.state.calls, call);
  const session = purpose?.kind === "visitor" ? get(turn.state.visitors, purpose.visitor) : undefined;
  if (purpose?.kind !== "visitor" || session === undefined) return;
  const send = (message: unknown): void => void turn.effects.push({ kind: "send", to: session.client, message });
  const { id } = session;
  if (!session.hasBegun) {
    send({ kind: "response", id, response: { code: 101, body: undefined } });
    turn.state = { ...turn.state, visitors: set(turn.state.visitors, purpose.visitor, { ...session, hasBegun: true }) };
  }
  if (stdout !== "") send({ kind: "stream", id, channel: 1, text: stdout });
  if (stderr !== "") send({ kind: "stream", id, channel: 2, text: stderr });
}

const UNSIMULATED = "checkpoint debug flagz logs metrics statusz".split(" ");
const SERVED: readonly string[] = ["attach", "containerLogs", "exec", "run"];

function podList(turn: KubeletTurn): unknown {
  return {
    kind: "PodList",
    apiVersion: "v1",
    metadata: {},
    items: values(turn.state.workers).map((worker) => worker.pod),
  };
}

/** `kubectl logs -f`: streams the existing lines, then new ones until the container exits. */
function follow(
  turn: KubeletTurn,
  streamId: number,
  container: string,
  respond: (response: ApiResponse) => void,
): void {
  respond({ code: 200, headers: { "content-type": "text/plain" }, body: undefined });
  // The runtime sends nothing for a log that has only probes.
  if (get(turn.state.probeSeries ?? null, get(turn.state.visitors, streamId)?.uid ?? "") !== undefined)
    turn.effects.push({ kind: "wake", key: `follow ${streamId}`, at: turn.now + 1000 });
  turn.effects.push({
    kind: "send",
    to: turn.state.settings.runtime,
    message: { kind: "follow", id: streamId, container },
  });
}

/** `kubectl attach`: each line from now on, until the container exits. */
function attach(
  turn: KubeletTurn,
  streamId: number,
  container: string,
  respond: (response: ApiResponse) => void,
): void {
  respond({ code: 101, body: undefined });
  turn.effects.push({
    kind: "send",
    to: turn.state.settings.runtime,
    message: { kind: "follow", id: streamId, container },
  });
}

/** Streams new log lines to the client that follows them. */
export function sendLogLines(
  turn: KubeletTurn,
  { id: streamId, lines, isOver }: Extract<FromRuntime, { readonly kind: "logged" }>,
): void {
  const session = get(turn.state.visitors, streamId);
  if (session === undefined) return;
  const { client, id, query, attachedAt } = session;
  if (attachedAt !== undefined) return sendAttachedOutput(turn, streamId, { lines, isOver });
  const probeAt = logProbes(turn, session.uid);
  if (probeAt !== undefined && !isOver) turn.effects.push({ kind: "wake", key: `follow ${streamId}`, at: probeAt + 1 });
  const text = formatLogs(
    withProbeLines(turn, session, lines),
    query,
    turn.state.epochMillis,
    turn.state.epochMillis + turn.now,
  );
  const remaining = remainingQuery(query, text);
  const isAtLimit = remaining["limitBytes"] === "0";
  if (text !== "") turn.effects.push({ kind: "send", to: client, message: { kind: "stream", id, channel: 1, text } });
  if (isOver || isAtLimit) turn.effects.push({ kind: "send", to: client, message: { kind: "closed", id } });
  if (isAtLimit) return closeStream(turn, client, id);
  const visitors = isOver
    ? remove(turn.state.visitors, streamId)
    : set(turn.state.visitors, streamId, { ...session, query: remaining, hasBegun: true, probedUntil: turn.now });
  turn.state = { ...turn.state, visitors };
}

/** The options for the later lines of a followed log, once `sent` has been sent. */
function remainingQuery(original: ContainerStream["query"], sent: string): ContainerStream["query"] {
  const { tailLines: _, ...query } = original;
  const { limitBytes } = query;
  return limitBytes === undefined ? query : { ...query, limitBytes: String(Number(limitBytes) - sent.length) };
}

/** Streams the output since the client attached. */
function sendAttachedOutput(
  turn: KubeletTurn,
  streamId: number,
  { lines, isOver }: { readonly lines: readonly LogLine[]; readonly isOver: boolean },
): void {
  const session = get(turn.state.visitors, streamId);
  if (session === undefined) return;
  const { client, id, query, attachedAt = 0 } = session;
  const send = (message: unknown): void => void turn.effects.push({ kind: "send", to: client, message });
  for (const { at, stream, isEcho, ...line } of lines)
    if (at >= attachedAt && (isEcho !== true || query["tty"] !== "true"))
      send({ kind: "stream", id, channel: stream === "stderr" ? 2 : 1, text: textOf([line]) });
  if (!isOver) return;
  send({ kind: "closed", id });
  turn.state = { ...turn.state, visitors: remove(turn.state.visitors, streamId) };
}

function closeStream(turn: KubeletTurn, client: string, id: number): void {
  forEach(turn.state.visitors, (session, streamId) => {
    if (session.client !== client || session.id !== id) return;
    // stdinOnce is not modeled, so the main process keeps its input open when a client detaches.
    if (session.typedFor !== "program") sendInput(turn, session, { text: "", isEnd: true });
    turn.state = { ...turn.state, visitors: remove(turn.state.visitors, streamId) };
    turn.effects.push({ kind: "send", to: turn.state.settings.runtime, message: { kind: "unfollow", id: streamId } });
  });
}

function commandOf(request: ApiRequest): readonly string[] {
  return (request.query?.["command"] ?? "").split("\0");
}

/**
 * Returns the running container's ID, or an error message. Source: pkg/kubelet/server/server.go getExec,
 * kubelet_pods.go findContainer.
 */
function execContainer(
  turn: KubeletTurn,
  worker: PodWorker,
  { container: name }: RequestedContainer,
): { readonly id: string } | string {
  const views = (get(turn.state.actual, worker.uid) ?? EMPTY_POD_RUNTIME).containers;
  const view = views.find((it) => it.name === name && it.state === "running");
  return view === undefined ? `container not found (${JSON.stringify(name)})` : { id: view.id };
}

/** Sends the runtime's final reply to the client and closes the stream. */
export function finishStream(turn: KubeletTurn, streamId: number, reply: CriReply): void {
  const session = get(turn.state.visitors, streamId);
  if (session === undefined) return;
  turn.state = { ...turn.state, visitors: remove(turn.state.visitors, streamId) };
  const { client, id } = session;
  const send = (message: unknown): void => {
    turn.effects.push({ kind: "send", to: client, message });
  };
  if (reply.kind === "logs") {
    logProbes(turn, session.uid);
    const lines = withProbeLines(turn, session, reply.lines);
    const body = formatLogs(lines, session.query, turn.state.epochMillis, turn.state.epochMillis + turn.now);
    send({ kind: "response", id, response: { code: 200, headers: { "content-type": "text/plain" }, body } });
    return;
  }
  if (reply.kind === "error" && session.kind === "logs") {
    send({ kind: "response", id, response: noLogs(session.container) });
    return;
  }
  if (reply.kind === "error") {
    // As in remotecommand exec.go, the stream is already open, so its closing Status carries the error. The prefix is
    // doubled, as recorded in test/parity/data/kubelet-kubectl/02.
    const message = `Internal error occurred: Internal error occurred: error executing command in container: ${reply.message}`;
    if (!session.hasBegun) send({ kind: "response", id, response: { code: 101, body: undefined } });
    send({
      kind: "closed",
      id,
      status: { metadata: {}, status: "Failure", message, reason: "InternalError", code: 500 },
    });
    return;
  }
  if (reply.kind !== "executed") return;
  if (!session.hasBegun) send({ kind: "response", id, response: { code: 101, body: undefined } });
  if (reply.stdout !== "") send({ kind: "stream", id, channel: 1, text: reply.stdout });
  if (reply.stderr !== "") send({ kind: "stream", id, channel: 2, text: reply.stderr });
  send({ kind: "closed", id, status: exitStatus(reply.exitCode) });
}

/** The Status that reports a command's exit code. Source: k8s.io/apimachinery remotecommand, NonZeroExitCode. */
function exitStatus(code: number): unknown {
  if (code === 0) return { metadata: {}, status: "Success" };
  return {
    metadata: {},
    status: "Failure",
    message: `command terminated with non-zero exit code: error executing command, exit code ${code}`,
    reason: "NonZeroExitCode",
    details: { causes: [{ reason: "ExitCode", message: String(code) }] },
  };
}

/** Source: pkg/kubelet/kuberuntime/logs: tailLines, sinceSeconds, sinceTime, timestamps, limitBytes. */
function formatLogs(
  lines: readonly LogLine[],
  query: Readonly<Record<string, string>>,
  epochMillis: number,
  nowMillis: number,
): string {
  const { sinceSeconds, sinceTime = "", tailLines, timestamps } = query;
  const options = {
    tail: tailLines === undefined ? undefined : Number(tailLines),
    sinceMillis: sinceSeconds === undefined ? parseTime(sinceTime) : nowMillis - Number(sinceSeconds) * 1000,
    isStamped: timestamps === "true",
  };
  const text = textOf(selectLogLines(lines, options, epochMillis));
  const limit = query["limitBytes"];
  return limit === undefined ? text : text.slice(0, Number(limit));
}
