// After kubernetes v1.36 pkg/controller/job/job_controller.go.
import type { Job, Pod } from "../../../api/generated/stored.ts";
import { controllerOf, keyOf } from "../../../api/object.ts";
import { get, remove } from "../../../foundations/kernel/sorted-map.ts";
import type { Lister } from "../library/cache.ts";
import { claim, ownAndOrphans } from "../library/claim.ts";
import { type Controller, type Reaction, type QueueEntry, watch } from "../controller.ts";
import { dateOf, parseDate, printDate } from "../library/dates.ts";
import { isSame } from "../library/edit.ts";
import { areSatisfied, forgetExpectations, sawAnyDeletion, sawCreation } from "../library/expectations.ts";
import { isActive, isDeleting, isReady, isTerminating, phaseOf } from "../library/pods.ts";
import { selects } from "../library/selector.ts";
import {
  requeueAfter,
  DONE,
  isSuccess,
  recordEvent,
  updateMemory,
  retry,
  send,
  type ControllerContext,
  type Sync,
  errorMessageOf,
} from "../library/sync.ts";
import { jobs, pods } from "../library/watched.ts";
import {
  isFailed,
  isIndexFailed,
  isPastLimitOnFailure,
  matchFailurePolicy,
  nextBackoffRecord,
  successMessage,
} from "./failure.ts";
import { hasLimitPerIndex, isIndexed, parseIndexes, validIndexOf } from "./indexes.ts";
import { delayedPods, deleteActive, manageJob } from "./manage.ts";
import { removeFinalizerRequest, trackJobStatus, withoutFinalizerExpectation } from "./track.ts";
import {
  newJobCondition,
  conditionOf,
  ensureCondition,
  isFinished,
  isSuspended,
  isTracked,
  JOB,
  type JobMemory,
  type JobSyncContext,
  setStatus,
  statusOf,
  TRACKING_FINALIZER,
} from "./sync-context.ts";

/** Pod changes within this period cause one sync. Source: job_controller.go syncJobBatchPeriod. */
export const BATCH_MILLIS = 1000;

/** Runs Jobs to completion. */
export const job: Controller<JobMemory> = {
  name: "job",
  identity: "job-controller",
  workers: 5,
  // Source: job_controller.go DefaultJobApiBackOff, MaxJobApiBackOff.
  backOff: { firstMillis: 1000, lastMillis: 60_000 },
  memory: { expectations: null, backoff: null, finalizers: null },
  waitsForOwnWrites: true,
  watches: [
    watch(jobs, ({ before, after, key }, { lister }) => {
      if (after === undefined && before !== undefined) return { keys: [key, ...orphansOfJob(before, lister)] };
      if (before !== undefined && after !== undefined && before.metadata.generation === after.metadata.generation) {
        return { keys: [{ key, afterMillis: BATCH_MILLIS }] };
      }
      return { keys: [key] };
    }),
    watch(pods, (change, situation) => onPodChange(change.before, change.after, situation)),
  ],
  sync: (key, situation) =>
    key.startsWith(ORPHAN_KEY_PREFIX)
      ? syncOrphanPod(key.slice(ORPHAN_KEY_PREFIX.length), situation)
      : syncJob(key, situation),
};

const ORPHAN_KEY_PREFIX = "orphan ";

/** Returns queue keys for the pods of a deleted Job that still have the tracking finalizer. */
function orphansOfJob(deletedJob: Job, lister: Lister): readonly string[] {
  return lister
    .by(pods, "controller", deletedJob.metadata.uid)
    .filter(isTracked)
    .map((pod) => `${ORPHAN_KEY_PREFIX}${keyOf(pod)}`);
}

function* syncOrphanPod(key: string, { lister }: ControllerContext<JobMemory>): Sync {
  const pod = lister.get(pods, key);
  if (pod === undefined || !isTracked(pod) || ownerOf(pod, lister) !== undefined) return DONE;
  const response = yield* send(removeFinalizerRequest(pod));
  return isSuccess(response) || response.code === 404 ? DONE : retry(errorMessageOf(response));
}

function onPodChange(
  before: Pod | undefined,
  after: Pod | undefined,
  { lister, memory }: ControllerContext<JobMemory>,
): Reaction<JobMemory> {
  const pod = after ?? before;
  if (pod === undefined) return { keys: [] };
  const owner = ownerOf(pod, lister);
  if (owner === undefined) return { keys: keysForOrphan(before, after, lister) };
  const key = keyOf(owner);
  const isDeleted = after === undefined || isDeleting(after);
  let next = memory;
  if (isDeleted) next = { ...next, expectations: sawAnyDeletion(next.expectations, key) };
  else if (before === undefined) next = { ...next, expectations: sawCreation(next.expectations, key) };
  if (after === undefined || !isTracked(after)) next = withoutFinalizerExpectation(next, key, pod.metadata.uid);
  return { keys: [{ key, afterMillis: BATCH_MILLIS }], memory: next };
}

/**
 * Queues finalizer removal for a pod whose Job is gone. For a pod without a controller, queues the Jobs that could
 * adopt it.
 */
function keysForOrphan(before: Pod | undefined, after: Pod | undefined, lister: Lister): readonly QueueEntry[] {
  const pod = after ?? before;
  const controller = pod === undefined ? undefined : controllerOf(pod);
  if (pod === undefined) return [];
  if (controller !== undefined) {
    const hasFinalizer = controller.kind === "Job" && after !== undefined && isTracked(after);
    return hasFinalizer ? [`${ORPHAN_KEY_PREFIX}${keyOf(pod)}`] : [];
  }
  const isRelevantChange =
    before === undefined || after === undefined || !isSame(before.metadata.labels, after.metadata.labels);
  const adopters = isRelevantChange
    ? lister.list(jobs, pod.metadata.namespace).filter((candidate) => matches(candidate, pod))
    : [];
  return adopters.map((candidate) => ({ key: keyOf(candidate), afterMillis: BATCH_MILLIS }));
}

function ownerOf(pod: Pod, lister: Lister): Job | undefined {
  const reference = controllerOf(pod);
  if (reference?.kind !== "Job") return undefined;
  const currentJob = lister.get(jobs, `${pod.metadata.namespace}/${reference.name}`);
  return currentJob?.metadata.uid === reference.uid ? currentJob : undefined;
}

function matches(candidate: Job, pod: Pod): boolean {
  return selects(candidate.spec?.selector, pod.metadata.labels);
}

/** Whether another controller manages the Job. Source: job_controller.go managedByExternalController (KEP 4368). */
function isManagedElsewhere({ spec }: Job): boolean {
  return spec?.managedBy !== undefined && spec.managedBy !== "kubernetes.io/job-controller";
}

function* syncJob(key: string, situation: ControllerContext<JobMemory>): Sync {
  const currentJob = situation.lister.get(jobs, key);
  if (currentJob === undefined || isFinished(currentJob)) {
    yield* updateMemory<JobMemory>((memory) => ({
      ...memory,
      backoff: remove(memory.backoff, key),
      ...(currentJob === undefined
        ? { expectations: forgetExpectations(memory.expectations, key), finalizers: remove(memory.finalizers, key) }
        : {}),
    }));
    return DONE;
  }
  if (isManagedElsewhere(currentJob)) return DONE;
  const { lister, memory } = situation;
  const claimed = yield* claim<Pod>(
    {
      owner: currentJob,
      ownerKind: JOB,
      ownerWatched: jobs as never,
      claimed: pods as never,
      matches: (pod) => matches(currentJob, pod as Pod),
      finalizers: [TRACKING_FINALIZER],
    },
    ownAndOrphans(pods, currentJob, lister),
  );
  if (claimed.failure !== undefined) return retry(claimed.failure);
  const isSatisfied = areSatisfied(memory.expectations, key, situation.now);
  const context = createSyncContext(currentJob, claimed.objects, { key, situation, isSatisfied });
  const failure = yield* reconcileJob(context);
  return failure === undefined ? DONE : retry(failure);
}

function createSyncContext(
  currentJob: Job,
  claimed: readonly Pod[],
  options: { readonly key: string; readonly situation: ControllerContext<JobMemory>; readonly isSatisfied: boolean },
): JobSyncContext {
  const { key, situation, isSatisfied } = options;
  const date = dateOf(situation);
  const status = currentJob.status ?? {};
  const { succeeded: succeededUids = [], failed: failedUids = [] } = status.uncountedTerminatedPods ?? {};
  const active = claimed.filter(isActive);
  const startTime = status.startTime ?? (isSuspended(currentJob) ? undefined : printDate(date));
  const context: JobSyncContext = {
    key,
    job: { ...currentJob, status: { ...status, uncountedTerminatedPods: status.uncountedTerminatedPods ?? {} } },
    pods: claimed,
    active,
    date,
    now: situation.now,
    isSatisfied,
    released: get(situation.memory.finalizers, key) ?? null,
    uncounted: { succeeded: succeededUids, failed: failedUids },
    ready: active.filter(isReady).length,
    terminating: claimed.filter(isTerminating).length,
    succeeded: 0,
    failed: 0,
    record: { failures: 0, lastFailure: undefined },
    finished: undefined,
    previousSucceededIndexes: new Set(),
    succeededIndexes: new Set(),
    failedIndexes: undefined,
    delayed: new Map(),
  };
  if (startTime !== undefined) setStatus(context, { startTime });
  countFinishedPods(context, get(situation.memory.backoff, key));
  return context;
}

/** Updates the totals and the back-off record with the pods that finished since the last sync. */
function countFinishedPods(context: JobSyncContext, previous: JobSyncContext["record"] | undefined): void {
  const { job: currentJob, uncounted, date } = context;
  const { succeeded = 0, failed = 0 } = statusOf(context);
  const newSucceeded = uncountedPods(context, uncounted.succeeded).filter((pod) => phaseOf(pod) === "Succeeded");
  const newFailed = uncountedPods(context, uncounted.failed).filter((pod) => isFailed(pod, currentJob));
  context.succeeded = succeeded + newSucceeded.length + uncounted.succeeded.length;
  const counting = newFailed.filter((pod) => matchFailurePolicy(currentJob, pod).counts);
  context.failed = failed + counting.length + uncounted.failed.length;
  context.record = nextBackoffRecord(previous, { succeeded: newSucceeded, failed: newFailed, date });
}

/** Returns the tracked pods that are eligible for counting and not in `counted`. */
function uncountedPods(context: JobSyncContext, counted: readonly string[]): readonly Pod[] {
  return context.pods.filter((pod) => {
    const { uid } = pod.metadata;
    if (!isTracked(pod) || counted.includes(uid) || get(context.released, uid) !== undefined) return false;
    return !isIndexed(context.job) || validIndexOf(pod, context.job) !== undefined;
  });
}

function* reconcileJob(context: JobSyncContext): Sync<string | undefined> {
  context.finished = finishedCondition(context);
  if (context.finished === undefined) yield* requeueAtDeadline(context);
  if (isIndexed(context.job)) updateIndexes(context);
  const previous = statusOf(context);
  const step = context.finished === undefined ? yield* syncRunningJob(context) : yield* syncFinishingJob(context);
  const { active, hasSuspensionChanged, failure } = step;
  const isChanged =
    hasSuspensionChanged ||
    active !== (previous.active ?? 0) ||
    context.ready !== previous.ready ||
    context.terminating !== previous.terminating;
  setStatus(context, {
    active: active === 0 ? undefined : active,
    ready: context.ready,
    terminating: context.terminating,
  });
  const trackingError = yield* trackJobStatus(context, isChanged);
  return trackingError === undefined ? failure : `tracking status: ${trackingError}`;
}

interface PodSyncResult {
  readonly active: number;
  readonly hasSuspensionChanged: boolean;
  readonly failure: string | undefined;
}

function finishedCondition(context: JobSyncContext): JobSyncContext["finished"] {
  const { job: currentJob, pods: jobPods, failed } = context;
  const met = conditionOf(currentJob, "SuccessCriteriaMet");
  if (met !== undefined) return met;
  const target = conditionOf(currentJob, "FailureTarget");
  if (target?.status === "True") {
    return newJobCondition(context, { type: "Failed", reason: target.reason ?? "", message: target.message ?? "" });
  }
  for (const pod of jobPods.filter((candidate) => isFailed(candidate, currentJob))) {
    const { message } = matchFailurePolicy(currentJob, pod);
    if (message !== undefined)
      return newJobCondition(context, { type: "FailureTarget", reason: "PodFailurePolicy", message });
  }
  if (failed > (currentJob.spec?.backoffLimit ?? 6) || isPastLimitOnFailure(currentJob, jobPods)) {
    return failureTarget(context, "BackoffLimitExceeded", "Job has reached the specified backoff limit");
  }
  if (deadlineLeft(context) !== undefined && (deadlineLeft(context) ?? 0) <= 0) {
    return failureTarget(context, "DeadlineExceeded", "Job was active longer than specified deadline");
  }
  return undefined;
}

function failureTarget(
  context: JobSyncContext,
  reason: string,
  message: string,
): NonNullable<JobSyncContext["finished"]> {
  return newJobCondition(context, { type: "FailureTarget", reason, message });
}

function deadlineLeft(context: JobSyncContext): number | undefined {
  const { activeDeadlineSeconds } = context.job.spec ?? {};
  const started = parseDate(statusOf(context).startTime);
  if (activeDeadlineSeconds === undefined || started === undefined || isSuspended(context.job)) return undefined;
  return started + activeDeadlineSeconds * 1000 - context.date;
}

function* requeueAtDeadline(context: JobSyncContext): Sync<void> {
  const left = deadlineLeft(context);
  if (left !== undefined) yield* requeueAfter(context.key, left);
}

function updateIndexes(context: JobSyncContext): void {
  const { job: currentJob, pods: jobPods } = context;
  const completions = currentJob.spec?.completions ?? 0;
  const { completedIndexes, failedIndexes } = statusOf(context);
  context.previousSucceededIndexes = parseIndexes(completedIndexes, completions);
  const succeeded = new Set(context.previousSucceededIndexes);
  for (const pod of jobPods) {
    const index = validIndexOf(pod, currentJob);
    if (index !== undefined && phaseOf(pod) === "Succeeded" && isTracked(pod)) succeeded.add(index);
  }
  context.succeededIndexes = succeeded;
  context.succeeded = succeeded.size;
  if (hasLimitPerIndex(currentJob)) {
    const failed = new Set(parseIndexes(failedIndexes, completions));
    for (const pod of jobPods) {
      const index = validIndexOf(pod, currentJob);
      if (index !== undefined && isTracked(pod) && isIndexFailed(currentJob, pod)) failed.add(index);
    }
    context.failedIndexes = failed;
    context.finished ??= indexFailure(context, completions);
    context.delayed = delayedPods(
      context,
      uncountedPods(context, []).filter((pod) => isFailed(pod, currentJob)),
    );
  }
  const message = successMessage(currentJob, succeeded, (text) => parseIndexes(text, completions));
  if (context.finished === undefined && message !== undefined) {
    context.finished = newJobCondition(context, { type: "SuccessCriteriaMet", reason: "SuccessPolicy", message });
  }
}

function indexFailure(context: JobSyncContext, completions: number): JobSyncContext["finished"] {
  const failed = context.failedIndexes?.size ?? 0;
  const { maxFailedIndexes } = context.job.spec ?? {};
  if (maxFailedIndexes !== undefined && failed > maxFailedIndexes) {
    const message = "Job has exceeded the specified maximal number of failed indexes";
    return failureTarget(context, "MaxFailedIndexesExceeded", message);
  }
  if (failed > 0 && failed + context.succeededIndexes.size >= completions) {
    return failureTarget(context, "FailedIndexes", "Job has failed indexes");
  }
  return undefined;
}

/** Deletes the remaining active pods of a Job whose outcome is decided. */
function* syncFinishingJob(context: JobSyncContext): Sync<PodSyncResult> {
  const before = context.active.length;
  const { active, deleted, failure } = yield* deleteActive(context);
  // The Job cannot finish while pods may exist that the controller has not observed.
  if (deleted !== before || !context.isSatisfied) context.finished = undefined;
  return { active, hasSuspensionChanged: false, failure };
}

function* syncRunningJob(context: JobSyncContext): Sync<PodSyncResult> {
  const isManaging = context.isSatisfied && !isDeleting(context.job);
  const managed = isManaging ? yield* manageJob(context) : { active: context.active.length, failure: undefined };
  const { completions } = context.job.spec ?? {};
  const isComplete =
    completions === undefined ? context.succeeded > 0 && managed.active === 0 : context.succeeded >= completions;
  if (isComplete) {
    if (completions !== undefined && managed.active > 0) {
      const message = "Too many active pods running after completion count reached";
      yield* recordEvent({ object: context.job, type: "Warning", reason: "TooManyActivePods", message });
    }
    const message = "Reached expected number of succeeded pods";
    context.finished = newJobCondition(context, { type: "SuccessCriteriaMet", reason: "CompletionsReached", message });
    return { ...managed, hasSuspensionChanged: false };
  }
  return { ...managed, hasSuspensionChanged: isManaging && (yield* updateSuspendedCondition(context)) };
}

function* updateSuspendedCondition(context: JobSyncContext): Sync<boolean> {
  const isSuspendedNow = isSuspended(context.job);
  const condition = isSuspendedNow
    ? newJobCondition(context, { type: "Suspended", reason: "JobSuspended", message: "Job suspended" })
    : newJobCondition(context, { type: "Suspended", status: "False", reason: "JobResumed", message: "Job resumed" });
  if (!ensureCondition(context, condition)) return false;
  const reason = isSuspendedNow ? "Suspended" : "Resumed";
  yield* recordEvent({ object: context.job, type: "Normal", reason, message: condition.message ?? "" });
  // Suspending clears the start time. Resuming resets it, so the deadline counts from now.
  setStatus(context, { startTime: isSuspendedNow ? undefined : printDate(context.date) });
  return true;
}
