// After kubernetes v1.36 pkg/apis/batch/validation/validation.go validateJobStatus, ValidateJobStatusUpdate and job/strategy.go getStatusValidationOptions; not modelled: pods that were not counted yet, indexes that overlap.
import type * as api from "../../../../api/generated/types.ts";
import { isSemanticallyEqual } from "../../../../api/semantic-equal.ts";
import { parseTime } from "../../../../foundations/formats/time.ts";
import type { Decoded, DecodedObject } from "../decoding/decoded.ts";
import { type FieldError, invalid, omitted, required } from "../validation/field-error.ts";
import { type Errors, requireNonNegative } from "../validation/rules.ts";
import { countIndexes } from "./indexes.ts";

type Job = DecodedObject<api.Job>;
type Status = Decoded<api.JobStatus>;
type Key = keyof Status;

const COUNTS = ["active", "succeeded", "failed", "ready", "terminating"] as const;

export function jobStatusErrors(job: Job, old: Job): readonly FieldError[] {
  const errors: Errors = [];
  const status = job.status ?? {};
  for (const key of COUNTS) requireNonNegative(status[key], `status.${key}`, errors);
  const update: StatusUpdate = { spec: job.spec ?? {}, status, before: old.status ?? {} };
  for (const { field, detail, isBroken, isMissing = false } of rules) {
    if (!isBroken(update)) continue;
    const path = `status.${field}`;
    errors.push(
      isMissing ? required(path, detail) : invalid(path, field === "conditions" ? omitted : status[field], detail),
    );
  }
  return [...errors, ...indexErrors(update)];
}

interface StatusUpdate {
  readonly spec: NonNullable<Job["spec"]>;
  readonly status: Status;
  readonly before: Status;
}

/** A constraint on one status field, with the error's detail text. */
interface Rule {
  readonly field: Key;
  readonly detail: string;
  readonly isBroken: (update: StatusUpdate) => boolean;
  /** Reports a Required error instead of an Invalid one. */
  readonly isMissing?: true;
}

function hasCondition(status: Status, type: string): boolean {
  return status.conditions?.some((condition) => condition.type === type && condition.status === "True") === true;
}

function isFinished(status: Status): boolean {
  return hasCondition(status, "Complete") || hasCondition(status, "Failed");
}

/** Most rules apply only to what changed, so that an already invalid status can still be updated. */
function hasConditionChanged({ status, before }: StatusUpdate, ...types: readonly string[]): boolean {
  return types.some((type) => hasCondition(status, type) !== hasCondition(before, type));
}

function hasFieldChanged({ status, before }: StatusUpdate, ...keys: readonly Key[]): boolean {
  return keys.some((key) => !isSemanticallyEqual(status[key], before[key]));
}

/** Whether both conditions are true now and at least one was not before. */
function becameBothTrue(update: StatusUpdate, first: string, second: string): boolean {
  return (
    hasCondition(update.status, first) &&
    hasCondition(update.status, second) &&
    hasConditionChanged(update, first, second)
  );
}

function endsBeforeStart({ status: { startTime = "", completionTime = "" } }: StatusUpdate): boolean {
  return (parseTime(completionTime) ?? Infinity) < (parseTime(startTime) ?? 0);
}

function isFinishedWithPods(update: StatusUpdate, key: "active" | "terminating"): boolean {
  const isNew = hasConditionChanged(update, "Complete", "Failed") || hasFieldChanged(update, key);
  return isFinished(update.status) && (update.status[key] ?? 0) > 0 && isNew;
}

/** Such a Job never runs, so it may finish without a start time. */
function isSuspendedWithoutCompletions({ spec }: StatusUpdate): boolean {
  return spec.suspend === true && spec.completions === 0;
}

function hasDecreased({ status, before }: StatusUpdate, key: "failed" | "succeeded"): boolean {
  return (status[key] ?? 0) < (before[key] ?? 0);
}

/** An indexed job whose parallelism follows its completions may shrink. */
function isElastic({ spec }: StatusUpdate): boolean {
  return spec.completionMode === "Indexed" && spec.completions === spec.parallelism;
}

const rules: readonly Rule[] = [
  {
    field: "conditions",
    detail: "cannot set Complete=True and Failed=true conditions",
    isBroken: (update) => becameBothTrue(update, "Complete", "Failed"),
  },
  {
    field: "conditions",
    detail: "cannot set Complete=True and FailureTarget=true conditions",
    isBroken: (update) => becameBothTrue(update, "Complete", "FailureTarget"),
  },
  {
    field: "completionTime",
    detail: "cannot set completionTime when there is no Complete=True condition",
    isBroken: (update) =>
      update.status.completionTime !== undefined &&
      !hasCondition(update.status, "Complete") &&
      (hasConditionChanged(update, "Complete") || hasFieldChanged(update, "completionTime")),
  },
  {
    field: "completionTime",
    detail: "completionTime is required for Complete jobs",
    isMissing: true,
    isBroken: (update) =>
      update.status.completionTime === undefined &&
      hasCondition(update.status, "Complete") &&
      (hasConditionChanged(update, "Complete") || hasFieldChanged(update, "completionTime")),
  },
  {
    field: "completionTime",
    detail: "must be equal to or after `startTime`",
    isBroken: (update) => endsBeforeStart(update) && hasFieldChanged(update, "startTime", "completionTime"),
  },
  {
    field: "conditions",
    detail: "cannot set Failed=True condition without the FailureTarget=true condition",
    isBroken: (update) =>
      hasCondition(update.status, "Failed") &&
      !hasCondition(update.status, "FailureTarget") &&
      (hasConditionChanged(update, "Failed") || hasFieldChanged(update, "failedIndexes")),
  },
  {
    field: "conditions",
    detail: "cannot set Complete=True condition without the SuccessCriteriaMet=true condition",
    isBroken: (update) =>
      hasCondition(update.status, "Complete") &&
      !hasCondition(update.status, "SuccessCriteriaMet") &&
      hasConditionChanged(update, "Complete", "SuccessCriteriaMet"),
  },
  {
    field: "active",
    detail: "active>0 is invalid for finished job",
    isBroken: (update) => isFinishedWithPods(update, "active"),
  },
  {
    field: "startTime",
    detail: "startTime is required for finished job",
    isMissing: true,
    isBroken: (update) =>
      update.status.startTime === undefined &&
      isFinished(update.status) &&
      !isSuspendedWithoutCompletions(update) &&
      (hasConditionChanged(update, "Complete", "Failed") || hasFieldChanged(update, "startTime")),
  },
  {
    field: "terminating",
    detail: "terminating>0 is invalid for finished job",
    isBroken: (update) => isFinishedWithPods(update, "terminating"),
  },
  {
    field: "ready",
    detail: "cannot set more ready pods than active",
    isBroken: (update) =>
      (update.status.ready ?? -Infinity) > (update.status.active ?? 0) && hasFieldChanged(update, "ready", "active"),
  },
  {
    field: "conditions",
    detail: "cannot set SuccessCriteriaMet=True and Failed=true conditions",
    isBroken: ({ status }) => hasCondition(status, "SuccessCriteriaMet") && hasCondition(status, "Failed"),
  },
  {
    field: "conditions",
    detail: "cannot set SuccessCriteriaMet=True and FailureTarget=true conditions",
    isBroken: ({ status }) => hasCondition(status, "SuccessCriteriaMet") && hasCondition(status, "FailureTarget"),
  },
  {
    field: "conditions",
    detail: "cannot set Complete=True for Job with SuccessPolicy unless SuccessCriteriaMet=True",
    isBroken: ({ spec, status }) =>
      spec.successPolicy !== undefined &&
      hasCondition(status, "Complete") &&
      !hasCondition(status, "SuccessCriteriaMet"),
  },
  ...["Failed", "Complete", "FailureTarget"].map((type): Rule => ({
    field: "conditions",
    detail: `cannot disable the terminal ${type}=True condition`,
    isBroken: ({ status, before }) => hasCondition(before, type) && !hasCondition(status, type),
  })),
  {
    field: "failed",
    detail: "cannot decrease the failed counter",
    isBroken: (update) => hasDecreased(update, "failed"),
  },
  {
    field: "succeeded",
    detail: "cannot decrease the succeeded counter",
    isBroken: (update) => hasDecreased(update, "succeeded") && !isElastic(update),
  },
  {
    field: "completionTime",
    detail: "field is immutable",
    isBroken: (update) =>
      update.status.completionTime !== undefined &&
      update.before.completionTime !== undefined &&
      hasFieldChanged(update, "completionTime"),
  },
  {
    field: "startTime",
    detail: "field is immutable for unsuspended job once set",
    isBroken: (update) =>
      update.before.startTime !== undefined &&
      hasFieldChanged(update, "startTime") &&
      update.spec.suspend !== true &&
      !(hasCondition(update.before, "Suspended") && !hasCondition(update.status, "Suspended")),
  },
  {
    field: "conditions",
    detail: "cannot disable the SuccessCriteriaMet=True condition",
    isBroken: ({ status, before }) =>
      hasCondition(before, "SuccessCriteriaMet") && !hasCondition(status, "SuccessCriteriaMet"),
  },
];

/** Validates `completedIndexes` and `failedIndexes` if they changed. */
function indexErrors(update: StatusUpdate): readonly FieldError[] {
  const { spec, status } = update;
  const { completedIndexes: completed = "", failedIndexes: failed } = status;
  const errors: Errors = [];
  if (hasFieldChanged(update, "completedIndexes") && completed !== "") {
    validateIndexes(completed, spec.completions, "completedIndexes", errors);
    const detail = "cannot set non-empty completedIndexes when non-indexed completion mode";
    if (spec.completionMode !== "Indexed") errors.push(invalid("status.completedIndexes", completed, detail));
  }
  if (!hasFieldChanged(update, "failedIndexes") || failed === undefined) return errors;
  const detail = "cannot set non-null failedIndexes when backoffLimitPerIndex is null";
  if (spec.backoffLimitPerIndex === undefined) errors.push(invalid("status.failedIndexes", failed, detail));
  else validateIndexes(failed, spec.completions, "failedIndexes", errors);
  return errors;
}

function validateIndexes(text: string, completions: number | undefined, key: string, errors: Errors): void {
  const counted = completions === undefined ? 0 : countIndexes(text, completions);
  if (typeof counted === "string") errors.push(invalid(`status.${key}`, text, `error parsing ${key}: ${counted}`));
}
