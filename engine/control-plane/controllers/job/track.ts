// After kubernetes v1.36 pkg/controller/job/job_controller.go, trackJobStatusAndRemoveFinalizers.
import type { Job, Pod } from "../../../api/generated/stored.ts";
import { patchRequest, updateRequest } from "../../../api-client/requests.ts";
import { get, remove, set } from "../../../foundations/kernel/sorted-map.ts";
import { phaseOf } from "../library/pods.ts";
import {
  isSuccess,
  objectOf,
  recordEvent,
  updateMemory,
  send,
  sendAll,
  type Sync,
  errorMessageOf,
} from "../library/sync.ts";
import { jobs, pods as watchedPods } from "../library/watched.ts";
import { isFailed, matchFailurePolicy } from "./failure.ts";
import { indexOf, isIndexed, printIndexes, validIndexOf } from "./indexes.ts";
import {
  newJobCondition,
  conditionOf,
  ensureCondition,
  isTracked,
  JOB,
  type JobMemory,
  type JobSyncContext,
  setStatus,
  statusOf,
  TRACKING_FINALIZER,
} from "./sync-context.ts";

/** Source: job_controller.go MaxUncountedPods. */
const UNCOUNTED_MAX = 500;

/**
 * Counts finished pods exactly once: first their uids are written into the status, then their finalizers are taken off, then they are
 * moved from the list into the counters, and only then may the job end.
 */
export function* trackJobStatus(context: JobSyncContext, isChanged: boolean): Sync<string | undefined> {
  const tracked = new Set(
    context.pods.filter((pod) => isTracked(pod) && get(context.released, uidOf(pod)) === undefined).map(uidOf),
  );
  let needsFlush = countReleased(context, tracked) || isChanged;
  const counted = countFinished(context);
  needsFlush = counted.isChanged || needsFlush;
  needsFlush = addInterimCondition(context) || needsFlush;
  if (needsFlush) {
    const error = yield* writeStatus(context);
    if (error !== undefined) return `adding uncounted pods to status: ${error}`;
    const { key, record } = context;
    yield* updateMemory<JobMemory>((memory) => ({ ...memory, backoff: set(memory.backoff, key, record) }));
    needsFlush = false;
  }
  const failure = yield* releasePods(context, counted.pods, tracked);
  needsFlush = countReleased(context, tracked) || needsFlush;
  if (failure !== undefined) {
    if (needsFlush) yield* writeStatus(context);
    return failure;
  }
  const hasFinished = !counted.isFull && finishJob(context);
  if (!needsFlush && !hasFinished) return undefined;
  const error = yield* writeStatus(context);
  if (error !== undefined) return error;
  if (hasFinished) yield* recordFinishedEvent(context);
  return undefined;
}

function uidOf(pod: Pod): string {
  return pod.metadata.uid;
}

/** Moves pods that hold no finalizer any more from the lists into the counters. */
function countReleased(context: JobSyncContext, tracked: ReadonlySet<string>): boolean {
  const { uncountedTerminatedPods: uncounted = {}, succeeded = 0, failed = 0 } = statusOf(context);
  const stillSucceeded = (uncounted.succeeded ?? []).filter((uid) => tracked.has(uid));
  const stillFailed = (uncounted.failed ?? []).filter((uid) => tracked.has(uid));
  const newSucceeded = (uncounted.succeeded ?? []).length - stillSucceeded.length;
  const newFailed = (uncounted.failed ?? []).length - stillFailed.length;
  if (newSucceeded === 0 && newFailed === 0) return false;
  setStatus(context, {
    succeeded: succeeded + newSucceeded || undefined,
    failed: failed + newFailed || undefined,
    uncountedTerminatedPods: uncountedLists(stillSucceeded, stillFailed),
  });
  return true;
}

function uncountedLists(
  succeeded: readonly string[],
  failed: readonly string[],
): NonNullable<ReturnType<typeof statusOf>["uncountedTerminatedPods"]> {
  return { ...(succeeded.length === 0 ? {} : { succeeded }), ...(failed.length === 0 ? {} : { failed }) };
}

interface FinishedPods {
  /** The pods whose finalizer is to be removed. */
  readonly pods: readonly Pod[];
  readonly isChanged: boolean;
  readonly isFull: boolean;
}

function countFinished(context: JobSyncContext): FinishedPods {
  const { job } = context;
  const { uncountedTerminatedPods: uncounted = {} } = statusOf(context);
  const succeeded = [...(uncounted.succeeded ?? [])];
  const failed = [...(uncounted.failed ?? [])];
  const newIndexes = new Set<number>();
  const before = succeeded.length + failed.length;
  const pods: Pod[] = [];
  let isFull = false;
  for (const pod of releasablePods(context)) {
    pods.push(pod);
    const verdict = classifyPod(context, pod);
    if (verdict === "index") newIndexes.add(indexOf(pod) ?? 0);
    if (verdict === "succeeded") succeeded.push(uidOf(pod));
    if (verdict === "failed") failed.push(uidOf(pod));
    isFull = newIndexes.size + succeeded.length + failed.length >= UNCOUNTED_MAX;
    if (isFull) break;
  }
  const isLonger = succeeded.length + failed.length > before;
  if (isLonger) setStatus(context, { uncountedTerminatedPods: uncountedLists(succeeded, failed) });
  const haveIndexesChanged = isIndexed(job) && updateIndexStatus(context, newIndexes);
  return { pods, isChanged: isLonger || newIndexes.size > 0 || haveIndexesChanged, isFull };
}

/** Returns the pods whose finalizer can be removed, sorted by index for an Indexed Job. */
function releasablePods(context: JobSyncContext): readonly Pod[] {
  const tracked = context.pods.filter(
    (pod) => isTracked(pod) && get(context.released, uidOf(pod)) === undefined && mayRelease(context, pod),
  );
  return isIndexed(context.job)
    ? tracked.toSorted((one, other) => (indexOf(one) ?? -1) - (indexOf(other) ?? -1))
    : tracked;
}

/** Whether the controller no longer needs the pod for its counts. */
function mayRelease(context: JobSyncContext, pod: Pod): boolean {
  const { job, finished } = context;
  if (job.metadata.deletionTimestamp !== undefined || finished !== undefined || phaseOf(pod) === "Succeeded")
    return true;
  if (!isFailed(pod, job)) return false;
  return context.delayed.get(indexOf(pod) ?? -1) !== pod;
}

function classifyPod(context: JobSyncContext, pod: Pod): "index" | "succeeded" | "failed" | undefined {
  const { job, uncounted, finished } = context;
  const index = validIndexOf(pod, job);
  if (phaseOf(pod) === "Succeeded" && !uncounted.failed.includes(uidOf(pod))) {
    if (isIndexed(job))
      return index !== undefined && !context.previousSucceededIndexes.has(index) ? "index" : undefined;
    return uncounted.succeeded.includes(uidOf(pod)) ? undefined : "succeeded";
  }
  const isJobFailing = finished !== undefined && finished.type !== "SuccessCriteriaMet";
  if (!isFailed(pod, job) && !isJobFailing) return undefined;
  if (uncounted.failed.includes(uidOf(pod)) || (isIndexed(job) && index === undefined)) return undefined;
  return matchFailurePolicy(job, pod).counts ? "failed" : undefined;
}

function updateIndexStatus(context: JobSyncContext, added: ReadonlySet<number>): boolean {
  const { completedIndexes = "", failedIndexes } = statusOf(context);
  const all = new Set([...context.previousSucceededIndexes, ...added]);
  const completed = printIndexes(all);
  const failed = context.failedIndexes === undefined ? undefined : printIndexes(context.failedIndexes);
  setStatus(context, {
    succeeded: all.size === 0 ? undefined : all.size,
    completedIndexes: completed === "" ? undefined : completed,
    failedIndexes: failed,
  });
  return completed !== completedIndexes || failed !== failedIndexes;
}

/** Records FailureTarget or SuccessCriteriaMet before finalizers are removed. Returns whether the status changed. */
function addInterimCondition(context: JobSyncContext): boolean {
  const { finished } = context;
  if (finished?.type === "FailureTarget") {
    setStatus(context, { conditions: [...(statusOf(context).conditions ?? []), finished] });
    context.finished = newJobCondition(context, {
      type: "Failed",
      reason: finished.reason ?? "",
      message: finished.message ?? "",
    });
    return true;
  }
  if (finished?.type !== "SuccessCriteriaMet") return false;
  const isNew = conditionOf(context.job, "SuccessCriteriaMet") === undefined;
  if (isNew) setStatus(context, { conditions: [...(statusOf(context).conditions ?? []), finished] });
  context.finished = newJobCondition(context, {
    type: "Complete",
    reason: finished.reason ?? "",
    message: finished.message ?? "",
  });
  return isNew;
}

function* writeStatus(context: JobSyncContext): Sync<string | undefined> {
  const { namespace, name } = context.job.metadata;
  const target = { resource: jobs.resource, namespace, name, subresource: "status" };
  const response = yield* send(updateRequest(target, { ...JOB, ...context.job }));
  if (!isSuccess(response)) return errorMessageOf(response);
  context.job = objectOf<Job>(response);
  if (context.job.status?.uncountedTerminatedPods === undefined) setStatus(context, { uncountedTerminatedPods: {} });
  return undefined;
}

export const RELEASE_PATCH: unknown = { metadata: { "$deleteFromPrimitiveList/finalizers": [TRACKING_FINALIZER] } };

export function removeFinalizerRequest(pod: Pod): ReturnType<typeof patchRequest> {
  const { namespace, name } = pod.metadata;
  return patchRequest(
    { resource: watchedPods.resource, namespace, name },
    { dialect: "strategic", body: RELEASE_PATCH },
  );
}

function* releasePods(context: JobSyncContext, pods: readonly Pod[], tracked: Set<string>): Sync<string | undefined> {
  if (pods.length === 0) return undefined;
  const { key } = context;
  yield* updateMemory<JobMemory>((memory) => {
    let uids = get(memory.finalizers, key) ?? null;
    for (const pod of pods) uids = set(uids, uidOf(pod), true);
    return { ...memory, finalizers: set(memory.finalizers, key, uids) };
  });
  let failure: string | undefined;
  for (const [index, response] of (yield* sendAll(pods.map(removeFinalizerRequest))).entries()) {
    const pod = pods[index];
    if (pod === undefined) continue;
    if (isSuccess(response) || response.code === 404) {
      tracked.delete(uidOf(pod));
      continue;
    }
    failure ??= errorMessageOf(response);
    yield* updateMemory<JobMemory>((memory) => withoutFinalizerExpectation(memory, key, uidOf(pod)));
  }
  return failure;
}

/** Stops expecting the removal of a pod's finalizer, because it was observed or the request failed. */
export function withoutFinalizerExpectation(memory: JobMemory, key: string, uid: string): JobMemory {
  const uids = get(memory.finalizers, key);
  if (uids === undefined || get(uids, uid) === undefined) return memory;
  const rest = remove(uids, uid);
  const finalizers = rest === null ? remove(memory.finalizers, key) : set(memory.finalizers, key, rest);
  return { ...memory, finalizers };
}

/** The job ends when every pod is counted and none is still terminating. */
function finishJob(context: JobSyncContext): boolean {
  const { finished } = context;
  const { uncountedTerminatedPods: uncounted = {}, terminating = 0, active = 0 } = statusOf(context);
  if (finished === undefined || terminating > 0 || active > 0) return false;
  if ((uncounted.succeeded ?? []).length + (uncounted.failed ?? []).length > 0) return false;
  ensureCondition(context, finished);
  if (finished.type === "Complete") setStatus(context, { completionTime: finished.lastTransitionTime ?? "" });
  return true;
}

function* recordFinishedEvent(context: JobSyncContext): Sync<void> {
  const { finished, job } = context;
  if (finished === undefined) return;
  if (finished.type === "Complete") {
    const { completions } = job.spec ?? {};
    if (completions !== undefined && (statusOf(context).succeeded ?? 0) > completions) {
      const message = "Too many succeeded pods running after completion count reached";
      yield* recordEvent({ object: job, type: "Warning", reason: "TooManySucceededPods", message });
    }
    yield* recordEvent({ object: job, type: "Normal", reason: "Completed", message: "Job completed" });
    return;
  }
  const { reason = "", message = "" } = finished;
  yield* recordEvent({ object: job, type: "Warning", reason, message });
}
