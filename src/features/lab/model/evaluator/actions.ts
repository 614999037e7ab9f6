// Groups the learner's moves into actions. A move is one edit, drag, command or answer. An action is what the page
// comments on, as in "this change made it better", so it remembers the report from before it. One action can span
// several moves: all steps of a drag, or a change and the looks after it. A look is a command that only reads.
import type { Report } from "@workbook/labs";
import { refusalIn } from "../../../../workbench/findings/findings.ts";
import type { EvaluatorContext, EvaluatorState, LearnerMove } from "./evaluator-types.ts";
import type { LearnerAction, Result } from "../grade/state.ts";

/** Stands for the work as it is found when the lab opens, before the learner has done anything. */
export const FIRST_ACTION: LearnerAction = {
  number: 0,
  kind: "opening",
  visibleFromCommand: 0,
  reportBefore: undefined,
};

/** Commands are counted from 0. */
const BEFORE_FIRST_COMMAND = -1;

/** The move that begins an action. */
interface BeginningMove extends Pick<LearnerMove, "kind"> {
  /** The drag or the burst of typing that it is a step of. */
  readonly gesture?: LearnerMove["gesture"];
  /** Set for a command that was pasted together with the one before it. */
  readonly isPasted?: boolean;
}

/** Returns the action that a move begins. */
export function beginAction(state: EvaluatorState, move: BeginningMove, context: EvaluatorContext): LearnerAction {
  const { action: previous } = state;
  const { kind, gesture } = move;
  const number = previous.number + 1;
  // The steps of one drag are all compared with what was shown before it.
  const continuesGesture = gesture !== undefined && gesture === previous.gesture;
  if (continuesGesture) return { ...previous, number };
  return {
    number,
    // A look begins an action only if it has changed the grade, because a check can require reading something.
    kind: kind === "look" ? "change" : kind,
    visibleFromCommand: findFirstCommandToShow(move, context),
    reportBefore: findReportToCompare(state.shown.result, move),
    gesture,
    // The history begins again each time that the lab opens.
    previous: kind === "opening" ? undefined : previous,
  };
}

/**
 * The index of the first command whose output can show what a move did. A look, being the last command, has shown that
 * itself. Any other move takes a further command to see.
 */
function findFirstCommandToShow({ kind }: BeginningMove, { commands }: EvaluatorContext): number {
  const lastIndex = commands.at(-1)?.index ?? BEFORE_FIRST_COMMAND;
  return kind === "look" ? lastIndex : lastIndex + 1;
}

/** Returns the report that a new action is compared with, which is usually the one that is shown. */
function findReportToCompare(shown: Result | undefined, { isPasted = false }: BeginningMove): Report | undefined {
  const reportBeforeShown = shown?.action.reportBefore;
  // Pasted commands are judged together, so each is compared with the report from before the first.
  if (isPasted) return reportBeforeShown;
  // If the cluster has refused the files, the shown report has only that error, and no results to compare.
  if (refusalIn(shown?.report) !== undefined) return reportBeforeShown;
  return shown?.report;
}
