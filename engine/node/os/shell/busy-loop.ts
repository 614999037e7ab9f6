// Loops that never wait. They keep running and use a CPU core, but the simulation cannot afford all of their iterations.
import type { MutableShell } from "../../../foundations/posix/shell/state.ts";
import type { Loop, Syntax } from "../../../foundations/posix/shell/syntax.ts";
import { deliver } from "../processes/output.ts";
import type { TaskContext, WaitTask } from "../processes/task.ts";

/** A loop runs at about its real speed for some rounds, and after that only a few iterations each second. */
const FAST = { steps: 100_000, millis: 100, rounds: 8 };
const SLOW = { steps: 100, millis: 1000 };

/** A loop without an exit gets fewer steps, because it will not finish anyway. */
const ENDLESS_STEPS = 10_000;

export function stepsMax({ busyRounds, frames, spent }: MutableShell): number {
  if (busyRounds > FAST.rounds) return SLOW.steps;
  // Inspecting the loop is expensive, so it happens only just above the lower limit.
  const isLow = spent > ENDLESS_STEPS && spent < 2 * ENDLESS_STEPS && isInEndlessLoop(frames);
  return isLow ? ENDLESS_STEPS : FAST.steps;
}

function isInEndlessLoop(frames: MutableShell["frames"]): boolean {
  const frame = frames.findLast(({ kind }) => kind === "loop" || kind === "for");
  if (frame?.kind !== "loop" || !isAlwaysTrue(frame.node)) return false;
  const words = Array.from(JSON.stringify(frame.node.body).matchAll(/"text":"([^"]*)"/g), ([, word = ""]) => word);
  return !words.some((word, at) =>
    word === "sleep" ? !NO_WAIT.test(words[at + 1] ?? "") : /^(?:break|exit|return|exec|kill)$/.test(word),
  );
}

/** An interval that is negative, or shorter than two milliseconds. */
const NO_WAIT = /^(?:-.*|0+(?:\.0*|\.00[01]\d*)?s?)$/;

/** Lets time pass for a shell that has used up its steps. */
export function pause(shell: MutableShell, context: TaskContext): void {
  const rounds = isInEndlessLoop(shell.frames) ? Math.max(shell.busyRounds, FAST.rounds) : shell.busyRounds;
  if (rounds === FAST.rounds)
    deliver(
      context,
      "stderr",
      "sh: not simulated: the full speed of this loop; it uses one CPU core, but runs only a few iterations per second\n",
    );
  shell.busyRounds = rounds + 1;
  const until = context.now + (rounds < FAST.rounds ? FAST : SLOW).millis;
  shell.frames.push({ kind: "trap", status: shell.status });
  shell.child = { ...busyTask(shell.pid, shell.shellIdentity.name, context), until } as WaitTask;
}

export function busyTask(pid: number, command: string, { now }: TaskContext): WaitTask {
  return {
    kind: "wait",
    pid,
    until: undefined,
    exitCode: 0,
    periodMillis: undefined,
    since: now,
    isBusy: true,
    command,
  };
}

/** `while true; do sleep N; done` and `while true; do :; done` do nothing until a signal comes: one wait stands for all iterations. */
export function collapseIdleLoop(loop: Loop, shell: MutableShell, context: TaskContext): WaitTask | undefined {
  const [name = "", seconds, ...more] = (isAlwaysTrue(loop) ? plainWords(loop.body) : undefined) ?? [];
  if (name === ":" || name === "true")
    return { ...busyTask(shell.pid, shell.shellIdentity.name, context), periodMillis: 1 };
  if (name !== "sleep" || more.length > 0 || !(Number(seconds) > 0)) return undefined;
  const periodMillis = Math.max(1, Math.trunc(Number(seconds) * 1000));
  const command = `sleep ${Number(seconds)}`;
  return {
    kind: "wait",
    pid: context.nextPid++,
    until: undefined,
    exitCode: 0,
    periodMillis,
    since: context.now,
    command,
  };
}

function isAlwaysTrue({ condition, isUntil }: Loop): boolean {
  return (isUntil ? ["false"] : ["true", ":"]).includes(plainWords(condition)?.join(" ") ?? "");
}

function plainWords(node: Syntax): readonly string[] | undefined {
  if (node.kind !== "simple" || node.assignments.length > 0 || node.redirects.length > 0) return undefined;
  const words = node.words.map(([part, ...more]) =>
    part?.kind === "text" && more.length === 0 ? part.text : undefined,
  );
  return words.every((word) => word !== undefined) ? words : undefined;
}
