// After kubernetes v1.36 pkg/kubelet/server/server.go; not modelled: input for an attached container, metrics in the Prometheus format.
import { selectedLines, textOf } from "../../runtime/containers/log-text.ts";
import type { ApiRequest, ApiResponse, ToServer } from "../../api/wire.ts";
import type { Address, Moment } from "../../kernel/process.ts";
import { forEach, get, remove, set, values } from "../../kernel/sorted-map.ts";
import { type CriReply, type FromRuntime, type LogLine, RUNTIME_UNAVAILABLE } from "../../runtime/cri.ts";
import { callRuntime } from "../send.ts";
import { loggedContainer, type Wanted, workerNamed } from "./logged-container.ts";
import { closeForward, openForward } from "./port-forward.ts";
import { NOTHING_RUNS } from "../pod-runtime.ts";
import type { Turn, Visitor, Worker } from "../state.ts";
import { parseTime } from "../../formats/time.ts";

/** Answers whoever connects to the kubelet's own port: the API server for `kubectl logs` and `kubectl exec`, and health checks. */
export function serve(turn: Turn, message: ToServer, moment: Moment): void {
  if (message.kind === "hang-up") {
    endFollowing(turn, moment.from, message.id);
    closeForward(turn, moment.from, message.id);
  }
  if (message.kind === "stream") return hearInput(turn, moment.from, message);
  if (message.kind !== "request") return;
  const { request, id } = message;
  const respond = (response: ApiResponse): void => {
    turn.effects.push({ kind: "send", to: moment.from, message: { kind: "response", id, response } });
  };
  const [, verb = "", namespace = "", name = "", ...rest] = request.path.split("/");
  if (request.path === "/healthz") return respond({ code: 200, body: "ok" });
  if (request.path === "/pods") return respond({ code: 200, body: podList(turn) });
  if (request.path === "/stats/summary")
    return callRuntime(turn, { kind: "summary", client: moment.from, id }, { call: "NodeLoad" });
  if (verb === "portForward") return openForward(turn, message, moment.from);
  if (UNSIMULATED.includes(verb)) return respond({ code: 501, body: `not simulated: the kubelet's ${request.path}\n` });
  if (!SERVED.includes(verb)) return respond({ code: 404, body: "404 page not found\n" });
  admitVisitor(turn, message, {
    from: moment.from,
    verb,
    wanted: { namespace, name, container: rest.at(-1) ?? "", isPrevious: request.query?.["previous"] === "true" },
  });
}

interface Visit {
  readonly from: Address;
  readonly verb: string;
  readonly wanted: Wanted;
}

/** Logs and exec. The container's name stands last: exec may carry the pod's uid before it, `/exec/namespace/pod/uid/container`. */
function admitVisitor(
  turn: Turn,
  { request, id }: Extract<ToServer, { readonly kind: "request" }>,
  { from, verb, wanted }: Visit,
): void {
  const respond = (response: ApiResponse): void => {
    turn.effects.push({ kind: "send", to: from, message: { kind: "response", id, response } });
  };
  const query = request.query ?? {};
  const worker = workerNamed(turn, wanted);
  const search = verb === "containerLogs" ? loggedContainer : execContainer;
  const found = worker === undefined ? `pod "${wanted.name}" not found` : search(turn, worker, wanted);
  if (typeof found === "string") return respond(refusalOf(verb, wanted, found));
  if (turn.state.health.runtimeDownAt !== undefined)
    return respond(verb === "containerLogs" ? noLogs(found.id) : refusalOf(verb, wanted, RUNTIME_UNAVAILABLE));
  const visitor = turn.state.nextId;
  const entry: Visitor = {
    client: from,
    id,
    container: found.id,
    kind: verb === "exec" || verb === "run" ? "exec" : "logs",
    query,
    ...(verb === "attach" ? { attachedAt: turn.now, typedFor: "program" as const } : {}),
    hasBegun: false,
  };
  turn.state = { ...turn.state, nextId: visitor + 1, visitors: set(turn.state.visitors, visitor, entry) };
  if (verb === "attach") attach(turn, visitor, found.id, respond);
  else if (entry.kind === "exec") beginCommand(turn, visitor, commandOf(request));
  else if (query["follow"] === "true") follow(turn, visitor, found.id, respond);
  else callRuntime(turn, { kind: "visitor", visitor }, { call: "ReadLogs", container: found.id });
}

/** Source: pkg/kubelet/kuberuntime/kuberuntime_container.go GetContainerLogs, when the runtime reports no status. */
function noLogs(container: string): ApiResponse {
  const body = `unable to retrieve container logs for containerd://${container}`;
  return { code: 200, headers: { "content-type": "text/plain" }, body };
}

function refusalOf(verb: string, wanted: Wanted, problem: string): ApiResponse {
  if (verb === "containerLogs") return { code: 400, body: problem };
  const isAttach = verb === "attach";
  return {
    code: 404,
    body: isAttach ? `container ${wanted.container} not found in pod ${wanted.name}_${wanted.namespace}` : problem,
  };
}

/** A shell without a script reads its commands as they come. */
const SHELL = /^(?:\S*\/)?(?:ba|a|da)?sh$/;

/** A command begins at once, or when all of its input is there. Not modelled: other programs than shells that read from a terminal. */
function beginCommand(turn: Turn, number: number, command: readonly string[]): void {
  const visitor = get(turn.state.visitors, number);
  if (visitor === undefined) return;
  const { client, id, container, query } = visitor;
  const purpose = { kind: "visitor", visitor: number } as const;
  const hasTerminal = query["tty"] === "true";
  const [program = "", ...args] = command;
  const isShell = SHELL.test(program) && args.every((word) => /^-[il]+$/.test(word));
  const reads = hasTerminal || isShell;
  if (query["stdin"] !== "true")
    return callRuntime(turn, purpose, { call: "ExecSync", container, command, isHeard: true });
  const call = turn.state.nextId;
  const begun: Visitor = reads ? { ...visitor, typedFor: call } : { ...visitor, command, input: "" };
  turn.state = { ...turn.state, visitors: set(turn.state.visitors, number, { ...begun, hasBegun: true }) };
  const response: ApiResponse = { code: 101, body: undefined };
  turn.effects.push({ kind: "send", to: client, message: { kind: "response", id, response } });
  if (reads) callRuntime(turn, purpose, { call: "Exec", container, command, hasTerminal });
}

/** The channels of a stream. Source: apimachinery pkg/util/remotecommand/constants.go, protocol v5. */
const STDIN = 0;
const CLOSE = 255;

/** Input for a command: the command begins when its input is complete. Not modelled: commands that answer before that. */
function hearInput(turn: Turn, client: Address, message: Extract<ToServer, { readonly kind: "stream" }>): void {
  const isEnd = message.isEnd === true || message.channel === CLOSE;
  forEach(turn.state.visitors, (visitor, number) => {
    const { command, input } = visitor;
    if (visitor.client !== client || visitor.id !== message.id) return;
    if (message.channel === STDIN || isEnd) type(turn, visitor, { text: isEnd ? "" : message.text, isEnd });
    if (command === undefined || input === undefined) return;
    const stdin = message.channel === STDIN ? input + message.text : input;
    const { input: _heard, ...begun } = visitor;
    const next: Visitor = isEnd ? begun : { ...visitor, input: stdin };
    turn.state = { ...turn.state, visitors: set(turn.state.visitors, number, next) };
    if (isEnd)
      callRuntime(
        turn,
        { kind: "visitor", visitor: number },
        { call: "ExecSync", container: visitor.container, command, stdin, isHeard: true },
      );
  });
}

/** Passes on what was typed for a shell. */
function type(
  turn: Turn,
  { typedFor, container }: Visitor,
  typed: { readonly text: string; readonly isEnd: boolean },
): void {
  if (typedFor === undefined) return;
  const message = { kind: "typed", id: typedFor === "program" ? undefined : typedFor, container, ...typed };
  turn.effects.push({ kind: "send", to: turn.state.settings.runtime, message });
}

/** What a command has printed, on its way to whoever reads along. */
export function passOutput(
  turn: Turn,
  { id: call, stdout, stderr }: Extract<FromRuntime, { readonly kind: "printed" }>,
): void {
  const purpose = get(turn.state.calls, call);
  const visitor = purpose?.kind === "visitor" ? get(turn.state.visitors, purpose.visitor) : undefined;
  if (purpose?.kind !== "visitor" || visitor === undefined) return;
  const say = (message: unknown): void => void turn.effects.push({ kind: "send", to: visitor.client, message });
  const { id } = visitor;
  if (!visitor.hasBegun) {
    say({ kind: "response", id, response: { code: 101, body: undefined } });
    turn.state = { ...turn.state, visitors: set(turn.state.visitors, purpose.visitor, { ...visitor, hasBegun: true }) };
  }
  if (stdout !== "") say({ kind: "stream", id, channel: 1, text: stdout });
  if (stderr !== "") say({ kind: "stream", id, channel: 2, text: stderr });
}

const UNSIMULATED = "checkpoint configz debug flagz logs metrics runningpods statusz".split(" ");
const SERVED: readonly string[] = ["attach", "containerLogs", "exec", "run"];

function podList(turn: Turn): unknown {
  return {
    kind: "PodList",
    apiVersion: "v1",
    metadata: {},
    items: values(turn.state.workers).map((worker) => worker.pod),
  };
}

/** `kubectl logs -f`: what is there, then each new line, until the container exits. */
function follow(turn: Turn, visitor: number, container: string, respond: (response: ApiResponse) => void): void {
  respond({ code: 200, headers: { "content-type": "text/plain" }, body: undefined });
  turn.effects.push({
    kind: "send",
    to: turn.state.settings.runtime,
    message: { kind: "follow", id: visitor, container },
  });
}

/** `kubectl attach`: each line from now on, until the container exits. */
function attach(turn: Turn, visitor: number, container: string, respond: (response: ApiResponse) => void): void {
  respond({ code: 101, body: undefined });
  turn.effects.push({
    kind: "send",
    to: turn.state.settings.runtime,
    message: { kind: "follow", id: visitor, container },
  });
}

/** New lines of a log that a visitor follows. */
export function passLines(
  turn: Turn,
  { id: number, lines, isOver }: Extract<FromRuntime, { readonly kind: "logged" }>,
): void {
  const visitor = get(turn.state.visitors, number);
  if (visitor === undefined) return;
  const { client, id, query, attachedAt } = visitor;
  if (attachedAt !== undefined) return passPrinted(turn, number, { lines, isOver });
  const text = printLogs(lines, query, turn.state.epochMillis, turn.state.epochMillis + turn.now);
  const remaining = remainingQuery(query, text);
  const isAtLimit = remaining["limitBytes"] === "0";
  if (text !== "") turn.effects.push({ kind: "send", to: client, message: { kind: "stream", id, channel: 1, text } });
  if (isOver || isAtLimit) turn.effects.push({ kind: "send", to: client, message: { kind: "closed", id } });
  if (isAtLimit) return endFollowing(turn, client, id);
  const visitors = isOver
    ? remove(turn.state.visitors, number)
    : set(turn.state.visitors, number, { ...visitor, query: remaining, hasBegun: true });
  turn.state = { ...turn.state, visitors };
}

/** The options for the later lines of a followed log, once `sent` has been sent. */
function remainingQuery(asked: Visitor["query"], sent: string): Visitor["query"] {
  const { tailLines: _, ...query } = asked;
  const { limitBytes } = query;
  return limitBytes === undefined ? query : { ...query, limitBytes: String(Number(limitBytes) - sent.length) };
}

/** What an attached client hears. */
function passPrinted(
  turn: Turn,
  number: number,
  { lines, isOver }: { readonly lines: readonly LogLine[]; readonly isOver: boolean },
): void {
  const visitor = get(turn.state.visitors, number);
  if (visitor === undefined) return;
  const { client, id, attachedAt = 0 } = visitor;
  const say = (message: unknown): void => void turn.effects.push({ kind: "send", to: client, message });
  for (const { at, stream, ...line } of lines)
    if (at >= attachedAt) say({ kind: "stream", id, channel: stream === "stderr" ? 2 : 1, text: textOf([line]) });
  if (!isOver) return;
  say({ kind: "closed", id });
  turn.state = { ...turn.state, visitors: remove(turn.state.visitors, number) };
}

/** A visitor who follows a log goes away. */
function endFollowing(turn: Turn, client: string, id: number): void {
  forEach(turn.state.visitors, (visitor, number) => {
    if (visitor.client !== client || visitor.id !== id) return;
    // Not modelled: stdinOnce. The program of a container goes on without whoever was attached.
    if (visitor.typedFor !== "program") type(turn, visitor, { text: "", isEnd: true });
    turn.state = { ...turn.state, visitors: remove(turn.state.visitors, number) };
    turn.effects.push({ kind: "send", to: turn.state.settings.runtime, message: { kind: "unfollow", id: number } });
  });
}

function commandOf(request: ApiRequest): readonly string[] {
  return (request.query?.["command"] ?? "").split("\0");
}

/** The container that is asked for, or the complaint. Source: pkg/kubelet/server/server.go getExec, kubelet_pods.go findContainer. */
function execContainer(turn: Turn, worker: Worker, { container: name }: Wanted): { readonly id: string } | string {
  const views = (get(turn.state.actual, worker.uid) ?? NOTHING_RUNS).containers;
  const view = views.find((it) => it.name === name && it.state === "running");
  return view === undefined ? `container not found (${JSON.stringify(name)})` : { id: view.id };
}

/** The runtime has answered a visitor's wish. */
export function answerVisitor(turn: Turn, number: number, reply: CriReply): void {
  const visitor = get(turn.state.visitors, number);
  if (visitor === undefined) return;
  turn.state = { ...turn.state, visitors: remove(turn.state.visitors, number) };
  const { client, id } = visitor;
  const say = (message: unknown): void => {
    turn.effects.push({ kind: "send", to: client, message });
  };
  if (reply.kind === "logs") {
    const body = printLogs(reply.lines, visitor.query, turn.state.epochMillis + 0, turn.state.epochMillis + turn.now);
    say({ kind: "response", id, response: { code: 200, headers: { "content-type": "text/plain" }, body } });
    return;
  }
  if (reply.kind === "error" && visitor.kind === "logs") {
    say({ kind: "response", id, response: noLogs(visitor.container) });
    return;
  }
  if (reply.kind === "error") {
    // remotecommand exec.go: the stream is open by then, and its end says what went wrong.
    // Twice, as recorded: test/parity/data/kubelet-kubectl/02.
    const message = `Internal error occurred: Internal error occurred: error executing command in container: ${reply.message}`;
    if (!visitor.hasBegun) say({ kind: "response", id, response: { code: 101, body: undefined } });
    say({
      kind: "closed",
      id,
      status: { metadata: {}, status: "Failure", message, reason: "InternalError", code: 500 },
    });
    return;
  }
  if (reply.kind !== "executed") return;
  if (!visitor.hasBegun) say({ kind: "response", id, response: { code: 101, body: undefined } });
  if (reply.stdout !== "") say({ kind: "stream", id, channel: 1, text: reply.stdout });
  if (reply.stderr !== "") say({ kind: "stream", id, channel: 2, text: reply.stderr });
  say({ kind: "closed", id, status: exitStatus(reply.exitCode) });
}

/** How a stream says how its command ended. Source: k8s.io/apimachinery remotecommand, NonZeroExitCode. */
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
function printLogs(
  lines: readonly LogLine[],
  query: Readonly<Record<string, string>>,
  epochMillis: number,
  nowMillis: number,
): string {
  const { sinceSeconds, sinceTime = "", tailLines, timestamps } = query;
  const wish = {
    tail: tailLines === undefined ? undefined : Number(tailLines),
    sinceMillis: sinceSeconds === undefined ? parseTime(sinceTime) : nowMillis - Number(sinceSeconds) * 1000,
    isStamped: timestamps === "true",
  };
  const text = textOf(selectedLines(lines, wish, epochMillis));
  const limit = query["limitBytes"];
  return limit === undefined ? text : text.slice(0, Number(limit));
}
