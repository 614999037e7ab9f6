// Decides what the learner sees after each move. The page and the terminal both run this state machine.
//
// 1. The learner makes a *move*: an edit, a drag, a command or an answer. It carries their whole submission.
// 2. An idle evaluator sends it to the worker. That begins a *turn*, which is the handling of one move.
// 3. The newest move that comes meanwhile waits, for a second at most unless it is part of a drag.
// 4. The worker replies with an *evaluation*: the grade's report, and a picture of the cluster in which it tested.
// 5. The evaluator adds the *action*, which is what the learner did and the report from before it, so that the page can
//    say "this change made it better". An action can span several moves, such as the steps of a drag.
// 6. Report and action are the *result*, which is shown only together with its picture. If the worker has drawn another
//    failure than the one that the page explains, it is asked to draw again.
// 7. The move that has waited begins, or the evaluator is idle again.
import type { BenchCard } from "../../../../runtime/protocol/card.ts";
import { failsAlike } from "../../../../runtime/protocol/evaluation.ts";
import { beginAction, FIRST_ACTION } from "./actions.ts";
import { onDrawn, refreshPicture, showWithPicture } from "./evaluator-pictures.ts";
import { cacheEvaluation } from "./evaluator-requests.ts";
import { beginWaitingMove, endTurn, limitWait, onMove, stopTimer, turnOf, withoutEffects } from "./evaluator-turns.ts";
import type { EvaluatorContext, EvaluatorEvent, EvaluatorState, EventOf, Transition } from "./evaluator-types.ts";
import { toResult } from "./to-result.ts";

/** Returns the initial state. Until the first result, the page shows the picture that the site's build has drawn. */
export function start({ firstPicture }: BenchCard): EvaluatorState {
  const lastDrawnRun = firstPicture && { clip: { kind: "picture", drawing: firstPicture } as const };
  return {
    phase: { kind: "idle" },
    shown: { result: undefined, picture: undefined, lastDrawnRun, grading: undefined, error: undefined },
    action: FIRST_ACTION,
    turnCount: 0,
    cache: new Map(),
    starterFailure: undefined,
    hints: [],
    clueCount: 0,
  };
}

/** Takes one event, and returns the next state and what must happen outside. `evaluator-runner.ts` makes it happen. */
export function step(state: EvaluatorState, event: EvaluatorEvent, context: EvaluatorContext): Transition {
  switch (event.kind) {
    case "moved":
      return onMove(state, event.move, context);
    case "gesture-ended":
      // The last move of a drag has waited without a limit so far.
      return limitWait(state);
    case "wait-expired":
      return beginWaitingMove(state, context);
    case "progressed":
      return onProgress(state, event, context);
    case "evaluated":
      return onEvaluated(cacheEvaluation(state, event, context.card), event, context);
    case "drawn":
      return onDrawn(state, event, context);
    case "clue-found":
      return onClue(state, event, context);
    case "step-chosen":
      // Another step of the task may be about another failure.
      return refreshPicture(state, context);
    case "restored":
      return onRestored(state, event, context);
  }
}

/** Updates the progress bar of a grade that has many test runs, and shows the interim report of the runs so far. */
function onProgress(state: EvaluatorState, event: EventOf<"progressed">, context: EvaluatorContext): Transition {
  const turn = turnOf(state);
  // A reply for an abandoned turn is ignored.
  if (turn?.number !== event.turn) return withoutEffects(state);
  // `share` is how much of the grade is done, and `runs` says which test runs have passed.
  const { share, runs, interim } = event.progress;
  const withProgress = { ...state, shown: { ...state.shown, grading: { action: state.action, share, runs } } };
  // A look, which is a command that only reads, seldom changes the grade. So the complete report stays in view.
  const keepsCompleteReport = turn.reportBeforeLook !== undefined;
  if (interim === undefined || keepsCompleteReport) return withoutEffects(withProgress);
  return showWithPicture(withProgress, turn, interim, context);
}

/** Handles the worker's last reply for a turn. */
function onEvaluated(state: EvaluatorState, event: EventOf<"evaluated">, context: EvaluatorContext): Transition {
  const turn = turnOf(state);
  if (turn?.number !== event.turn) return withoutEffects(state);
  const { outcome } = event;
  if (outcome.kind === "cancelled") return endTurn(state, turn, context);
  if (outcome.kind !== "evaluated")
    return endTurn({ ...state, shown: { ...state.shown, error: outcome.message } }, turn, context);
  // A check can require that the learner has read something. A look that changes the grade is an action of its own.
  const { reportBeforeLook } = turn;
  const completeReport = outcome.final;
  const hasLookChangedGrade = reportBeforeLook !== undefined && !failsAlike(reportBeforeLook, completeReport);
  const action = hasLookChangedGrade ? beginAction(state, { kind: "look" }, context) : state.action;
  return showWithPicture({ ...state, action }, turn, outcome, context);
}

/** Counts a clue: a hint or a command's output, which may uncover a part of the picture that is hidden so far. */
function onClue(state: EvaluatorState, event: EventOf<"clue-found">, context: EvaluatorContext): Transition {
  return refreshPicture({ ...state, hints: event.hints ?? state.hints, clueCount: state.clueCount + 1 }, context);
}

/**
 * The lab opens, closes or starts over. This abandons the turn, and shows the grade that is `known` from an earlier
 * visit, or none.
 */
function onRestored(state: EvaluatorState, { known }: EventOf<"restored">, context: EvaluatorContext): Transition {
  const reopened = { ...state, action: beginAction(state, { kind: "opening" }, context) };
  // Only complete grades are saved, so the known report is also the final one.
  const result = known && toResult(reopened, known, { report: known.report, final: known.report }, context);
  const idle: EvaluatorState = {
    ...reopened,
    phase: { kind: "idle" },
    shown: { ...state.shown, result, picture: undefined, grading: undefined, error: undefined },
  };
  return { state: idle, effects: [...stopTimer(state), ...refreshPicture(idle, context).effects] };
}
