// Like a chapter's quiz, its series has an id: `termination/series`. A teacher's is `custom/NAME/series`.
import { chapterOf, type Lab } from "@workbook/labs";
import { customLabs } from "../custom-labs/loaded-labs.ts";

export function seriesIdOf({ level }: Lab): string | undefined {
  return level && `${level.series}/series`;
}

/** The levels of the series with this id, in order. Empty for any other id. */
export function levelsNamed(id: string): readonly Lab[] {
  const [, series] = /^(.+)\/series$/.exec(id) ?? [];
  if (series === undefined) return [];
  return (chapterOf(series)?.labs ?? customLabs().map(({ lab }) => lab))
    .filter((lab) => seriesIdOf(lab) === id)
    .toSorted((one, other) => (one.level?.number ?? 0) - (other.level?.number ?? 0));
}

/** Whether its series added the lab, so that the chapter's id did not include it in release 0.7.0. */
export function isOnlyInSeries({ level }: Lab): boolean {
  return level !== undefined && (level.finale !== true || level.replaces !== undefined);
}
