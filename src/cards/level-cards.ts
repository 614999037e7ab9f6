import { exampleOf, type Lab, type Level, type Words } from "@workbook/labs";
import type { BenchCard } from "../runtime/protocol/card.ts";

export function levelCardOf({ id, level }: Lab, others: readonly Lab[], words: Words): Pick<BenchCard, "level"> {
  if (level === undefined) return {};
  const members = others.filter((other) => other.level?.series === level.series);
  const levels = members
    .toSorted((one, other) => (one.level?.number ?? 0) - (other.level?.number ?? 0))
    .map((other) => ({
      id: other.id,
      version: other.version,
      title: words.labs[other.id]?.title ?? other.id,
      isFinale: other.level?.finale === true,
    }));
  const example = exampleOf(level, words.labs[id]?.level);
  return { level: { ...level, ...(example && { example }), levels } };
}

/** Where the book explains a level, as `PAGE#ANCHOR`. */
export function sectionOf({ series, section = "" }: Level): string {
  return section.includes("#") ? section : `${series}#${section}`;
}
