// The part of the evaluator (`evaluator.ts`) that keeps a grade and its picture together. The page explains one failed
// check, and the picture must show that same failure. The worker guesses it while it grades, and sends report and
// picture as one evaluation. If it has guessed wrong, it is asked to draw again. A result is a report as the page shows
// it, and a turn is the handling of one edit, command or answer.
import type { Evaluation } from "../../../../runtime/protocol/evaluation.ts";
import { type DrawingRequest, keyOfDrawing, requestDrawing } from "./run-request.ts";
import { endTurn, withoutEffects } from "./evaluator-turns.ts";
import type {
  EvaluatorContext,
  EvaluatorEffect,
  EvaluatorState,
  EvaluatorTurn,
  EventOf,
  ShownState,
  Transition,
} from "./evaluator-types.ts";
import { findStarterFailure } from "./starter-runs.ts";
import type { Result, ResultPicture } from "../grade/state.ts";
import { isSame } from "../grade/submission.ts";
import { toPicture } from "./to-picture.ts";
import { toResult } from "./to-result.ts";

/** Shows the worker's evaluation at once if it has the right picture. Otherwise holds it back until that is drawn. */
export function showWithPicture(
  state: EvaluatorState,
  turn: EvaluatorTurn,
  evaluation: Evaluation,
  context: EvaluatorContext,
): Transition {
  const result = toResult(state, turn.move, evaluation, context);
  const wanted = findWantedPicture(result, context);
  if (wanted === undefined) return showResult(state, turn, { result, picture: undefined }, context);
  const picture = repeatsShownResult(state.shown, result)
    ? state.shown.picture
    : takeGuessedPicture(evaluation, result, turn);
  if (isUpToDate(picture, wanted, state)) return showResult(state, turn, { result, picture }, context);
  return { state: { ...state, phase: { kind: "drawing", turn, result } }, effects: [askToDraw(state, result, wanted)] };
}

/** Shows a picture that the worker has drawn on request, unless the learner has gone on meanwhile. */
export function onDrawn(state: EvaluatorState, event: EventOf<"drawn">, context: EvaluatorContext): Transition {
  const { phase, shown } = state;
  const { result, picture } = event;
  const isForHeldResult = phase.kind === "drawing" && phase.result === result;
  if (isForHeldResult) return showResult(state, phase.turn, { result, picture }, context);
  // Otherwise it was drawn for `refreshPicture`. Its key says which failure it shows.
  const isStillWanted = shown.result === result && picture.key === findWantedPicture(result, context)?.key;
  return withoutEffects(isStillWanted ? { ...state, shown: { ...shown, picture } } : state);
}

/** Asks for a new picture of the shown result if the present one is out of date. The state does not change. */
export function refreshPicture(state: EvaluatorState, context: EvaluatorContext): Transition {
  const { result, picture } = state.shown;
  if (result === undefined) return withoutEffects(state);
  const wanted = findWantedPicture(result, context);
  if (wanted === undefined || isUpToDate(picture, wanted, state)) return withoutEffects(state);
  return { state, effects: [askToDraw(state, result, wanted)] };
}

/** Shows a result with its picture, and ends the turn if the grade is complete. */
function showResult(
  state: EvaluatorState,
  turn: EvaluatorTurn,
  { result, picture }: { readonly result: Result; readonly picture: ResultPicture | undefined },
  context: EvaluatorContext,
): Transition {
  const showing: EvaluatorState = {
    ...state,
    phase: { kind: "grading", turn },
    shown: replacePicture({ ...state.shown, result }, picture),
    // The failure of the untouched lab is remembered, because a win is later drawn beside it.
    starterFailure: findStarterFailure(context.card, result, context.positionOf(result)) ?? state.starterFailure,
  };
  const isGradeComplete = result.final !== undefined;
  const next = isGradeComplete ? endTurn(showing, turn, context) : withoutEffects(showing);
  // The learner may have opened a hint or chosen another step while the picture was drawn.
  return { state: next.state, effects: [...next.effects, ...refreshPicture(next.state, context).effects] };
}

/** Puts a picture into view, and remembers the test run that it shows. */
function replacePicture(shown: ShownState, picture: ResultPicture | undefined): ShownState {
  const { lastDrawnRun } = shown;
  // The page animates a run whenever it is a new object. So one that equals the last keeps that object.
  const run = isSame(picture?.run, lastDrawnRun) ? lastDrawnRun : picture?.run;
  return { ...shown, picture: picture && { ...picture, run }, lastDrawnRun: run ?? lastDrawnRun };
}

/** Returns what must be drawn for a result, or undefined if it gets no picture. */
function findWantedPicture(result: Result, { card, positionOf }: EvaluatorContext): DrawingRequest | undefined {
  return requestDrawing(card, result, positionOf(result));
}

/** True if the report of all test runs only confirms that of the first ones, whose picture is already in view. */
function repeatsShownResult({ result: shown }: ShownState, result: Result): boolean {
  return shown?.submission === result.submission && isSame(shown.report, result.report);
}

/** The picture that came with the evaluation, which shows the failure that the worker has guessed. */
function takeGuessedPicture({ finding, drawing }: Evaluation, result: Result, turn: EvaluatorTurn): ResultPicture {
  return toPicture(keyOfDrawing(result, { failure: finding }), drawing, turn.clueCount);
}

/**
 * Whether a picture shows the wanted failure, and all that the learner may see. A picture can hide parts until a clue,
 * which is a hint or a command's output, uncovers them.
 */
function isUpToDate(picture: ResultPicture | undefined, wanted: DrawingRequest, state: EvaluatorState): boolean {
  if (picture?.key !== wanted.key) return false;
  const clip = picture.run?.clip;
  const hidesParts = clip?.kind === "picture" && clip.drawing.isCovered === true;
  if (!hidesParts) return true;
  const wasDrawnWithAllClues = picture.clueCount === state.clueCount;
  return wasDrawnWithAllClues;
}

/** The effect that has the worker draw. The untouched lab's failure is drawn beside a win. */
function askToDraw(state: EvaluatorState, result: Result, wanted: DrawingRequest): EvaluatorEffect {
  const { starterFailure, hints, clueCount } = state;
  return { kind: "draw", result, request: { ...wanted, starterFailure }, hints, clueCount };
}
