// Decides which test run the picture shows for a result. Grading plays the learner's answer in fresh clusters, and each
// of those plays is a test run. The picture shows the one with the failure that the page explains to the learner.
// A finding is the result of one check, and `position` has the failed one that the page explains.
import { type Finding, SCOPE_REASONS } from "@workbook/labs";
import { type BenchCard, drawsRun, isAidedLevel, mainActivityOf } from "../../../../runtime/protocol/card.ts";
import type { RunRequest } from "../../../../runtime/protocol/lab-picture.ts";
import { findingsOf, refusalIn } from "../../../../workbench/findings/findings.ts";
import { isGuard, isOwnFailure } from "../grade/check-roles.ts";
import { findNewGap } from "../grade/gaps.ts";
import type { TaskPosition } from "../steps/position.ts";
import { findDrawnFailure } from "./starter-runs.ts";
import type { Result } from "../grade/state.ts";

/** A request to the worker to draw a test run. */
export interface DrawingRequest extends RunRequest {
  /** Two requests with the same key get the same picture. */
  readonly key: string;
}

/** Returns the request for the test run that belongs to a result, or undefined if it has none. */
export function requestDrawing(card: BenchCard, result: Result, position: TaskPosition): DrawingRequest | undefined {
  if (!canShowTestRun(card) || !isWorthDrawing(card, result, position)) return undefined;
  const failure = findDrawnFailure(card, result, position);
  const request = { submission: result.submission, failure, hasOtherFaults: hasOtherFaults(card, result, position) };
  return { ...request, key: keyOfDrawing(result, request) };
}

/** Whether the lab's picture ever shows a test run. Otherwise it shows only the learner's own cluster. */
export function canShowTestRun(card: BenchCard): boolean {
  const isSetByLevel = isAidedLevel(card) || card.level?.draws !== undefined;
  return isSetByLevel ? drawsRun(card) : mainActivityOf(card) !== "answers";
}

/** Whether there is a test run that shows what the answer does. */
export function isWorthDrawing(card: BenchCard, result: Result, { failure }: TaskPosition): boolean {
  const hasRun = refusalIn(result.report) === undefined && result.report.limit === undefined;
  const showsEveryCommand = isAidedLevel(card) && card.takesCommands;
  const isAllowedAndSimulated = !isForbiddenChange(failure) && findNewGap(card, result) === undefined;
  return hasRun && (showsEveryCommand || isAllowedAndSimulated);
}

/** Whether the answer changed something that the task does not allow. The fact `what` names that change. */
function isForbiddenChange(failure: Finding | undefined): boolean {
  return failure !== undefined && SCOPE_REASONS.includes(failure.reason) && failure.facts["what"] !== undefined;
}

/** The key changes with each action of the learner, and with any detail of the failure. */
export function keyOfDrawing({ action }: Result, { failure, hasOtherFaults = false }: Partial<RunRequest>): string {
  const { id, reason, facts, drawn: randomParameters } = failure ?? {};
  return JSON.stringify([action.number, id, reason, facts, randomParameters, hasOtherFaults]);
}

/**
 * Whether a command has broken a guard, which is a check that passed at the start, while the lab's original fault is
 * still there. The picture then draws no ring around the cause, because it might mark the wrong one of the two.
 */
function hasOtherFaults(card: BenchCard, { report }: Result, { failure }: TaskPosition): boolean {
  const hasCommandBrokenGuard = card.takesCommands && failure !== undefined && isGuard(card, failure.id);
  const isOpenGoal = (finding: Finding): boolean => isOwnFailure(finding) && !isGuard(card, finding.id);
  return hasCommandBrokenGuard && findingsOf(card, report).some(isOpenGoal);
}
