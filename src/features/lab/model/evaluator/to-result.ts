// Turns a grade from the worker into the result that the page shows, by adding what the learner did to get it.
import { type Answer, isSolvedBy, type Report, type Submission } from "@workbook/labs";
import type { BenchCard } from "../../../../runtime/protocol/card.ts";
import type { CommandSummary } from "../../../../runtime/protocol/command-summary.ts";
import type { EvaluatorContext, EvaluatorState, LearnerMove } from "./evaluator-types.ts";
import type { Result } from "../grade/state.ts";
import { hasStarterFiles } from "../grade/submission.ts";

/** A grade tests the work in one or more test runs. The worker can send it before all of them have ended. */
interface Grade {
  /** The report to show, which may cover only the first runs. */
  readonly report: Report;
  /** The report of all runs. Missing until they have ended. */
  readonly final?: Report;
  /** The answers to the lab's questions that the simulation has measured. Missing until all runs have ended. */
  readonly observed?: Readonly<Record<string, Answer>>;
}

/** Pairs a grade with the work that was graded, and with the learner's latest action. */
export function toResult(
  { action, shown }: EvaluatorState,
  { submission, failedCommand }: Pick<LearnerMove, "submission" | "failedCommand">,
  { report, final, observed }: Grade,
  context: EvaluatorContext,
): Result {
  // Answering a question leaves the files and the cluster as they were, so what was known about them still holds.
  const beforeAnswer = action.kind === "answer" ? shown.result : undefined;
  const wasSolved = beforeAnswer?.isSolved === true;
  const wasTouched = beforeAnswer?.isTouched === true;
  return {
    action,
    submission,
    failedCommand,
    report,
    final,
    observed: observed ?? shown.result?.observed ?? {},
    isSolved: final === undefined ? wasSolved : isSolvedBy(context.card, final),
    // A lab is touched once the learner has changed a file or the cluster.
    isTouched: action.kind === "change" || wasTouched || hasOwnWork(submission, context),
  };
}

function hasOwnWork(submission: Submission, { card, commands }: EvaluatorContext): boolean {
  return isGradedOnlyAfterWork(card) || !hasStarterFiles(card, submission) || hasWritingCommand(submission, commands);
}

/** A lab in a project is too slow to grade whenever it opens, so it has a grade only once the learner has sent work. */
function isGradedOnlyAfterWork({ stage }: BenchCard): boolean {
  return stage !== undefined;
}

/** The terminal's `history` may already have later commands, which the submission does not include. */
function hasWritingCommand(submission: Submission, history: readonly CommandSummary[]): boolean {
  const isSubmitted = ({ index }: CommandSummary): boolean => submission.commands[index] !== undefined;
  return history.filter(isSubmitted).some(({ effect }) => effect !== "looked");
}
