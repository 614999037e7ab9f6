// Handles the test run of the starter, which is a lab as it is before the learner changes anything. That run fails,
// and its picture shows the problem to solve. A finding is the result of one check.
import type { Finding } from "@workbook/labs";
import type { BenchCard } from "../../../../runtime/protocol/card.ts";
import { refusalIn } from "../../../../workbench/findings/findings.ts";
import type { TaskPosition } from "../steps/position.ts";
import type { Result } from "../grade/state.ts";
import { isQuestion } from "../steps/steps.ts";
import { hasStarterFiles } from "../grade/submission.ts";

/** By the id of a step of the task: the check up to whose failure the run is drawn during that step. */
type LaterChecks = Readonly<Record<string, string>>;

/**
 * By id, the labs whose questions are answered by the picture of the starter's run. A run is usually drawn up to its
 * first failure, so a step that needs to see more names a later check.
 */
export const STARTER_RUNS: ReadonlyMap<string, LaterChecks> = new Map([
  ["autoscaling/write-the-hpa", {}],
  ["probes/database-down", { recovery: "errors-end", "no-restarts": "errors-end" }],
  ["probes/slow-starter", {}],
]);

/** Returns the failure that the page explains, if it is that of the starter's run. A win shows it again as "Before". */
export function findStarterFailure(card: BenchCard, result: Result, { failure }: TaskPosition): Finding | undefined {
  const isStarter = card.takesCommands ? !result.isTouched : hasStarterFiles(card, result.submission);
  const wereFilesRefused = refusalIn(result.report) !== undefined;
  return isStarter && !wereFilesRefused ? failure : undefined;
}

/** The failure at which a drawn run ends: the one that the page explains, unless `STARTER_RUNS` names a later one. */
export function findDrawnFailure(card: BenchCard, result: Result, position: TaskPosition): Finding | undefined {
  const { current: step, failure: explained } = position;
  const isStarter = !result.isTouched;
  if (!isStarter || step === undefined) return explained;
  const laterCheck = STARTER_RUNS.get(card.id)?.[step.id];
  const laterFailure = result.report.findings.find(({ id, passed }) => id === laterCheck && !passed);
  if (laterFailure === undefined) return explained;
  if (isQuestion(step)) return laterFailure;
  // The worker ends the run at the check with this id, and takes what to highlight from the other fields. During a step
  // that asks for a repair, the highlight must stay on the failure that the page explains.
  return explained && { ...explained, id: laterFailure.id };
}
