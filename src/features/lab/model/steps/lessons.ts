import type { BenchCard } from "../../../../runtime/protocol/card.ts";
import { listGoals } from "../grade/check-roles.ts";
import { listSteps } from "./steps.ts";

/**
 * Returns the sentences that sum up a solved lab: what each goal proves. A goal is a check that the learner had to make
 * pass. A guard is one that only had to keep passing, and is included only if its step of the task has no goal.
 */
export function listLessons(card: BenchCard): readonly string[] {
  const guardsWithOwnStep = listSteps(card)
    .filter(({ checks }) => checks.every((id) => card.guards?.includes(id) === true))
    .flatMap(({ checks }) => checks);
  const proving = [...listGoals(card), ...guardsWithOwnStep];
  // A check whose sentence is missing or empty is left out.
  return proving.flatMap((id) => card.words.checks[id]?.proves || []);
}
