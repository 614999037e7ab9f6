// After kubernetes v1.36 pkg/apis/batch/validation/validation.go validateJobSpec and pkg/api/job/warnings.go.
import { byteLength } from "../../../../api/names.ts";
import { validateDomainPath } from "../validation/domain-path.ts";
import { invalid, notSupported, required, tooLong } from "../validation/field-error.ts";
import { type Errors, requireNonNegative } from "../validation/rules.ts";
import { validateTemplate } from "../template.ts";
import { validateFailurePolicy } from "./failure-policy.ts";
import type { JobSpec } from "./job-spec.ts";
import { validateSuccessPolicy } from "./success-policy.ts";

const counts = [
  "parallelism",
  "completions",
  "activeDeadlineSeconds",
  "backoffLimit",
  "ttlSecondsAfterFinished",
  "backoffLimitPerIndex",
] as const;

/** The rules that a job and a cron job's template share. */
export function validateJobBody(spec: JobSpec, path: string, errors: Errors): void {
  for (const key of counts) requireNonNegative(spec[key], `${path}.${key}`, errors);
  validateFailedIndexes(spec, path, errors);
  if (spec.managedBy !== undefined) validateManagedBy(spec.managedBy, `${path}.managedBy`, errors);
  validateMode(spec, path, errors);
  if (spec.podFailurePolicy !== undefined) validateFailurePolicy(spec, `${path}.podFailurePolicy`, errors);
  if (spec.successPolicy !== undefined) validateSuccessPolicy(spec, `${path}.successPolicy`, errors);
  validateReplacement(spec, `${path}.podReplacementPolicy`, errors);
  validateTemplate(spec.template ?? {}, `${path}.template`, errors);
  validateRestart(spec, `${path}.template.spec.restartPolicy`, errors);
}

/** Source: maxManagedByLength. */
const MANAGED_BY_MAX = 63;

function validateManagedBy(name: string, path: string, errors: Errors): void {
  validateDomainPath(name, path, errors);
  if (byteLength(name) > MANAGED_BY_MAX) errors.push(tooLong(path, MANAGED_BY_MAX));
}

function validateFailedIndexes(spec: JobSpec, path: string, errors: Errors): void {
  if (spec.maxFailedIndexes === undefined) return;
  requireNonNegative(spec.maxFailedIndexes, `${path}.maxFailedIndexes`, errors);
  if (spec.backoffLimitPerIndex === undefined) {
    errors.push(required(`${path}.backoffLimitPerIndex`, "when maxFailedIndexes is specified"));
  }
}

function validateMode(spec: JobSpec, path: string, errors: Errors): void {
  const { completionMode: mode, maxFailedIndexes, backoffLimitPerIndex } = spec;
  if (mode !== undefined && mode !== "NonIndexed" && mode !== "Indexed") {
    errors.push(notSupported(`${path}.completionMode`, mode, ["NonIndexed", "Indexed"]));
  }
  if (mode === "Indexed") validateIndexed(spec, path, errors);
  else if (mode === undefined || mode === "NonIndexed") {
    const detail = "requires indexed completion mode";
    if (backoffLimitPerIndex !== undefined)
      errors.push(invalid(`${path}.backoffLimitPerIndex`, backoffLimitPerIndex, detail));
    if (maxFailedIndexes !== undefined) errors.push(invalid(`${path}.maxFailedIndexes`, maxFailedIndexes, detail));
  }
}

/** Source: maxParallelismForIndexedJob, maxFailedIndexesForIndexedJob, completionsSoftLimit and the limits beyond it. */
const INDEXED_MAX = 100_000;
const HIGH_COMPLETIONS_LIMIT = 10_000;

function validateIndexed(spec: JobSpec, path: string, errors: Errors): void {
  const { completions, parallelism = 0, maxFailedIndexes } = spec;
  if (completions === undefined) errors.push(required(`${path}.completions`, "when completion mode is Indexed"));
  if (parallelism > INDEXED_MAX) {
    const detail = `must be less than or equal to ${INDEXED_MAX} when completion mode is Indexed`;
    errors.push(invalid(`${path}.parallelism`, parallelism, detail));
  }
  if (completions !== undefined && maxFailedIndexes !== undefined && maxFailedIndexes > completions)
    errors.push(invalid(`${path}.maxFailedIndexes`, maxFailedIndexes, "must be less than or equal to completions"));
  if (maxFailedIndexes !== undefined && maxFailedIndexes > INDEXED_MAX)
    errors.push(invalid(`${path}.maxFailedIndexes`, maxFailedIndexes, `must be less than or equal to ${INDEXED_MAX}`));
  if ((completions ?? 0) > INDEXED_MAX && spec.backoffLimitPerIndex !== undefined)
    validateHighCompletions(spec, path, errors);
}

/** Applies tighter limits to a very large Job, because its status could not list every failed index. */
function validateHighCompletions({ parallelism = 0, maxFailedIndexes }: JobSpec, path: string, errors: Errors): void {
  const detail = `must be less than or equal to ${HIGH_COMPLETIONS_LIMIT} when completions are above ${INDEXED_MAX} and used with backoff limit per index`;
  if (maxFailedIndexes === undefined)
    errors.push(required(`${path}.maxFailedIndexes`, `must be specified when completions is above ${INDEXED_MAX}`));
  if (parallelism > HIGH_COMPLETIONS_LIMIT) errors.push(invalid(`${path}.parallelism`, parallelism, detail));
  if (maxFailedIndexes !== undefined && maxFailedIndexes > HIGH_COMPLETIONS_LIMIT)
    errors.push(invalid(`${path}.maxFailedIndexes`, maxFailedIndexes, detail));
}

function validateRestart(spec: JobSpec, path: string, errors: Errors): void {
  const policy = spec.template?.spec?.restartPolicy ?? "";
  if (policy === "Always") errors.push(required(path, 'valid values: "OnFailure", "Never"'));
  else if (policy !== "OnFailure" && policy !== "Never")
    errors.push(notSupported(path, policy, ["OnFailure", "Never"]));
  else if (spec.podFailurePolicy !== undefined && policy !== "Never") {
    errors.push(invalid(path, policy, 'only "Never" is supported when podFailurePolicy is specified'));
  }
}

function validateReplacement(spec: JobSpec, path: string, errors: Errors): void {
  const policy = spec.podReplacementPolicy;
  if (policy === undefined) return;
  const hasFailurePolicy = spec.podFailurePolicy !== undefined;
  const allowed = hasFailurePolicy ? ["Failed"] : ["Failed", "TerminatingOrFailed"];
  if (!allowed.includes(policy)) errors.push(notSupported(path, policy, allowed));
}

/** Warns about a Job whose status might not hold all its indexes. */
export function sizeWarnings(spec: JobSpec | undefined, path: string): readonly string[] {
  const { completionMode, completions = 0, parallelism = 0 } = spec ?? {};
  const isLarge = completions > INDEXED_MAX && parallelism > HIGH_COMPLETIONS_LIMIT;
  if (completionMode !== "Indexed" || !isLarge) return [];
  return [
    `${path}: In Indexed Jobs with a number of completions higher than 10^5 and a parallelism higher than 10^4, Kubernetes might not be able to track completedIndexes when a big number of indexes fail`,
  ];
}
