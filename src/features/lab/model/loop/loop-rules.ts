// The rules by which `loop.ts` updates a running lab's state: when a grade earns points, when a win is shown, and when
// a step that the learner has gone to is left again. A result is a grade together with the action that led to it.
import { type BenchCard, isAidedLevel } from "../../../../runtime/protocol/card.ts";
import type { ShownState } from "../evaluator/evaluator-types.ts";
import type { Result } from "../grade/state.ts";

interface Activity {
  /** Whether the shown result is that of the present work, and the learner is neither dragging nor typing. */
  readonly isAtRest: boolean;
}

/** Whether the points of the shown result take the place of the earlier ones. */
export function replacesScore(card: BenchCard, result: Result | undefined, { isAtRest }: Activity): boolean {
  const hasStartedOver = result === undefined;
  if (hasStartedOver) return true;
  const isGradeComplete = result.final !== undefined;
  if (!isGradeComplete) return false;
  // A level before the last of its series grades every keystroke and every step of a drag. Only their end counts.
  return isAidedLevel(card) ? isAtRest : true;
}

/** A win begins only at rest. It then stays while later commands are graded, for as long as the lab is solved. */
export function showsWin({ result, error }: ShownState, wasWon: boolean, { isAtRest }: Activity): boolean {
  const isSolved = result?.isSolved === true && error === undefined;
  return isSolved && (isAtRest || wasWon);
}

interface NewResult {
  readonly result: Result | undefined;
  /** The result that was shown until now. */
  readonly previous: Result | undefined;
  /** Whether the learner's latest move is an answer to a question. It may not have been graded yet. */
  readonly hasAnsweredLast: boolean;
}

/** A step that the learner has gone to by hand is left when a new change has been graded, or the lab starts over. */
export function leavesChosenStep({ result, previous, hasAnsweredLast }: NewResult): boolean {
  const isSameAction = result?.action === previous?.action;
  if (isSameAction) return false;
  const hasStartedOver = result === undefined;
  if (hasStartedOver) return true;
  // The grade of a change can arrive after the learner has answered a question, which must then stay in view.
  return result.action.kind === "change" && !hasAnsweredLast;
}
