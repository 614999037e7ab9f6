// Turns a lab's checks and questions into the ordered steps that the task's pane shows one at a time. A step is either
// a question to answer, or a goal: one or more checks that the learner's files or commands must make pass.
// A lab's author can write a step's text under a key that lists its ids, as in `roles, healthy: Repair the Role.`
import type { Prediction, Report } from "@workbook/labs";
import type { BenchCard } from "../../../../runtime/protocol/card.ts";
import { isForfeited } from "../../../../workbench/findings/findings.ts";
import { type QuestionPart, rowsOf } from "./parts.ts";
import { listGoals } from "../grade/check-roles.ts";
import type { Result } from "../grade/state.ts";

/** One thing for the learner to do: answer a question or one of its rows, or reach a goal. */
export interface TaskStep {
  readonly id: string;
  /** It is done when all of these pass. */
  readonly checks: readonly string[];
  /** Undefined if the lab's author has written none. */
  readonly text: string | undefined;
  /** Undefined for a goal. */
  readonly question?: Prediction | undefined;
  /** Set if the step asks only one row of a table. */
  readonly row?: string | undefined;
}

/** A step that asks a question. Its id is `question` or `question/row`. */
export type QuestionStep = TaskStep & QuestionPart;

/** Separates the ids in an author's key, and in the id of a goal with several checks. */
const ID_SEPARATOR = ", ";

/** Returns all steps in order: the questions without a text, the steps with a text, and then the remaining goals. */
export function listSteps(card: BenchCard): readonly TaskStep[] {
  const questions = card.predictions.flatMap((question) => splitQuestion(card, question));
  const written = listWrittenSteps(card, questions);
  const unwrittenQuestions = questions.filter(({ id }) => !written.some((step) => step.id === id));
  const steps = [...unwrittenQuestions, ...written];
  const checksToPass = listGoals(card);
  const checksWithoutStep = checksToPass.filter((id) => !steps.some(({ checks }) => checks.includes(id)));
  return [...steps, ...checksWithoutStep.map((id) => makeGoal([id], questions))];
}

/** Makes a step for a question, or one for each of its rows. */
function splitQuestion(card: BenchCard, question: Prediction): readonly QuestionStep[] {
  const { id } = question;
  const checks = card.checks.filter((check) => card.questionOf?.[check] === id);
  const whole = { id, question, text: undefined, checks };
  // Only a check says which rows are right.
  const rows = checks.length > 0 ? rowsOf(question) : [];
  return rows.length === 0 ? [whole] : rows.map((row) => ({ ...whole, id: `${id}/${row}`, row }));
}

/** The steps for which the author has written a text. One that is named twice keeps its first text. */
function listWrittenSteps(card: BenchCard, questions: readonly QuestionStep[]): readonly TaskStep[] {
  const named = Object.entries(card.words.steps ?? {}).flatMap(([key, text]) =>
    listStepsOfKey(card, questions, key).map((step) => ({ ...step, text })),
  );
  return named.filter((step) => named.find(({ id }) => id === step.id) === step);
}

/**
 * A key lists ids of questions, rows and checks. Each question and row is a step, and the other checks are one goal.
 */
function listStepsOfKey(card: BenchCard, questions: readonly QuestionStep[], key: string): readonly TaskStep[] {
  const ids = [...new Set(key.split(ID_SEPARATOR))];
  const isGoalCheck = (id: string): boolean =>
    card.checks.includes(id) && !questions.some(({ checks }) => checks.includes(id));
  const goalChecks = ids.filter(isGoalCheck);
  const asked = ids.filter((id) => !isGoalCheck(id)).flatMap((id) => questions.filter((step) => isNamedBy(id, step)));
  return goalChecks.length === 0 ? asked : [...asked, makeGoal(goalChecks, questions)];
}

/** An author can name one row, a whole question, or the check that judges it. */
function isNamedBy(id: string, step: QuestionStep): boolean {
  return step.id === id || step.question.id === id || step.checks.includes(id);
}

/** Makes a step from checks, and gives it their ids as its own. */
function makeGoal(checks: readonly string[], questions: readonly TaskStep[]): TaskStep {
  const id = checks.join(ID_SEPARATOR);
  // A check and a question can both be called `ready`. The goal is then `ready, ready`, so that each step is unique.
  const isTaken = questions.some((step) => step.id === id);
  return { id: isTaken ? id + ID_SEPARATOR + id : id, checks, text: undefined };
}

export function isQuestion(step: TaskStep | undefined): step is QuestionStep {
  return step?.question !== undefined;
}

/** Whether the lab can be solved without its questions. */
export function areQuestionsOptional({ bonusChecks = [] }: BenchCard): boolean {
  return bonusChecks.length > 0;
}

/** Whether it asks what the learner expects, and not for something to work out or to look up in the cluster. */
export function isGuess(card: BenchCard, step: QuestionStep): boolean {
  const isLookedUpInCluster = card.observations?.includes(step.question.id) === true;
  return areQuestionsOptional(card) && !isLookedUpInCluster;
}

/** Whether all of these checks pass. A forfeited one counts too: it holds, but a forbidden change voids its points. */
export function holdsIn(report: Report | undefined, checks: readonly string[]): boolean {
  if (report === undefined) return false;
  return report.findings.filter(({ id }) => checks.includes(id)).every((one) => one.passed || isForfeited(one));
}

/** The goals that the learner's last change has completed. */
export function listGainedSteps(card: BenchCard, { action, report }: Result): readonly TaskStep[] {
  if (action.kind !== "change") return [];
  const goals = listSteps(card).filter((step) => !isQuestion(step));
  const isGained = ({ checks }: TaskStep): boolean => holdsIn(report, checks) && !holdsIn(action.reportBefore, checks);
  // Commands can reach the goals in any order.
  if (card.takesCommands) return goals.filter(isGained);
  // Without an earlier report, a goal that holds for a file may have held all along.
  if (action.reportBefore === undefined) return [];
  // In a file, a later goal often holds only because an earlier one is unmet, as "block strangers" does while nothing
  // gets through. So only the goals before the first unmet one count.
  const firstOpen = goals.find(({ checks }) => !holdsIn(report, checks));
  const goalsInOrder = firstOpen === undefined ? goals : goals.slice(0, goals.indexOf(firstOpen));
  return goalsInOrder.filter(isGained);
}
