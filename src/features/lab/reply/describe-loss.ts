// The words of a reply when an action has made something worse. A reply has a bold `lead`, a `text` about what
// happened, and perhaps a further line (`next`). It is about one failed check, `position.failure`, whose text is
// `failureMessage`.
import { gap } from "../../../text/join.ts";
import { breaksIn } from "../model/steps/broken-rule.ts";
import { isSetback, listChanges } from "../model/steps/progress.ts";
import { loopText } from "../text/loop.ts";
import { describeFailedCheck, explainFailure, hasOwnMessage, isSameFailure } from "./failure.ts";
import type { GradedContext, ReplyWords } from "./reply.ts";

/** Says that a check, or a part of one, has passed before the action and fails now. */
export function describeSetback(context: GradedContext): ReplyWords {
  const { card, position, result, failureMessage } = context;
  const setbacks = listChanges(card, result).filter((change) => isSetback(card, result, change));
  // The lab's author may have written a sentence for exactly this setback.
  const authorsSentence = setbacks.find(({ text }) => text !== undefined)?.text;
  if (authorsSentence !== undefined) return { lead: loopText.worse(), text: authorsSentence };

  const worsenedChecks = setbacks.map(({ finding }) => finding).filter(hasOwnMessage);
  const isInOtherCheck = worsenedChecks.length > 0 && worsenedChecks.every((check) => check !== position.failure);
  if (!isInOtherCheck) return { lead: loopText.nowFails(), ...explainFailure(context) };

  // The reply stays about its own check, so the setback gets the further line.
  const sentences = [loopText.nowFails(), describeFailedCheck(card, worsenedChecks[0])];
  return { text: failureMessage.text, next: sentences.join(gap()) };
}

/** Says that the learner has done damage, or has changed what the task says to leave intact. */
export function describeHarm(context: GradedContext): ReplyWords {
  const { position, failureMessage } = context;
  if (isFromEarlierCommand(context)) return { lead: loopText.stillBroken(), ...failureMessage };
  const isDamage = position.failure?.severity === "harm";
  return { lead: isDamage ? loopText.harm() : loopText.ruleBroken(), ...failureMessage };
}

/** Whether the same failure was already in the report before the last command. */
function isFromEarlierCommand(context: GradedContext): boolean {
  const { failure } = context.position;
  const { reportBefore } = context.result.action;
  if (!context.card.takesCommands || failure === undefined || reportBefore === undefined) return false;
  return breaksIn(reportBefore, failure) && isSameFailure(context);
}
