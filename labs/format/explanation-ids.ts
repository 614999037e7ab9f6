import type { Item } from "../model/quiz.ts";
import type { QuestionRun } from "./question-run.ts";

/** The explanations that an answer to the question can lead to. */
export function explanationIdsOf(item: Item, run: QuestionRun | undefined): readonly string[] {
  if ("options" in item) return item.options.map((option) => option.id);
  const { diagnoses = {}, conditions = [], limits = [] } = run?.task ?? {};
  const beliefs = "beliefs" in item ? item.beliefs.map((belief) => belief.misconception) : [];
  return [
    "right",
    "wrong",
    ...beliefs,
    ...Object.keys(diagnoses),
    ...[...conditions, ...limits].flatMap(({ message }) => message ?? []),
  ];
}
