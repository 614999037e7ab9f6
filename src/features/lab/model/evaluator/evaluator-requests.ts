// The part of the evaluator (`evaluator.ts`) that gets an evaluation of a submission, from the worker, from a cache, or
// from what the site's build has precomputed.
// An evaluation is a grade's report, with a drawing of one test run.
import { isSolvedBy } from "@workbook/labs";
import { type BenchCard, followsEdits } from "../../../../runtime/protocol/card.ts";
import type { Evaluated, EvaluationOutcome } from "../../../../runtime/protocol/evaluation.ts";
import { listWorkChecks } from "../grade/check-roles.ts";
import type { EvaluatorEffect, EvaluatorState, EvaluatorTurn, EventOf, LearnerMove } from "./evaluator-types.ts";
import { canShowTestRun } from "./run-request.ts";
import { listSteps } from "../steps/steps.ts";

const CACHED_EVALUATIONS_MAX = 200;

/** Returns the effects that get the evaluation for a turn, which is the handling of one submission. */
export function requestEvaluation(
  state: EvaluatorState,
  { number: turn, move }: EvaluatorTurn,
  card: BenchCard,
): readonly EvaluatorEffect[] {
  const { submission } = move;
  const { starterFailure, hints } = state;
  const recall = (outcome: Evaluated): EvaluatorEffect => ({
    kind: "recall",
    event: { kind: "evaluated", turn, submission, outcome },
  });
  const cached = state.cache.get(cacheKeyOf(move));
  if (cached !== undefined) return [recall(cached)];
  const picture = canShowTestRun(card) ? { order: guessFailureOrder(card), starterFailure } : undefined;
  const evaluate: EvaluatorEffect = { kind: "evaluate", turn, submission, picture, hints };
  const precomputed = findPrecomputed(state, move, card);
  if (precomputed === undefined) return [evaluate];
  if (!isSolvedBy(card, precomputed.final)) return [recall(precomputed)];
  // Only a real grade stores a win, so this one is shown as an interim result.
  const { report, finding, drawing } = precomputed;
  const progress = { share: 0, runs: [], interim: { report, finding, drawing } };
  return [{ kind: "recall", event: { kind: "progressed", turn, progress } }, evaluate];
}

function findPrecomputed({ hints }: EvaluatorState, move: LearnerMove, card: BenchCard): Evaluated | undefined {
  const key = cacheKeyOf(move);
  const { outcome } = card.precomputed?.evaluations.find(({ request }) => cacheKeyOf(request) === key) ?? {};
  // A hint can uncover a part of a command's picture, which was drawn without one.
  return card.takesCommands && hints.length > 0 ? undefined : outcome;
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

/** Whether the move's evaluation can be shown without the worker. */
export function isKnown(state: EvaluatorState, move: LearnerMove, card: BenchCard): boolean {
  return state.cache.has(cacheKeyOf(move)) || findPrecomputed(state, move, card) !== undefined;
}

function cacheKeyOf({ submission }: Pick<LearnerMove, "submission">): string {
  return JSON.stringify(submission);
}
