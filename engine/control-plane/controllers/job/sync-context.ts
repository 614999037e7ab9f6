import type { Job, JobCondition, JobStatus, Pod } from "../../../api/generated/stored.ts";
import type { Millis } from "../../../foundations/kernel/process.ts";
import type { SortedMap } from "../../../foundations/kernel/sorted-map.ts";
import type { OwnerKind } from "../library/pod-control.ts";
import type { Expectations } from "../library/expectations.ts";
import { printDate } from "../library/dates.ts";
import { edit } from "../library/edit.ts";
import type { BackoffRecord } from "./failure.ts";

/** The Job controller's state between syncs, apart from its caches. */
export interface JobMemory {
  readonly expectations: Expectations;
  readonly backoff: SortedMap<string, BackoffRecord>;
  /** Finalizer removals that were requested but not yet observed, by Job key and pod UID. */
  readonly finalizers: SortedMap<string, SortedMap<string, true>>;
}

export const JOB: OwnerKind = { apiVersion: "batch/v1", kind: "Job" };
export const TRACKING_FINALIZER = "batch.kubernetes.io/job-tracking";

/** One sync of a job; `job` carries the changes made so far, as upstream's deep copy does. */
export interface JobSyncContext {
  readonly key: string;
  job: Job;
  readonly pods: readonly Pod[];
  readonly active: readonly Pod[];
  readonly date: number;
  readonly now: Millis;
  readonly isSatisfied: boolean;
  /** Pods whose finalizer is being taken off. */
  readonly released: SortedMap<string, true>;
  readonly uncounted: { readonly succeeded: readonly string[]; readonly failed: readonly string[] };
  ready: number;
  terminating: number;
  succeeded: number;
  failed: number;
  record: BackoffRecord;
  finished: JobCondition | undefined;
  /** For Indexed Jobs: the succeeded indexes in the status. `succeededIndexes` adds the newly finished pods. */
  previousSucceededIndexes: ReadonlySet<number>;
  succeededIndexes: ReadonlySet<number>;
  failedIndexes: ReadonlySet<number> | undefined;
  /** The failed pods that stay until their replacement exists, by index. */
  delayed: ReadonlyMap<number, Pod>;
}

export function statusOf(context: JobSyncContext): JobStatus {
  return context.job.status ?? {};
}

/** Changes fields of the status; undefined takes a field out. */
export function setStatus(
  context: JobSyncContext,
  fields: { readonly [Key in keyof JobStatus]?: JobStatus[Key] | undefined },
): void {
  context.job = { ...context.job, status: edit(statusOf(context), fields) };
}

export function conditionOf(job: Job, type: string): JobCondition | undefined {
  return job.status?.conditions?.find((condition) => condition.type === type);
}

export function newJobCondition(
  context: Pick<JobSyncContext, "date">,
  fields: { readonly type: string; readonly status?: string; readonly reason: string; readonly message: string },
): JobCondition {
  const now = printDate(context.date);
  const { type, status = "True", reason, message } = fields;
  return { type, status, lastProbeTime: now, lastTransitionTime: now, reason, message };
}

/** Sets a condition and returns whether it changed. Does not add a missing condition as False. */
export function ensureCondition(context: JobSyncContext, condition: JobCondition): boolean {
  const conditions = statusOf(context).conditions ?? [];
  const index = conditions.findIndex(({ type }) => type === condition.type);
  const previous = conditions[index];
  if (previous === undefined) {
    if (condition.status === "False") return false;
    setStatus(context, { conditions: [...conditions, condition] });
    return true;
  }
  if (
    previous.status === condition.status &&
    previous.reason === condition.reason &&
    previous.message === condition.message
  ) {
    return false;
  }
  setStatus(context, { conditions: conditions.with(index, condition) });
  return true;
}

export function isTracked(pod: Pod): boolean {
  return (pod.metadata.finalizers ?? []).includes(TRACKING_FINALIZER);
}

export function isSuspended(job: Job): boolean {
  return job.spec?.suspend === true;
}

export function isFinished(job: Job): boolean {
  return (job.status?.conditions ?? []).some(
    ({ type, status }) => (type === "Complete" || type === "Failed") && status === "True",
  );
}
