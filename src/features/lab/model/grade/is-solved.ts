// Decides whether a grade counts as solving a lab, which does not always take full points.
import type { Report } from "@workbook/labs";
import type { BenchCard } from "../../../../runtime/protocol/card.ts";
import { isGuard, listWorkChecks } from "./check-roles.ts";

/** The checks that the learner's work has to make pass. The others (guards) pass already in the untouched lab. */
export function listGoals(card: BenchCard): readonly string[] {
  return listWorkChecks(card).filter((id) => !isGuard(card, id));
}

/** Whether files or commands are part of the answer. */
export function takesFilesOrCommands({ takesCommands, files }: BenchCard): boolean {
  return takesCommands || files.some((file) => file.isEditable);
}

/** A repair is a lab that is solved with files or commands, so that its questions can be skipped. */
export function isRepair(card: BenchCard): boolean {
  // In a calculation, working out the answers is the task.
  if (card.kind === "calculation") return false;
  return takesFilesOrCommands(card) && listGoals(card).length > 0;
}

/**
 * Whether a report solves the lab on the page. A repair that works is not held back by a question, which only costs its
 * points.
 */
export function isSolvedBy(card: BenchCard, report: Report): boolean {
  if (report.passed) return true;
  // A grade that exceeds a limit on its work is cut short, and so proves nothing.
  const wasStoppedByLimit = report.limit !== undefined;
  const findingsOnWork = report.findings.filter(({ id }) => card.questionOf?.[id] === undefined);
  return isRepair(card) && !wasStoppedByLimit && findingsOnWork.every(({ passed }) => passed);
}
