// The interpreter: a loop that takes the innermost frame of a shell until the shell has to wait, or exits.
import { get, remove } from "../../kernel/sorted-map.ts";
import { codeOfSignal } from "../signals.ts";
import type { HostSteps } from "../tool.ts";
import { runCommand } from "./command.ts";
import { enter } from "./enter.ts";
import { pushCommand, finishCommand, setForeground, restoreFrame, unwind } from "./frames.ts";
import type { Host, Machine, Session } from "./host.ts";
import { parseIn } from "./parser.ts";
import { advancePipeline } from "./pipeline.ts";
import { pipeOf, write } from "./pipes.ts";
import type { FrameOutcome } from "./program.ts";
import { type MutableShell, exited, type ShellFrame, isExited, isShell, type Process, type Shell } from "./state.ts";
import { collectOutput, scopeOf } from "./substitute.ts";
import { assign } from "./variables.ts";

/** How many shells may run inside each other: a script that starts itself is stopped there. */
const SHELLS_MAX = 50;

export function createInterpreter(host: Host, session: Session): Machine {
  const machine: Machine = { host, session, advance: (process) => advance(process, machine) };
  return machine;
}

function* advance(process: Process, machine: Machine): HostSteps<Process> {
  const { host, session } = machine;
  if (isExited(process)) return process;
  if (!isShell(process)) return yield* host.advance(process);
  if (process.deadline !== undefined && process.deadline.at <= host.moment())
    return exited(process.pid, process.deadline.code);
  if (process.links !== undefined) return yield* advancePipeline(process, machine, process.links);
  if (session.depth >= SHELLS_MAX) {
    yield* host.print("stderr", `sh: stopped: ${SHELLS_MAX} shells in each other\n`);
    session.halted = 2;
    return exited(process.pid, 2);
  }
  session.depth += 1;
  const after = yield* run({ ...process, frames: [...process.frames] }, machine);
  session.depth -= 1;
  return after;
}

function* run(shell: MutableShell, machine: Machine): HostSteps<Process> {
  const { host, session } = machine;
  if (hasWaited(shell, machine)) shell.spent = 0;
  shell.spentAt = host.moment();
  let counted = session.steps;
  if (shell.background.length > 0) yield* advanceBackground(shell, machine);
  if (shell.child !== undefined) setForeground(shell, machine, yield* machine.advance(shell.child));
  for (;;) {
    shell.spent += session.steps - counted;
    counted = session.steps;
    if (session.halted !== undefined) return exited(shell.pid, session.halted);
    if (shell.child !== undefined || session.steps >= session.yieldAt) return shell;
    if (shell.pending.length > 0) handlePendingSignal(shell, session);
    const frame = shell.frames.pop();
    const result =
      frame === undefined ? yield* handleEmptyStack(shell, machine) : yield* executeFrame(shell, machine, frame);
    if (result === "blocked" && frame !== undefined) shell.frames.push(frame);
    if (result === "blocked") return shell;
    session.steps += 1;
    if (result !== undefined) return result;
    if (isRepeating(shell, frame) && shell.spent > host.stepsMax(shell)) yield* host.exhausted(shell);
  }
}

function hasWaited({ spentAt }: MutableShell, { host }: Machine): boolean {
  return Math.abs(host.moment() - spentAt) > (host.negligibleMillis ?? 0);
}

/** Every endless script passes through a loop or a function, so the step limit is checked there. */
function isRepeating({ child }: Shell, frame: ShellFrame | undefined): boolean {
  return child === undefined && ["loop", "for", "call", "trap", "source"].includes(frame?.kind ?? "");
}

function* advanceBackground(shell: MutableShell, machine: Machine): HostSteps<void> {
  const background: Process[] = [];
  for (const process of shell.background) {
    const advanced = yield* machine.advance(process);
    if (isExited(advanced) && advanced.orphans !== undefined)
      background.push(...advanced.orphans, exited(advanced.pid, advanced.code));
    else background.push(advanced);
  }
  shell.background = background;
}

function handlePendingSignal(shell: MutableShell, session: Session): void {
  const [signal = "", ...pending] = shell.pending;
  shell.pending = pending;
  if (get(shell.traps, signal) !== undefined) return beginSignalTrap(shell, signal);
  shell.typed = undefined;
  unwind(shell, 0, session);
  if (signal === "INT") shell.status = codeOfSignal(signal);
}

/** A trapped signal interrupts `wait`. Source: POSIX.1-2024, 2.12. */
function beginSignalTrap(shell: MutableShell, signal: string): void {
  const top = shell.frames.at(-1);
  if (top?.kind === "run" && top.words[0] === "wait") {
    shell.frames.pop();
    shell.status = codeOfSignal(signal);
  }
  beginTrap(shell, signal);
}

function beginTrap(shell: MutableShell, signal: string): void {
  const script = parseIn(shell.shellIdentity.dialect, get(shell.traps, signal) ?? "");
  shell.frames.push({ kind: "trap", status: shell.status });
  if (!("problem" in script)) pushCommand(shell, script);
}

function* handleEmptyStack(shell: MutableShell, machine: Machine): HostSteps<FrameOutcome> {
  if (yield* machine.host.drained(shell)) return "blocked";
  if (shell.frames.length > 0) return undefined;
  if (get(shell.traps, "EXIT") !== undefined) {
    beginTrap(shell, "EXIT");
    shell.traps = remove(shell.traps, "EXIT");
    shell.isExiting = true;
    shell.replacesShell = false;
    return undefined;
  }
  const orphans = shell.background.filter((process) => !isExited(process));
  // The reader of a pipe waits for every writer.
  if (orphans.some((process) => isShell(process) && pipeOf(process.routes.stdout) !== undefined)) return "blocked";
  return { ...exited(shell.pid, shell.fatalCode ?? shell.status), ...(orphans.length === 0 ? {} : { orphans }) };
}

function* executeFrame(shell: MutableShell, machine: Machine, frame: ShellFrame): HostSteps<FrameOutcome> {
  if (frame.kind === "run") return yield* runCommand(shell, machine, frame);
  if (frame.kind === "enter") yield* enter({ shell, machine, frame });
  else if (frame.kind === "timed") yield* reportTime(shell, machine, frame.since);
  else resume(shell, machine, frame);
  return undefined;
}

/** Continues a compound command after one of its parts. */
function resume(shell: MutableShell, machine: Machine, frame: ShellFrame): void {
  switch (frame.kind) {
    case "sequence":
      if (frame.index + 1 < frame.items.length) shell.frames.push({ ...frame, index: frame.index + 1 });
      for (const item of frame.items.slice(frame.index, frame.index + 1)) pushCommand(shell, item);
      return;
    case "collect":
      return void shell.frames.push(collectOutput(shell, machine, frame));
    case "if":
      return afterCondition(shell, frame);
    case "loop":
      return afterLoopPart(shell, frame);
    case "for":
      return nextValue(shell, machine, frame);
    case "and":
    case "or":
      if ((shell.status === 0) === (frame.kind === "and")) pushCommand(shell, frame.right);
      return;
    case "not":
      shell.status = Number(shell.status === 0);
      return;
    case "check":
      return finishCommand(shell, machine, shell.status);
    case "trap":
      shell.status = frame.status;
      return;
    default:
      return restoreFrame(shell, frame, machine.session);
  }
}

function afterCondition(shell: MutableShell, frame: ShellFrame & { kind: "if" }): void {
  const { node, branch } = frame;
  const next = node.branches[branch + 1];
  if (shell.status !== 0 && next !== undefined) shell.frames.push({ ...frame, branch: branch + 1 });
  const chosen = shell.status === 0 ? node.branches[branch]?.body : (next?.condition ?? node.otherwise);
  if (chosen === undefined) shell.status = 0;
  else pushCommand(shell, chosen);
}

function afterLoopPart(shell: MutableShell, frame: ShellFrame & { kind: "loop" }): void {
  const { node } = frame;
  if (frame.after === "body") {
    shell.frames.push({ ...frame, after: "condition", status: shell.status });
    pushCommand(shell, node.condition);
    if (node.step !== undefined) pushCommand(shell, node.step);
  } else if ((shell.status === 0) === node.isUntil) shell.status = frame.status;
  else {
    shell.frames.push({ ...frame, after: "body" });
    pushCommand(shell, node.body);
  }
}

function nextValue(shell: MutableShell, machine: Machine, frame: ShellFrame & { kind: "for" }): void {
  const value = frame.values[frame.index];
  if (value === undefined) return;
  assign(scopeOf(shell, machine), { name: frame.node.name, value });
  shell.frames.push({ ...frame, index: frame.index + 1 });
  pushCommand(shell, frame.node.body);
}

/** `time`, as bash prints it. Commands use no CPU time here. */
function* reportTime(shell: MutableShell, machine: Machine, since: number): HostSteps<void> {
  const millis = (yield* machine.host.files.now()) - since;
  const real = `${Math.floor(millis / 60_000)}m${((millis % 60_000) / 1000).toFixed(3)}s`;
  yield* write(machine, shell.routes.stderr, `\nreal\t${real}\nuser\t0m0.000s\nsys\t0m0.000s\n`);
}
