// Where the learner is among the steps, and which failure they hear about.
import type { Finding, Report } from "@workbook/labs";
import type { BenchCard } from "../../../runtime/protocol/card.ts";
import { findFailure } from "../../../runtime/protocol/evaluation.ts";
import { findingsOf, firstFailureOf, isForfeited, refusalIn } from "../../../workbench/findings/findings.ts";
import { answerIn } from "./parts.ts";
import { isSettled, judgeStep } from "./verdict.ts";
import { listChanges } from "./progress.ts";
import type { Action, Result } from "./state.ts";
import { holdsIn, isOptional, isQuestion, listSteps, type Step } from "./steps.ts";

/** How the learner has moved among the steps by hand. */
export interface Choices {
  /** The step that is shown, whether or not it is done. */
  readonly chosen: string | undefined;
  readonly skipped: readonly string[];
}

interface MarkedStep extends Step {
  readonly isDone: boolean;
  /** Whether it is a question that has an answer, right or wrong. */
  readonly isAnswered: boolean;
  /** An optional question after the goals may name the cause, so it waits until the lab is solved. */
  readonly isFollowUp: boolean;
}

export interface Position {
  readonly steps: readonly MarkedStep[];
  /** Undefined once the lab is solved. */
  readonly current: Step | undefined;
  /** Once it is solved: the first unanswered question after the goals. */
  readonly followUp: Step | undefined;
  /** Whether the learner has gone to that step, or has just answered it. */
  readonly isChosen: boolean;
  readonly failure: Finding | undefined;
  /** Whether that failure is damage, or a change to something that the task says to leave intact. */
  readonly isRuleBroken: boolean;
}

export function findPosition(card: BenchCard, result: Result | undefined, { chosen, skipped }: Choices): Position {
  const steps = markSteps(card, result);
  const firstGoal = steps.findIndex(({ question }) => question === undefined);
  const lastDone = steps.findLastIndex((step) => step.isDone && step.question === undefined);
  // Getting to work skips the questions before it.
  const reached = result?.isTouched === true ? Math.max(firstGoal, lastDone) : 0;
  // Skipping a row skips the rest of its table.
  const left = steps.filter((step) => isQuestion(step) && skipped.includes(step.id) && !step.isAnswered);
  const isPassedOver = (step: MarkedStep, index: number): boolean =>
    isQuestion(step) &&
    isOptional(card, step) &&
    (index < reached || step.isAnswered || left.some(({ question }) => question === step.question));
  const remaining = steps.filter((step, index) => !step.isDone && !isPassedOver(step, index));
  const isDue = (step: MarkedStep): boolean => !step.isFollowUp;
  const isSolved = result?.isSolved === true;
  const followUp = isSolved ? remaining.find((step) => step.isFollowUp) : undefined;
  const afterSuccess = result?.action.kind === "answer" ? followUp : undefined;
  const open = isSolved ? afterSuccess : (remaining.find(isDue) ?? steps.findLast(isDue));
  const current = steps.find(({ id }) => id === chosen) ?? open;
  const rule = result && findBrokenRule(card, result, steps);
  const ordered = [chosen, ...(current?.checks ?? []), ...steps.flatMap(({ checks }) => checks)];
  const failure = result && (refusalIn(result.report) ?? rule ?? findFirstFailure(card, result.report, ordered));
  return { steps, current, followUp, failure, isChosen: chosen !== undefined, isRuleBroken: rule !== undefined };
}

function findFirstFailure(
  card: BenchCard,
  report: Report,
  order: readonly (string | undefined)[],
): Finding | undefined {
  return findFailure(findingsOf(card, report), order) ?? firstFailureOf(card, report);
}

/** Goals add up: one is done only with those before it, and the last one only when the rules hold too. */
export function markSteps(card: BenchCard, result: Result | undefined): readonly MarkedStep[] {
  const listed = listSteps(card);
  const lastGoal = listed.findLastIndex((step) => !isQuestion(step));
  const steps = listed.map((step, index) => ({
    ...step,
    isFollowUp: index > lastGoal && isQuestion(step) && isOptional(card, step),
  }));
  if (result === undefined) return steps.map((step) => ({ ...step, isDone: false, isAnswered: false }));
  const applied = withoutRefusal(result);
  const rule = findBrokenRule(card, applied, steps);
  const isUnfinished = rule !== undefined || applied.report.findings.some(({ severity }) => severity !== undefined);
  const isWithheld = (step: Step, index: number): boolean =>
    index === lastGoal
      ? isUnfinished
      : rule !== undefined && card.takesCommands && isGainedByBreaking(step, rule, result);
  const open = steps.findIndex(
    (step, index) => !isQuestion(step) && (!isDone(card, step, result) || isWithheld(step, index)),
  );
  return steps.map((step, index) => ({
    ...step,
    isDone: isQuestion(step) ? isDone(card, step, result) : open < 0 || index < open,
    isAnswered: isQuestion(step) && answerIn(result.submission.answers, step) !== undefined,
  }));
}

/** Files that cannot be applied repair nothing, so the damage of the files before them still counts. */
function withoutRefusal(result: Result): Result {
  const { report, action } = result;
  return refusalIn(report) === undefined ? result : { ...result, report: action.before ?? report };
}

/**
 * Whether a step did not hold yet when a command broke the rule. Undo takes back both effects of such a command, whereas a
 * file can have a repair beside its mistake.
 */
function isGainedByBreaking({ checks }: Step, rule: Finding, { action }: Result): boolean {
  let breaking: Action | undefined = action;
  while (breaking?.before !== undefined && breaksIn(breaking.before, rule)) breaking = breaking.previous;
  return breaking !== undefined && breaking.kind !== "opening" && !holdsIn(breaking.before, checks);
}

/** Files that cannot be applied say nothing about the steps, so the learner keeps their place. */
function isDone(card: BenchCard, step: Step, result: Result): boolean {
  const report = refusalIn(result.report) === undefined ? result.report : result.action.before;
  return isQuestion(step) ? isSettled(judgeStep(card, step, { ...result, report })) : holdsIn(report, step.checks);
}

/** The damage that is told before anything else: a declared harm, or a guard that belongs to no step and may not be broken on the way. */
function findBrokenRule(card: BenchCard, result: Result, steps: readonly Step[]): Finding | undefined {
  const { report, isTouched } = result;
  const findings = isTouched && report.limit === undefined ? findingsOf(card, report) : [];
  const isRule = ({ id, includesScope }: Finding): boolean =>
    includesScope === true || !steps.some(({ checks }) => checks.includes(id));
  const broken = findings
    .filter(({ passed, blockedBy }) => !passed && blockedBy === undefined)
    .filter((finding) => (finding.severity === undefined ? isRule(finding) : finding.severity === "harm"));
  // A mistake in a file often fails a guard as well as a goal, whose message is then the more useful one, unless it would come with praise.
  const isUrgent = card.takesCommands || findings.some(isForfeited) || advancesGoals(card, result);
  return (
    broken.find((one) => one === firstFailureOf(card, report)) ??
    broken.find(({ severity }) => isUrgent || severity === "harm")
  );
}

function advancesGoals(card: BenchCard, result: Result): boolean {
  const changes = listChanges(card, result).filter(({ finding }) => card.guards?.includes(finding.id) !== true);
  return changes.length > 0 && changes.every(({ isGain }) => isGain);
}

/** Whether a report has this damage too. A goal that reports damage may also fail for ordinary reasons. */
export function breaksIn({ findings }: Report, rule: Finding): boolean {
  const failed = findings.filter(({ passed, blockedBy }) => !passed && blockedBy === undefined);
  if (rule.severity === "harm" || rule.includesScope === true)
    return failed.some(({ reason, severity }) => reason === rule.reason && severity === rule.severity);
  return failed.some(({ id, severity }) => id === rule.id && severity === undefined);
}
