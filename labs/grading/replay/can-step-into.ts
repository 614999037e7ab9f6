import type { Finding } from "../../model/report.ts";

/** Whether this failure of the learner's files or commands has a test run. Files that cannot be applied have had none. */
export function canStepInto({ passed, blockedBy, reason }: Finding): boolean {
  const hasRun = reason !== "hand-in-failed" && reason !== "limit-reached";
  return !passed && blockedBy === undefined && hasRun;
}
