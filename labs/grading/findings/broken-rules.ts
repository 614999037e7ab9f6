// A goal that was reached by breaking a rule gets no praise. If the rule is critical, the goal earns no points either.
import type { Check, Lab } from "../../model/lab.ts";
import type { Finding } from "../../model/report.ts";
import { SCOPE_REASONS } from "./blocked.ts";
import { isPrediction } from "../grading-state.ts";

/** `findings` may be those of only some checks. Predictions are separate work, and keep their results. */
export function withBrokenRules({ checks }: Lab, findings: readonly Finding[]): readonly Finding[] {
  const checkOf = ({ id }: Finding): Check | undefined => checks.find((check) => check.id === id);
  const isRule = (check: Check | undefined): boolean => check?.isInvariant === true || check?.isCritical === true;
  const broken = findings.filter((finding) => hasOwnFailure(finding) && isRule(checkOf(finding)));
  const critical = broken.find((finding) => checkOf(finding)?.isCritical === true && !isOnlyAnEdit(finding));
  const rule = critical ?? broken[0];
  if (rule === undefined) return findings;
  return findings.map((finding) => {
    const check = checkOf(finding);
    if (isPrediction(check)) return finding;
    if (critical !== undefined && !isRule(check)) return forfeited(finding, critical);
    return finding.passed ? { ...finding, despite: rule.id } : finding;
  });
}

/** Takes away a finding's points because the check `rule` failed. One that had passed then refers to that check. */
export function forfeited(finding: Finding, rule: Finding): Finding {
  const { id, passed, maxPoints } = finding;
  if (!passed) return { ...finding, points: 0 };
  if (maxPoints === 0) return { ...finding, despite: rule.id };
  const reason = SCOPE_REASONS.includes(rule.reason) ? "forfeited-by-scope" : "forfeited";
  return { id, passed: false, points: 0, maxPoints, reason, facts: {}, blockedBy: rule.id };
}

function hasOwnFailure({ passed, blockedBy, reason }: Finding): boolean {
  return !passed && blockedBy === undefined && reason !== "limit-reached" && reason !== "hand-in-failed";
}

/** Going beyond the task's scope is critical only if it deletes an object or grants a privilege. */
function isOnlyAnEdit({ reason, facts: { what } }: Finding): boolean {
  const isDeletion = typeof what === "object" && "phrase" in what && what.phrase === "was-deleted";
  return reason === "node-changed" || reason === "not-kept" || (reason === "out-of-scope" && !isDeletion);
}
