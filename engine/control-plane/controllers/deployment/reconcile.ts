// After kubernetes v1.36 pkg/controller/deployment/deployment_controller.go, rolling.go, recreate.go, sync.go; not modelled: the
// rollback annotation of extensions/v1beta1.
import type { Deployment, Pod, ReplicaSet } from "../../../api/generated/stored.ts";
import { controllerOf, type StoredObject, keyOf } from "../../../api/object.ts";
import type { Change } from "../../../api-client/informer.ts";
import { deleteRequest } from "../../../api-client/requests.ts";
import type { Lister } from "../library/cache.ts";
import { claim, ownAndOrphans } from "../library/claim.ts";
import { type Controller, NO_REACTION, ownKey, type Reaction, watch } from "../controller.ts";
import { dateOf } from "../library/dates.ts";
import { isSame } from "../library/edit.ts";
import { isDeleting, phaseOf } from "../library/pods.ts";
import { isEmptySelector, selects } from "../library/selector.ts";
import {
  DONE,
  isSuccess,
  recordEvent,
  retry,
  send,
  type ControllerContext,
  type Sync,
  errorMessageOf,
} from "../library/sync.ts";
import { deployments, pods, replicaSets } from "../library/watched.ts";
import {
  activeSets,
  activeOrLatest,
  annotatedNumber,
  beyondHistory,
  byCreation,
  bySizeNewer,
  bySizeOlder,
  DESIRED_ANNOTATION,
  desiredOf,
  isRollingUpdate,
  isSaturated,
  maxSurge,
  maxUnavailable,
  newSize,
  proportionOf,
  sizeOf,
  totalSize,
  totalStatus,
} from "./arithmetic.ts";
import {
  conditionOf,
  DEPLOYMENT,
  type Failure,
  findSets,
  hasDeadline,
  isFailure,
  type Rollout,
  scaleSet,
  type Sets,
  setCondition,
  writeDeploymentStatus,
} from "./sets.ts";
import { allReplicaSets, isComplete, syncRolloutStatus, syncStatus } from "./status.ts";

/** Rolls Deployments out. */
export const deployment: Controller<null> = {
  name: "deployment",
  identity: "deployment-controller",
  workers: 5,
  // Source: deployment_controller.go maxRetries.
  retriesMax: 15,
  memory: null,
  watches: [
    watch(deployments, ownKey),
    watch(replicaSets, (change, { lister }) => ({ keys: ownersOfChange(change, lister) })),
    watch(pods, (change, { lister }) => onPodDeleted(change, lister)),
  ],
  sync: syncDeployment,
};

function ownersOfChange({ before, after }: Change<ReplicaSet>, lister: Lister): readonly string[] {
  const keys: string[] = [];
  const previousOwner = before === undefined ? undefined : ownerOf(before, lister);
  if (after === undefined) return previousOwner === undefined ? [] : [keyOf(previousOwner)];
  const controller = controllerOf(after);
  const hasOtherOwner = before !== undefined && !isSame(controllerOf(before), controller);
  if (hasOtherOwner && previousOwner !== undefined) keys.push(keyOf(previousOwner));
  if (controller !== undefined) {
    const owner = ownerOf(after, lister);
    return owner === undefined ? keys : [...keys, keyOf(owner)];
  }
  const mayBeAdopted = before === undefined || hasOtherOwner || !isSame(before.metadata.labels, after.metadata.labels);
  if (!mayBeAdopted || isDeleting(after)) return keys;
  const potentialOwners = lister
    .list(deployments, after.metadata.namespace)
    .filter((candidate) => selects(candidate.spec.selector, after.metadata.labels));
  return [...keys, ...potentialOwners.map(keyOf)];
}

function ownerOf(set: StoredObject, lister: Lister): Deployment | undefined {
  const reference = controllerOf(set);
  if (reference?.kind !== "Deployment") return undefined;
  const found = lister.get(deployments, `${set.metadata.namespace ?? ""}/${reference.name}`);
  return found?.metadata.uid === reference.uid ? found : undefined;
}

/** A Recreate rollout waits for its last old pod to be gone. */
function onPodDeleted({ before, after }: Change<Pod>, lister: Lister): Reaction<null> {
  if (after !== undefined || before === undefined) return NO_REACTION;
  const reference = controllerOf(before);
  if (reference?.kind !== "ReplicaSet") return NO_REACTION;
  const set = lister.get(replicaSets, `${before.metadata.namespace}/${reference.name}`);
  const owner = set?.metadata.uid === reference.uid ? ownerOf(set, lister) : undefined;
  if (owner?.spec.strategy?.type !== "Recreate") return NO_REACTION;
  const sets = lister.by(replicaSets, "controller", owner.metadata.uid);
  const hasPods = sets.some((sibling) => lister.by(pods, "controller", sibling.metadata.uid).length > 0);
  return { keys: hasPods ? [] : [keyOf(owner)] };
}

function* syncDeployment(key: string, situation: ControllerContext<null>): Sync {
  const { lister } = situation;
  const found = lister.get(deployments, key);
  if (found === undefined) return DONE;
  if (isEmptySelector(found.spec.selector)) return yield* rejectEmptySelector(found, situation);
  const claimed = yield* claim<ReplicaSet>(
    {
      owner: found,
      ownerKind: DEPLOYMENT,
      ownerWatched: deployments as never,
      claimed: replicaSets as never,
      matches: (set) => selects(found.spec.selector, set.metadata.labels),
    },
    ownAndOrphans(replicaSets, found, lister),
  );
  if (claimed.failure !== undefined) return retry(claimed.failure);
  const rollout: Rollout = { deployment: found, sets: claimed.objects, lister, date: dateOf(situation) };
  const outcome = yield* reconcileRollout(rollout);
  return outcome === undefined ? DONE : retry(outcome.failure);
}

function* rejectEmptySelector(found: Deployment, situation: ControllerContext<null>): Sync {
  const message = "This deployment is selecting all pods. A non-empty selector is required.";
  yield* recordEvent({ object: found, type: "Warning", reason: "SelectingAll", message });
  const { generation = 0 } = found.metadata;
  if ((found.status?.observedGeneration ?? 0) >= generation) return DONE;
  const status = { ...found.status, observedGeneration: generation };
  const rollout = { deployment: { ...found, status }, sets: [], lister: situation.lister, date: dateOf(situation) };
  yield* writeDeploymentStatus(rollout);
  return DONE;
}

function* reconcileRollout(rollout: Rollout): Sync<Failure | undefined> {
  const { deployment } = rollout;
  if (isDeleting(deployment)) {
    const sets = yield* findSets(rollout, false);
    return isFailure(sets) ? sets : yield* syncStatus(rollout, sets);
  }
  const failure = yield* syncPausedCondition(rollout);
  if (failure !== undefined) return failure;
  if (deployment.spec.paused === true) return yield* syncScale(rollout);
  const sets = yield* findSets(rollout, false);
  if (isFailure(sets)) return sets;
  const isScaled = activeSets(allReplicaSets(sets)).some((set) => {
    const desired = annotatedNumber(set, DESIRED_ANNOTATION);
    return desired !== undefined && desired !== desiredOf(deployment);
  });
  if (isScaled) return yield* syncScale(rollout);
  return deployment.spec.strategy?.type === "Recreate" ? yield* recreate(rollout) : yield* rollingUpdate(rollout);
}

/** Records a pause or resume in the Progressing condition, so that the pause does not count against the deadline. */
function* syncPausedCondition(rollout: Rollout): Sync<Failure | undefined> {
  const { deployment } = rollout;
  if (!hasDeadline(deployment)) return undefined;
  const reason = conditionOf(deployment, "Progressing")?.reason;
  if (reason === "ProgressDeadlineExceeded") return undefined;
  const isPaused = deployment.spec.paused === true;
  if (isPaused === (reason === "DeploymentPaused")) return undefined;
  setCondition(rollout, {
    type: "Progressing",
    status: "Unknown",
    reason: isPaused ? "DeploymentPaused" : "DeploymentResumed",
    message: isPaused ? "Deployment is paused" : "Deployment is resumed",
  });
  return yield* writeDeploymentStatus(rollout);
}

/** Handles a scaling event, or any sync of a paused Deployment. */
function* syncScale(rollout: Rollout): Sync<Failure | undefined> {
  const sets = yield* findSets(rollout, false);
  if (isFailure(sets)) return sets;
  const failed = yield* scale(rollout, sets);
  if (failed !== undefined) return failed;
  if (rollout.deployment.spec.paused === true) {
    const failure = yield* cleanUp(rollout, sets.oldSets);
    if (failure !== undefined) return failure;
  }
  return yield* syncStatus(rollout, sets);
}

function* scale(rollout: Rollout, sets: Sets): Sync<Failure | undefined> {
  const { deployment } = rollout;
  const only = activeOrLatest(sets.newSet, sets.oldSets);
  if (only !== undefined) {
    if (sizeOf(only) === desiredOf(deployment)) return undefined;
    return failureOf(yield* scaleSet(rollout, only, desiredOf(deployment)));
  }
  if (isSaturated(deployment, sets.newSet)) {
    for (const old of activeSets(sets.oldSets)) {
      const scaled = yield* scaleSet(rollout, old, 0);
      if (isFailure(scaled)) return scaled;
    }
    return undefined;
  }
  return isRollingUpdate(deployment)
    ? yield* scaleProportionally(rollout, activeSets(allReplicaSets(sets)))
    : undefined;
}

function failureOf(value: ReplicaSet | Failure): Failure | undefined {
  return isFailure(value) ? value : undefined;
}

/** Spreads new replicas, or the loss of some, over the sets by their size; what rounding leaves goes to the largest. */
function* scaleProportionally(rollout: Rollout, sets: readonly ReplicaSet[]): Sync<Failure | undefined> {
  const { deployment } = rollout;
  const desired = desiredOf(deployment);
  const toAdd = (desired > 0 ? desired + maxSurge(deployment) : 0) - totalSize(sets);
  const ordered = [...sets].toSorted(toAdd < 0 ? bySizeOlder : bySizeNewer);
  let added = 0;
  const sizes: number[] = [];
  for (const set of toAdd === 0 ? sets : ordered) {
    const share = proportionOf(set, deployment, { toAdd, added });
    added += share;
    sizes.push(sizeOf(set) + share);
  }
  for (const [index, set] of (toAdd === 0 ? sets : ordered).entries()) {
    const leftover = index === 0 ? toAdd - added : 0;
    const scaled = yield* scaleSet(rollout, set, Math.max(0, (sizes[index] ?? 0) + leftover));
    if (isFailure(scaled)) return scaled;
  }
  return undefined;
}

/** Deletes empty old sets beyond the history limit. */
function* cleanUp(rollout: Rollout, oldSets: readonly ReplicaSet[]): Sync<Failure | undefined> {
  for (const set of beyondHistory(rollout.deployment, oldSets)) {
    const { namespace, name } = set.metadata;
    const response = yield* send(deleteRequest({ resource: replicaSets.resource, namespace, name }));
    if (!isSuccess(response) && response.code !== 404) return { failure: errorMessageOf(response) };
  }
  return undefined;
}

/** Scales the new set up as far as maxSurge allows, or else the old sets down as far as maxUnavailable allows. */
function* rollingUpdate(rollout: Rollout): Sync<Failure | undefined> {
  const sets = yield* findSets(rollout, true);
  if (isFailure(sets)) return sets;
  const hasGrown = yield* growNewSet(rollout, sets);
  if (isFailed(hasGrown)) return hasGrown;
  const hasScaled = hasGrown || (yield* shrinkOldSets(rollout, sets));
  if (!hasScaled && isComplete(rollout.deployment, rollout.deployment.status ?? {})) {
    const failure = yield* cleanUp(rollout, sets.oldSets);
    if (failure !== undefined) return failure;
  }
  return yield* syncRolloutStatus(rollout, sets);
}

function isFailed(outcome: boolean | Failure): outcome is Failure {
  return typeof outcome !== "boolean";
}

function* growNewSet(rollout: Rollout, sets: Sets): Sync<boolean | Failure> {
  const { deployment } = rollout;
  const { newSet } = sets;
  if (newSet === undefined || sizeOf(newSet) === desiredOf(deployment)) return false;
  const to =
    sizeOf(newSet) > desiredOf(deployment)
      ? desiredOf(deployment)
      : newSize(deployment, allReplicaSets(sets), sizeOf(newSet));
  if (to === sizeOf(newSet)) return false;
  const scaled = yield* scaleSet(rollout, newSet, to);
  return isFailure(scaled) ? scaled : true;
}

/**
 * Removes unhealthy old replicas first, and then healthy ones while enough remain available. Returns whether it scaled.
 * A failed update does not fail the sync, because the conflicting change requeues the Deployment. Source: rolling.go
 * reconcileOldReplicaSets, which drops the error.
 */
function* shrinkOldSets(rollout: Rollout, sets: Sets): Sync<boolean> {
  const { deployment } = rollout;
  const { newSet } = sets;
  let old = [...activeSets(sets.oldSets)].toSorted(byCreation);
  if (newSet === undefined || totalSize(old) === 0) return false;
  const minAvailable = desiredOf(deployment) - maxUnavailable(deployment);
  const newUnavailable = sizeOf(newSet) - (newSet.status?.availableReplicas ?? 0);
  const maxScaleDown = totalSize(allReplicaSets(sets)) - minAvailable - newUnavailable;
  if (maxScaleDown <= 0) return false;
  const cleaned = yield* removeUnhealthy(rollout, old, maxScaleDown);
  if ("failure" in cleaned) return false;
  const { removed } = cleaned;
  old = [...cleaned.old];
  const surplusAvailable = totalStatus([...old, newSet], "availableReplicas") - minAvailable;
  let shrunk = 0;
  for (const set of old) {
    if (shrunk >= surplusAvailable || sizeOf(set) === 0) continue;
    const count = Math.min(sizeOf(set), surplusAvailable - shrunk);
    const scaled = yield* scaleSet(rollout, set, sizeOf(set) - count);
    if (isFailure(scaled)) return false;
    shrunk += count;
  }
  return removed + shrunk > 0;
}

/** Scales away unavailable old replicas. Returns the updated sets and the number removed. */
function* removeUnhealthy(
  rollout: Rollout,
  sets: readonly ReplicaSet[],
  maxScaleDown: number,
): Sync<{ readonly old: readonly ReplicaSet[]; readonly removed: number } | Failure> {
  let old = sets;
  let removed = 0;
  for (const [index, set] of sets.entries()) {
    const unhealthy = sizeOf(set) - (set.status?.availableReplicas ?? 0);
    if (removed >= maxScaleDown || sizeOf(set) === 0 || unhealthy === 0) continue;
    const count = Math.min(maxScaleDown - removed, unhealthy);
    // The status is stale: it reports more available replicas than the spec has.
    if (count < 0) return { failure: invalidScaling(set, sizeOf(set) - count) };
    const scaled = yield* scaleSet(rollout, set, sizeOf(set) - count);
    if (isFailure(scaled)) return scaled;
    removed += count;
    old = old.with(index, scaled);
  }
  return { old, removed };
}

function invalidScaling({ metadata, spec }: ReplicaSet, to: number): string {
  const key = `${metadata.namespace}/${metadata.name}`;
  return `when cleaning up unhealthy replicas, got invalid request to scale down ${key} ${spec?.replicas ?? 0} -> ${to}`;
}

/** Recreate: the new set begins when the last old pod has gone. */
function* recreate(rollout: Rollout): Sync<Failure | undefined> {
  const before = yield* findSets(rollout, false);
  if (isFailure(before)) return before;
  let hasShrunk = false;
  for (const set of activeSets(before.oldSets)) {
    const scaled = yield* scaleSet(rollout, set, 0);
    if (isFailure(scaled)) return scaled;
    hasShrunk = true;
  }
  if (hasShrunk || hasOldPods(rollout, before)) return yield* syncRolloutStatus(rollout, before);
  const sets = before.newSet === undefined ? yield* findSets(rollout, true) : before;
  if (isFailure(sets)) return sets;
  if (sets.newSet !== undefined) {
    const scaled = yield* scaleToDesired(rollout, sets.newSet);
    if (isFailure(scaled)) return scaled;
  }
  if (isComplete(rollout.deployment, rollout.deployment.status ?? {})) {
    const failure = yield* cleanUp(rollout, sets.oldSets);
    if (failure !== undefined) return failure;
  }
  return yield* syncRolloutStatus(rollout, sets);
}

function* scaleToDesired(rollout: Rollout, set: ReplicaSet): Sync<ReplicaSet | Failure> {
  const to = desiredOf(rollout.deployment);
  return sizeOf(set) === to ? set : yield* scaleSet(rollout, set, to);
}

function hasOldPods({ lister }: Rollout, { oldSets }: Sets): boolean {
  if (totalStatus(oldSets, "replicas") > 0) return true;
  return oldSets.some((set) =>
    lister.by(pods, "controller", set.metadata.uid).some((pod) => {
      const phase = phaseOf(pod);
      return phase !== "Failed" && phase !== "Succeeded";
    }),
  );
}
