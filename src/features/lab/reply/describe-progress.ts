// The words of a reply when an action has come closer to a goal, but has not reached it. Such a reply has `praise` for
// what has improved, the bold `lead` "Closer.", a `text` about what still fails, and perhaps a further line (`next`).
import type { Finding } from "@workbook/labs";
import { gap } from "../../../text/join.ts";
import { listChanges, listOpenMilestones } from "../model/steps/progress.ts";
import { loopText } from "../text/loop.ts";
import { describeFailedCheck, explainFailure, hasOwnMessage } from "./failure.ts";
import type { GradedContext, ReplyWords } from "./reply.ts";

export function describeProgress(context: GradedContext): ReplyWords {
  const { card, position, result } = context;
  const lead = loopText.closer();
  const gains = listChanges(card, result).filter(({ isGain }) => isGain);
  const praise = gains.find(({ text }) => text !== undefined)?.text;

  // A milestone is a part of a check for which the lab has its own sentence, such as one of two broken hosts.
  const milestoneSentences = position.failure === undefined ? [] : listOpenMilestones(card, position.failure);
  if (milestoneSentences.length > 0) return { praise, lead, text: milestoneSentences.join(gap()) };

  const { text, next } = explainFailure(context);
  if (praise !== undefined || next !== undefined) return { praise, lead, text, next };

  // With neither praise nor advice, only a comparison with the earlier failure shows what has improved.
  return { lead, text, next: quoteEarlierFailure(context, gains[0]?.finding) };
}

/** Returns "Before: …", with the sentence that the improved check had before the action. */
function quoteEarlierFailure(context: GradedContext, improved: Finding | undefined): string | undefined {
  const { card, position, result, failureMessage } = context;
  const isSubjectOfReply = improved?.id === position.failure?.id;
  if (!isSubjectOfReply) return undefined;
  const earlier = result.action.reportBefore?.findings.find(({ id }) => id === improved?.id);
  if (earlier === undefined || !hasOwnMessage(earlier)) return undefined;
  const earlierText = describeFailedCheck(card, earlier);
  if (!earlierText || earlierText === failureMessage.text) return undefined;
  return loopText.failureBefore({ failure: earlierText });
}
