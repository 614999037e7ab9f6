// Puts the levels of a course in playing order. A level's group is its series, or else its chapter.
import { type CourseLevel, groupOf } from "./course.ts";

/**
 * Sorts the levels as the lock file lists them, with any others at the end. The levels of one group stay together, and
 * a series keeps its own order. Labs outside a series have no number, so their order stays.
 */
export function inPlayingOrder(levels: readonly CourseLevel[], lockFileIds: readonly string[]): readonly CourseLevel[] {
  const positionInLockFile = ({ lab }: CourseLevel): number =>
    lockFileIds.includes(lab.id) ? lockFileIds.indexOf(lab.id) : lockFileIds.length;
  const groups = Map.groupBy(sortedBy(levels, positionInLockFile), groupOf);
  return [...groups.values()].flatMap((group) => sortedBy(group, ({ lab }) => lab.level?.number ?? 0));
}

function sortedBy(levels: readonly CourseLevel[], rankOf: (level: CourseLevel) => number): readonly CourseLevel[] {
  return levels.toSorted((one, other) => rankOf(one) - rankOf(other));
}
