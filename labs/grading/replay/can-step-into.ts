import type { Finding } from "../../model/report.ts";
import { familyOf } from "../../model/generated-ids.ts";

/**
 * Whether a learner may step into this failure of their files or commands. An incident's checks would show its cause,
 * and an exam's the solution. Files that cannot be applied have had no test run.
 */
export function canStepInto(lab: string, { passed, blockedBy, reason }: Finding): boolean {
  const hasRun = reason !== "hand-in-failed" && reason !== "limit-reached";
  return !passed && blockedBy === undefined && hasRun && familyOf(lab) === undefined;
}
