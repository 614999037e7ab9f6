import type { Report } from "@workbook/labs";

/**
 * The replay of a failed check would show the views. A blocked check stays open, because it has found nothing wrong,
 * but one that passed and lost its points to a broken rule points to that rule.
 */
export function shownPartOf(whole: Report): Report {
  const { failingSchedule: _, findings, ...report } = whole;
  const judged = findings.filter(({ blockedBy, reason }) => blockedBy === undefined || reason === "forfeited");
  return { ...report, findings: judged.map(({ drawn: _drawn, at: _at, ...finding }) => finding) };
}
