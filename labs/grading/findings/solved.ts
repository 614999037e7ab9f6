// Decides whether a grade solves a lab, for the page and for every command. A repair is a lab whose goals are reached
// with files or commands. Its questions are a bonus: a skipped or wrong answer costs its points, and fails nothing.
import type { Lab } from "../../model/lab.ts";
import type { Finding } from "../../model/report.ts";
import { isPrediction } from "../grading-state.ts";

interface Grade {
  readonly findings: readonly Pick<Finding, "id" | "passed">[];
  readonly limit?: string | undefined;
}

/** A grade that a limit has cut short proves nothing. */
export function isSolvedBy(
  { bonusChecks = [] }: { readonly bonusChecks?: readonly string[] },
  { findings, limit }: Grade,
): boolean {
  return limit === undefined && findings.every(({ id, passed }) => passed || bonusChecks.includes(id));
}

/** The ids of the checks without which the lab is solved too. */
export function bonusChecksOf({ kind, takesCommands, files, checks }: Lab): readonly string[] {
  const takesWork = takesCommands === true || files.some(({ isEditable }) => isEditable);
  const hasGoal = checks.some((check) => !isPrediction(check) && check.isInvariant !== true && check.isScope !== true);
  // In a calculation, working out the answers is the task.
  const isRepair = kind !== "calculation" && takesWork && hasGoal;
  return isRepair ? checks.filter(isPrediction).map(({ id }) => id) : [];
}
