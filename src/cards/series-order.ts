import type { BookSeries, LevelCard } from "../runtime/protocol/card.ts";

/** The order in which one of the book's series leads to the next. */
const ORDER = ["components", "etcd", "pods", "cni", "ip-classes", "load-balancing", "probes", "termination"];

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
  const next = ORDER.indexOf(series) + 1;
  return [...ORDER.slice(next), ...ORDER.slice(0, next)].filter((other) => other !== series);
}
