// Lists the steps of a task that the page still leads the learner to. A step is either a question to answer or a goal
// to reach with files or commands. An optional question, without which the lab can be solved, is asked only once.
import type { BenchCard } from "../../../../runtime/protocol/card.ts";
import type { MarkedStep } from "./mark-steps.ts";
import { areQuestionsOptional, isQuestion } from "./steps.ts";

interface LearnerHistory {
  /** The ids of the steps that the learner has skipped. */
  readonly skipped: readonly string[];
  /** Whether the learner has changed a file or the cluster, and so has begun to work on the goals. */
  readonly hasBegunGoals: boolean;
}

/** The steps that are not done, without the optional questions that the learner has left behind. */
export function listRemainingSteps(
  card: BenchCard,
  steps: readonly MarkedStep[],
  { skipped, hasBegunGoals }: LearnerHistory,
): readonly MarkedStep[] {
  // Each row of a table is a step. Skipping one skips the whole question.
  const skippedQuestions = steps
    .filter((step) => skipped.includes(step.id) && !step.isAnswered)
    .map(({ question }) => question);
  const ignoredSteps = hasBegunGoals ? listStepsBeforeReachedGoal(steps) : [];
  return steps.filter((step) => {
    if (step.isDone) return false;
    if (!isQuestion(step) || !areQuestionsOptional(card)) return true;
    const isLeftBehind = step.isAnswered || skippedQuestions.includes(step.question) || ignoredSteps.includes(step);
    return !isLeftBehind;
  });
}

/** A learner who works on the goals has reached the last one that is done, or else the first one. */
function listStepsBeforeReachedGoal(steps: readonly MarkedStep[]): readonly MarkedStep[] {
  const goals = steps.filter((step) => !isQuestion(step));
  const reached = goals.findLast(({ isDone }) => isDone) ?? goals[0];
  return reached === undefined ? [] : steps.slice(0, steps.indexOf(reached));
}
