// Tells apart the roles that a check can have in a lab, and the ways in which it can fail. A finding is the result of
// one check in a grade.
import type { Finding } from "@workbook/labs";
import type { BenchCard } from "../../../../runtime/protocol/card.ts";

/** The checks that judge files or commands, as opposed to the answer to one question. */
export function listWorkChecks({ checks, questionOf }: BenchCard): readonly string[] {
  return checks.filter((id) => questionOf?.[id] === undefined);
}

/** A guard is a check that passes in the untouched lab, and must keep passing. */
export function isGuard({ guards }: BenchCard, check: string): boolean {
  return guards?.includes(check) === true;
}

/** Whether a check has failed for a reason of its own, and not only because another one has. */
export function isOwnFailure({ passed, blockedBy }: Finding): boolean {
  return !passed && blockedBy === undefined;
}

/** The checks that the learner's work has to make pass. The others (guards) pass already in the untouched lab. */
export function listGoals(card: BenchCard): readonly string[] {
  return listWorkChecks(card).filter((id) => !isGuard(card, id));
}

/** Whether files or commands are part of the answer. */
export function takesFilesOrCommands({ takesCommands, files }: BenchCard): boolean {
  return takesCommands || files.some((file) => file.isEditable);
}
