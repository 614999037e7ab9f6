// The words of a reply when the lab is solved: the bold `lead` "Solved.", and either how many test runs the answer has
// passed, or the title of the check that it passed last.
import { listGoals } from "../model/grade/check-roles.ts";
import { listGainedSteps, listSteps } from "../model/steps/steps.ts";
import { loopText } from "../text/loop.ts";
import type { GradedContext, ReplyWords } from "./reply.ts";

export function describeSuccess(context: GradedContext): ReplyWords {
  const { card } = context;
  const lead = loopText.solvedLead();
  // A lab that is one stage of a project lists all of its checks elsewhere.
  if (card.stage !== undefined) return { lead };
  const solvingCheck = findSolvingCheck(context);
  if (solvingCheck === undefined) return { lead };
  const testRunCount = card.schedules;
  if (testRunCount > 1) return { lead, text: loopText.heldAlways({ count: testRunCount }) };
  // A level already ticks the check in its list of goals.
  if (card.level !== undefined) return { lead };
  return { lead, praise: card.words.checks[solvingCheck]?.title };
}

/**
 * The id of the last goal in the steps that the action has completed, or in the whole lab if it has completed none. A
 * goal is a check that fails in the untouched lab.
 */
function findSolvingCheck({ card, result }: GradedContext): string | undefined {
  const goals = listGoals(card);
  const isGoal = (id: string): boolean => goals.includes(id);
  const completedChecks = listGainedSteps(card, result).flatMap(({ checks }) => checks);
  // A step may have no goal, and then its last check stands for it.
  if (completedChecks.length > 0) return completedChecks.findLast(isGoal) ?? completedChecks.at(-1);
  const allChecks = listSteps(card).flatMap(({ checks }) => checks);
  return allChecks.findLast(isGoal);
}
