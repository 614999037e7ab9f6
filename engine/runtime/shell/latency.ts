import type { Millis } from "../../kernel/process.ts";
import type { Routes } from "../../posix/shell/state.ts";
import { isCaptured } from "../processes/output.ts";
import type { Context, WaitTask } from "../processes/task.ts";

/** Shorter waits are left out: a step for each would cost more than it tells. A choice of this model. */
const NOTED_MILLIS: Millis = 20;

interface Ended {
  readonly words: readonly string[];
  readonly routes?: Routes | undefined;
  readonly exitCode: number;
  readonly newPid: () => number;
}

/**
 * A program that has its answers already, and still waits for them as long as they took; undefined where that is hardly noticed. Not modelled: that it prints only
 * afterwards, and waits in pipes and command substitutions.
 */
export function waitingFor(
  context: Context,
  { words, routes = context.routes, exitCode, newPid }: Ended,
): WaitTask | undefined {
  const { now, waitedMillis = 0 } = context;
  delete context.waitedMillis;
  if (waitedMillis < NOTED_MILLIS || isCaptured(routes)) return undefined;
  const command = words.join(" ");
  return {
    kind: "wait",
    pid: newPid(),
    until: now + waitedMillis,
    exitCode,
    periodMillis: undefined,
    since: now,
    command,
  };
}

/** A program that tells what it sees until somebody stops it, or its line is over. */
export function endless(words: readonly string[], pid: number, { now }: Context): WaitTask {
  return {
    kind: "wait",
    pid,
    command: words.join(" "),
    until: undefined,
    exitCode: 0,
    periodMillis: undefined,
    since: now,
    isAttached: true,
  };
}

/** Whether the words of a `tail` say that it goes on: `-f`, `-F`, `-fn1`. */
export function isFollowing(words: readonly string[]): boolean {
  return words.some((word) => /^-\w*[fF]/.test(word) || word === "--follow");
}

/** Whether nothing in the words of a `ping` ends it. */
export function isEndlessPing(words: readonly string[]): boolean {
  return words.length > 0 && !words.some((word) => /^-\w*[cwq]/.test(word));
}

/** Programs that usually end at once, but not with these arguments: launch.ts starts them. */
export function takesTime(words: readonly string[]): boolean {
  if (/(?:^|\/)chroot$/.test(words[0] ?? "")) return true;
  if (words[0] === "nc") return words.some((word) => /^-[a-z]*l/.test(word));
  if (words[0] === "ping") return isEndlessPing(words.slice(1));
  return /(?:^|\/)tail$/.test(words[0] ?? "") && isFollowing(words);
}
