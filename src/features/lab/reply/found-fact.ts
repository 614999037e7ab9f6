// Chooses the "Found:" reply. A lab can list facts that a read-only command may reveal, such as a failed probe in
// the events, and the reply then says what the learner has just seen.
import type { Report } from "@workbook/labs";
import { isAidedLevel } from "../../../runtime/protocol/card.ts";
import { isLook } from "../../../runtime/protocol/command-summary.ts";
import { failsAlike } from "../../../runtime/protocol/evaluation.ts";
import { listChanges } from "../model/steps/progress.ts";
import type { LearnerAction } from "../model/grade/state.ts";
import { loopText } from "../text/loop.ts";
import type { ActionEffect } from "./effect.ts";
import type { GradedContext, LabReply } from "./reply.ts";

/** Returns the reply about the fact that was found last, unless the action's `effect` matters more. */
export function replyWithFact(context: GradedContext, effect: ActionEffect): LabReply | undefined {
  const { card, position, failureMessage } = context;
  const isMoreUrgent = effect === "harm" || effect === "unjudged";
  if (position.failure === undefined || isMoreUrgent) return undefined;
  const words = describeFact(context);
  if (words === undefined) return undefined;
  // An aided level is any level of a series but the last. Other labs offer the failure's message behind a button.
  if (!isAidedLevel(card)) return { tone: "plain", ...words, advice: failureMessage };
  // An aided level shows no steps, so if finding the fact has completed one, the reply says what to try next.
  if (effect === "stepDone") return { tone: "plain", ...words, next: failureMessage.next, isProgress: true };
  return { tone: "plain", ...words };
}

/** Returns "Found:" or "Found earlier:" as the `lead`, and the lab's sentence for the fact as the `text`. */
function describeFact(context: GradedContext): Pick<LabReply, "lead" | "text" | "isRepeated"> | undefined {
  const { card, state, result, found: fact } = context;
  const lastCommand = state.commands.at(-1);
  const hasOnlyRead = lastCommand !== undefined && isLook(lastCommand);
  if (fact === undefined || !hasOnlyRead) return undefined;
  const text = card.words.facts?.[fact.id];
  // A fact can name a check (`goal`) that has to pass before the fact is told.
  const isHeldBack = result.report.findings.some(({ id, passed }) => id === fact.goal && !passed);
  if (text === undefined || isHeldBack) return undefined;
  const revealingCommandIndex = fact.index ?? lastCommand.index;
  if (revealingCommandIndex === lastCommand.index) return { lead: loopText.found(), text };
  // Only a level repeats the fact of an earlier command.
  const isRepeated = card.level !== undefined && isUnchangedSince(revealingCommandIndex, context);
  return isRepeated ? { lead: loopText.foundEarlier(), text, isRepeated } : undefined;
}

/** Whether the cluster fails as it did after that command, and no later action has made anything better or worse. */
function isUnchangedSince(commandIndex: number, { card, result }: GradedContext): boolean {
  const { action, report } = result;
  if (isAfterCommand(action, commandIndex) && listChanges(card, result).length > 0) return false;
  const earlierReport = findReportAfter(commandIndex, action, report);
  return earlierReport !== undefined && failsAlike(earlierReport, report);
}

/**
 * Walks back from an action and its report to the report that was shown after a command. Undefined if that command ran
 * on an earlier visit.
 */
function findReportAfter(commandIndex: number, action: LearnerAction, report: Report | undefined): Report | undefined {
  if (!isAfterCommand(action, commandIndex)) return report;
  return action.previous && findReportAfter(commandIndex, action.previous, action.reportBefore);
}

/** Whether the action came too late for that command's output to show its effect. */
function isAfterCommand(action: LearnerAction, commandIndex: number): boolean {
  return action.visibleFromCommand > commandIndex;
}
