import { isMissingObject } from "../../checks/goals.ts";
import type { Lab } from "../../model/lab.ts";
import type { Finding } from "../../model/report.ts";

/** The messages of the scope guard. */
export const SCOPE_REASONS: readonly string[] = [
  "out-of-scope",
  "node-changed",
  "not-kept",
  "over-privileged",
  "replaced",
];

/** Failures that have the same message in every check, or that no check has caused. */
const NEVER_BLOCKED = ["hand-in-failed", "limit-reached", ...SCOPE_REASONS];

/** Marks each failure that follows from an earlier one: by `Lab.prerequisites`, by a common cause, or because both miss the same object. Points stay as earned. */
export function withBlocked({ prerequisites = {}, diagnoses }: Lab, findings: readonly Finding[]): readonly Finding[] {
  const isCheckFailure = ({ passed, reason }: Finding): boolean => !passed && !NEVER_BLOCKED.includes(reason);
  const namesOf = ({ id, reason }: Finding): readonly string[] => [id, `${id}:${reason}`];
  return findings.map((finding, index) => {
    if (!isCheckFailure(finding)) return finding;
    const needed = namesOf(finding).flatMap((name) =>
      Object.hasOwn(prerequisites, name) ? (prerequisites[name] ?? []) : [],
    );
    const { found } = finding.facts;
    const isCommon = diagnoses.some(
      ({ reason, commonCause }) => reason === finding.reason && commonCause !== undefined,
    );
    const isCause = (other: Finding): boolean =>
      namesOf(other).some((name) => needed.includes(name)) ||
      (isCommon && other.reason === finding.reason) ||
      (isMissingObject(found) && JSON.stringify(other.facts["found"]) === JSON.stringify(found));
    const cause = findings.slice(0, index).filter(isCheckFailure).find(isCause);
    if (cause === undefined) return finding;
    const { misconception: _, drawn: _replay, ...rest } = finding;
    return { ...rest, blockedBy: cause.id };
  });
}
