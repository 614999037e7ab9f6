import type { Experiment } from "../../model/experiment.ts";
import { variantsOf } from "../../model/item.ts";
import { runOf } from "../../format/question-run.ts";
import type { Item, Quiz } from "../../model/quiz.ts";
import { type PlayedQuestion, playQuestion } from "./play-question.ts";

/** The runs that confirm a quiz's keys, as experiments under the names that the keys give. */
export function experimentsOfRuns(quiz: Quiz): readonly (readonly [string, Experiment])[] {
  return quiz.items.flatMap((item) => {
    const run = runOf(quiz, item);
    if (item.key.from !== "engine" || run === undefined || run.task !== undefined) return [];
    const experiment: Experiment = (facts) => {
      const hasFacts = (variant: Item): boolean =>
        Object.entries(facts).every(([name, value]) => variant.facts?.[name] === value);
      const variant = variantsOf(item).find(hasFacts) ?? { ...item, facts: { ...item.facts, ...facts } };
      return answerIn(playQuestion(runOf(quiz, variant) ?? run), variant);
    };
    return [[item.key.experiment, experiment] as const];
  });
}

/** A list of marks describes the right options, and `playQuestion` throws unless it matches. */
function answerIn({ found, lastMarked = "" }: PlayedQuestion, item: Item): ReturnType<Experiment> {
  const described =
    "options" in item ? item.options.filter(({ isRight }) => isRight).map(({ id }) => id) : [lastMarked];
  const parts = found ?? described;
  if (item.kind === "multiple" || item.kind === "order") return parts;
  if (item.kind !== "number") return parts.join();
  const measured = Number(parts.join());
  return Number.isInteger(item.right) ? Math.floor(measured + 0.5) : measured;
}
