import { demonstrationsOf, type LabWords, pathsOf, replayTextIn, type Words } from "@workbook/labs";
import type { BenchCard } from "../runtime/protocol/card.ts";

/** What each of a lab's runs observes. A run is named after the row or cell that it observes, or else after its first question. */
export function listDemonstrations(
  lab: string,
  { predictions }: LabWords,
  words?: Words,
): NonNullable<BenchCard["demonstrations"]> {
  const { cases } = replayTextIn(words);
  const runs = demonstrationsOf(lab).map((run) => {
    const about = pathsOf(run);
    const [question = "", ...parts] = about[0]?.split("/") ?? [];
    const { ask = question, options } = predictions[question] ?? {};
    const paths = about.map((path) => path.split("/")).filter(([id]) => id === question);
    const shared = parts.filter((part, index) => paths.every((path) => path[index + 1] === part));
    return { about, ask, name: shared.map((part) => options?.[part] ?? cases[part] ?? part).join(" · ") };
  });
  return runs.map(({ about, ask, name }) => {
    const isAmbiguous = runs.filter((other) => other.name === name).length > 1;
    const qualified = isAmbiguous ? `${name} (${ask})` : name;
    // The titles are options of a `select`, which cannot show code.
    return { about, title: (name === "" ? ask : qualified).replaceAll("`", "") };
  });
}
