// Lists show the levels of a series as one item.
import { type Progress, versionsOf } from "../../runtime/storage/progress.ts";
import { seriesText } from "../../text/series.ts";
import type { ListedLab, OfferedLevel } from "./book.ts";

type Placed = Pick<ListedLab, "id" | "level">;

/** A lab, or a whole series, which has the id and the address of its first level. */
export type LabItem<Lab = ListedLab> = Lab & { readonly levels?: readonly Lab[] };

export function groupSeries<Lab extends Placed & Pick<ListedLab, "title" | "minutes">>(
  labs: readonly Lab[],
): readonly LabItem<Lab>[] {
  return labs.flatMap((lab) => {
    const levels = seriesOf(lab, labs);
    if (levels.length <= 1) return [lab];
    if (lab !== levels[0]) return [];
    const title = seriesText.title({ first: lab.title, count: levels.length - 1 });
    const minutes = levels.reduce((sum, level) => sum + level.minutes, 0);
    return [{ ...lab, title, minutes, levels }];
  });
}

/** All levels of a lab's series, in order. */
export function seriesOf<Lab extends Placed>({ level }: Placed, labs: readonly Lab[]): readonly Lab[] {
  if (level === undefined) return [];
  return labs
    .filter((other) => other.level?.series === level.series)
    .toSorted((one, other) => (one.level?.number ?? 0) - (other.level?.number ?? 0));
}

/** `boxed` is the id of a level that has a box of its own on the page. */
export function offerLevels(levels: readonly Placed[], boxed?: string): readonly OfferedLevel[] {
  return levels.map(({ id, level }, index) => ({
    id,
    number: index + 1,
    isFinale: level?.finale === true,
    hasBox: id === boxed,
  }));
}

export function isItemSolved(progress: Progress, { id, level, levels }: LabItem<Placed>): boolean {
  if (levels === undefined || level === undefined) return hasSolved(progress, id);
  const finales = levels.filter((one) => one.level?.finale === true);
  return isSeriesComplete(
    progress,
    level.series,
    (finales.length > 0 ? finales : levels).map((one) => one.id),
  );
}

/** A series needs only its finales, because the other levels lead to them. New levels thus take no progress away. */
export function isSeriesComplete(progress: Progress, series: string, finales: readonly string[]): boolean {
  return progress.completed.includes(`${series}/series`) || finales.every((id) => hasSolved(progress, id));
}

/** Such as "2 of 6 levels". */
export function describeSolvedLevels(progress: Progress, levels: readonly Pick<Placed, "id">[]): string {
  const solved = levels.filter(({ id }) => hasSolved(progress, id)).length;
  return seriesText.solvedOf({ solved, of: levels.length });
}

export function hasSolved(progress: Progress, lab: string): boolean {
  return versionsOf(progress.labs[lab]).some(({ passed }) => passed);
}
