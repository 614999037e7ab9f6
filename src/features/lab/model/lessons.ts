import type { BenchCard } from "../../../runtime/protocol/card.ts";
import { listGoals } from "./is-solved.ts";
import { listSteps } from "./steps.ts";

/** What a solved lab has shown. A guard counts like a goal if the learner had to take a step for it alone. */
export function listLessons(card: BenchCard): readonly string[] {
  const guarded = listSteps(card)
    .filter(({ checks }) => checks.every((id) => card.guards?.includes(id) === true))
    .flatMap(({ checks }) => checks);
  return [...listGoals(card), ...guarded].flatMap((id) => card.words.checks[id]?.proves || []);
}
