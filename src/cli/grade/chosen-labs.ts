// What `grade --lab` names. An older assignment of a chapter has labs that are now retired, and a newer one has the
// finales that replaced some of them. The chapter's id must grade either, with the total that it was handed out with.
import { isRetired } from "@workbook/labs";
import { exercisesNamed, isNamedBy, retirementNotes } from "../assignment/exercise.ts";
import { isOnlyInSeries } from "../input/series-named.ts";
import { InvalidInput } from "../invalid.ts";
import { readLock } from "../lock/lock-file.ts";
import { cliText, joinClauses } from "../text.ts";

/** The exercises that may be graded for this name. With a lock file, they are the pinned ones. */
export function idsChosenBy(name: string, lockFile: string | undefined): readonly string[] {
  if (lockFile === undefined) return [...new Set([...olderIds(name), ...newerIds(name)])];
  const { labs, optional = [] } = readLock(lockFile);
  const pinned = Object.keys(labs).filter((id) => isNamedBy(id, name));
  // A series is handed out with its chapter's retired labs.
  const retired = optional.filter((id) => name === `${id.replace(/\/.*/, "")}/series`);
  if (pinned.length > 0) return [...pinned, ...retired];
  // This throws if the name is unknown, and suggests another.
  exercisesNamed(name);
  throw new InvalidInput(withRetirement(cliText.labNotPinned({ id: name }), [name]), { file: lockFile });
}

/** What a class without a lock file must hand in for this name, even if no learner has. `found` is the required work that some learner has. */
export function idsExpectedBy(name: string, found: readonly string[]): readonly string[] {
  const [older, newer] = [olderIds(name), newerIds(name)];
  const hasRetired = older.some((id) => isRetired(id) && found.includes(id));
  const hasFinale = newer.some((id) => !older.includes(id) && found.includes(id));
  return hasRetired && !hasFinale ? older : older.filter((id) => newer.includes(id));
}

/** Adds a note for each of the names that is a retired lab. */
export function withRetirement(message: string, names: readonly string[]): string {
  return joinClauses([message, ...retirementNotes(names)]);
}

function olderIds(name: string): readonly string[] {
  return exercisesNamed(name, (lab) => !isOnlyInSeries(lab)).map(({ id }) => id);
}

function newerIds(name: string): readonly string[] {
  return exercisesNamed(name).map(({ id }) => id);
}
