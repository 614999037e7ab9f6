// After kubernetes v1.36 pkg/controller/controller_ref_manager.go.
import type { NamespacedObject, StoredObject } from "../../../api/object.ts";
import { controllerOf } from "../../../api/object.ts";
import { getRequest, patchRequest } from "../../../api-client/requests.ts";
import { type Lister, orphansOf, type Watched } from "./cache.ts";
import { type OwnerKind, controllerReference } from "./pod-control.ts";
import { isDeleting } from "./pods.ts";
import { isSuccess, objectOf, send, type Sync, recordNote, errorMessageOf } from "./sync.ts";

/** An owner, and the kind of object that it adopts and releases. */
export interface Claimant {
  readonly owner: NamespacedObject;
  readonly ownerKind: OwnerKind;
  /** The owner's collection, for checking with the API server that the owner still exists. */
  readonly ownerWatched: Watched<never> | Watched<StoredObject>;
  readonly claimed: Watched<never> | Watched<StoredObject>;
  readonly matches: (object: StoredObject) => boolean;
  readonly finalizers?: readonly string[];
}

export interface ClaimResult<Kind> {
  readonly objects: readonly Kind[];
  readonly failure: string | undefined;
}

/** Returns the objects that the owner controls, and the orphans in its namespace. */
export function ownAndOrphans<Kind extends StoredObject>(
  watched: Watched<Kind>,
  { metadata }: NamespacedObject,
  lister: Lister,
): readonly Kind[] {
  const { uid, namespace } = metadata;
  return [...lister.by(watched, "controller", uid), ...lister.by(watched, "controller", orphansOf(namespace))];
}

/**
 * Returns the objects that belong to an owner. It adopts matching orphans, and releases its objects that no longer
 * match.
 * Before the first adoption, it checks with the API server that the owner still exists and is not being deleted.
 */
export function* claim<Kind extends StoredObject>(
  claimant: Claimant,
  candidates: readonly Kind[],
): Sync<ClaimResult<Kind>> {
  const objects: Kind[] = [];
  let failure: string | undefined;
  let mayAdopt: boolean | undefined;
  for (const object of candidates) {
    const action = claimActionFor(claimant, object);
    if (action === "own") objects.push(object);
    if (action === "release") failure ??= yield* release(claimant, object);
    if (action !== "adopt") continue;
    mayAdopt ??= yield* canAdopt(claimant);
    const adopted: string | true = mayAdopt ? yield* adopt(claimant, object) : "the owner has gone or is being deleted";
    if (adopted === true) objects.push(object);
    else if (adopted !== "gone") failure ??= adopted;
  }
  return { objects, failure };
}

function claimActionFor(claimant: Claimant, object: StoredObject): "own" | "release" | "adopt" | "foreign" {
  const { owner, matches } = claimant;
  const reference = controllerOf(object);
  if (reference !== undefined) {
    if (reference.uid !== owner.metadata.uid) return "foreign";
    if (matches(object)) return "own";
    return isDeleting(owner) ? "foreign" : "release";
  }
  if (isDeleting(owner) || !matches(object) || isDeleting(object)) return "foreign";
  return owner.metadata.namespace === object.metadata.namespace ? "adopt" : "foreign";
}

function* canAdopt(claimant: Claimant): Sync<boolean> {
  const { namespace, name, uid } = claimant.owner.metadata;
  const response = yield* send(getRequest({ resource: claimant.ownerWatched.resource, namespace, name }));
  if (!isSuccess(response)) return false;
  const fresh = objectOf(response);
  return fresh.metadata.uid === uid && !isDeleting(fresh);
}

/** Returns true on success, "gone" if the object no longer exists, or an error message. */
function* adopt(claimant: Claimant, object: StoredObject): Sync<true | string> {
  const { namespace = "", name, uid } = object.metadata;
  const reference = controllerReference(claimant.owner, claimant.ownerKind);
  const metadata =
    claimant.finalizers === undefined
      ? { ownerReferences: [reference], uid }
      : { ownerReferences: [reference], uid, finalizers: claimant.finalizers };
  const target = { resource: claimant.claimed.resource, namespace, name };
  const response = yield* send(patchRequest(target, { dialect: "strategic", body: { metadata } }));
  if (response.code === 404) return "gone";
  if (!isSuccess(response)) return errorMessageOf(response);
  yield* recordNote({ reason: "ObjectAdopted", facts: { owner: reference.name, name } });
  return true;
}

function* release(claimant: Claimant, object: StoredObject): Sync<string | undefined> {
  const { namespace = "", name, uid } = object.metadata;
  const { finalizers } = claimant;
  const metadata = {
    ownerReferences: [{ $patch: "delete", uid: claimant.owner.metadata.uid }],
    uid,
    ...(finalizers === undefined ? {} : { "$deleteFromPrimitiveList/finalizers": finalizers }),
  };
  const target = { resource: claimant.claimed.resource, namespace, name };
  const response = yield* send(patchRequest(target, { dialect: "strategic", body: { metadata } }));
  // Gone, or with another uid: nothing left to release.
  if (isSuccess(response) || response.code === 404 || response.code === 422) {
    yield* recordNote({ reason: "ObjectReleased", facts: { owner: claimant.owner.metadata.name, name } });
    return undefined;
  }
  return errorMessageOf(response);
}
