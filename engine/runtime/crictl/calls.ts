// What crictl asks of the runtime, as the kubelet would: exec, stop, rm, stopp, rmp. Source of the texts: kubernetes-sigs/cri-tools cmd/crictl (exec.go, container.go,
// sandbox.go). Not modelled: terminals (-it), filters.
import { entryFor, type Grammar, parseLine } from "../../formats/grammar.ts";
import type { Address, Effect } from "../../kernel/process.ts";
import { set, values } from "../../kernel/sorted-map.ts";
import { type Options, optionsIn } from "../../posix/options.ts";
import { fail, joinLines, notSimulated, type Printed, say } from "../../posix/tool.ts";
import type { CriCall, CriReply } from "../cri.ts";
import { ask } from "../questions.ts";
import { type Container, type RuntimeState, type Sandbox, withoutContainer, withoutSandbox } from "../state.ts";
import { FLAGS } from "./flags.ts";

/** The runtime that crictl speaks to, and what the line has already told it. */
export interface RuntimeDoor {
  /** As the line sees it: without what it has removed. */
  state: RuntimeState;
  readonly self: Address;
  readonly order: (effect: Effect) => void;
  /** Counts the calls of a line: the same call twice is two calls. */
  calls: number;
}

/** exec has no time limit of its own. */
const EXEC_MILLIS = 3_600_000;

function callOn(door: RuntimeDoor, call: CriCall, patienceMillis: number): CriReply | undefined {
  door.calls += 1;
  const message = { kind: "cri", call, number: door.calls };
  const heard = ask(door.state, { kind: "send", to: door.self, message, patienceMillis }).message;
  return heard.kind === "cri-reply" ? (heard as unknown as { readonly reply: CriReply }).reply : undefined;
}

/** The flags of a subcommand. As in every Go program, one dash is enough for a long name. */
export function flagsOf(grammar: Grammar, [, ...words]: readonly string[], most?: number): Options {
  const isLong = (word: string): boolean => entryFor(grammar, /^-(\w[\w-]+)/.exec(word)?.[1] ?? "") !== undefined;
  const line = parseLine(
    grammar,
    words.map((word) => (isLong(word) ? `-${word}` : word)),
    { syntax: "getopt" },
  );
  const count = line.given.find(
    ([name, value]) => COUNTS.test(entryFor(grammar, name)?.names.at(-1) ?? "") && !/^-?\d+$/.test(value),
  );
  return count === undefined ? optionsIn(line, most) : { ...line, unknown: `with the number '${count[1]}'` };
}

const COUNTS = /^(?:last|tail|timeout)$/;

const CHANGES = ["exec", "stop", "rm", "stopp", "rmp"] as const;
type Change = (typeof CHANGES)[number];

export function isChange(command: string): command is Change {
  return (CHANGES as readonly string[]).includes(command);
}

/** `exec [-it] CONTAINER COMMAND…`, `stop [-t SECONDS] CONTAINER…`, `rm [-af] CONTAINER…`, `stopp POD…`, `rmp [-af] POD…`. */
export function changeBy(command: Change, words: readonly string[], door: RuntimeDoor, input: () => string): Printed {
  if (command === "exec") return exec(words, door, input);
  const options = flagsOf(FLAGS[command], words);
  const ids = options.has("a") ? everyId(command, door) : options.operands;
  if (options.unknown !== undefined || (ids.length === 0 && !options.has("a")))
    return notSimulated("crictl", `${command} ${options.unknown ?? "without an ID"}`);
  const isForced = options.has("f");
  const changes: Readonly<Record<Exclude<Change, "exec">, (id: string) => Printed>> = {
    stop: (id) => stop(id, Number(options.value("t") ?? 0), door),
    rm: (id) => removeContainer(id, isForced, door),
    stopp: (id) => stopPod(id, door),
    rmp: (id) => removePod(id, isForced, door),
  };
  const each = ids.map(changes[command]);
  return {
    code: Math.max(0, ...each.map(({ code }) => code)),
    stdout: each.map(({ stdout }) => stdout).join(""),
    stderr: each.map(({ stderr }) => stderr).join(""),
  };
}

function everyId(command: Change, { state }: RuntimeDoor): readonly string[] {
  const views = command === "rm" ? values(state.containers) : values(state.sandboxes);
  return views.map(({ view }) => view.id);
}

/** A prefix is enough where only one has it, as for containerd. */
function only<Kind extends Container | Sandbox>(all: readonly Kind[], prefix: string): Kind | undefined {
  const found = all.filter(({ view }) => view.id.startsWith(prefix));
  return prefix === "" || found.length !== 1 ? undefined : found[0];
}

export function containerNamed(prefix: string, { containers }: RuntimeState): Container | undefined {
  return only(values(containers), prefix);
}

export function sandboxNamed(prefix: string, { sandboxes }: RuntimeState): Sandbox | undefined {
  return only(values(sandboxes), prefix);
}

/** How crictl ends with an error on a terminal. Source: cri-tools main.go, logrus.Fatal; its client's own line of log is not modelled. */
export function fatal(text: string): Printed {
  return fail(`FATA[0000] ${text}`);
}

/** Source: containerd internal/cri/server, container_status.go, sandbox_status.go. */
export function missing(what: "container" | "sandbox", id: string): Printed {
  const named = what === "container" ? `container "${id}"` : "sandbox";
  return fatal(`rpc error: code = NotFound desc = an error occurred when try to find ${named}: not found`);
}

function exec(words: readonly string[], door: RuntimeDoor, input: () => string): Printed {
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
  const container = containerNamed(id, door.state)?.view.id;
  if (container === undefined) return missing("container", id);
  const reply = callOn(
    door,
    { call: "ExecSync", container, command, ...(has("i") ? { stdin: input() } : {}) },
    EXEC_MILLIS,
  );
  return execResult(reply, { hasTerminal: has("t") });
}

function execResult(reply: CriReply | undefined, { hasTerminal }: { readonly hasTerminal: boolean }): Printed {
  if (reply?.kind === "executed") {
    const { exitCode: code, stdout, stderr } = reply;
    return hasTerminal ? { code, stdout: stdout + stderr, stderr: "" } : { code, stdout, stderr };
  }
  return fatal(
    `execing command in container: ${reply?.kind === "error" ? reply.message : "context deadline exceeded"}`,
  );
}

/** Source: crictl stop, a grace of 0 s where none is given: KILL at once. */
function stop(id: string, seconds: number, door: RuntimeDoor): Printed {
  const container = containerNamed(id, door.state)?.view.id;
  if (container === undefined) return missing("container", id);
  const call: CriCall = { call: "StopContainer", container, graceMillis: seconds * 1000 };
  tell(door, call);
  return say(`${id}\n`);
}

/** Tells the runtime without waiting: what is gone would not be there when the line is run again with the answer. */
export function tell(door: RuntimeDoor, call: CriCall): void {
  door.order({ kind: "send", to: door.self, message: { kind: "cri", id: -1, call } });
}

/** What has stopped goes, with its log; what runs only by force. */
function removeContainer(id: string, isForced: boolean, door: RuntimeDoor): Printed {
  const found = containerNamed(id, door.state);
  if (found === undefined) return missing("container", id);
  const { id: container, state } = found.view;
  const isRunning = state === "running";
  if (isRunning && !isForced) return fatal(`container "${id}" is running, please stop it first`);
  tell(door, { call: "RemoveContainer", container });
  door.state = withoutContainer(door.state, container);
  return say(`${id}\n`);
}

/** The kubelet sees a sandbox that is not ready, and makes another. */
function stopPod(id: string, door: RuntimeDoor): Printed {
  const found = sandboxNamed(id, door.state);
  if (found === undefined) return missing("sandbox", id);
  const { view } = found;
  tell(door, { call: "StopPodSandbox", sandbox: view.id });
  door.state = {
    ...door.state,
    sandboxes: set(door.state.sandboxes, view.id, { ...found, view: { ...view, state: "notready" } }),
  };
  return say(joinLines([`Stopped sandbox ${id}`]));
}

function removePod(id: string, isForced: boolean, door: RuntimeDoor): Printed {
  const found = sandboxNamed(id, door.state);
  if (found === undefined) return missing("sandbox", id);
  const { id: sandbox, state } = found.view;
  const isReady = state === "ready";
  if (isReady && !isForced) return fatal(`pod sandbox "${id}" is running, please stop it first`);
  if (isReady) tell(door, { call: "StopPodSandbox", sandbox });
  tell(door, { call: "RemovePodSandbox", sandbox });
  door.state = withoutSandbox(door.state, sandbox);
  return say(`${isReady ? `Stopped sandbox ${id}\n` : ""}Removed sandbox ${id}\n`);
}
