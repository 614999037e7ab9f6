// After kubernetes v1.36 pkg/controller/replicaset/replica_set.go; not modelled: --concurrent-replicaset-syncs other than 5.
import type { Pod, ReplicaSet } from "../../../api/generated/stored.ts";
import { controllerOf, keyOf } from "../../../api/object.ts";

import { type Lister, orphansOf } from "./cache.ts";
import { claim } from "./claim.ts";
import { type Controller, ownKey, watch } from "../controller.ts";
import {
  areSatisfied,
  expectCreations,
  expectDeletions,
  type Expectations,
  forgetExpectations,
  sawCreation,
  sawDeletion,
} from "./expectations.ts";
import {
  controllerReference,
  createInBatches,
  deletePodRequest,
  podFromTemplate,
  recordDeletion,
} from "./pod-control.ts";
import { ownerReaction } from "./pod-owner.ts";
import {
  compareForDeletion,
  isActive,
  isDeleting,
  isTerminating,
  nextAvailabilityMillis,
  type RankedPod,
} from "./pods.ts";
import { selectsAll } from "./selector.ts";
import {
  requeueAfter,
  DONE,
  isSuccess,
  retry,
  sendAll,
  type ControllerContext,
  type Sync,
  updateMemory,
  recordNote,
  errorMessageOf,
} from "./sync.ts";
import type { ReplicaKind } from "./replica-kind.ts";
import { ownedPods } from "./watched.ts";
import { countAll, type PodCounts, statusOf, writeStatus } from "./replicas-status.ts";

/** Builds the controller for ReplicaSets or ReplicationControllers. */
export function replicaController(kind: ReplicaKind): Controller<Expectations> {
  const { name, identity, watched, waitsForOwnWrites } = kind;
  return {
    name,
    identity,
    workers: 5,
    memory: null,
    waitsForOwnWrites,
    watches: [
      watch(watched, (change, { memory }) =>
        change.after === undefined
          ? { keys: [change.key], memory: forgetExpectations(memory, change.key) }
          : ownKey(change),
      ),
      watch(ownedPods, (change, situation) =>
        ownerReaction(change, situation, {
          owner: (pod, lister) => ownerOf(kind, pod, lister),
          potentialOwners: (pod, lister) =>
            lister.list(watched, pod.metadata.namespace).filter((set) => kind.matches(set, pod)),
          minReadySeconds: (set) => set.spec.minReadySeconds ?? 0,
          sawCreation,
          sawDeletion,
        }),
      ),
    ],
    sync: (key, situation) => syncReplicas(kind, key, situation),
  };
}

/** At most so many pods are created or deleted in one sync. Source: replica_set.go BurstReplicas. */
export const BURST_REPLICAS = 500;

function ownerOf(kind: ReplicaKind, pod: Pod, lister: Lister): ReplicaSet | undefined {
  const reference = controllerOf(pod);
  if (reference === undefined || reference.kind !== kind.ownKind.kind) return undefined;
  const found = lister.get(kind.watched, `${pod.metadata.namespace}/${reference.name}`);
  return found?.metadata.uid === reference.uid ? found : undefined;
}

function* syncReplicas(kind: ReplicaKind, key: string, situation: ControllerContext<Expectations>): Sync {
  const { lister, memory, now, epochMillis } = situation;
  const set = lister.get(kind.watched, key);
  if (set === undefined) {
    yield* updateMemory<Expectations>((expectations) => forgetExpectations(expectations, key));
    return DONE;
  }
  const { namespace } = set.metadata;
  const orphans = lister.by(ownedPods, "controller", orphansOf(namespace));
  const tallied = orphans.length === 0 ? countOwned(kind, set, lister) : undefined;
  const pods = tallied ?? (yield* claimAndListPods(kind, set, { orphans, lister }));
  if (pods.failure !== undefined) return retry(pods.failure);
  let failure: string | undefined;
  if (areSatisfied(memory, key, now) && !isDeleting(set))
    failure = yield* manageReplicas(kind, set, { pods, situation });
  const date = epochMillis + now;
  const minReadySeconds = set.spec.minReadySeconds ?? 0;
  const counts = pods.counts ?? countAll(set, pods.active(), pods.terminating, date);
  const status = statusOf(set, { counts, failure, countsTerminating: kind.countsTerminating, date });
  const written = yield* writeStatus(set, status, kind);
  if (typeof written === "string") return retry(written);
  if (failure !== undefined) return retry(failure);
  if (minReadySeconds > 0 && isWaitingForAvailability(written)) {
    yield* requeueAfter(key, nextAvailabilityMillis(pods.active(), minReadySeconds, date) ?? minReadySeconds * 1000);
  }
  return DONE;
}

function isWaitingForAvailability({ status }: ReplicaSet): boolean {
  return (status?.readyReplicas ?? 0) !== (status?.availableReplicas ?? 0);
}

/** A ReplicaSet's Pods. `counts` is set if the cache's tallies supplied it, and `active` lists the Pods on demand. */
interface ReplicaPods {
  readonly counts: PodCounts | undefined;
  readonly size: number;
  readonly terminating: number;
  readonly failure: string | undefined;
  readonly active: () => readonly Pod[];
}

/**
 * A fast path that counts Pods from the cache's tallies. It requires that there are no orphans, that all Pods match the
 * selector, and that `minReadySeconds` is 0.
 */
function countOwned(kind: ReplicaKind, set: ReplicaSet, lister: Lister): ReplicaPods | undefined {
  if ((set.spec.minReadySeconds ?? 0) > 0) return undefined;
  const { uid } = set.metadata;
  const groups = lister.tally(ownedPods, uid);
  const labels = set.spec.template?.metadata?.labels;
  const sum = { active: 0, ready: 0, terminating: 0, fullyLabeled: 0 };
  for (const { sample, counts } of groups) {
    if (!kind.matches(set, sample as Pod)) return undefined;
    sum.active += counts["active"] ?? 0;
    sum.ready += counts["ready"] ?? 0;
    sum.terminating += counts["terminating"] ?? 0;
    if (selectsAll(labels, sample.metadata.labels)) sum.fullyLabeled += counts["active"] ?? 0;
  }
  return {
    counts: { ...sum, available: sum.ready },
    size: sum.active,
    terminating: sum.terminating,
    failure: undefined,
    active: () => lister.by(ownedPods, "controller", uid).filter(isActive),
  };
}

/** The general path: adopts and releases Pods, and returns those that the set now controls. */
function* claimAndListPods(
  kind: ReplicaKind,
  set: ReplicaSet,
  { orphans, lister }: { readonly orphans: readonly Pod[]; readonly lister: Lister },
): Sync<ReplicaPods> {
  const controlled = lister.by(ownedPods, "controller", set.metadata.uid);
  const claimed = yield* claimPods(kind, set, [...controlled, ...orphans].filter(isActive));
  const { objects, failure } = claimed;
  const terminating = controlled.filter((pod) => isTerminating(pod) && kind.matches(set, pod)).length;
  return { counts: undefined, size: objects.length, terminating, failure, active: () => objects };
}

function claimPods(kind: ReplicaKind, set: ReplicaSet, candidates: readonly Pod[]): ReturnType<typeof claim<Pod>> {
  return claim<Pod>(
    {
      owner: set,
      ownerKind: kind.ownKind,
      ownerWatched: kind.watched as never,
      claimed: ownedPods as never,
      matches: (pod) => kind.matches(set, pod as Pod),
    },
    candidates,
  );
}

/** Creates or deletes Pods to reach the desired count. Returns the first error. */
function* manageReplicas(
  kind: ReplicaKind,
  set: ReplicaSet,
  context: { readonly pods: ReplicaPods; readonly situation: ControllerContext<Expectations> },
): Sync<string | undefined> {
  const { pods, situation } = context;
  const missing = (set.spec.replicas ?? 1) - pods.size;
  if (missing > 0)
    return yield* createPods(kind, set, { count: Math.min(missing, BURST_REPLICAS), now: situation.now });
  if (missing === 0) return undefined;
  const count = Math.min(-missing, BURST_REPLICAS);
  const victims = choosePodsToDelete(kind, set, { active: pods.active(), situation, count });
  return yield* deletePods(kind, set, { victims, now: situation.now });
}

function* createPods(
  kind: ReplicaKind,
  set: ReplicaSet,
  options: { readonly count: number; readonly now: number },
): Sync<string | undefined> {
  const { count, now } = options;
  const key = keyOf(set);
  yield* recordNote({ reason: "TooFewPods", object: referenceOf(kind, set), facts: { missing: count } });
  yield* updateMemory<Expectations>((expectations) => expectCreations(expectations, key, { count, now }));
  const pod = podFromTemplate(set.spec.template, set, controllerReference(set, kind.ownKind));
  const { created, failure } = yield* createInBatches(
    set,
    Array.from({ length: count }, () => pod),
  );
  if (created < count)
    yield* updateMemory<Expectations>((expectations) => sawCreation(expectations, key, count - created));
  return failure;
}

function referenceOf(kind: ReplicaKind, set: ReplicaSet): { kind: string; namespace: string; name: string } {
  return { kind: kind.ownKind.kind, namespace: set.metadata.namespace, name: set.metadata.name };
}

function* deletePods(
  kind: ReplicaKind,
  set: ReplicaSet,
  options: { readonly victims: readonly Pod[]; readonly now: number },
): Sync<string | undefined> {
  const { victims, now } = options;
  const key = keyOf(set);
  yield* recordNote({ reason: "TooManyPods", object: referenceOf(kind, set), facts: { extra: victims.length } });
  const objects = victims.map((pod) => pod.metadata.uid);
  yield* updateMemory<Expectations>((expectations) => expectDeletions(expectations, key, { objects, now }));
  const responses = yield* sendAll(victims.map(deletePodRequest));
  let failure: string | undefined;
  for (const [index, response] of responses.entries()) {
    const pod = victims[index];
    if (pod === undefined) continue;
    yield* recordDeletion(set, pod, response);
    if (isSuccess(response)) continue;
    yield* updateMemory<Expectations>((expectations) => sawDeletion(expectations, key, pod.metadata.uid));
    if (response.code !== 404) failure ??= errorMessageOf(response);
  }
  return failure;
}

/** Picks the Pods to delete. It prefers those that share a node with other Pods of the same Deployment. */
function choosePodsToDelete(
  kind: ReplicaKind,
  set: ReplicaSet,
  context: {
    readonly active: readonly Pod[];
    readonly situation: ControllerContext<Expectations>;
    readonly count: number;
  },
): readonly Pod[] {
  const { active, situation, count } = context;
  if (count >= active.length) return active;
  const onNode = new Map<string, number>();
  for (const pod of relatedPods(kind, set, situation.lister)) {
    const node = pod.spec.nodeName ?? "";
    if (isActive(pod)) onNode.set(node, (onNode.get(node) ?? 0) + 1);
  }
  const ranked = active.map((pod): RankedPod => ({ pod, rank: onNode.get(pod.spec.nodeName ?? "") ?? 0 }));
  const date = situation.epochMillis + situation.now;
  return ranked
    .toSorted((one, other) => compareForDeletion(one, other, date))
    .slice(0, count)
    .map(({ pod }) => pod);
}

/** The pods of all ReplicaSets with the same controller. */
function relatedPods(kind: ReplicaKind, set: ReplicaSet, lister: Lister): readonly Pod[] {
  const reference = controllerOf(set);
  const siblings = reference === undefined ? [set] : lister.by(kind.watched, "controller", reference.uid);
  return siblings.flatMap((sibling) => lister.by(ownedPods, "controller", sibling.metadata.uid));
}
