// Streams the input and output of exec commands. Follows containerd 2.1 internal/cri/server/container_exec.go.
import type { Effect } from "../../foundations/kernel/process.ts";
import { forEach, set } from "../../foundations/kernel/sorted-map.ts";
import type { ToWatch } from "./cri.ts";
import { withAttachedOutput } from "./attached-lines.ts";
import { outputsOf, textOf } from "./log-text.ts";
import { type ExecCommand, type Container, type RuntimeState, withLog } from "../state.ts";
import type { TaskContext, Task } from "../os/processes/task.ts";
import { feedInput } from "../os/processes/pending-input.ts";
import { unwind } from "../../foundations/posix/shell/frames.ts";

/** Ctrl-C in a terminal. */
const INTERRUPT = "\u0003";

function isReading(task: Task): boolean {
  if (task.kind !== "shell") return task.kind === "wait" && (task.session !== undefined || task.isChrootShell === true);
  return task.typed !== undefined || (task.child !== undefined && (task.typed === undefined || isReading(task.child)));
}

/** Splits a command's output by stream. A terminal merges both into stdout. */
export function commandOutputOf({ typing, log }: Pick<ExecCommand, "typing" | "log">): ReturnType<typeof outputsOf> {
  return typing === "terminal" ? { stdout: textOf(log), stderr: "" } : outputsOf(log);
}

/** Sends the new output of a streaming command to its caller. */
export function flushCommandOutput(command: ExecCommand): {
  readonly command: ExecCommand;
  readonly effects: readonly Effect[];
} {
  const isStreamed = command.typing !== undefined || command.streamsOutput === true;
  if (!isStreamed || command.log.length === 0) return { command, effects: [] };
  const message = { kind: "printed", id: command.call, ...commandOutputOf(command) };
  return { command: { ...command, log: [] }, effects: [{ kind: "send", to: command.caller, message }] };
}

type TypedMessage = Extract<ToWatch, { readonly kind: "typed" }>;

/**
 * Appends input to earlier input for the same command whose step is suspended, if there is any. Otherwise the end of a
 * piped script would overtake its lines, and the shell would exit without running them.
 */
export function queueBehindSuspendedInput(state: RuntimeState, later: TypedMessage): RuntimeState | undefined {
  if (later.text === INTERRUPT) return undefined;
  let queued: RuntimeState | undefined;
  forEach(state.held, (step, id) => {
    const earlier = step.message as TypedMessage;
    const isSameStream = earlier.kind === "typed" && earlier.container === later.container && earlier.id === later.id;
    if (!isSameStream || earlier.text === INTERRUPT) return;
    const message = { ...earlier, text: earlier.text + later.text, isEnd: later.isEnd };
    queued = { ...state, held: set(state.held, id, { ...step, message }) };
  });
  return queued;
}

/** Feeds pending input to the command's task. A child that is reading takes precedence over its shell. */
export function feedTypedInput({ task, typed }: Pick<ExecCommand, "task" | "typed">, context: TaskContext): Task {
  if (typed !== undefined && task.kind === "wait") return feedInput(task, typed, context);
  if (typed === undefined || task.kind !== "shell") return task;
  if (task.child !== undefined && isReading(task.child))
    return { ...task, child: feedTypedInput({ task: task.child, typed }, context) };
  if (task.typed === undefined) return task;
  const { text, isEnd } = typed;
  if (text !== INTERRUPT) {
    const buffered = task.typed.text + text;
    const terminated = isEnd && buffered !== "" && !buffered.endsWith("\n") ? `${buffered}\n` : buffered;
    return { ...task, typed: { ...task.typed, text: terminated, isOver: isEnd, isWaiting: false } };
  }
  const child = task.child === undefined ? undefined : interruptGroup(task.child, context);
  // The rest of the interrupted line is skipped, unless the running program catches the signal.
  const shell = { ...task, frames: [...task.frames] };
  if (child === undefined || child.kind === "exited") unwind(shell, 0, undefined);
  return { ...shell, child, status: 130, typed: { ...task.typed, text: "", isWaiting: false } };
}

/** A terminal interrupts every foreground process. A shell whose child ends gets the signal with nothing to wait for. */
function interruptGroup(task: Task, context: TaskContext): Task {
  const interrupt = (target: Task): Task => context.tools.signal(target, "INT", context, false);
  if (task.kind !== "shell" || task.child === undefined) return interrupt(task);
  const child = interruptGroup(task.child, context);
  return interrupt({ ...task, child: child.kind === "exited" ? undefined : child });
}

/**
 * Moves a command's orphaned background processes, and the lines that it wrote to PID 1's output, into the container.
 */
export function adoptOrphansAndOutput(
  container: Container,
  { caller, attached }: Pick<ExecCommand, "caller" | "attached">,
  task: Task,
  { log, now }: TaskContext,
): Container {
  const lines = log.filter(({ isMain }) => isMain === true);
  if (lines.length > 0) log.splice(0, log.length, ...log.filter(({ isMain }) => isMain === undefined));
  const orphans = (task.kind === "exited" ? task.orphans : undefined) ?? [];
  const adopted = orphans
    .filter((orphan) => orphan.kind !== "wait" || orphan.isAttached === undefined)
    .map((orphan) => ({
      call: -orphan.pid,
      caller,
      task: orphan,
      log: [],
      until: undefined,
      isLeft: true,
      ...(attached && { attached }),
    }));
  const changed = withLog(
    adopted.length === 0 ? container : { ...container, commands: [...container.commands, ...adopted] },
    lines,
  );
  return attached === undefined || attached.isHidden === true ? changed : withAttachedOutput(changed, log, now);
}
