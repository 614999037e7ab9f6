// Puts a failed check into words. The lab's message for a failure has two parts: what happened (`text`), and what to
// try (`next`). `position.failure` is the one failed check that a reply is about.
import { describeFailure, type Finding } from "@workbook/labs";
import type { BenchCard } from "../../../runtime/protocol/card.ts";
import { isSame } from "../model/grade/submission.ts";
import type { FailureMessage, GradedContext } from "./reply.ts";

/** The lab's sentence about what happened when this check failed. */
export function describeFailedCheck({ words, phrases }: BenchCard, failure: Finding | undefined): string | undefined {
  return failure && describeFailure(words, failure, phrases);
}

/** A check that fails only because another one does has no message of its own. */
export function hasOwnMessage({ blockedBy }: Finding): boolean {
  return blockedBy === undefined;
}

/** Says what happened, and also what to try unless the learner should have to ask for that. */
export function explainFailure(context: GradedContext): FailureMessage {
  const { failureMessage } = context;
  return shouldSayWhatToTry(context) ? failureMessage : { text: failureMessage.text };
}

function shouldSayWhatToTry(context: GradedContext): boolean {
  const { card, result } = context;
  if (isAboutFindingCause(context)) {
    // Guessing must not earn what reading the evidence would, so only a failure that an edit has caused gets advice.
    const hasEditedFiles = !card.takesCommands && result.action.kind === "change";
    return hasEditedFiles && isNewFailure(context);
  }
  if (!card.takesCommands) return true;
  // A command may be one of several that the task needs, so it gets advice only if something new went wrong.
  const hasWriteFailed = result.failedCommand === "change";
  return hasWriteFailed || !isSameFailure(context);
}

/** Whether the learner has to find a cause, which the lab's picture hides behind a "?", or did at the start. */
function isAboutFindingCause({ card, hasQuestionMark }: GradedContext): boolean {
  const isPartOfProject = card.stage !== undefined;
  return !isPartOfProject && (hasQuestionMark || card.firstPicture?.hasQuestionMark === true);
}

/** Whether the check did not fail for this reason before the learner's action. */
export function isNewFailure(context: GradedContext): boolean {
  return findEarlierFailure(context) === undefined;
}

/** Whether it failed before for this reason and with the same details, such as the number of lost requests. */
export function isSameFailure(context: GradedContext): boolean {
  const earlier = findEarlierFailure(context);
  return earlier !== undefined && isSame(earlier.facts, context.position.failure?.facts);
}

function findEarlierFailure({ position: { failure }, result }: GradedContext): Finding | undefined {
  return result.action.reportBefore?.findings.find(
    ({ id, passed, reason }) => !passed && id === failure?.id && reason === failure.reason,
  );
}
