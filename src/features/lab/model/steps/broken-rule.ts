// Finds a rule that the learner has broken, which the page explains before any open goal. A goal is something to
// achieve, and a rule is something to keep on the way, such as a working Service. A finding is the result of one check.
import type { Finding, Report } from "@workbook/labs";
import type { BenchCard } from "../../../../runtime/protocol/card.ts";
import { findingsOf, firstFailureOf, isForfeited } from "../../../../workbench/findings/findings.ts";
import { isGuard, isOwnFailure } from "../grade/check-roles.ts";
import { listChanges } from "./progress.ts";
import type { Result } from "../grade/state.ts";
import type { TaskStep } from "./steps.ts";

/** What a failed check means. */
type FailureKind =
  /** The lab lists this failure as damage. */
  | "harm"
  /** The answer has changed something that the task says to leave intact. */
  | "forbiddenChange"
  /** No step asks for this check, so it is there only to keep something working. */
  | "sideEffect"
  /** The lab allows this failure while a repair is under way. */
  | "partOfRepair"
  | "openGoal";

const BROKEN_RULE_KINDS: readonly FailureKind[] = ["harm", "forbiddenChange", "sideEffect"];

/** Returns the failed check of the broken rule to explain, if there is one. */
export function findBrokenRule(card: BenchCard, result: Result, steps: readonly TaskStep[]): Finding | undefined {
  const { report } = result;
  const hasChangedNothing = !result.isTouched;
  const wasStoppedByLimit = report.limit !== undefined;
  if (hasChangedNothing || wasStoppedByLimit) return undefined;
  const brokenRules = findingsOf(card, report)
    .filter(isOwnFailure)
    .filter((failure) => BROKEN_RULE_KINDS.includes(classifyFailure(failure, steps)));
  const explainedAnyway = firstFailureOf(card, report);
  const outrankingGoals = doAllRulesOutrankGoals(card, result) ? brokenRules : brokenRules.filter(isHarm);
  return brokenRules.find((rule) => rule === explainedAnyway) ?? outrankingGoals[0];
}

function classifyFailure(failure: Finding, steps: readonly TaskStep[]): FailureKind {
  switch (failure.severity) {
    case "harm":
      return "harm";
    case "temporary":
    case "set aside":
      return "partOfRepair";
    default:
      if (isForbiddenChange(failure)) return "forbiddenChange";
      return steps.some(({ checks }) => checks.includes(failure.id)) ? "openGoal" : "sideEffect";
  }
}

function isHarm({ severity }: Finding): boolean {
  return severity === "harm";
}

function isForbiddenChange({ includesScope }: Finding): boolean {
  return includesScope === true;
}

function doAllRulesOutrankGoals(card: BenchCard, result: Result): boolean {
  if (card.takesCommands) return true;
  // One mistake in a file often fails a goal as well as a rule, and the goal's message is then the more useful one.
  // That is not so if the rule costs the goals their points, or if the goal's message would be praise.
  const costsGoalsTheirPoints = findingsOf(card, result.report).some(isForfeited);
  return costsGoalsTheirPoints || hasOnlyImprovedGoals(card, result);
}

/** Whether the last change has improved a goal, and worsened none. A guard only has to keep passing, so is no goal. */
function hasOnlyImprovedGoals(card: BenchCard, result: Result): boolean {
  const changes = listChanges(card, result).filter(({ finding }) => !isGuard(card, finding.id));
  return changes.length > 0 && changes.every(({ isGain }) => isGain);
}

/** Whether a rule that is broken now is also broken in another report. */
export function breaksIn({ findings }: Report, rule: Finding): boolean {
  const failures = findings.filter(isOwnFailure);
  const hasSameMessage = ({ reason, severity }: Finding): boolean =>
    reason === rule.reason && severity === rule.severity;
  const isSameSideEffect = ({ id, severity }: Finding): boolean => id === rule.id && severity === undefined;
  // A goal's check also fails while the goal is just open, so its id does not identify the rule.
  const mayBeCheckOfGoal = isHarm(rule) || isForbiddenChange(rule);
  return failures.some(mayBeCheckOfGoal ? hasSameMessage : isSameSideEffect);
}
