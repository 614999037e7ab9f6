// The part of the evaluator (`evaluator.ts`) that decides when a move is sent to the worker to be graded. A move is an
// edit, a drag, a command or an answer, and a turn is the handling of one. Only one turn is under way at a time, and
// only the newest move waits for it. Each function returns the next state, and effects for the caller to carry out.
import { type BenchCard, isAidedLevel } from "../../../../runtime/protocol/card.ts";
import { beginAction } from "./actions.ts";
import { isKnown, requestEvaluation } from "./evaluator-requests.ts";
import type {
  EvaluatorContext,
  EvaluatorEffect,
  EvaluatorState,
  EvaluatorTurn,
  LearnerMove,
  Transition,
} from "./evaluator-types.ts";
import type { LearnerAction } from "../grade/state.ts";

/** How long a move waits for the grade before it, which may be stuck. */
const WAIT_MILLIS_MAX = 1000;

/** What the progress bar shows when a grade begins: no share of it is done, and no test run has ended. */
const NO_PROGRESS = { share: 0, runs: [] } as const;

/** Begins a turn for the move, or lets the move wait for the turn that is under way. */
export function onMove(state: EvaluatorState, newest: LearnerMove, context: EvaluatorContext): Transition {
  const turn = turnOf(state);
  if (turn === undefined) return beginTurn(state, newest, context);
  const move = replaceWaitingMove(turn.waiting, newest);
  // A known grade needs no worker, so there is nothing to wait for.
  if (isKnown(state, move, context.card)) return beginTurn(state, move, context);
  // A slow grade would hold the move up, only to show a result that is already out of date.
  if (!isGradedQuickly(context.card)) return beginTurn(state, move, context);
  const queued = updateTurn(state, { waiting: move });
  // During a drag, every turn is finished and shown, so that the picture follows the pointer.
  return move.gesture?.kind === "dragging" ? withoutEffects(queued) : limitWait(queued);
}

/**
 * A look is a command that only reads. If it replaces a waiting move, it takes that move's kind, so that the learner
 * still hears what the replaced move did.
 */
function replaceWaitingMove(waiting: LearnerMove | undefined, newest: LearnerMove): LearnerMove {
  return waiting !== undefined && newest.kind === "look" ? { ...newest, kind: waiting.kind } : newest;
}

function isGradedQuickly(card: BenchCard): boolean {
  const hasOneTestRun = card.schedules === 1;
  // All levels of a series but the last are small.
  const isSmallLevel = isAidedLevel(card);
  return hasOneTestRun || isSmallLevel;
}

/** Starts the timer after which a waiting move begins anyway. */
export function limitWait(state: EvaluatorState): Transition {
  const turn = turnOf(state);
  if (turn?.waiting === undefined || turn.hasTimer) return withoutEffects(state);
  return { state: updateTurn(state, { hasTimer: true }), effects: [{ kind: "start-timer", millis: WAIT_MILLIS_MAX }] };
}

export function beginWaitingMove(state: EvaluatorState, context: EvaluatorContext): Transition {
  const waiting = turnOf(state)?.waiting;
  return waiting === undefined ? withoutEffects(state) : beginTurn(state, waiting, context);
}

/** Begins the move that has waited, or else returns to the idle phase. */
export function endTurn(state: EvaluatorState, { waiting }: EvaluatorTurn, context: EvaluatorContext): Transition {
  if (waiting === undefined)
    return withoutEffects({ ...state, phase: { kind: "idle" }, shown: { ...state.shown, grading: undefined } });
  // Commands that follow each other faster than they are graded were pasted. The page comments on them together.
  const isChangeAfterChange = state.action.kind === "change" && waiting.kind === "change";
  const isPasted = context.card.takesCommands && isChangeAfterChange;
  return beginTurn(state, waiting, context, isPasted);
}

/** Sends a move to the worker. Any turn that is under way is abandoned. */
function beginTurn(state: EvaluatorState, move: LearnerMove, context: EvaluatorContext, isPasted = false): Transition {
  // An action is what the page comments on, such as the last change. A look begins no new one.
  const action = move.kind === "look" ? state.action : beginAction(state, { ...move, isPasted }, context);
  const turn = createTurn(state, move, action);
  return {
    state: {
      ...state,
      phase: { kind: "grading", turn },
      shown: { ...state.shown, grading: { action, ...NO_PROGRESS }, error: undefined },
      action,
      turnCount: turn.number,
    },
    effects: [...stopTimer(state), ...requestEvaluation(state, turn, context.card)],
  };
}

function createTurn(
  { shown, turnCount, clueCount }: EvaluatorState,
  move: LearnerMove,
  action: LearnerAction,
): EvaluatorTurn {
  // Only a look continues the action that is shown. It seldom changes the grade, so that report stays in view.
  const continuesShownAction = shown.result?.action === action;
  const completeReport = shown.result?.final;
  return {
    number: turnCount + 1,
    move,
    // A clue, such as a hint, uncovers a part of the picture. One that comes later makes this turn's picture outdated.
    clueCount,
    reportBeforeLook: continuesShownAction ? completeReport : undefined,
    waiting: undefined,
    hasTimer: false,
  };
}

export function turnOf({ phase }: EvaluatorState): EvaluatorTurn | undefined {
  return phase.kind === "idle" ? undefined : phase.turn;
}

function updateTurn(state: EvaluatorState, change: Partial<EvaluatorTurn>): EvaluatorState {
  const { phase } = state;
  return phase.kind === "idle" ? state : { ...state, phase: { ...phase, turn: { ...phase.turn, ...change } } };
}

export function stopTimer(state: EvaluatorState): readonly EvaluatorEffect[] {
  return turnOf(state)?.hasTimer === true ? [{ kind: "stop-timer" }] : [];
}

export function withoutEffects(state: EvaluatorState): Transition {
  return { state, effects: [] };
}
