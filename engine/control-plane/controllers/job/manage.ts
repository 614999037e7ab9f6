// After kubernetes v1.36 pkg/controller/job/job_controller.go, manageJob.
import type { Draft } from "../../../api/object.ts";
import type { Container, Job, Pod, PodTemplateSpec } from "../../../api/generated/stored.ts";

import { expectBoth, type Expectations, sawAnyDeletion, sawCreation } from "../library/expectations.ts";
import {
  controllerReference,
  createInBatches,
  deletePodRequest,
  podFromTemplate,
  recordDeletion,
} from "../library/pod-control.ts";
import { compareForDeletion, isDeleting, isReady } from "../library/pods.ts";
import {
  requeueAfter,
  isSuccess,
  updateMemory,
  sendAll,
  type Sync,
  recordNote,
  errorMessageOf,
} from "../library/sync.ts";
import { finishedAt, matchFailurePolicy, remainingBackoffMillis, replacesOnlyFailed } from "./failure.ts";
import {
  readCountAnnotation,
  FAILURE_COUNT_ANNOTATION,
  firstPending,
  hasLimitPerIndex,
  IGNORED_COUNT_ANNOTATION,
  INDEX_ANNOTATION,
  indexOf,
  isIndexed,
  validIndexOf,
} from "./indexes.ts";
import { removeFinalizerRequest } from "./track.ts";
import { isSuspended, JOB, type JobMemory, type JobSyncContext, TRACKING_FINALIZER } from "./sync-context.ts";

/** Source: job_controller.go MaxPodCreateDeletePerSync. */
const PODS_PER_SYNC_MAX = 500;

export interface ManageJobResult {
  readonly active: number;
  readonly failure: string | undefined;
}

/**
 * During back-off, upstream reports zero active pods. If other pods are ready, the API server rejects that status, so
 * the Job's status is stale until the back-off ends. Fixed after v1.36.2: kubernetes issue 139428.
 */
const BACKING_OFF: ManageJobResult = { active: 0, failure: undefined };

/** Creates pods that are missing or deletes those that are too many; never both in one sync. */
export function* manageJob(context: JobSyncContext): Sync<ManageJobResult> {
  const active = context.active.length;
  if (isSuspended(context.job)) return yield* removePods(context, activePodsForRemoval(context, active));
  const wanted = desiredActiveCount(context);
  const surplus = activePodsForRemoval(context, Math.max(0, active - wanted));
  if (surplus.length > 0) return yield* removePods(context, surplus);
  const terminating = replacesOnlyFailed(context.job) ? context.terminating : 0;
  const missing = wanted - terminating - active;
  return missing > 0 ? yield* addPods(context, missing) : { active, failure: undefined };
}

function desiredActiveCount({ job, succeeded, active }: JobSyncContext): number {
  const { completions, parallelism = 1 } = job.spec ?? {};
  if (completions === undefined) return succeeded > 0 ? active.length : parallelism;
  return Math.max(0, Math.min(completions - succeeded, parallelism));
}

function* removePods(context: JobSyncContext, surplus: readonly Pod[]): Sync<ManageJobResult> {
  const { key, now, job } = context;
  const active = context.active.length;
  const victims = surplus.slice(0, PODS_PER_SYNC_MAX);
  if (victims.length === 0) return { active, failure: undefined };
  yield* changeExpectations((expectations) =>
    expectBoth(expectations, key, { creations: 0, deletions: victims.length, now }),
  );
  let failure: string | undefined;
  let removed = 0;
  const tracked = victims.filter((pod) => (pod.metadata.finalizers ?? []).includes(TRACKING_FINALIZER));
  const released = yield* sendAll(tracked.map(removeFinalizerRequest));
  const stuck = new Set(tracked.filter((_, index) => !isSuccess(released[index] ?? { code: 0, body: undefined })));
  for (const response of released)
    if (!isSuccess(response) && response.code !== 404) failure ??= errorMessageOf(response);
  const deletable = victims.filter((pod) => !stuck.has(pod));
  const responses = yield* sendAll(deletable.map(deletePodRequest));
  for (const [index, response] of responses.entries()) {
    const pod = deletable[index];
    if (pod === undefined) continue;
    yield* recordDeletion(job, pod, response);
    if (isSuccess(response)) {
      removed += 1;
      if (isReady(pod)) context.ready -= 1;
    } else if (response.code !== 404) failure ??= errorMessageOf(response);
  }
  const failedCount = victims.length - removed;
  if (failedCount > 0) yield* changeExpectations((expectations) => sawAnyDeletion(expectations, key, failedCount));
  context.terminating += removed;
  return { active: active - removed, failure };
}

/**
 * Selects at least `count` active pods to delete. Pods with an invalid or duplicate completion index come first.
 * Source: indexed_job_utils.go activePodsForRemoval, appendDuplicatedIndexPodsForRemoval.
 */
function activePodsForRemoval(context: JobSyncContext, count: number): readonly Pod[] {
  const { job, active, date } = context;
  const superfluous = isIndexed(job) ? superfluousPods(active, job, date) : [];
  if (superfluous.length >= count) return superfluous;
  const rest = active.filter((pod) => !superfluous.includes(pod));
  return [...superfluous, ...inOrderOfRemoval(rest, date).slice(0, count - superfluous.length)];
}

function superfluousPods(active: readonly Pod[], job: Job, date: number): readonly Pod[] {
  const byIndex = new Map<number, Pod[]>();
  const withoutValidIndex: Pod[] = [];
  for (const pod of active) {
    const index = validIndexOf(pod, job);
    if (index === undefined) withoutValidIndex.push(pod);
    else byIndex.set(index, [...(byIndex.get(index) ?? []), pod]);
  }
  return [...withoutValidIndex, ...[...byIndex.values()].flatMap((pods) => inOrderOfRemoval(pods, date).slice(0, -1))];
}

function inOrderOfRemoval(pods: readonly Pod[], date: number): readonly Pod[] {
  return pods
    .map((pod) => ({ pod, rank: 0 }))
    .toSorted((one, other) => compareForDeletion(one, other, date))
    .map(({ pod }) => pod);
}

function* changeExpectations(change: (expectations: Expectations) => Expectations): Sync<void> {
  yield* updateMemory<JobMemory>((memory) => ({ ...memory, expectations: change(memory.expectations) }));
}

function* addPods(context: JobSyncContext, missing: number): Sync<ManageJobResult> {
  const { key, job, now, date } = context;
  const active = context.active.length;
  const waitMillis = hasLimitPerIndex(job) ? 0 : remainingBackoffMillis(context.record, date);
  if (waitMillis > 0) {
    yield* requeueAfter(key, waitMillis);
    return BACKING_OFF;
  }
  const count = Math.min(missing, PODS_PER_SYNC_MAX);
  const planned = isIndexed(job) ? yield* indexesToAdd(context, count) : undefined;
  if (planned === "later") return BACKING_OFF;
  const podsToCreate =
    planned === undefined
      ? Array.from({ length: count }, () => newJobPod(job))
      : planned.map((index) => podAtIndex(context, index));
  if (podsToCreate.length === 0) return { active, failure: undefined };
  const creations = podsToCreate.length;
  yield* recordNote({
    reason: "JobNeedsPods",
    object: { kind: "Job", name: job.metadata.name },
    facts: { count: creations },
  });
  yield* changeExpectations((expectations) => expectBoth(expectations, key, { creations, deletions: 0, now }));
  const { created, failure } = yield* createInBatches(job, podsToCreate);
  const failedCount = creations - created;
  if (failedCount > 0) yield* changeExpectations((expectations) => sawCreation(expectations, key, failedCount));
  return { active: active + created, failure };
}

/** Returns the indexes to start now, or "later" if all pending indexes are in back-off. */
function* indexesToAdd(context: JobSyncContext, count: number): Sync<readonly number[] | "later"> {
  const { job, date } = context;
  const pending = firstPending(takenIndexes(context), count, job.spec?.completions ?? 0);
  if (!hasLimitPerIndex(job)) return pending;
  const ready: number[] = [];
  let soonest: number | undefined;
  for (const index of pending) {
    const previous = context.delayed.get(index);
    const failures = previous === undefined ? 0 : readCountAnnotation(previous, FAILURE_COUNT_ANNOTATION) + 1;
    const lastFailure = previous === undefined ? undefined : finishedAt(previous, date);
    const left = remainingBackoffMillis({ failures, lastFailure }, date);
    if (left === 0) ready.push(index);
    else if (soonest === undefined || left < soonest) soonest = left;
  }
  if (soonest === undefined || ready.length > 0) return ready;
  yield* requeueAfter(context.key, soonest);
  return "later";
}

/** Returns the indexes that are running or finished. */
function takenIndexes(context: JobSyncContext): ReadonlySet<number> {
  const taken = new Set([...context.succeededIndexes, ...(context.failedIndexes ?? [])]);
  const terminating = replacesOnlyFailed(context.job) ? context.pods.filter((pod) => isDeleting(pod)) : [];
  for (const pod of [...context.active, ...terminating]) taken.add(indexOf(pod) ?? -1);
  return taken;
}

function newJobPod(job: Job, template?: PodTemplateSpec): Draft<Pod> {
  const used = template ?? job.spec?.template;
  const finalizers = [...(used?.metadata?.finalizers ?? []), TRACKING_FINALIZER];
  const pod = podFromTemplate(used, job, controllerReference(job, JOB));
  return { ...pod, metadata: { ...pod.metadata, finalizers } };
}

function podAtIndex(context: JobSyncContext, index: number): Draft<Pod> {
  const { job } = context;
  const { name } = job.metadata;
  const pod = newJobPod(job);
  const { spec, metadata } = pod;
  return {
    ...pod,
    metadata: {
      ...metadata,
      generateName: `${name}-${index}-`,
      labels: { ...metadata.labels, [INDEX_ANNOTATION]: String(index) },
      annotations: { ...metadata.annotations, [INDEX_ANNOTATION]: String(index), ...failureCounts(context, index) },
    },
    spec: {
      ...spec,
      hostname: `${name}-${index}`,
      containers: spec.containers.map(withIndexVariable),
      ...(spec.initContainers === undefined ? {} : { initContainers: spec.initContainers.map(withIndexVariable) }),
    },
  };
}

const INDEX_VARIABLE = "JOB_COMPLETION_INDEX";

function withIndexVariable(container: Container): Container {
  const env = container.env ?? [];
  if (env.some(({ name }) => name === INDEX_VARIABLE)) return container;
  const fieldRef = { apiVersion: "v1", fieldPath: `metadata.labels['${INDEX_ANNOTATION}']` };
  return { ...container, env: [...env, { name: INDEX_VARIABLE, valueFrom: { fieldRef } }] };
}

/** How often the index failed before, carried from pod to pod. */
function failureCounts(context: JobSyncContext, index: number): Readonly<Record<string, string>> {
  if (!hasLimitPerIndex(context.job)) return {};
  const previous = context.delayed.get(index);
  if (previous === undefined) return { [FAILURE_COUNT_ANNOTATION]: "0" };
  const { counts } = matchFailurePolicy(context.job, previous);
  const failures = readCountAnnotation(previous, FAILURE_COUNT_ANNOTATION) + (counts ? 1 : 0);
  const ignored = readCountAnnotation(previous, IGNORED_COUNT_ANNOTATION) + (counts ? 0 : 1);
  return {
    [FAILURE_COUNT_ANNOTATION]: String(failures),
    ...(ignored === 0 ? {} : { [IGNORED_COUNT_ANNOTATION]: String(ignored) }),
  };
}

/** Deletes all active pods of a Job that is finishing. */
export function* deleteActive(context: JobSyncContext): Sync<ManageJobResult & { readonly deleted: number }> {
  const { job } = context;
  const responses = yield* sendAll(context.active.map(deletePodRequest));
  let failure: string | undefined;
  let deleted = 0;
  for (const [index, response] of responses.entries()) {
    const pod = context.active[index];
    if (pod === undefined) continue;
    yield* recordDeletion(job, pod, response);
    if (!isSuccess(response) && response.code !== 404) {
      failure ??= errorMessageOf(response);
      continue;
    }
    deleted += 1;
    if (isReady(pod)) context.ready -= 1;
  }
  context.terminating += deleted;
  return { active: context.active.length - deleted, deleted, failure };
}

/** Returns, by index, the failed pods that must stay until a replacement has copied their failure count. */
export function delayedPods(context: JobSyncContext, failed: readonly Pod[]): ReadonlyMap<number, Pod> {
  const found = new Map<number, Pod>();
  if (!hasLimitPerIndex(context.job)) return found;
  const activeIndexes = new Set(context.active.map(indexOf));
  for (const pod of failed) {
    const index = validIndexOf(pod, context.job);
    if (index === undefined || activeIndexes.has(index)) continue;
    if (context.succeededIndexes.has(index) || context.failedIndexes?.has(index) === true) continue;
    const previous = found.get(index);
    const isLater =
      previous === undefined ||
      readCountAnnotation(pod, FAILURE_COUNT_ANNOTATION) >= readCountAnnotation(previous, FAILURE_COUNT_ANNOTATION);
    if (isLater) found.set(index, pod);
  }
  return found;
}
