// Finds what the learner's last action has made better or worse, by comparing its grade with the one before it. A
// finding is the result of one check. A check that still fails can report progress in parts, such as "one of two hosts
// is repaired". A part for which the lab's author has written sentences is a milestone.
// Whatever gets worse is a loss. Only some losses are setbacks, which the page calls a step back. Damage is a failure
// that the learner has caused, as opposed to one that the task began with.
import { fill, type Finding, type ProgressPart, type Report } from "@workbook/labs";
import type { BenchCard } from "../../../../runtime/protocol/card.ts";
import { findingsOf, isForfeited } from "../../../../workbench/findings/findings.ts";
import { isGuard, isOwnFailure } from "../grade/check-roles.ts";
import type { LearnerAction, Result } from "../grade/state.ts";
import { holdsIn, isQuestion, listSteps } from "./steps.ts";

/** A check, or a part of one, that an action has made better (a gain) or worse (a loss). */
export interface CheckChange {
  readonly isGain: boolean;
  /** The check's result after the action. */
  readonly finding: Finding;
  /** Markdown. Undefined if the lab has no sentence for it, or the check's failure already says it. */
  readonly text: string | undefined;
}

/** Returns the gains and losses that are worth mentioning. Only a change of files or of the cluster has any. */
export function listChanges(card: BenchCard, { action, report }: Result): readonly CheckChange[] {
  // A lab in a project shows the list of all its checks instead.
  const isInProject = card.stage !== undefined;
  const wasStoppedByLimit = report.limit !== undefined;
  if (action.kind !== "change" || isInProject || wasStoppedByLimit) return [];
  const changes = findingsOf(card, report).flatMap((finding) => {
    const earlier = action.reportBefore?.findings.find(({ id }) => id === finding.id);
    return earlier === undefined ? [] : compareCheck(card, earlier, finding);
  });
  return withoutMisleading(card, changes, listChecksOfLaterGoals(card, action.reportBefore));
}

/** A task has several goals, in order. A change to one that the learner has not reached yet can mislead. */
function withoutMisleading(
  card: BenchCard,
  changes: readonly CheckChange[],
  laterChecks: readonly string[],
): readonly CheckChange[] {
  const isOfLaterGoal = ({ finding }: CheckChange): boolean => laterChecks.includes(finding.id);
  if (card.takesCommands) {
    // Without a sentence of its own, a later goal's gain would read as praise for the present goal.
    const isFalsePraise = (one: CheckChange): boolean => isOfLaterGoal(one) && one.isGain && one.text === undefined;
    return changes.filter((one) => !isFalsePraise(one));
  }
  // In a file, a later goal often holds only because an earlier one is unmet, so losing it is no setback.
  // Once one is lost, no change to a later goal is mentioned.
  const hasLostLaterGoal = changes.some((one) => isOfLaterGoal(one) && !one.isGain);
  return hasLostLaterGoal ? changes.filter((one) => !isOfLaterGoal(one)) : changes;
}

/** The checks of the goals after the one that the learner was working on, which is the first open one in `report`. */
function listChecksOfLaterGoals(card: BenchCard, report: Report | undefined): readonly string[] {
  const goals = listSteps(card).filter((step) => !isQuestion(step));
  const firstOpen = goals.find(({ checks }) => !holdsIn(report, checks));
  if (firstOpen === undefined) return [];
  return goals.slice(goals.indexOf(firstOpen) + 1).flatMap(({ checks }) => checks);
}

function compareCheck(card: BenchCard, earlier: Finding, finding: Finding): readonly CheckChange[] {
  // A check that has only lost its points to a forbidden change counts as passing.
  const passes = (one: Finding): boolean => one.passed || isForfeited(one);
  if (passes(earlier) !== passes(finding)) {
    const isGain = passes(finding);
    return [{ isGain, finding, text: isGain ? card.words.checks[finding.id]?.title : undefined }];
  }
  // Each test run of a grade has other faults, so the parts of two different runs cannot be compared.
  const failsInSameRun = earlier.schedule === finding.schedule;
  if (!failsInSameRun) return [];
  return (finding.progress ?? []).flatMap((part) => comparePart(card, earlier, finding, part));
}

/** A part counts its unmet conditions in `remaining`, so fewer is better. */
function comparePart(card: BenchCard, earlier: Finding, finding: Finding, part: ProgressPart): readonly CheckChange[] {
  const old = earlier.progress?.find(({ milestone, name }) => milestone === part.milestone && name === part.name);
  if (old === undefined || old.remaining === part.remaining) return [];
  const isGain = part.remaining < old.remaining;
  if (part.milestone !== undefined) {
    const text = describeMilestone(card, isGain ? "gained" : "lost", part, old);
    return text === undefined ? [] : [{ isGain, finding, text }];
  }
  const isCausedByOtherCheck = finding.blockedBy !== undefined;
  // A repair by commands often takes something apart first, so only a file is worse for meeting fewer conditions.
  const isExpectedLoss = !isGain && card.takesCommands;
  return isCausedByOtherCheck || isExpectedLoss ? [] : [{ isGain, finding, text: undefined }];
}

/** Whether a change is a loss that the page calls a step back. */
export function isSetback(card: BenchCard, { action, report }: Result, { isGain, finding }: CheckChange): boolean {
  if (isGain) return false;
  // If the lab's author has classified this failure, as harmful or as temporary, the reply says that instead.
  if (finding.severity !== undefined) return false;
  if (!card.takesCommands || isDamage(card, finding)) return true;
  return !wasReachedByDamage(card, { action, report }, finding);
}

/**
 * A command can reach a goal by doing damage, as when an error stops because the whole application was deleted.
 * Repairing the damage then loses that goal again. Returns whether this action is such a repair.
 */
function wasReachedByDamage(
  card: BenchCard,
  { action, report }: Pick<Result, "action" | "report">,
  goal: Finding,
): boolean {
  const stillDamaged = listDamaged(card, report);
  const repaired = listDamaged(card, action.reportBefore).filter((id) => !stillDamaged.includes(id));
  return repaired.some((id) => !holdsIn(findReportBeforeDamage(card, action, id), [goal.id]));
}

/** Whether a failure is of something that worked at the start, or is one that the lab declares as damage. */
export function isDamage(card: BenchCard, finding: Finding): boolean {
  const isDeclaredAsDamage = finding.severity !== undefined;
  const hasPassedAtStart = isGuard(card, finding.id);
  return isOwnFailure(finding) && (isDeclaredAsDamage || hasPassedAtStart);
}

/** The ids of the checks that report damage. */
function listDamaged(card: BenchCard, report: Report | undefined): readonly string[] {
  return findingsOf(card, report).flatMap((finding) => (isDamage(card, finding) ? [finding.id] : []));
}

/** Goes back through the actions to the last report in which this check had no damage. */
function findReportBeforeDamage(card: BenchCard, action: LearnerAction | undefined, check: string): Report | undefined {
  const isDamaged = listDamaged(card, action?.reportBefore).includes(check);
  return isDamaged ? findReportBeforeDamage(card, action?.previous, check) : action?.reportBefore;
}

/** The sentences for the milestones that a failed check still lacks. */
export function listOpenMilestones(card: BenchCard, finding: Finding): readonly string[] {
  const open = (finding.progress ?? []).filter(({ remaining }) => remaining > 0);
  return open.flatMap((part) => describeMilestone(card, "open", part) ?? []);
}

/** Fills in the author's sentence for a milestone in this state. `old` is the same part before the action. */
function describeMilestone(
  card: BenchCard,
  state: "gained" | "open" | "lost",
  part: ProgressPart,
  old: ProgressPart = part,
): string | undefined {
  const sentence = part.milestone && card.words.milestones?.[part.milestone]?.[state];
  return sentence && fill(sentence, { name: part.name ?? "", count: part.remaining, before: old.remaining });
}
