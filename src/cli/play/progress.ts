// Finds out which levels of a course are solved. No record of progress is kept: a level is solved if its files pass.
// Verdicts are cached by the files' content, so deleting the cache only costs time.
//
// Grading happens in a child process. A command therefore first awaits one of the `grade…` functions, and then reads
// the results with `statusOf`. `Work` is a learner's answer, as it was read from disk.
import { existsSync, readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { ENGINE_VERSION } from "@workbook/engine";
import { digestOf, hasUnreadableAnswer } from "../collect/work.ts";
import { InvalidInput } from "../invalid.ts";
import { isCausedByAnswer } from "../results/too-slow.ts";
import { SimulationStopped, Simulator } from "../threads/simulator.ts";
import { type Course, type CourseLevel, groupOf, type Work } from "./course.ts";
import { HIDDEN_DIRECTORY, writeHiddenFile } from "../output/hidden-directory.ts";

/** How far the learner has come with a level or quiz. `unknown` is an answer that has not been graded yet. */
export type PartStatus = LevelVerdict["kind"] | "untouched" | "unknown";

/** The result of grading one version of an answer. `tried` means that it does not pass. */
export type LevelVerdict =
  | { readonly kind: "solved" | "tried" }
  /** The simulation was stopped by this limit, such as `CpuSecondsMax 6`. */
  | { readonly kind: "stopped"; readonly limit: string };

/** The cache in memory. It also has the verdicts that are not stored on disk. */
const verdictsInMemory = new WeakMap<Work, LevelVerdict>();

/** The level's status, from its files and the cached verdicts. It never grades. */
export function statusOf(course: Course, level: CourseLevel): PartStatus {
  const statuses = new Set([level, ...(level.copies ?? [])].map((copy) => statusOfCopy(course, copy)));
  return BEST_FIRST.find((status) => statuses.has(status)) ?? "untouched";
}

const BEST_FIRST: readonly PartStatus[] = ["solved", "unknown", "stopped", "tried"];

function statusOfCopy(course: Course, level: CourseLevel): PartStatus {
  const work = level.read();
  if (work instanceof InvalidInput || hasUnreadableAnswer(work)) return "tried";
  return work.isAttempted ? (cachedVerdict(course, level, work)?.kind ?? "unknown") : "untouched";
}

/** Returns the first unsolved level, grading as many as that takes. It begins after `last`, and wraps around. */
export async function gradeUntilUnsolved(course: Course, last?: CourseLevel): Promise<CourseLevel | undefined> {
  for (const level of levelsAfter(course, last)) {
    await gradeLevels(course, [level]);
    if (statusOf(course, level) !== "solved") return level;
  }
  return undefined;
}

/** Grades the other levels that a level's screen mentions: those of its series, and the next unsolved one. */
export async function gradeLevelsShownWith(course: Course, level: CourseLevel): Promise<void> {
  const others = levelsAfter(course, level).filter((other) => other !== level);
  const restOfSeries = others.filter((other) => groupOf(other) === groupOf(level));
  await gradeLevels(course, restOfSeries);
  await gradeUntilUnsolved({ ...course, levels: others });
}

/** Grades those of the levels whose status is unknown. */
export async function gradeLevels(course: Course, levels: readonly CourseLevel[]): Promise<void> {
  for (const level of levels)
    for (const copy of [level, ...(level.copies ?? [])]) {
      const work = copy.read();
      if (work instanceof InvalidInput || statusOfCopy(course, copy) !== "unknown") continue;
      if (copy === level || statusOf(course, level) !== "solved")
        cacheVerdict(course, copy, work, await gradeWork(course, work));
    }
}

async function gradeWork({ learner, pool }: Course, work: Work): Promise<LevelVerdict> {
  const { submission } = work;
  const simulator = new Simulator(work, { scheduleSeed: learner?.scheduleSeed, pool });
  try {
    // If earlier work has left the child's memory full, this is tried again in a fresh process.
    const passes = () => simulator.call("passes", submission, simulator.budgetFor(submission));
    return { kind: (await simulator.withFreshRetry(passes)) ? "solved" : "tried" };
  } catch (error) {
    if (error instanceof SimulationStopped) return { kind: "stopped", limit: error.limit };
    throw error;
  } finally {
    simulator.close();
  }
}

/** All levels, beginning after `last` and wrapping around. */
function levelsAfter({ levels }: Course, last: CourseLevel | undefined): readonly CourseLevel[] {
  const start = last === undefined ? 0 : levels.indexOf(last) + 1;
  return [...levels.slice(start), ...levels.slice(0, start)];
}

/** The cached verdict on this work, from memory or from disk. */
export function cachedVerdict(course: Course, level: CourseLevel, work: Work): LevelVerdict | undefined {
  const verdict = verdictsInMemory.get(work) ?? readVerdict(course, level, work);
  if (verdict !== undefined) verdictsInMemory.set(work, verdict);
  return verdict;
}

function readVerdict(course: Course, level: CourseLevel, work: Work): LevelVerdict | undefined {
  const fileOf = (kind: LevelVerdict["kind"]): string =>
    join(course.root, HIDDEN_DIRECTORY, cacheFileOf(course, level, work, kind));
  if (existsSync(fileOf("solved"))) return { kind: "solved" };
  if (existsSync(fileOf("tried"))) return { kind: "tried" };
  if (existsSync(fileOf("stopped"))) return { kind: "stopped", limit: readFileSync(fileOf("stopped"), "utf8") };
  return undefined;
}

/** Caches a verdict in memory, and on disk if later commands can rely on it. */
export function cacheVerdict(course: Course, level: CourseLevel, work: Work, verdict: LevelVerdict): void {
  verdictsInMemory.set(work, verdict);
  if (!work.isAttempted || !belongsOnDisk(course, verdict)) return;
  try {
    writeHiddenFile(
      course.root,
      cacheFileOf(course, level, work, verdict.kind),
      verdict.kind === "stopped" ? verdict.limit : "",
    );
  } catch {
    // A read-only directory is graded each time.
  }
}

function belongsOnDisk(course: Course, verdict: LevelVerdict): boolean {
  // Exceeding a limit is stored in any directory, because each command would otherwise wait for that limit again.
  if (verdict.kind === "stopped") return isCausedByAnswer(verdict.limit);
  return course.mustStayUnchanged !== true;
}

/** Lets stopped work be simulated again, which may succeed on a machine that is less busy. */
export function forgetStoppedVerdict(course: Course, level: CourseLevel, work: Work): void {
  verdictsInMemory.delete(work);
  try {
    rmSync(join(course.root, HIDDEN_DIRECTORY, cacheFileOf(course, level, work, "stopped")), { force: true });
  } catch {
    // In a read-only directory, the verdict stands.
  }
}

/**
 * The name of a verdict's cache file, which changes with the engine, the lab, the answer and the learner's faults. Its extension is the
 * verdict. The file is empty, except that a `.stopped` one names the limit.
 */
function cacheFileOf(
  { learner }: Course,
  { exercise }: CourseLevel,
  { submission }: Work,
  kind: LevelVerdict["kind"],
): string {
  const seeds = learner === undefined ? [] : [learner.scheduleSeed];
  return `verdicts/${digestOf([ENGINE_VERSION, exercise.hash, submission, ...seeds]).slice(0, 32)}.${kind}`;
}
