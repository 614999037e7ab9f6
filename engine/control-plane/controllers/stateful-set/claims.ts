// After kubernetes v1.36 pkg/controller/statefulset/stateful_pod_control.go and the claim part of stateful_set_utils.go.
import { aggregate } from "../../../api/aggregate.ts";
import type { PersistentVolumeClaim, Pod, StatefulSet } from "../../../api/generated/stored.ts";
import type { Named, OwnerReference } from "../../../api/object.ts";
import { createRequest, updateRequest } from "../../../api-client/requests.ts";
import type { Lister } from "../library/cache.ts";
import { editMeta, isSame } from "../library/edit.ts";
import { controllerReference, createPodRequest, type OwnerKind, POD } from "../library/pod-control.ts";
import { isSuccess, objectOf, recordEvent, relist, send, type Sync, errorMessageOf } from "../library/sync.ts";
import { claims } from "../library/watched.ts";
import { claimsForOrdinal, isInRange, ordinalOf, STATEFUL_SET } from "./pods.ts";

/** Creates the claims of a pod, then the pod, with an Event for each. */
export function* createStatefulPod(set: StatefulSet, pod: Named<Pod>): Sync<Named<Pod> | { readonly failure: string }> {
  const name = pod.metadata.name;
  const claimError = yield* createClaims(set, pod);
  if (claimError !== undefined) {
    yield* recordPodEvent(set, "Create", { name, failure: claimError });
    return { failure: claimError };
  }
  const response = yield* send(createPodRequest(set.metadata.namespace, pod));
  const failure = isSuccess(response) ? undefined : errorMessageOf(response);
  if (response.code === 409 && failure !== undefined) return { failure };
  const created = failure === undefined ? objectOf<Pod>(response) : pod;
  const ownerError = yield* applyRetentionPolicy(set, created);
  if (ownerError !== undefined) {
    yield* recordPodEvent(set, "Update", { name, failure: ownerError });
    return { failure: ownerError };
  }
  yield* recordPodEvent(set, "Create", { name, failure });
  return failure === undefined ? created : { failure };
}

/** Records an Event such as `Create Pod db-0 in StatefulSet db successful`. */
export function* recordPodEvent(
  set: StatefulSet,
  verb: "Create" | "Delete" | "Update",
  result: { readonly name: string; readonly failure: string | undefined },
): Sync<void> {
  const subject = `${verb} Pod ${result.name} in StatefulSet ${set.metadata.name}`;
  if (result.failure === undefined) {
    yield* recordEvent({ object: set, type: "Normal", reason: `Successful${verb}`, message: `${subject} successful` });
    return;
  }
  const message = `${subject} failed error: ${result.failure}`;
  yield* recordEvent({ object: set, type: "Warning", reason: `Failed${verb}`, message });
}

/** Creates the missing claims. Continues with the others if one fails. */
function* createClaims(set: StatefulSet, pod: Named<Pod>): Sync<string | undefined> {
  const lister = yield* relist();
  const failures: string[] = [];
  for (const claim of claimsForOrdinal(set, ordinalOf(pod))) {
    const { namespace, name } = claim.metadata;
    const found = lister.get(claims, `${namespace}/${name}`);
    if (found?.metadata.deletionTimestamp !== undefined) failures.push(`pvc ${name} is being deleted`);
    if (found !== undefined) continue;
    const response = yield* send(createRequest({ resource: claims.resource, namespace }, claim));
    const failure = isSuccess(response) ? undefined : errorMessageOf(response);
    if (failure !== undefined) failures.push(`failed to create PVC ${name}: ${failure}`);
    if (response.code !== 409) yield* recordClaimEvent(set, name, { pod, failure });
  }
  return failures.length === 0 ? undefined : aggregate(failures);
}

function* recordClaimEvent(
  set: StatefulSet,
  claim: string,
  { pod, failure }: { readonly pod: Named<Pod>; readonly failure: string | undefined },
): Sync<void> {
  const subject = `Pod ${pod.metadata.name} in StatefulSet ${set.metadata.name}`;
  if (failure === undefined) {
    const message = `Create Claim ${claim} ${subject} success`;
    yield* recordEvent({ object: set, type: "Normal", reason: "SuccessfulCreate", message });
    return;
  }
  const message = `Create Claim ${claim} for ${subject} failed error: ${failure}`;
  yield* recordEvent({ object: set, type: "Warning", reason: "FailedCreate", message });
}

/** Recreates the claims of a Pending pod, which may be waiting for them. */
export function* createMissingClaims(set: StatefulSet, pod: Named<Pod>): Sync<string | undefined> {
  const claimError = yield* createClaims(set, pod);
  if (claimError !== undefined) return claimError;
  const ownerError = yield* applyRetentionPolicy(set, pod);
  if (ownerError !== undefined) yield* recordPodEvent(set, "Update", { name: pod.metadata.name, failure: ownerError });
  return ownerError;
}

/**
 * Sets the owner of a pod's claims according to the retention policy: none, the StatefulSet, or a pod that is being
 * scaled down.
 */
export function* applyRetentionPolicy(set: StatefulSet, pod: Named<Pod>): Sync<string | undefined> {
  const lister = yield* relist();
  for (const claim of claimsOf(set, pod, lister)) {
    const { namespace, name } = claim.metadata;
    if (hasOtherController(claim, set, pod)) {
      const message = `PersistentVolumeClaim ${name} has a conflicting OwnerReference that acts as a manging controller, the retention policy is ignored for this claim`;
      yield* recordEvent({ object: set, type: "Warning", reason: "ConflictingController", message });
    }
    const desiredOwners = ownersFor(set, pod, claim);
    if (isSame(desiredOwners, claim.metadata.ownerReferences ?? [])) continue;
    const ownerReferences = desiredOwners.length === 0 ? undefined : desiredOwners;
    const body = { ...editMeta(claim, { ownerReferences }), kind: "PersistentVolumeClaim", apiVersion: "v1" };
    const response = yield* send(updateRequest({ resource: claims.resource, namespace, name }, body));
    if (!isSuccess(response)) {
      return `could not update claim ${name} for delete policy ownerRefs: ${errorMessageOf(response)}`;
    }
  }
  return undefined;
}

export function claimsMatchRetentionPolicy(set: StatefulSet, pod: Named<Pod>, lister: Lister): boolean {
  return claimsOf(set, pod, lister).every((claim) =>
    isSame(ownersFor(set, pod, claim), claim.metadata.ownerReferences ?? []),
  );
}

function claimsOf(set: StatefulSet, pod: Named<Pod>, lister: Lister): readonly PersistentVolumeClaim[] {
  return claimsForOrdinal(set, ordinalOf(pod)).flatMap(({ metadata }) => {
    const found = lister.get(claims, `${metadata.namespace}/${metadata.name}`);
    return found === undefined ? [] : [found];
  });
}

function refersTo(
  reference: OwnerReference,
  owner: StatefulSet | Named<Pod>,
  { kind, apiVersion }: OwnerKind,
): boolean {
  return reference.kind === kind && reference.apiVersion === apiVersion && reference.name === owner.metadata.name;
}

/** Whether the claim's owner reference has the owner's name but another UID. */
function isStale(claim: PersistentVolumeClaim, owner: StatefulSet | Named<Pod>, kind: OwnerKind): boolean {
  const reference = claim.metadata.ownerReferences?.find((candidate) => refersTo(candidate, owner, kind));
  return reference !== undefined && reference.uid !== owner.metadata.uid;
}

function policyOf({ spec }: StatefulSet): { readonly whenDeleted: string; readonly whenScaled: string } {
  return { whenDeleted: "Retain", whenScaled: "Retain", ...spec.persistentVolumeClaimRetentionPolicy };
}

/** Whether another controller owns the claim. Always false if the policy retains all claims. */
function hasOtherController(claim: PersistentVolumeClaim, set: StatefulSet, pod: Named<Pod>): boolean {
  const { whenDeleted, whenScaled } = policyOf(set);
  if (whenDeleted === "Retain" && whenScaled === "Retain") return false;
  if (isStale(claim, set, STATEFUL_SET) || isStale(claim, pod, POD)) return true;
  return (claim.metadata.ownerReferences ?? []).some(
    (owner) => owner.controller === true && !refersTo(owner, set, STATEFUL_SET) && !refersTo(owner, pod, POD),
  );
}

function ownersFor(set: StatefulSet, pod: Named<Pod>, claim: PersistentVolumeClaim): readonly OwnerReference[] {
  const present = claim.metadata.ownerReferences ?? [];
  // Leave references to an earlier set or pod of the same name unchanged.
  if (isStale(claim, set, STATEFUL_SET) || isStale(claim, pod, POD)) return present;
  const others = present.filter((owner) => !refersTo(owner, set, STATEFUL_SET) && !refersTo(owner, pod, POD));
  if (hasOtherController(claim, set, pod)) return others;
  const { whenDeleted, whenScaled } = policyOf(set);
  if (whenScaled === "Delete" && !isInRange(set, pod)) return [...others, controllerReference(pod, POD)];
  return whenDeleted === "Delete" ? [...others, controllerReference(set, STATEFUL_SET)] : others;
}

/** Whether a claim still belongs to a pod of this name that has gone, so that it is about to be collected. */
export function hasStaleClaim(set: StatefulSet, pod: Named<Pod>, lister: Lister): boolean {
  return policyOf(set).whenScaled !== "Retain" && claimsOf(set, pod, lister).some((claim) => isStale(claim, pod, POD));
}
