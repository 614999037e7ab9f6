import type { Report } from "@workbook/labs";
import type { BenchCard } from "../../runtime/protocol/card.ts";

/**
 * Whether a report solves the lab on the page. A repair that works is not held back by a prediction, which only costs its points.
 * A question whose answer has to be found in the cluster is part of the work.
 */
export function isSolvedBy(card: BenchCard, report: Report): boolean {
  if (report.passed) return true;
  const isRepair = card.kind !== "calculation" && (card.takesCommands || card.files.some((file) => file.isEditable));
  const isPrediction = (check: string): boolean => {
    const question = card.questionOf?.[check];
    return question !== undefined && card.observations?.includes(question) !== true;
  };
  const work = report.findings.filter(({ id }) => !isPrediction(id));
  return isRepair && report.limit === undefined && work.length > 0 && work.every(({ passed }) => passed);
}
