// The part of the evaluator (`evaluator.ts`) that gets an evaluation of a submission, from the worker or from a cache.
// An evaluation is a grade's report, with a drawing of one test run.
import { type BenchCard, followsEdits } from "../../../../runtime/protocol/card.ts";
import type { Evaluated, EvaluationOutcome } from "../../../../runtime/protocol/evaluation.ts";
import { listWorkChecks } from "../grade/check-roles.ts";
import type { EvaluatorEffect, EvaluatorState, EvaluatorTurn, EventOf, LearnerMove } from "./evaluator-types.ts";
import { canShowTestRun } from "./run-request.ts";
import { listSteps } from "../steps/steps.ts";

const CACHED_EVALUATIONS_MAX = 200;

/** Returns the effect that gets the evaluation for a turn, which is the handling of one submission. */
export function requestEvaluation(state: EvaluatorState, turn: EvaluatorTurn, card: BenchCard): EvaluatorEffect {
  const { submission } = turn.move;
  const { starterFailure, hints } = state;
  const cached = state.cache.get(cacheKeyOf(turn.move));
  if (cached !== undefined) return { kind: "recall", turn: turn.number, submission, outcome: cached };
  const pictureRequest = canShowTestRun(card) ? { order: guessFailureOrder(card), starterFailure } : undefined;
  return { kind: "evaluate", turn: turn.number, submission, picture: pictureRequest, hints };
}

/**
 * Lists the checks so that the first one to fail is probably the one that the page will explain. The worker draws that
 * failure along with the grade. A wrong guess costs only time, because `showWithPicture` then asks for another drawing.
 */
export function guessFailureOrder(card: BenchCard): readonly string[] {
  const workChecks = listWorkChecks(card);
  if (!card.takesCommands) return workChecks;
  const goalChecks = listSteps(card).flatMap(({ checks }) => checks.filter((id) => workChecks.includes(id)));
  const damageChecks = workChecks.filter((id) => !goalChecks.includes(id));
  return [...damageChecks, ...goalChecks];
}

/** Keeps an evaluation in a level that grades every edit, because a drag returns to the same values again and again. */
export function cacheEvaluation(state: EvaluatorState, event: EventOf<"evaluated">, card: BenchCard): EvaluatorState {
  const hasRoom = state.cache.size < CACHED_EVALUATIONS_MAX;
  if (!followsEdits(card) || !hasRoom || !isCompleteEvaluation(event.outcome)) return state;
  return { ...state, cache: new Map(state.cache).set(cacheKeyOf(event), event.outcome) };
}

/** A request can also be cancelled, or fail while it grades or draws. */
function isCompleteEvaluation(outcome: EvaluationOutcome): outcome is Evaluated {
  return outcome.kind === "evaluated" && outcome.drawing?.kind !== "error";
}

export function isCached({ cache }: EvaluatorState, move: LearnerMove): boolean {
  return cache.has(cacheKeyOf(move));
}

function cacheKeyOf({ submission }: Pick<LearnerMove, "submission">): string {
  return JSON.stringify(submission);
}
