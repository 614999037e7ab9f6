// Tells damage from the ordinary parts of a repair, for the page's replies. No check changes its result or its points.
import { movedFiles } from "@workbook/engine";
import type { Failure } from "../../model/lab.ts";
import type { Finding } from "../../model/report.ts";
import { type Grading, isPrediction } from "../grading-state.ts";
import { covers, findScopeViolation } from "../scope.ts";
import { SCOPE_REASONS } from "./blocked.ts";

/** While one of these is away, its component is down, which can fail any check. */
const CONTROL_PLANE_MANIFEST = /:\/etc\/kubernetes\/manifests\/(?:kube-[a-z-]+|etcd)\.yaml$/;

export function withSeverity(grading: Grading, findings: readonly Finding[]): readonly Finding[] {
  const { harms = [], mayBreak = [] } = grading.lab.replies ?? {};
  const moved = listMovedFiles(grading, mayBreak);
  const isRestarting = moved.some((file) => CONTROL_PLANE_MANIFEST.test(file));
  const violation = findViolationBeyond(grading, [...moved, ...mayBreak.filter((entry) => !entry.startsWith("File "))]);
  const marked = findings.map((finding, index): Finding => {
    const { id, passed, reason } = finding;
    if (passed || isPrediction(grading.lab.checks[index])) return finding;
    const isScope = SCOPE_REASONS.includes(reason) && grading.outOfScope !== undefined;
    if (isScope && violation !== undefined) return { ...finding, reason: violation.reason, facts: violation.facts };
    if (isScope || isRestarting) return { ...finding, severity: "set aside" };
    if (harms.includes(reason)) return { ...finding, severity: "harm" };
    return mayBreak.includes(id) || mayBreak.includes(reason) ? { ...finding, severity: "temporary" } : finding;
  });
  return violation !== undefined && grading.lab.takesCommands === true
    ? withEarlyViolation(grading, marked, violation)
    : marked;
}

/** A file that was deleted or overwritten cannot be put back, so it does not count. */
function listMovedFiles({ start, staged }: Grading, mayBreak: readonly string[]): readonly string[] {
  return (mayBreak.length === 0 ? [] : movedFiles(start, staged.world))
    .map(({ node, name }) => `File ${node}:${name}`)
    .filter((file) => mayBreak.some((entry) => covers(entry, file)));
}

function findViolationBeyond(
  { lab, start, staged, outOfScope }: Grading,
  allowed: readonly string[],
): Failure | undefined {
  if (outOfScope === undefined || lab.mayChange === undefined || allowed.length === 0) return outOfScope;
  return findScopeViolation({ ...lab, mayChange: [...lab.mayChange, ...allowed] }, [start, staged.world]);
}

/**
 * Without a scope check, a grade reports such a change only when all else passes, which is too late for Undo. The first
 * open goal reports it instead, unless another finding already tells of damage.
 */
function withEarlyViolation(
  { lab, limit }: Grading,
  findings: readonly Finding[],
  { reason, facts }: Failure,
): readonly Finding[] {
  const failed = findings.filter(
    (one, index) => !one.passed && one.blockedBy === undefined && !isPrediction(lab.checks[index]),
  );
  const guards = lab.checks.filter(({ isInvariant }) => isInvariant === true).map(({ id }) => id);
  const isTold = failed.some((one) => one.reason === reason || one.severity === "harm" || guards.includes(one.id));
  if (isTold || limit !== undefined) return findings;
  return findings.map((finding) => {
    const { id, passed, points, maxPoints } = finding;
    return finding === failed[0] ? { id, passed, points, maxPoints, reason, facts, includesScope: true } : finding;
  });
}
