import type { Finding } from "@workbook/labs";
import type { BenchCard } from "../../runtime/protocol/card.ts";

/** The checks of the work that have a row. A guard is one of the task's rules, and has none until it fails or all work is done. */
export function listedChecksOf(card: BenchCard, findings: readonly Finding[] = []): readonly string[] {
  const failed = findings.filter(({ passed, blockedBy }) => !passed && blockedBy === undefined).map(({ id }) => id);
  const isDone = findings.length > 0 && findings.every(({ passed }) => passed);
  // A stage's scorecard counts only its bad days.
  const quiet = isDone && card.stage === undefined ? card.scopeChecks : card.guards;
  return card.checks.filter(
    (id) => card.questionOf?.[id] === undefined && (quiet?.includes(id) !== true || failed.includes(id)),
  );
}
