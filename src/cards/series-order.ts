import type { BookSeries, LevelCard } from "../runtime/protocol/card.ts";
import { SUBJECTS } from "../ui/contents/subjects.ts";

/** Adds a level's chapter, and the series that follow its own. */
export function placeInBook(level: LevelCard, allSeries: ReadonlyMap<string, BookSeries>): LevelCard {
  const chapter = allSeries.get(level.series)?.chapter;
  if (chapter === undefined) return level;
  return {
    ...level,
    ...(level.section !== undefined && { explainedAt: `${chapter.path}#${level.section}` }),
    chapter,
    otherSeries: listSeriesAfter(level.series).flatMap((id) => allSeries.get(id) ?? []),
  };
}

function listSeriesAfter(series: string): readonly string[] {
  const next = SUBJECTS.findIndex((id) => id === series) + 1;
  return [...SUBJECTS.slice(next), ...SUBJECTS.slice(0, next)].filter((other) => other !== series);
}
