// The crictl subcommands that make CRI calls: exec, stop, rm, stopp and rmp.
// Source of the messages: kubernetes-sigs/cri-tools cmd/crictl (exec.go, container.go, sandbox.go). Not modeled:
// terminals (-it), filters.
import { entryFor, type Grammar, parseLine } from "../../../foundations/formats/grammar.ts";
import type { Address, Effect } from "../../../foundations/kernel/process.ts";
import { set, values } from "../../../foundations/kernel/sorted-map.ts";
import { type Options, optionsIn } from "../../../foundations/posix/options.ts";
import { fail, joinLines, notSimulated, type ToolResult, stdoutResult } from "../../../foundations/posix/tool.ts";
import { type CriCall, type CriReply, holdsNetwork } from "../cri.ts";
import { awaitReply } from "../../queries.ts";
import { type Container, type RuntimeState, type Sandbox, withoutContainer, withoutSandbox } from "../../state.ts";
import { FLAGS } from "./flags.ts";
import { teardownProblem } from "../../os/connections/join-network.ts";

/** crictl's connection to the runtime, for the duration of one command line. */
export interface CriClient {
  /** The runtime's state, including the changes that this command line has requested. */
  state: RuntimeState;
  readonly self: Address;
  readonly emit: (effect: Effect) => void;
  /** Numbers the calls, so that two identical calls are distinct queries. */
  calls: number;
}

/** exec has no time limit of its own. */
const EXEC_TIMEOUT_MILLIS = 3_600_000;

function callAndWait(client: CriClient, call: CriCall, timeoutMillis: number): CriReply | undefined {
  client.calls += 1;
  const message = { kind: "cri", call, number: client.calls };
  const response = awaitReply(client.state, {
    kind: "send",
    to: client.self,
    message,
    timeLimitMillis: timeoutMillis,
  }).message;
  return response.kind === "cri-reply" ? (response as unknown as { readonly reply: CriReply }).reply : undefined;
}

/** The flags of a subcommand. As in every Go program, one dash is enough for a long name. */
export function flagsOf(grammar: Grammar, [, ...words]: readonly string[], maxOperands?: number): Options {
  const isLong = (word: string): boolean => entryFor(grammar, /^-(\w[\w-]+)/.exec(word)?.[1] ?? "") !== undefined;
  const line = parseLine(
    grammar,
    words.map((word) => (isLong(word) ? `-${word}` : word)),
    { syntax: "getopt" },
  );
  const invalidNumber = line.given.find(
    ([name, value]) => NUMERIC_FLAGS.test(entryFor(grammar, name)?.names.at(-1) ?? "") && !/^-?\d+$/.test(value),
  );
  return invalidNumber === undefined
    ? optionsIn(line, maxOperands)
    : { ...line, unknown: `with the number '${invalidNumber[1]}'` };
}

const NUMERIC_FLAGS = /^(?:last|tail|timeout)$/;

const MUTATING_COMMANDS = ["exec", "stop", "rm", "stopp", "rmp"] as const;
type MutatingCommand = (typeof MUTATING_COMMANDS)[number];

export function isMutatingCommand(command: string): command is MutatingCommand {
  return (MUTATING_COMMANDS as readonly string[]).includes(command);
}

/** `exec [-it] CONTAINER COMMAND…`, `stop [-t SECONDS] CONTAINER…`, `rm [-af] CONTAINER…`, `stopp POD…`, `rmp [-af] POD…`. */
export function runMutatingCommand(
  command: MutatingCommand,
  words: readonly string[],
  client: CriClient,
  input: () => string,
): ToolResult {
  if (command === "exec") return exec(words, client, input);
  const options = flagsOf(FLAGS[command], words);
  const ids = options.has("a") ? everyId(command, client) : options.operands;
  if (options.unknown !== undefined || (ids.length === 0 && !options.has("a")))
    return notSimulated("crictl", `${command} ${options.unknown ?? "without an ID"}`);
  const isForced = options.has("f");
  const handlers: Readonly<Record<Exclude<MutatingCommand, "exec">, (id: string) => ToolResult>> = {
    stop: (id) => stop(id, Number(options.value("t") ?? 0), client),
    rm: (id) => removeContainer(id, isForced, client),
    stopp: (id) => stopPod(id, client),
    rmp: (id) => removePod(id, isForced, client),
  };
  const results = ids.map(handlers[command]);
  return {
    code: Math.max(0, ...results.map(({ code }) => code)),
    stdout: results.map(({ stdout }) => stdout).join(""),
    stderr: results.map(({ stderr }) => stderr).join(""),
  };
}

function everyId(command: MutatingCommand, { state }: CriClient): readonly string[] {
  const views = command === "rm" ? values(state.containers) : values(state.sandboxes);
  return views.map(({ view }) => view.id);
}

/** Like containerd, accepts any unambiguous prefix of an ID. */
function findByIdPrefix<Kind extends Container | Sandbox>(all: readonly Kind[], prefix: string): Kind | undefined {
  const found = all.filter(({ view }) => view.id.startsWith(prefix));
  return prefix === "" || found.length !== 1 ? undefined : found[0];
}

export function containerNamed(prefix: string, { containers }: RuntimeState): Container | undefined {
  return findByIdPrefix(values(containers), prefix);
}

export function sandboxNamed(prefix: string, { sandboxes }: RuntimeState): Sandbox | undefined {
  return findByIdPrefix(values(sandboxes), prefix);
}

/** How crictl ends with an error on a terminal. Source: cri-tools main.go, logrus.Fatal; its client's own line of log is not modeled. */
export function fatal(text: string): ToolResult {
  return fail(`FATA[0000] ${text}`);
}

/** Source: containerd internal/cri/server, container_status.go, sandbox_status.go. */
export function notFoundError(what: "container" | "sandbox", id: string): ToolResult {
  const named = what === "container" ? `container "${id}"` : "sandbox";
  return fatal(`rpc error: code = NotFound desc = an error occurred when try to find ${named}: not found`);
}

function exec(words: readonly string[], client: CriClient, input: () => string): ToolResult {
  const { operands, refusal, has } = parseLine(FLAGS.exec, words.slice(1), {
    syntax: "getopt",
    stopsAtOperand: true,
  });
  const [id = "", ...command] = operands;
  const isShell = has("i") && command.length === 1 && command.join("").endsWith("sh");
  if (refusal !== undefined || isShell)
    return notSimulated("crictl", `exec ${refusal?.word ?? "with a shell here"}`, {
      instead: "type crictl exec -it ID sh on a line of its own, or give a command",
    });
  const container = containerNamed(id, client.state)?.view.id;
  if (container === undefined) return notFoundError("container", id);
  const reply = callAndWait(
    client,
    { call: "ExecSync", container, command, ...(has("i") ? { stdin: input() } : {}) },
    EXEC_TIMEOUT_MILLIS,
  );
  return execResult(reply, { hasTerminal: has("t") });
}

function execResult(reply: CriReply | undefined, { hasTerminal }: { readonly hasTerminal: boolean }): ToolResult {
  if (reply?.kind === "executed") {
    const { exitCode: code, stdout, stderr } = reply;
    return hasTerminal ? { code, stdout: stdout + stderr, stderr: "" } : { code, stdout, stderr };
  }
  return fatal(
    `execing command in container: ${reply?.kind === "error" ? reply.message : "context deadline exceeded"}`,
  );
}

/** Source: crictl stop, a grace of 0 s where none is given: KILL at once. */
function stop(id: string, seconds: number, client: CriClient): ToolResult {
  const container = containerNamed(id, client.state)?.view.id;
  if (container === undefined) return notFoundError("container", id);
  const call: CriCall = { call: "StopContainer", container, graceMillis: seconds * 1000 };
  sendCriCall(client, call);
  return stdoutResult(`${id}\n`);
}

/**
 * Does not wait for the reply, because waiting replays the command line, which would no longer find what it had
 * removed.
 */
export function sendCriCall(client: CriClient, call: CriCall): void {
  client.emit({ kind: "send", to: client.self, message: { kind: "cri", id: -1, call } });
}

/** A running container is removed only with `--force`. */
function removeContainer(id: string, isForced: boolean, client: CriClient): ToolResult {
  const found = containerNamed(id, client.state);
  if (found === undefined) return notFoundError("container", id);
  const { id: container, state } = found.view;
  const isRunning = state === "running";
  if (isRunning && !isForced) return fatal(`container "${id}" is running, please stop it first`);
  sendCriCall(client, { call: "RemoveContainer", container });
  client.state = withoutContainer(client.state, container);
  return stdoutResult(`${id}\n`);
}

/** The kubelet sees a sandbox that is not ready, and makes another. */
function stopPod(id: string, client: CriClient): ToolResult {
  const found = sandboxNamed(id, client.state);
  if (found === undefined) return notFoundError("sandbox", id);
  const { view } = found;
  sendCriCall(client, { call: "StopPodSandbox", sandbox: view.id });
  const problem = teardownProblem(client.state, found);
  if (problem !== undefined) return fatal(`stopping the pod sandbox "${id}": ${problem}`);
  client.state = {
    ...client.state,
    sandboxes: set(client.state.sandboxes, view.id, { ...found, view: { ...view, state: "notready" } }),
  };
  return stdoutResult(joinLines([`Stopped sandbox ${id}`]));
}

function removePod(id: string, isForced: boolean, client: CriClient): ToolResult {
  const found = sandboxNamed(id, client.state);
  if (found === undefined) return notFoundError("sandbox", id);
  const { id: sandbox, state } = found.view;
  const isReady = state === "ready";
  if (isReady && !isForced) return fatal(`pod sandbox "${id}" is running, please stop it first`);
  if (teardownProblem(client.state, found) !== undefined) return stopPod(id, client);
  if (holdsNetwork(found.view)) sendCriCall(client, { call: "StopPodSandbox", sandbox });
  sendCriCall(client, { call: "RemovePodSandbox", sandbox });
  client.state = withoutSandbox(client.state, sandbox);
  return stdoutResult(`${isReady ? `Stopped sandbox ${id}\n` : ""}Removed sandbox ${id}\n`);
}
