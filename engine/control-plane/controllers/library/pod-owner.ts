// After the pod event handlers of kubernetes v1.36 pkg/controller/replicaset/replica_set.go, which job and replication share.
import type { Pod } from "../../../api/generated/stored.ts";
import { controllerOf, type StoredObject, keyOf } from "../../../api/object.ts";
import type { Change } from "../../../api-client/informer.ts";
import type { Lister } from "./cache.ts";
import type { Reaction, QueueEntry } from "../controller.ts";
import { isSame } from "./edit.ts";
import type { Expectations } from "./expectations.ts";
import { isDeleting, isReady } from "./pods.ts";
import type { ControllerContext } from "./sync.ts";

/** The operations that the Pod event handler needs from a controller. */
export interface PodOwners<Owner extends StoredObject> {
  /** Returns the Pod's owner, if it exists and is of this controller's kind. */
  readonly owner: (pod: Pod, lister: Lister) => Owner | undefined;
  /** Returns the objects that could adopt an orphaned Pod. */
  readonly potentialOwners: (pod: Pod, lister: Lister) => readonly Owner[];
  readonly minReadySeconds: (owner: Owner) => number;
  readonly sawCreation: (expectations: Expectations, key: string) => Expectations;
  readonly sawDeletion: (expectations: Expectations, key: string, uid: string) => Expectations;
}

/** Handles a Pod change: enqueues the affected owners and updates their expectations. */
export function ownerReaction<Owner extends StoredObject>(
  change: Change<Pod>,
  situation: ControllerContext<Expectations>,
  owners: PodOwners<Owner>,
): Reaction<Expectations> {
  const { before, after } = change;
  if (after === undefined) return before === undefined ? { keys: [] } : onPodDeleted(before, situation, owners);
  if (before === undefined)
    return isDeleting(after) ? onPodDeleted(after, situation, owners) : onPodAdded(after, situation, owners);
  if (isDeleting(after)) return onPodDeleted(after, situation, owners);
  return onPodUpdated(before, after, { situation, owners });
}

function onPodAdded<Owner extends StoredObject>(
  pod: Pod,
  { lister, memory }: ControllerContext<Expectations>,
  owners: PodOwners<Owner>,
): Reaction<Expectations> {
  if (controllerOf(pod) === undefined) return { keys: owners.potentialOwners(pod, lister).map(keyOf) };
  const owner = owners.owner(pod, lister);
  if (owner === undefined) return { keys: [] };
  const key = keyOf(owner);
  return { keys: [key], memory: owners.sawCreation(memory, key) };
}

function onPodDeleted<Owner extends StoredObject>(
  pod: Pod,
  { lister, memory }: ControllerContext<Expectations>,
  owners: PodOwners<Owner>,
): Reaction<Expectations> {
  const owner = owners.owner(pod, lister);
  if (owner === undefined) return { keys: [] };
  const key = keyOf(owner);
  return { keys: [key], memory: owners.sawDeletion(memory, key, pod.metadata.uid) };
}

function onPodUpdated<Owner extends StoredObject>(
  before: Pod,
  after: Pod,
  context: { readonly situation: ControllerContext<Expectations>; readonly owners: PodOwners<Owner> },
): Reaction<Expectations> {
  const { owners } = context;
  const { lister } = context.situation;
  const previous = controllerOf(before);
  const current = controllerOf(after);
  const hasOwnerChanged = !isSame(previous, current);
  const keys: QueueEntry[] = [];
  if (hasOwnerChanged && previous !== undefined) {
    const previousOwner = owners.owner(before, lister);
    if (previousOwner !== undefined) keys.push(keyOf(previousOwner));
  }
  if (current === undefined) {
    if (hasOwnerChanged || !isSame(before.metadata.labels, after.metadata.labels)) {
      keys.push(...owners.potentialOwners(after, lister).map(keyOf));
    }
    return { keys };
  }
  const owner = owners.owner(after, lister);
  if (owner === undefined) return { keys };
  keys.push(keyOf(owner));
  const minReadySeconds = owners.minReadySeconds(owner);
  if (minReadySeconds > 0 && !isReady(before) && isReady(after)) {
    // One second more, because an object's times have whole seconds only.
    keys.push({ key: keyOf(owner), afterMillis: (minReadySeconds + 1) * 1000 });
  }
  return { keys };
}
