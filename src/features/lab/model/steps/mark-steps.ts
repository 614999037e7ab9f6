// Marks which steps of a task are done, according to a grade. A step is either a question to answer or a goal to reach
// with files or commands. A rule is something that the learner must not break on the way, such as a running Service.
// A finding is the result of one check, and an action is one change, answer or Undo of the learner.
import type { Finding, Report } from "@workbook/labs";
import type { BenchCard } from "../../../../runtime/protocol/card.ts";
import { refusalIn } from "../../../../workbench/findings/findings.ts";
import { breaksIn, findBrokenRule } from "./broken-rule.ts";
import { findCompleteAnswer } from "./parts.ts";
import type { LearnerAction, Result } from "../grade/state.ts";
import { holdsIn, areQuestionsOptional, isQuestion, listSteps, type QuestionStep, type TaskStep } from "./steps.ts";
import { isSettled, judgeStep } from "./verdict.ts";

export interface MarkedStep extends TaskStep {
  readonly isDone: boolean;
  /** Whether it is a question that has an answer, right or wrong. */
  readonly isAnswered: boolean;
  /** Whether it is an optional question after the goals. It may name the cause, so it waits until the lab is solved. */
  readonly isFollowUp: boolean;
}

/** Lists the steps with their state. A goal is done only if the goals before it are. */
export function markSteps(card: BenchCard, result: Result | undefined): readonly MarkedStep[] {
  const steps = listSteps(card);
  const lastGoalIndex = steps.findLastIndex((step) => !isQuestion(step));
  const firstOpenIndex = result === undefined ? 0 : findFirstOpenGoal(card, result, steps);
  return steps.map((step, index) => {
    if (!isQuestion(step)) return { ...step, isFollowUp: false, isDone: index < firstOpenIndex, isAnswered: false };
    const isFollowUp = index > lastGoalIndex && areQuestionsOptional(card);
    return { ...step, isFollowUp, ...markQuestion(card, step, result) };
  });
}

function markQuestion(
  card: BenchCard,
  step: QuestionStep,
  result: Result | undefined,
): Pick<MarkedStep, "isDone" | "isAnswered"> {
  if (result === undefined) return { isDone: false, isAnswered: false };
  const verdict = judgeStep(card, step, { ...result, report: lastAppliedReport(result) });
  return { isDone: isSettled(verdict), isAnswered: findCompleteAnswer(result.submission.answers, step) !== undefined };
}

/** The index of the first goal that is not done, or the number of steps if all goals are. */
function findFirstOpenGoal(card: BenchCard, result: Result, steps: readonly TaskStep[]): number {
  const report = lastAppliedReport(result);
  const goals = steps.filter((step) => !isQuestion(step));
  const brokenRule = report && findBrokenRule(card, { ...result, report }, steps);
  const isDone = (goal: TaskStep): boolean => {
    if (!holdsIn(report, goal.checks)) return false;
    // The task must not look finished while something is still damaged.
    if (goal === goals.at(-1)) return brokenRule === undefined && !reportsDamage(report);
    if (brokenRule === undefined) return true;
    // The learner can correct the mistake in a file, and keep the part that has reached the goal.
    if (!card.takesCommands) return true;
    // But the command that broke the rule must be undone, and what it has reached goes with it.
    return !wasOpenBeforeBreaking(goal, brokenRule, result.action);
  };
  const firstOpen = goals.find((goal) => !isDone(goal));
  return firstOpen === undefined ? steps.length : steps.indexOf(firstOpen);
}

/** A finding has a severity if it reports damage, even damage that the lab allows during a repair. */
function reportsDamage(report: Report | undefined): boolean {
  return report?.findings.some(({ severity }) => severity !== undefined) === true;
}

/** Files that the cluster has refused say nothing about the steps, so the report from before them still counts. */
function lastAppliedReport({ report, action }: Result): Report | undefined {
  return refusalIn(report) === undefined ? report : action.reportBefore;
}

/** Whether a goal was still open before the command that broke the rule. */
function wasOpenBeforeBreaking(goal: TaskStep, rule: Finding, latest: LearnerAction): boolean {
  const breaking = findBreakingAction(rule, latest);
  // If the rule was already broken when the lab was opened, nothing is known about the time before.
  if (breaking === undefined || breaking.kind === "opening") return false;
  return !holdsIn(breaking.reportBefore, goal.checks);
}

/** Goes back from the latest action to the one before which the rule was not broken. */
function findBreakingAction(rule: Finding, latest: LearnerAction): LearnerAction | undefined {
  let action: LearnerAction | undefined = latest;
  while (action?.reportBefore !== undefined && breaksIn(action.reportBefore, rule)) action = action.previous;
  return action;
}
