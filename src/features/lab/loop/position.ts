// Where the learner is among the steps, and which failure they hear about.
import type { Finding } from "@workbook/labs";
import type { BenchCard } from "../../../runtime/protocol/card.ts";
import { findingsOf, firstFailureOf, isForfeited, refusalIn } from "../../../workbench/findings/findings.ts";
import { answerIn } from "../predictions/parts.ts";
import { isSettled, judgeStep } from "../predictions/verdict.ts";
import type { Result } from "./state.ts";
import { holdsIn, isOptional, isQuestion, listSteps, type QuestionStep, type Step } from "./steps.ts";

/** How the learner has moved among the steps by hand. */
export interface Choices {
  /** The step that is shown, whether or not it is done. */
  readonly chosen: string | undefined;
  readonly skipped: readonly string[];
}

export interface Position {
  readonly steps: readonly (Step & { readonly isDone: boolean })[];
  /** Undefined once the lab is solved. */
  readonly current: Step | undefined;
  /** Whether the learner has gone to that step, or has just answered it. */
  readonly isChosen: boolean;
  readonly failure: Finding | undefined;
  /** Whether that failure is of something that the task says to leave intact. */
  readonly isRuleBroken: boolean;
}

export function findPosition(card: BenchCard, result: Result | undefined, { chosen, skipped }: Choices): Position {
  const steps = listSteps(card).map((step) => ({
    ...step,
    isDone: result !== undefined && isDone(card, step, result),
  }));
  const firstGoal = steps.findIndex(({ question }) => question === undefined);
  const lastDone = steps.findLastIndex((step) => step.isDone && step.question === undefined);
  // Getting to work skips the questions before it.
  const reached = result?.isTouched === true ? Math.max(firstGoal, lastDone) : 0;
  const isAnswered = (step: QuestionStep): boolean => answerIn(result?.submission.answers ?? {}, step) !== undefined;
  // Skipping a row skips the rest of its table.
  const left = steps.filter((step) => isQuestion(step) && skipped.includes(step.id) && !isAnswered(step));
  const isPassedOver = (step: Step, index: number): boolean =>
    isQuestion(step) &&
    isOptional(card, step) &&
    (index < reached || isAnswered(step) || left.some(({ question }) => question === step.question));
  const open = steps.find((step, index) => !step.isDone && !isPassedOver(step, index)) ?? steps.at(-1);
  const current = steps.find(({ id }) => id === chosen) ?? (result?.isSolved === true ? undefined : open);
  const rule = result && findBrokenRule(card, result, steps);
  const ordered = [chosen, ...(current?.checks ?? []), ...steps.flatMap(({ checks }) => checks)];
  const failure = result && (refusalIn(result.report) ?? rule ?? findFailure(card, result, ordered));
  return { steps, current, failure, isChosen: chosen !== undefined, isRuleBroken: rule !== undefined };
}

/** Files that cannot be applied say nothing about the steps, so the learner keeps their place. */
function isDone(card: BenchCard, step: Step, result: Result): boolean {
  const report = refusalIn(result.report) === undefined ? result.report : result.action.before;
  return isQuestion(step) ? isSettled(judgeStep(card, step, { ...result, report })) : holdsIn(report, step.checks);
}

/** A guard that belongs to a step may fail on the way. */
function findBrokenRule(card: BenchCard, { report, isTouched }: Result, steps: readonly Step[]): Finding | undefined {
  const findings = isTouched && report.limit === undefined ? findingsOf(card, report) : [];
  const broken = findings.filter(
    ({ id, passed, blockedBy, includesScope }) =>
      !passed &&
      blockedBy === undefined &&
      (includesScope === true || !steps.some(({ checks }) => checks.includes(id))),
  );
  // A mistake in a file often fails a guard as well as a goal, whose message is then the more useful one.
  const isUrgent = card.takesCommands || findings.some(isForfeited);
  return broken.find((finding) => finding === firstFailureOf(card, report)) ?? (isUrgent ? broken[0] : undefined);
}

/** The first of these checks that fails, or the failure that causes it. */
function findFailure(
  card: BenchCard,
  { report }: Result,
  checks: readonly (string | undefined)[],
): Finding | undefined {
  const failed = findingsOf(card, report).filter(({ passed }) => !passed);
  const find = (check: string | undefined): Finding | undefined => failed.find(({ id }) => id === check);
  let failure = checks.map(find).find((finding) => finding !== undefined);
  while (failure?.blockedBy !== undefined) failure = find(failure.blockedBy);
  return failure ?? firstFailureOf(card, report);
}
