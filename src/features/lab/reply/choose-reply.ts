// Chooses the reply that a lab shows below its picture after an edit or a command. `effect.ts` classifies the action,
// and `lab-reply.ts` or `level-reply.ts` gives each class its tone and its words. An aided level is any level of a
// series but the last, which replies as a lab does. An interim reply only fills the time until a result.
import { isAidedLevel, mainActivityOf } from "../../../runtime/protocol/card.ts";
import { messageOf } from "../../../workbench/findings/findings.ts";
import { workbenchText } from "../../../workbench/text/workbench.ts";
import { noteEarlierGap } from "../model/grade/gaps.ts";
import type { Result } from "../model/grade/state.ts";
import { loopText } from "../text/loop.ts";
import { inviteToBegin } from "./describe-state.ts";
import { classifyAction } from "./effect.ts";
import { describeFailedCheck } from "./failure.ts";
import { replyWithFact } from "./found-fact.ts";
import { replyInLab } from "./lab-reply.ts";
import { replyInLevel } from "./level-reply.ts";
import { listNotes } from "./notes.ts";
import type { LabReply, ReplyContext } from "./reply.ts";

export function chooseReply(context: ReplyContext): LabReply {
  const status = describeStatus(context);
  if (status !== undefined) return status;
  const { card, state } = context;
  const { result } = state;
  if (result === undefined)
    return isAidedLevel(card) ? { tone: "plain", text: workbenchText.starting() } : inviteToBegin(context);
  if (hasPassedSoFar(context, result)) {
    const text = card.schedules > 1 ? loopText.heldSoFar({ count: card.schedules }) : loopText.trying();
    return { tone: "plain", text, isInterim: true };
  }
  return { notes: listSideRemarks(context, result), ...replyToResult(context, result) };
}

/** Returns what to say while the last result is not about what the learner has just done. Otherwise undefined. */
function describeStatus(context: ReplyContext): LabReply | undefined {
  const { card, state } = context;
  if (state.error !== undefined) return { tone: "wait", text: loopText.couldNotRun({ why: state.error }) };
  // Half-typed text gets no reply.
  if (state.gesture?.kind === "typing") return { tone: "plain" };
  if (shouldAnnounceGrading(context)) {
    // A project's test runs are called its "bad days".
    const isPartOfProject = card.stage !== undefined;
    return { tone: "plain", text: isPartOfProject ? loopText.tryingDays() : loopText.trying(), isInterim: true };
  }
  // In a lab about files, a command has changed the cluster, which does not count as the answer.
  if (state.isClusterChangedByHand) return { tone: "plain", text: loopText.ownCluster() };
  if (needsApply(context)) return { tone: "plain", text: loopText.applyFirst() };
  return undefined;
}

function shouldAnnounceGrading({ card, state: { result, grading } }: ReplyContext): boolean {
  // An aided level's grade takes only a moment, so its reply stays until the picture changes.
  if (grading === undefined || isAidedLevel(card)) return false;
  const hasFirstResult = grading.action === result?.action;
  const isGradedOnOpening = grading.action.kind === "opening";
  return !hasFirstResult && !isGradedOnOpening;
}

/** Whether a command has asked for an object that does not exist, in a lab whose files have not been applied yet. */
function needsApply({ card, state: { commands, result } }: ReplyContext): boolean {
  const isApplied = result?.isTouched === true || commands.some(({ appliesFiles }) => appliesFiles);
  return mainActivityOf(card) === "files" && !isApplied && commands.at(-1)?.missesObject === true;
}

/** Whether the learner's change has passed the first test runs, and the others are still to come. */
function hasPassedSoFar({ position }: ReplyContext, result: Result): boolean {
  const hasRunsLeft = result.final === undefined;
  return hasRunsLeft && result.isTouched && position.failure === undefined && !result.isSolved;
}

/** Says that an earlier command was not fully simulated, or that a file was skipped, once the learner has begun. */
function listSideRemarks({ card, state }: ReplyContext, result: Result): readonly string[] {
  if (!result.isTouched) return [];
  return [...noteEarlierGap(card, result, state.commands), ...listNotes(card, result.report)];
}

function replyToResult(context: ReplyContext, result: Result): LabReply {
  const { card } = context;
  // The one failed check that the reply is about. Its message says what happened, and what to try next.
  const { failure } = context.position;
  const failureMessage = {
    text: describeFailedCheck(card, failure),
    next: failure && messageOf(card, failure).message,
  };
  const graded = { ...context, result, failureMessage };
  const effect = classifyAction(context, result);
  const replyToEffect = isAidedLevel(card) ? replyInLevel : replyInLab;
  // If a command has revealed one of the lab's facts, such as a failed probe, the reply is "Found: …".
  return replyWithFact(graded, effect) ?? replyToEffect(graded, effect);
}
