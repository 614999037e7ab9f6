// After kubernetes v1.36 pkg/controller/replicaset/replica_set_utils.go.
import type { Pod, ReplicaSet, ReplicaSetCondition, ReplicaSetStatus } from "../../../api/generated/stored.ts";
import { printDate } from "./dates.ts";
import { getRequest, updateRequest } from "../../../api-client/requests.ts";
import { edit, isSame } from "./edit.ts";
import { isAvailable, isReady } from "./pods.ts";
import type { ReplicaKind } from "./replica-kind.ts";
import { selectsAll } from "./selector.ts";
import { isSuccess, objectOf, send, type Sync, errorMessageOf } from "./sync.ts";

/** The Pod counts in a ReplicaSet's status. */
export interface PodCounts {
  readonly active: number;
  readonly ready: number;
  readonly available: number;
  readonly fullyLabeled: number;
  readonly terminating: number;
}

export function countAll(set: ReplicaSet, active: readonly Pod[], terminating: number, date: number): PodCounts {
  const labels = set.spec.template?.metadata?.labels;
  const counts = { active: active.length, ready: 0, available: 0, fullyLabeled: 0, terminating };
  for (const pod of active) {
    if (selectsAll(labels, pod.metadata.labels)) counts.fullyLabeled += 1;
    if (!isReady(pod)) continue;
    counts.ready += 1;
    if (isAvailable(pod, set.spec.minReadySeconds ?? 0, date)) counts.available += 1;
  }
  return counts;
}

/** Computes a ReplicaSet's new status. */
export function statusOf(
  set: ReplicaSet,
  observed: {
    readonly counts: PodCounts;
    readonly failure: string | undefined;
    readonly countsTerminating: boolean;
    readonly date: number;
  },
): ReplicaSetStatus {
  const { counts } = observed;
  return edit<ReplicaSetStatus>(set.status ?? { replicas: 0 }, {
    replicas: counts.active,
    fullyLabeledReplicas: counts.fullyLabeled === 0 ? undefined : counts.fullyLabeled,
    readyReplicas: counts.ready === 0 ? undefined : counts.ready,
    availableReplicas: counts.available === 0 ? undefined : counts.available,
    terminatingReplicas: observed.countsTerminating ? counts.terminating : set.status?.terminatingReplicas,
    conditions: conditionsOf(set, observed),
  });
}

function conditionsOf(
  set: ReplicaSet,
  observed: { readonly counts: PodCounts; readonly failure: string | undefined; readonly date: number },
): readonly ReplicaSetCondition[] | undefined {
  const conditions = set.status?.conditions;
  const existing = conditions?.find((condition) => condition.type === "ReplicaFailure");
  if (observed.failure === undefined) {
    if (existing === undefined) return conditions;
    const rest = conditions?.filter((condition) => condition !== existing) ?? [];
    return rest.length === 0 ? undefined : rest;
  }
  if (existing !== undefined) return conditions;
  const condition: ReplicaSetCondition = {
    type: "ReplicaFailure",
    status: "True",
    lastTransitionTime: printDate(observed.date),
    reason: observed.counts.active < (set.spec.replicas ?? 1) ? "FailedCreate" : "FailedDelete",
    message: observed.failure,
  };
  return [...(conditions ?? []), condition];
}

/** A failed update is retried with the latest version of the object. Source: replica_set.go statusUpdateRetries. */
const STATUS_UPDATE_RETRIES = 1;

/** Writes the status if it changed. Returns the resulting object, or an error message. */
export function* writeStatus(set: ReplicaSet, status: ReplicaSetStatus, kind: ReplicaKind): Sync<ReplicaSet | string> {
  const { generation = 0, namespace, name } = set.metadata;
  const isObserved = (set.status?.observedGeneration ?? 0) === generation;
  if (isObserved && isSame(set.status, status)) return set;
  const next = { ...status, observedGeneration: generation };
  const target = { resource: kind.watched.resource, namespace, name };
  let current = set;
  for (let attempt = 0; ; attempt++) {
    const response = yield* send(
      updateRequest({ ...target, subresource: "status" }, { ...kind.ownKind, ...current, status: next }),
    );
    if (isSuccess(response)) return objectOf<ReplicaSet>(response);
    if (attempt >= STATUS_UPDATE_RETRIES) return errorMessageOf(response);
    const fresh = yield* send(getRequest(target));
    if (!isSuccess(fresh)) return errorMessageOf(fresh);
    current = objectOf<ReplicaSet>(fresh);
  }
}
