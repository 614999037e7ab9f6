// What `grade --lab` names. An older assignment of a chapter has labs that are now retired, and a newer one has the
// finales that replaced some of them. The chapter's id must grade either, with the total that it was handed out with.
import { exercisesNamed } from "../assignment/exercise.ts";
import { isOnlyInSeries } from "../input/series-named.ts";
import { readLock } from "../lock/lock-file.ts";

interface Assignment {
  readonly lockFile: string | undefined;
  readonly isClass: boolean;
}

export function idsChosenBy(name: string, { lockFile, isClass }: Assignment): readonly string[] {
  const older = exercisesNamed(name, (lab) => !isOnlyInSeries(lab)).map(({ id }) => id);
  const newer = exercisesNamed(name).map(({ id }) => id);
  const either = [...new Set([...older, ...newer])];
  // A class is required to hand in every chosen lab, whereas one learner is graded on those that are there.
  if (lockFile === undefined) return isClass ? older : either;
  const { labs } = readLock(lockFile);
  // The caller refuses a lock file that lacks one of the returned ids.
  const chosen = either.filter((id) => Object.hasOwn(labs, id) || (older.includes(id) && newer.includes(id)));
  return chosen.length > 0 ? chosen : either;
}
