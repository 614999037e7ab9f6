// An assignment has its retired labs as optional work: each counts only for the learners who have changed it.
import type { Exercise } from "../assignment/exercise.ts";
import { InvalidInput } from "../invalid.ts";
import type { Lock } from "../lock/lock-file.ts";
import { resolveDirectory } from "../submission/submission-directory.ts";
import type { Terminal } from "../terminal.ts";
import type { GradeOptions } from "./grade-options.ts";
import type { Target } from "./grade-targets.ts";
import type { Learner } from "./learners.ts";
import { workReader } from "./work.ts";

/** The chosen labs that the lock file, or else a marker, calls optional. One that the command line names is required. */
export function optionalIds(
  learners: readonly Learner[],
  lock: Lock | undefined,
  { paths, labIds, labNames, weights }: GradeOptions,
  { workingDirectory }: Terminal,
): readonly string[] {
  const targets = learners.flatMap((learner) => learner.targets);
  const roots = (paths.length === 0 ? ["."] : paths).map((path) => resolveDirectory(path, workingDirectory));
  const named = new Set([
    ...labNames,
    ...weights.map((option) => option.replace(/=.*/, "")),
    ...targets.filter(({ directory }) => roots.includes(directory.path)).map(({ id }) => id),
  ]);
  const marked = targets.flatMap(({ id = "", isOptional }) => (isOptional === true ? [id] : []));
  const ids = lock === undefined ? new Set(marked) : (lock.optional ?? []);
  return [...ids].filter((id) => !named.has(id) && (labIds.length === 0 || labIds.includes(id)));
}

/** Skips the optional work that is as it was handed out. */
export function withoutUntouched(learners: readonly Learner[], optional: readonly Exercise[]): readonly Learner[] {
  const read = workReader(optional);
  const ids = new Set<string | undefined>(optional.map(({ id }) => id));
  const isUntouched = (target: Target): boolean => {
    try {
      return ids.has(target.id) && !read(target).isAttempted;
    } catch (error) {
      if (error instanceof InvalidInput) return false;
      throw error;
    }
  };
  return learners.map((learner) => {
    const untouched = learner.targets.filter(isUntouched);
    const targets = learner.targets.filter((target) => !untouched.includes(target));
    return { ...learner, targets, skipped: [...(learner.skipped ?? []), ...untouched] };
  });
}
