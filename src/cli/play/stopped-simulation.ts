// Tells the learner that the simulation of an answer was stopped, by a limit or by a failure of the engine.
import { isTooSlow, plainLimit } from "../grade/too-slow.ts";
import { InvalidInput } from "../invalid.ts";
import { printable } from "../output/printable.ts";
import type { Terminal } from "../terminal.ts";
import { playText } from "../text.ts";
import type { Course, CourseLevel } from "./course.ts";
import { cachedVerdict, isCausedByAnswer } from "./progress.ts";

/**
 * Says why the simulation of the lab `id` was stopped. `limit` is the cause: too much CPU time or memory (as in
 * `CpuSecondsMax 6`), a machine that was too slow to respond, or `EngineFailed` and a message.
 */
export function describeStoppedSimulation(id: string, limit: string): string {
  if (isCausedByAnswer(limit)) return playText.stopped({ id, limit: plainLimit(limit) });
  if (isTooSlow({ limit })) return playText.stoppedTooSlow({ id });
  return playText.stoppedByFault({ id, cause: limit.replace(/^EngineFailed /, "") });
}

/** Warns of each level whose simulation is known to be stopped, `except` one that the caller reports itself. */
export function warnOfStoppedSimulations(
  course: Course,
  terminal: Terminal,
  { except }: { readonly except?: CourseLevel } = {},
): void {
  for (const level of course.levels) {
    if (level === except) continue;
    const work = level.read();
    const verdict = work instanceof InvalidInput ? undefined : cachedVerdict(course, level, work);
    if (verdict?.kind === "stopped")
      terminal.error(`workbook: ${printable(describeStoppedSimulation(level.lab.id, verdict.limit))}\n`);
  }
}
