// Works out from a grade which step of the task the page shows, and which failed check it explains. A step is either a
// question to answer or a goal to reach with files or commands. A follow-up is an optional question after the goals,
// which waits until the lab is solved. A finding is the result of one check.
import type { Finding } from "@workbook/labs";
import type { BenchCard } from "../../../../runtime/protocol/card.ts";
import { findFailure } from "../../../../runtime/protocol/evaluation.ts";
import { findingsOf, firstFailureOf, refusalIn } from "../../../../workbench/findings/findings.ts";
import { findBrokenRule } from "./broken-rule.ts";
import { type MarkedStep, markSteps } from "./mark-steps.ts";
import { listRemainingSteps } from "./remaining-steps.ts";
import type { Result } from "../grade/state.ts";
import type { TaskStep } from "./steps.ts";

/** How the learner has moved among the steps by hand. */
export interface StepChoices {
  /** The id of what the learner has clicked: a step to go to, done or not, or a failed check to have explained. */
  readonly chosen: string | undefined;
  /** The ids of steps. */
  readonly skipped: readonly string[];
}

/** The learner's place in the task. It is computed again from each result, and never stored. */
export interface TaskPosition {
  readonly steps: readonly MarkedStep[];
  /** The step that is shown. Undefined once the lab is solved, unless the learner goes on with a question. */
  readonly current: TaskStep | undefined;
  /** Once the lab is solved: the first follow-up that is left. */
  readonly followUp: TaskStep | undefined;
  /** Whether the learner has gone to the current step by hand, or has just answered it. */
  readonly isChosen: boolean;
  /** The one failed check that the page explains and draws. */
  readonly failure: Finding | undefined;
  /** Whether that failure is damage, or a change to something that the task says to leave intact. */
  readonly isRuleBroken: boolean;
}

/** Returns the learner's place after a result, or at the start if there is none yet. */
export function findPosition(card: BenchCard, result: Result | undefined, choices: StepChoices): TaskPosition {
  const { chosen, skipped } = choices;
  const steps = markSteps(card, result);
  const remaining = listRemainingSteps(card, steps, { skipped, hasBegunGoals: result?.isTouched === true });
  const isSolved = result?.isSolved === true;
  const followUp = isSolved ? remaining.find((step) => step.isFollowUp) : undefined;
  const current =
    steps.find(({ id }) => id === chosen) ??
    (isSolved ? findStepWhenSolved(result, followUp) : findStepUntilSolved(steps, remaining));
  const place = { steps, current, followUp, isChosen: chosen !== undefined };
  if (result === undefined) return { ...place, failure: undefined, isRuleBroken: false };
  // Files that the cluster has refused are explained first, then damage, and only then the steps.
  const brokenRule = findBrokenRule(card, result, steps);
  const failure = refusalIn(result.report) ?? brokenRule ?? findFailureOfSteps(card, result, place, chosen);
  return { ...place, failure, isRuleBroken: brokenRule !== undefined };
}

/** A solved lab shows its summary in place of a step, unless the learner is in the middle of answering questions. */
function findStepWhenSolved({ action }: Result, followUp: TaskStep | undefined): TaskStep | undefined {
  return action.kind === "answer" ? followUp : undefined;
}

/** An unsolved lab shows its first remaining step, or else stays at its last one. Neither is a follow-up. */
function findStepUntilSolved(steps: readonly MarkedStep[], remaining: readonly MarkedStep[]): TaskStep | undefined {
  return remaining.find(({ isFollowUp }) => !isFollowUp) ?? steps.findLast(({ isFollowUp }) => !isFollowUp);
}

/** The failure of the check that was clicked, or else the first one, beginning with the current step's. */
function findFailureOfSteps(
  card: BenchCard,
  { report }: Result,
  { steps, current }: Pick<TaskPosition, "steps" | "current">,
  chosen: string | undefined,
): Finding | undefined {
  const checkOrder = [chosen, ...(current?.checks ?? []), ...steps.flatMap(({ checks }) => checks)];
  return findFailure(findingsOf(card, report), checkOrder) ?? firstFailureOf(card, report);
}
