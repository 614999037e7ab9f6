// The words of a reply to a detour: an action that breaks something for the moment, as a repair may have to. For
// example, the learner moves a static Pod's manifest away. A reply has a bold `lead`, and a `text` about what happened.
import type { Finding } from "@workbook/labs";
import type { TaskPosition } from "../model/steps/position.ts";
import { listChanges } from "../model/steps/progress.ts";
import { loopText } from "../text/loop.ts";
import { describeFailedCheck, hasOwnMessage, isNewFailure } from "./failure.ts";
import type { GradedContext, ReplyWords } from "./reply.ts";

/** Says "That is fine for now", unless it is time to repair the failure. */
export function describeDetour(context: GradedContext): ReplyWords {
  const { card, position, result, failureMessage } = context;
  const fineForNow = loopText.detour();
  if (result.report.findings.some(needsPuttingBack)) return { lead: fineForNow, text: loopText.putBack() };

  // In a level, a failure is no longer fine once the task asks for its repair.
  if (card.level !== undefined && isFailureOfCurrentStep(position)) return failureMessage;

  const worsenedCheck = findWorsenedCheck(context);
  if (worsenedCheck !== undefined) return { lead: fineForNow, text: describeFailedCheck(card, worsenedCheck) };

  // A lab declares the failures that a repair may pass through as `temporary`.
  const isNewAndAllowed = position.failure?.severity === "temporary" && isNewFailure(context);
  return { lead: isNewAndAllowed ? fineForNow : loopText.stillOpen(), text: failureMessage.text };
}

/** Whether a check fails only because the learner has suspended or moved something. */
function needsPuttingBack({ severity }: Finding): boolean {
  return severity === "set aside";
}

function isFailureOfCurrentStep({ current, failure }: TaskPosition): boolean {
  return current?.checks.some((id) => id === failure?.id) === true;
}

/** The first check that the action has made worse, and that has a message to show. */
function findWorsenedCheck({ card, result }: GradedContext): Finding | undefined {
  return listChanges(card, result).find(({ isGain, finding }) => !isGain && hasOwnMessage(finding))?.finding;
}
