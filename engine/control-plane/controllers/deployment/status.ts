// After kubernetes v1.36 pkg/controller/deployment/progress.go and sync.go.
import type { Deployment, DeploymentCondition, DeploymentStatus, ReplicaSet } from "../../../api/generated/stored.ts";
import { parseDate, printDate } from "../library/dates.ts";
import { edit, isSame } from "../library/edit.ts";
import { requeueAfter, type Sync } from "../library/sync.ts";
import { desiredOf, maxUnavailable, totalSize, totalStatus, totalTerminating } from "./arithmetic.ts";
import {
  conditionOf,
  type Failure,
  hasDeadline,
  type Rollout,
  type Sets,
  withCondition,
  writeDeploymentStatus,
} from "./sets.ts";

/** Computes the Deployment's status from its ReplicaSets. */
export function statusOf(rollout: Rollout, sets: Sets): DeploymentStatus {
  const { deployment, date } = rollout;
  const all = allReplicaSets(sets);
  const available = totalStatus(all, "availableReplicas");
  const hasMinimumAvailability = available >= desiredOf(deployment) - maxUnavailable(deployment);
  const now = printDate(date);
  const condition: DeploymentCondition = {
    type: "Available",
    status: hasMinimumAvailability ? "True" : "False",
    lastUpdateTime: now,
    lastTransitionTime: now,
    reason: hasMinimumAvailability ? "MinimumReplicasAvailable" : "MinimumReplicasUnavailable",
    message: `Deployment ${hasMinimumAvailability ? "has" : "does not have"} minimum availability.`,
  };
  const updated = sets.newSet?.status?.replicas ?? 0;
  return edit<DeploymentStatus>(
    {},
    {
      observedGeneration: deployment.metadata.generation,
      replicas: omitZero(totalStatus(all, "replicas")),
      updatedReplicas: omitZero(updated),
      readyReplicas: omitZero(totalStatus(all, "readyReplicas")),
      availableReplicas: omitZero(available),
      unavailableReplicas: omitZero(Math.max(0, totalSize(all) - available)),
      terminatingReplicas: totalTerminating(all),
      conditions: withCondition(deployment.status?.conditions, condition),
      collisionCount: deployment.status?.collisionCount,
    },
  );
}

/** Zero counts are left out of the JSON. */
function omitZero(count: number): number | undefined {
  return count === 0 ? undefined : count;
}

export function allReplicaSets(sets: Sets): readonly ReplicaSet[] {
  return sets.newSet === undefined ? sets.oldSets : [...sets.oldSets, sets.newSet];
}

/** Writes the status of a Deployment that is only scaled or paused. */
export function* syncStatus(rollout: Rollout, sets: Sets): Sync<Failure | undefined> {
  return yield* writeIfChanged(rollout, statusOf(rollout, sets));
}

function* writeIfChanged(rollout: Rollout, status: DeploymentStatus): Sync<Failure | undefined> {
  if (isSame(rollout.deployment.status, status)) return undefined;
  rollout.deployment = { ...rollout.deployment, status };
  return yield* writeDeploymentStatus(rollout);
}

/** Whether all replicas are of the new template, available, and no others are left. */
export function isComplete(deployment: Deployment, status: DeploymentStatus): boolean {
  const desired = desiredOf(deployment);
  return (
    (status.updatedReplicas ?? 0) === desired &&
    (status.replicas ?? 0) === desired &&
    (status.availableReplicas ?? 0) === desired &&
    (status.observedGeneration ?? 0) >= (deployment.metadata.generation ?? 0)
  );
}

/** Writes the status of a rollout, including whether it is progressing or has exceeded its deadline. */
export function* syncRolloutStatus(rollout: Rollout, sets: Sets): Sync<Failure | undefined> {
  const { deployment } = rollout;
  const computed = statusOf(rollout, sets);
  const current = conditionOf(deployment, "Progressing");
  let conditions = computed.conditions ?? [];
  if (!hasDeadline(deployment)) conditions = withoutCondition(conditions, "Progressing");
  const isOver =
    (computed.replicas ?? 0) === (computed.updatedReplicas ?? 0) && current?.reason === "NewReplicaSetAvailable";
  if (hasDeadline(deployment) && !isOver) {
    conditions = updateProgressingCondition(rollout, { ...computed, conditions }, nameOf(deployment, sets.newSet));
  }
  const replicaFailure = failureOf(sets);
  conditions =
    replicaFailure === undefined
      ? withoutCondition(conditions, "ReplicaFailure")
      : withCondition(conditions, replicaFailure);
  const status = edit(computed, { conditions: conditions.length === 0 ? undefined : conditions });
  if (isSame(deployment.status, status)) {
    yield* requeueAtDeadline(rollout, status);
    return undefined;
  }
  return yield* writeIfChanged(rollout, status);
}

function nameOf(deployment: Deployment, newSet: ReplicaSet | undefined): string {
  return newSet === undefined ? `Deployment "${deployment.metadata.name}"` : `ReplicaSet "${newSet.metadata.name}"`;
}

function withoutCondition(conditions: readonly DeploymentCondition[], type: string): readonly DeploymentCondition[] {
  const kept = conditions.filter((condition) => condition.type !== type);
  return kept.length === conditions.length ? conditions : kept;
}

function updateProgressingCondition(
  rollout: Rollout,
  status: DeploymentStatus,
  name: string,
): readonly DeploymentCondition[] {
  const { deployment, date } = rollout;
  const conditions = status.conditions ?? [];
  const now = printDate(date);
  const condition = { type: "Progressing", status: "True", lastUpdateTime: now, lastTransitionTime: now };
  if (isComplete(deployment, status)) {
    const message = `${name} has successfully progressed.`;
    return withCondition(conditions, { ...condition, reason: "NewReplicaSetAvailable", message });
  }
  if (isProgressing(deployment, status)) {
    const previous = conditionOf(deployment, "Progressing");
    const lastTransitionTime = previous?.status === "True" ? (previous.lastTransitionTime ?? now) : now;
    const message = `${name} is progressing.`;
    return [
      ...withoutCondition(conditions, "Progressing"),
      { ...condition, lastTransitionTime, reason: "ReplicaSetUpdated", message },
    ];
  }
  if (!isTimedOut(deployment, conditions, date)) return conditions;
  const message = `${name} has timed out progressing.`;
  return withCondition(conditions, { ...condition, status: "False", reason: "ProgressDeadlineExceeded", message });
}

function isProgressing({ status: before }: Deployment, after: DeploymentStatus): boolean {
  const then = countsOf(before);
  const now = countsOf(after);
  return now.updated > then.updated || now.old < then.old || now.ready > then.ready || now.available > then.available;
}

function countsOf(
  status: DeploymentStatus | undefined,
): Readonly<Record<"updated" | "old" | "ready" | "available", number>> {
  const {
    replicas = 0,
    updatedReplicas: updated = 0,
    readyReplicas: ready = 0,
    availableReplicas: available = 0,
  } = status ?? {};
  return { updated, old: replicas - updated, ready, available };
}

function isTimedOut(deployment: Deployment, conditions: readonly DeploymentCondition[], date: number): boolean {
  const condition = conditions.find((candidate) => candidate.type === "Progressing");
  if (condition === undefined || condition.reason === "NewReplicaSetAvailable") return false;
  if (condition.reason === "ProgressDeadlineExceeded") return true;
  return deadlineOf(deployment, condition) < date;
}

function deadlineOf(deployment: Deployment, condition: DeploymentCondition): number {
  return (parseDate(condition.lastUpdateTime) ?? 0) + (deployment.spec.progressDeadlineSeconds ?? 0) * 1000;
}

/** The delay of a first retry. Source: client-go util/workqueue DefaultTypedControllerRateLimiter. */
const RATE_LIMITED_MILLIS = 5;

/** Requeues the Deployment for its progress deadline, because no event may trigger a sync before then. */
function* requeueAtDeadline(rollout: Rollout, status: DeploymentStatus): Sync<void> {
  const { deployment, date } = rollout;
  const condition = conditionOf(deployment, "Progressing");
  if (!hasDeadline(deployment) || condition === undefined) return;
  if (isComplete(deployment, status) || condition.reason === "ProgressDeadlineExceeded") return;
  const remainingMillis = deadlineOf(deployment, condition) - date;
  // Upstream polls here too, but a finished rollout cannot time out, so those syncs change nothing.
  if (remainingMillis < 1000 && condition.reason === "NewReplicaSetAvailable") return;
  const { namespace, name } = deployment.metadata;
  yield* requeueAfter(`${namespace}/${name}`, remainingMillis < 1000 ? RATE_LIMITED_MILLIS : remainingMillis + 1000);
}

/** Returns the ReplicaFailure condition of the new ReplicaSet, or else of an old one. */
function failureOf(sets: Sets): DeploymentCondition | undefined {
  const candidates = sets.newSet === undefined ? sets.oldSets : [sets.newSet, ...sets.oldSets];
  for (const set of candidates) {
    const found = set.status?.conditions?.find((condition) => condition.type === "ReplicaFailure");
    if (found === undefined) continue;
    return edit({ type: "ReplicaFailure", status: found.status } as DeploymentCondition, {
      lastUpdateTime: found.lastTransitionTime,
      lastTransitionTime: found.lastTransitionTime,
      reason: found.reason,
      message: found.message,
    });
  }
  return undefined;
}
