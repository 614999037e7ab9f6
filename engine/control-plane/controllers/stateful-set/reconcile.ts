// After kubernetes v1.36 pkg/controller/statefulset/stateful_set.go, stateful_set_control.go, stateful_pod_control.go.
import type { ControllerRevision, Pod, StatefulSet, StatefulSetStatus } from "../../../api/generated/stored.ts";
import { controllerOf, keyOf, type Named, type StoredObject } from "../../../api/object.ts";
import { revisionData, revisionHash } from "../../../api/hash.ts";
import { getRequest, updateRequest } from "../../../api-client/requests.ts";
import { type Lister, orphansOf } from "../library/cache.ts";
import { claim, type ClaimResult, ownAndOrphans } from "../library/claim.ts";
import { type Controller, listen, ownKey, type QueueEntry, watch } from "../controller.ts";
import { dateOf } from "../library/dates.ts";
import { edit, isSame } from "../library/edit.ts";
import { controllerReference, deletePodRequest } from "../library/pod-control.ts";
import { isDeleting, isTerminal, nextAvailabilityMillis, phaseOf } from "../library/pods.ts";
import { byRevision, createRevision, hasSameData, renumber, truncate } from "../library/revisions.ts";
import { selects } from "../library/selector.ts";
import {
  requeueAfter,
  DONE,
  isSuccess,
  objectOf,
  relist,
  retry,
  send,
  type ControllerContext,
  type Sync,
  recordNote,
  errorMessageOf,
} from "../library/sync.ts";
import { claims, controllerRevisions, pods, statefulSets } from "../library/watched.ts";
import {
  createMissingClaims,
  createStatefulPod,
  hasStaleClaim,
  claimsMatchRetentionPolicy,
  applyRetentionPolicy,
  recordPodEvent,
} from "./claims.ts";
import { hasIdentity, updateStatefulPod } from "./identity.ts";
import {
  isCreated,
  isInRange,
  isMember,
  isRunningAndAvailable,
  isRunningAndReady,
  isUnavailable,
  ordinalOf,
  newStatefulPod,
  revisionOf,
  startOrdinal,
  STATEFUL_SET,
} from "./pods.ts";

/** Manages pods with stable names and their own volumes. */
export const statefulSet: Controller<null> = {
  name: "stateful-set",
  identity: "statefulset-controller",
  workers: 5,
  memory: null,
  waitsForOwnWrites: true,
  watches: [
    watch(statefulSets, ownKey),
    watch(pods, ({ before, after }, { lister }) => ({ keys: keysForPodChange(before, after, lister) })),
    listen(claims),
    listen(controllerRevisions),
  ],
  sync: syncStatefulSet,
};

function keysForPodChange(before: Pod | undefined, after: Pod | undefined, lister: Lister): readonly QueueEntry[] {
  const pod = after ?? before;
  if (pod === undefined) return [];
  const keys: QueueEntry[] = [];
  const owner = ownerOf(pod, lister);
  if (before !== undefined && !isSame(controllerOf(before), controllerOf(pod))) {
    const previousOwner = ownerOf(before, lister);
    if (previousOwner !== undefined) keys.push(keyOf(previousOwner));
  }
  if (owner === undefined) {
    if (controllerOf(pod) !== undefined) return keys;
    const adopters = lister
      .list(statefulSets, pod.metadata.namespace)
      .filter((set) => selects(set.spec.selector, pod.metadata.labels));
    return [...keys, ...adopters.map(keyOf)];
  }
  return [...keys, keyOf(owner)];
}

function ownerOf(pod: Pod, lister: Lister): StatefulSet | undefined {
  const reference = controllerOf(pod);
  if (reference?.kind !== "StatefulSet") return undefined;
  const found = lister.get(statefulSets, `${pod.metadata.namespace}/${reference.name}`);
  return found?.metadata.uid === reference.uid ? found : undefined;
}

function* syncStatefulSet(key: string, situation: ControllerContext<null>): Sync {
  const { lister } = situation;
  const set = lister.get(statefulSets, key);
  if (set === undefined) return DONE;
  const adopted = yield* adoptRevisions(set, lister);
  if (adopted.failure !== undefined) return retry(adopted.failure);
  const claimed = yield* claim<Pod>(
    {
      owner: set,
      ownerKind: STATEFUL_SET,
      ownerWatched: statefulSets as never,
      claimed: pods as never,
      matches: (pod) => isMember(set, pod as Pod) && selects(set.spec.selector, pod.metadata.labels),
    },
    ownAndOrphans(pods, set, lister),
  );
  if (claimed.failure !== undefined) return retry(claimed.failure);
  const revisions = [...lister.by(controllerRevisions, "controller", set.metadata.uid), ...adopted.objects].toSorted(
    byRevision,
  );
  const update = yield* findRevisions(set, revisions);
  if ("failure" in update) return retry(update.failure);
  const context: StatefulSetContext = { set, lister, date: dateOf(situation), ...update };
  const outcome = yield* updateStatefulSet(context, claimed.objects);
  const statusError = yield* writeStatus(set, outcome.status);
  if (outcome.failure !== undefined) return retry(outcome.failure);
  if (statusError !== undefined) return retry(statusError);
  const live = new Set([context.current, context.update].map(({ metadata }) => metadata.name));
  for (const pod of claimed.objects) live.add(revisionOf(pod));
  const failure = yield* truncate(revisions, live, set.spec.revisionHistoryLimit ?? 10);
  if (failure !== undefined) return retry(failure);
  yield* requeueWhenAvailable(context, key, claimed.objects);
  return DONE;
}

/**
 * Requeues the set for when the next pod reaches minReadySeconds. Source: controller_utils.go
 * FindMinNextPodAvailabilityCheck.
 */
function* requeueWhenAvailable({ set, date }: StatefulSetContext, key: string, present: readonly Pod[]): Sync<void> {
  const next = nextAvailabilityMillis(present, set.spec.minReadySeconds ?? 0, date);
  if (next !== undefined) yield* requeueAfter(key, next);
}

/** Revisions that a set of the same name left behind. Source: stateful_set.go adoptOrphanRevisions. */
function adoptRevisions(set: StatefulSet, lister: Lister): Sync<ClaimResult<ControllerRevision>> {
  const claimant = {
    owner: set,
    ownerKind: STATEFUL_SET,
    ownerWatched: statefulSets as never,
    claimed: controllerRevisions as never,
    matches: ({ metadata }: StoredObject) => selects(set.spec.selector, metadata.labels),
  };
  return claim(claimant, lister.by(controllerRevisions, "controller", orphansOf(set.metadata.namespace)));
}

interface Revisions {
  readonly current: ControllerRevision;
  readonly update: ControllerRevision;
  readonly collisions: number;
}

interface StatefulSetContext extends Revisions {
  readonly set: StatefulSet;
  readonly lister: Lister;
  readonly date: number;
}

/** Source: history.go: a name is tried again with a higher collision count. */
const COLLISIONS_MAX = 10;

/** Finds or creates the revision of the latest template (`update`), and finds the one that it replaces (`current`). */
function* findRevisions(
  set: StatefulSet,
  revisions: readonly ControllerRevision[],
): Sync<Revisions | { readonly failure: string }> {
  let collisions = set.status?.collisionCount ?? 0;
  const number = (revisions.at(-1)?.revision ?? 0) + 1;
  const desired = revisionFor(set, number, collisions);
  const equal = revisions.filter((revision) => hasSameData(revision, desired));
  const latest = equal.at(-1);
  let update: ControllerRevision | { readonly failure: string } | "collides";
  if (latest !== undefined) update = latest === revisions.at(-1) ? latest : yield* renumber(latest, number);
  else {
    update = yield* createRevision(set.metadata.namespace, desired);
    while (update === "collides" && collisions < COLLISIONS_MAX) {
      collisions += 1;
      update = yield* createRevision(set.metadata.namespace, revisionFor(set, number, collisions));
    }
  }
  if (update === "collides") return { failure: "every name of a revision is taken" };
  if ("failure" in update) return update;
  const current = revisions.find(({ metadata }) => metadata.name === set.status?.currentRevision) ?? update;
  return { current, update, collisions };
}

function revisionFor(set: StatefulSet, revision: number, collisions: number): Named<ControllerRevision> {
  const data = revisionData(set.spec.template);
  const hash = revisionHash(data, collisions);
  const { name, annotations } = set.metadata;
  return {
    metadata: {
      name: `${name.slice(0, 223)}-${hash}`,
      namespace: set.metadata.namespace,
      labels: { ...set.spec.template.metadata?.labels, "controller.kubernetes.io/hash": hash },
      annotations: { ...annotations },
      ownerReferences: [controllerReference(set, STATEFUL_SET)],
    },
    data,
    revision,
  } as Named<ControllerRevision>;
}

interface StatefulSetUpdateResult {
  readonly status: StatefulSetStatus;
  readonly failure: string | undefined;
}

/**
 * Creates missing pods, deletes surplus ones, then updates from the highest ordinal down. Stops at the first pod that
 * blocks progress.
 */
function* updateStatefulSet(context: StatefulSetContext, ownedPods: readonly Pod[]): Sync<StatefulSetUpdateResult> {
  const { set, date } = context;
  const start = startOrdinal(set);
  const condemned = ownedPods
    .filter((pod) => !isInRange(set, pod) && ordinalOf(pod) >= 0)
    .toSorted((one, other) => ordinalOf(other) - ordinalOf(one));
  const byOrdinal = new Map(ownedPods.map((pod) => [ordinalOf(pod), pod] as const));
  const replicas = Array.from(
    { length: set.spec.replicas ?? 1 },
    (_, index) => byOrdinal.get(start + index) ?? newVersionedPod(context, start + index),
  );
  const before = statusOf(context, ownedPods);
  if (isDeleting(set)) return { status: before, failure: undefined };
  const after = (): StatefulSetStatus => statusOf(context, [...replicas, ...condemned]);
  for (const [index, pod] of replicas.entries()) {
    const step = yield* processReplica(context, pod);
    if (step.pod !== undefined) replicas[index] = step.pod;
    if (step.isBlocked) return { status: after(), failure: step.failure };
  }
  for (const pod of condemned) {
    if (!claimsMatchRetentionPolicy(set, pod, context.lister)) yield* applyRetentionPolicy(set, pod);
  }
  const firstUnhealthy = [...replicas, ...condemned.toReversed()].find((pod) => isUnavailable(pod, set, date));
  for (const pod of condemned) {
    const step = yield* processCondemned(context, pod, firstUnhealthy);
    if (step.isBlocked) return { status: after(), failure: step.failure };
  }
  return yield* rollingUpdateStep(context, replicas, after());
}

function newVersionedPod(context: StatefulSetContext, ordinal: number): Named<Pod> {
  const { set, current, update } = context;
  const { updateStrategy } = set.spec;
  const partition = updateStrategy?.rollingUpdate?.partition;
  const index = ordinal - startOrdinal(set);
  const isOld =
    updateStrategy?.type === "RollingUpdate" &&
    index < (updateStrategy.rollingUpdate === undefined ? (set.status?.currentReplicas ?? 0) : (partition ?? 0));
  return newStatefulPod(set, ordinal, isOld ? current : update);
}

interface ReplicaStep {
  readonly isBlocked: boolean;
  readonly failure?: string | undefined;
  readonly pod?: Named<Pod>;
}

const CONTINUE: ReplicaStep = { isBlocked: false };
const BLOCKED: ReplicaStep = { isBlocked: true };

function isMonotonic({ set }: StatefulSetContext): boolean {
  return set.spec.podManagementPolicy !== "Parallel";
}

function* processReplica(context: StatefulSetContext, pod: Named<Pod>): Sync<ReplicaStep> {
  const { set, lister, date } = context;
  if (isTerminal(pod)) {
    const failure = isDeleting(pod) ? undefined : yield* deleteStatefulPod(set, pod);
    return { isBlocked: failure !== undefined || isMonotonic(context), failure };
  }
  if (!isCreated(pod)) {
    if (hasStaleClaim(set, pod, lister)) return BLOCKED;
    const created = yield* createStatefulPod(set, pod);
    if ("failure" in created) return { isBlocked: true, failure: created.failure };
    return isMonotonic(context) ? BLOCKED : CONTINUE;
  }
  if (phaseOf(pod) === "Pending") {
    const failure = yield* createMissingClaims(set, pod);
    if (failure !== undefined) return { isBlocked: true, failure };
  }
  const isSettled = !isDeleting(pod) && isRunningAndAvailable(pod, set, date);
  if (!isSettled && isMonotonic(context)) return BLOCKED;
  if (hasIdentity(pod) && claimsMatchRetentionPolicy(set, pod, yield* relist())) return CONTINUE;
  const failure = yield* updateStatefulPod(set, pod);
  return failure === undefined ? CONTINUE : { isBlocked: true, failure };
}

function* processCondemned(
  context: StatefulSetContext,
  pod: Named<Pod>,
  firstUnhealthy: Named<Pod> | undefined,
): Sync<ReplicaStep> {
  const { set, date } = context;
  if (isDeleting(pod)) return isMonotonic(context) ? BLOCKED : CONTINUE;
  const mustWait = !isRunningAndReady(pod) || !isRunningAndAvailable(pod, set, date);
  if (mustWait && isMonotonic(context) && pod !== firstUnhealthy) return BLOCKED;
  const failure = yield* deleteStatefulPod(set, pod);
  if (failure !== undefined) return { isBlocked: true, failure };
  return isMonotonic(context) ? BLOCKED : CONTINUE;
}

function* deleteStatefulPod(set: StatefulSet, pod: Named<Pod>): Sync<string | undefined> {
  const response = yield* send(deletePodRequest(pod));
  const isGone = isSuccess(response) || response.code === 404;
  const failure = isGone ? undefined : errorMessageOf(response);
  yield* recordPodEvent(set, "Delete", { name: pod.metadata.name, failure });
  return failure;
}

/**
 * Deletes the pod of an old revision with the highest ordinal, unless one above it is not available yet. The gate MaxUnavailableStatefulSet, which
 * would take several at once, is off by default in 1.36.
 */
function* rollingUpdateStep(
  context: StatefulSetContext,
  replicas: readonly Named<Pod>[],
  status: StatefulSetStatus,
): Sync<StatefulSetUpdateResult> {
  const { set, update, date } = context;
  const { type, rollingUpdate } = set.spec.updateStrategy ?? {};
  const done: StatefulSetUpdateResult = { status, failure: undefined };
  if (type === "OnDelete") return done;
  for (let index = replicas.length - 1; index >= (rollingUpdate?.partition ?? 0); index--) {
    const pod = replicas[index];
    if (pod === undefined) continue;
    if (revisionOf(pod) !== update.metadata.name && !isDeleting(pod)) {
      yield* recordNote({ reason: "PodOutdated", object: { kind: "Pod", name: pod.metadata.name } });
      const failure = yield* deleteStatefulPod(set, pod);
      if (failure !== undefined) return { status, failure };
      const remaining = (status.currentReplicas ?? 0) - 1;
      return { status: edit(status, { currentReplicas: remaining > 0 ? remaining : undefined }), failure: undefined };
    }
    if (isUnavailable(pod, set, date)) return done;
  }
  return done;
}

function statusOf(context: StatefulSetContext, ownedPods: readonly Named<Pod>[]): StatefulSetStatus {
  const { set, current, update, collisions, date } = context;
  const present = ownedPods.filter((pod) => isCreated(pod));
  const staying = present.filter((pod) => !isDeleting(pod));
  const count = (test: (pod: Named<Pod>) => boolean, among = ownedPods): number | undefined =>
    among.filter(test).length || undefined;
  return edit<StatefulSetStatus>({ replicas: present.length } as StatefulSetStatus, {
    observedGeneration: set.metadata.generation,
    readyReplicas: count(isRunningAndReady),
    currentReplicas: count((pod) => revisionOf(pod) === current.metadata.name, staying),
    updatedReplicas: count((pod) => revisionOf(pod) === update.metadata.name, staying),
    currentRevision: current.metadata.name,
    updateRevision: update.metadata.name,
    collisionCount: collisions,
    availableReplicas: count((pod) => isRunningAndAvailable(pod, set, date)) ?? 0,
  });
}

/** Source: stateful_set_status_updater.go: retry on conflict, five times. */
const STATUS_TRIES = 5;

function* writeStatus(set: StatefulSet, computed: StatefulSetStatus): Sync<string | undefined> {
  const status = completeRollingUpdate(set, computed);
  const isChanged =
    (status.observedGeneration ?? 0) > (set.status?.observedGeneration ?? 0) ||
    !isSame(
      { ...set.status, observedGeneration: 0, conditions: 0 },
      { ...status, observedGeneration: 0, conditions: 0 },
    );
  if (!isChanged) return undefined;
  const { namespace, name } = set.metadata;
  const target = { resource: statefulSets.resource, namespace, name };
  let current = set;
  for (let attempt = 0; ; attempt++) {
    const body = { ...STATEFUL_SET, ...current, status };
    const response = yield* send(updateRequest({ ...target, subresource: "status" }, body));
    if (isSuccess(response)) return undefined;
    if (response.code !== 409 || attempt >= STATUS_TRIES) return errorMessageOf(response);
    const fresh = yield* send(getRequest(target));
    if (!isSuccess(fresh)) return errorMessageOf(fresh);
    current = objectOf<StatefulSet>(fresh);
  }
}

/** A rollout is over when all replicas are new and ready: the new revision becomes the current one. */
function completeRollingUpdate(set: StatefulSet, status: StatefulSetStatus): StatefulSetStatus {
  const replicas = set.spec.replicas ?? 1;
  const isComplete =
    set.spec.updateStrategy?.type === "RollingUpdate" &&
    (status.updatedReplicas ?? 0) === replicas &&
    (status.readyReplicas ?? 0) === replicas &&
    status.replicas === replicas;
  if (!isComplete) return status;
  return edit(status, { currentReplicas: status.updatedReplicas, currentRevision: status.updateRevision });
}
