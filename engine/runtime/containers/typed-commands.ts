// After containerd 2.1 internal/cri/server/container_exec.go: commands whose input and output are streams.
import type { Address, Effect } from "../../kernel/process.ts";
import { outputsOf, textOf } from "./log-text.ts";
import { type Command, type Container, withLog } from "../state.ts";
import type { Context, Task } from "../processes/task.ts";
import { fed } from "../processes/unfed.ts";
import { unwind } from "../../posix/shell/frames.ts";

/** Ctrl-C in a terminal. */
const INTERRUPT = "\u0003";

function isReading(task: Task): boolean {
  if (task.kind !== "shell") return task.kind === "wait" && (task.session !== undefined || task.isChrootShell === true);
  return task.typed !== undefined || (task.child !== undefined && isReading(task.child));
}

/** What a command has printed, by output; a terminal has only one. */
export function printedBy({ typing, log }: Pick<Command, "typing" | "log">): ReturnType<typeof outputsOf> {
  return typing === "terminal" ? { stdout: textOf(log), stderr: "" } : outputsOf(log);
}

/** Tells whoever reads along what is new. */
export function tellPrinted(command: Command): { readonly command: Command; readonly effects: readonly Effect[] } {
  const isHeard = command.typing !== undefined || command.isHeard === true;
  if (!isHeard || command.log.length === 0) return { command, effects: [] };
  const message = { kind: "printed", id: command.call, ...printedBy(command) };
  return { command: { ...command, log: [] }, effects: [{ kind: "send", to: command.caller, message }] };
}

/** The command's program after what was typed for it. A shell that another one has started reads first. */
export function withTyped({ task, typed }: Pick<Command, "task" | "typed">, context: Context): Task {
  if (typed !== undefined && task.kind === "wait") return fed(task, typed, context);
  if (typed === undefined || task.kind !== "shell") return task;
  if (task.child !== undefined && isReading(task.child))
    return { ...task, child: withTyped({ task: task.child, typed }, context) };
  if (task.typed === undefined) return task;
  const { text, isEnd } = typed;
  if (text !== INTERRUPT) {
    const known = task.typed.text + text;
    const whole = isEnd && known !== "" && !known.endsWith("\n") ? `${known}\n` : known;
    return { ...task, typed: { ...task.typed, text: whole, isOver: isEnd, isWaiting: false } };
  }
  const child = task.child === undefined ? undefined : context.tools.signal(task.child, "INT", context, false);
  // Of the line that was broken off nothing more runs, unless its program catches the signal.
  const shell = { ...task, frames: [...task.frames] };
  if (child === undefined || child.kind === "exited") unwind(shell, 0, undefined);
  return { ...shell, child, status: 130, typed: { ...task.typed, text: "", isWaiting: false } };
}

/** What a command leaves in its container: the lines that it wrote to PID 1's output, and its background processes. */
export function withRemains(container: Container, caller: Address, task: Task, log: Context["log"]): Container {
  const lines = log.filter(({ isMain }) => isMain === true);
  if (lines.length > 0) log.splice(0, log.length, ...log.filter(({ isMain }) => isMain === undefined));
  const orphans = (task.kind === "exited" ? task.orphans : undefined) ?? [];
  const left = orphans
    .filter((one) => one.kind !== "wait" || one.isAttached === undefined)
    .map((one) => ({ call: -one.pid, caller, task: one, log: [], until: undefined, isLeft: true }));
  return withLog(left.length === 0 ? container : { ...container, commands: [...container.commands, ...left] }, lines);
}
