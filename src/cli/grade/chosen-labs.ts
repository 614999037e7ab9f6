// What `grade --lab` names. Each release has retired some labs of a chapter or a series, and added others. Its id must
// grade an assignment of any release, with the total that it was handed out with.
import { isRetired, type Lab, releasedLevelsOf } from "@workbook/labs";
import { exercisesNamed, isNamedBy, retirementNotes } from "../assignment/exercise.ts";
import { InvalidInput } from "../invalid.ts";
import type { LockFile } from "../lock/lock-file.ts";
import { cliText, joinClauses } from "../text.ts";

/** The exercises that may be graded for this name. With a lock file, they are the pinned ones. */
export function idsChosenBy(name: string, lockFile: LockFile | undefined): readonly string[] {
  if (lockFile === undefined) return [...new Set(idsByRelease(name).flat())];
  const { labs, optional = [] } = lockFile.lock;
  const pinned = Object.keys(labs).filter((id) => isNamedBy(id, name));
  // A series is handed out with its chapter's retired labs.
  const retired = optional.filter((id) => name === `${id.replace(/\/.*/, "")}/series`);
  if (pinned.length > 0) return [...new Set([...pinned, ...retired])];
  // This throws if the name is unknown, and suggests another.
  exercisesNamed(name);
  throw new InvalidInput(withRetirement(cliText.labNotPinned({ id: name }), [name]), { file: lockFile.path });
}

/** What a class without a lock file must hand in for this name, even if no learner has. `found` is the required work that some learner has. */
export function idsExpectedBy(name: string, found: readonly string[]): readonly string[] {
  const releases = idsByRelease(name);
  const own = found.filter((id) => releases.some((ids) => ids.includes(id)));
  const fitting = releases.filter((ids) => own.every((id) => ids.includes(id)));
  return (fitting.length > 0 ? fitting : releases).reduce((common, ids) => common.filter((id) => ids.includes(id)));
}

/** Adds a note for each of the names that is a retired lab. */
export function withRetirement(message: string, names: readonly string[]): string {
  return joinClauses([message, ...retirementNotes(names)]);
}

/** What the name has required in each release, and today. Release 0.7.0 had no levels, and a chapter has had its finale since. */
function idsByRelease(name: string): readonly (readonly string[])[] {
  const idsIf = (isInChapter?: (lab: Lab) => boolean): readonly string[] =>
    exercisesNamed(name, isInChapter).map(({ id }) => id);
  const releases = releasedLevelsOf(name.replace(/\/series$/, ""));
  if (name.endsWith("/series") && releases.length > 0) return [...releases, idsIf()];
  const withFinaleOf = (levels: readonly string[]): readonly string[] =>
    idsIf(({ id, level }) => (level === undefined ? !isRetired(id) : id === levels.at(-1)));
  return [idsIf(({ level }) => level === undefined), ...releases.map(withFinaleOf), idsIf()];
}
