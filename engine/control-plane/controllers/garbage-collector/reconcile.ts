// Follows kubernetes v1.36 pkg/controller/garbagecollector/garbagecollector.go, operations.go, patch.go.
import type { StoredObject, OwnerReference } from "../../../api/object.ts";
import type { ApiResponse } from "../../../api/wire.ts";
import { builtInKinds, resourceKindOf } from "../../../api/resource-kind.ts";
import { deleteRequest, getRequest, patchRequest, type Resource, type Target } from "../../../api-client/requests.ts";
import { get, keys } from "../../../foundations/kernel/sorted-map.ts";
import type { Watched } from "../library/cache.ts";
import { type Controller, type Reaction, watch, type Watch } from "../controller.ts";
import { watchedResourceOf } from "../library/custom-watches.ts";
import { isDeleting } from "../library/pods.ts";
import {
  requeueAfter,
  DONE,
  isSuccess,
  objectOf,
  readMemory,
  recordEvent,
  relist,
  updateMemory,
  retry,
  send,
  sendAll,
  type Sync,
  recordNote,
  errorMessageOf,
} from "../library/sync.ts";
import { definitions } from "../library/watched.ts";
import {
  blockingDependents,
  dependentsOf,
  FOREGROUND_FINALIZER,
  type Graph,
  type GraphNode,
  applyGraphChange,
  type GraphUpdate,
  ORPHAN_FINALIZER,
  withoutNode,
} from "./graph.ts";

/** Deletes objects whose owners no longer exist. */
export const garbageCollector: Controller<Graph> = {
  name: "garbage-collector",
  identity: "generic-garbage-collector",
  component: "garbage-collector-controller",
  workers: 20,
  // Source: cmd/kube-controller-manager/app/core.go: two calls for each deletion.
  rateFactor: 2,
  memory: null,
  watches: monitors(),
  reactToCustom: (collection, change, { memory }) => reactionTo(applyGraphChange(memory, collection, change)),
  sync: syncItem,
};

/** Watches every collection that supports list, watch and delete, except events. */
function monitors(): readonly Watch<Graph>[] {
  const seen = new Set<string>();
  const watches: Watch<Graph>[] = [];
  for (const { group, version, plural, kind, verbs } of builtInKinds) {
    const id = `${plural}.${group}`;
    if (seen.has(id) || plural === "events" || !["delete", "list", "watch"].every((verb) => verbs.includes(verb)))
      continue;
    seen.add(id);
    const collection = { resource: { group, version, plural }, kind };
    const watched: Watched<StoredObject> = { ...collection, indexes: {} };
    watches.push(watch(watched, (change, { memory }) => reactionTo(applyGraphChange(memory, collection, change))));
  }
  return watches;
}

function reactionTo({ graph, toDelete, toOrphan, crossNamespaceReferences }: GraphUpdate): Reaction<Graph> {
  return {
    memory: graph,
    keys: [
      ...crossNamespaceReferences.map(({ uid, owner }) => `report ${uid} ${owner}`),
      ...toDelete.map((uid) => `delete ${uid}`),
      ...toOrphan.map((uid) => `orphan ${uid}`),
    ],
  };
}

function* syncItem(key: string): Sync {
  const [task, uid = "", owner = ""] = key.split(" ");
  const graph = yield* readMemory<Graph>();
  const node = get(graph, uid);
  if (node === undefined) return DONE;
  if (task === "report") return yield* reportInvalidOwnerNamespace(node, owner);
  return task === "orphan" ? yield* orphanDependents(graph, node) : yield* attemptToDelete(graph, node);
}

/** Source: graph_builder.go reportInvalidNamespaceOwnerRef. */
function* reportInvalidOwnerNamespace(node: GraphNode, ownerUid: string): Sync {
  const owner = node.owners.find((candidate) => candidate.uid === ownerUid);
  if (owner === undefined) return DONE;
  const { apiVersion, kind, namespace, name, uid } = node;
  const ownerText = `[${owner.apiVersion}/${owner.kind}, namespace: ${namespace}, name: ${owner.name}, uid: ${owner.uid}]`;
  yield* recordEvent({
    object: { apiVersion, kind, metadata: { namespace, name, uid } },
    type: "Warning",
    reason: "OwnerRefInvalidNamespace",
    message: `ownerRef ${ownerText} does not exist in namespace ${JSON.stringify(namespace)}`,
  });
  return DONE;
}

function* targetOf(node: GraphNode): Sync<Target | undefined> {
  const builtIn = resourceKindOf(node.apiVersion, node.kind);
  const custom = builtIn === undefined ? yield* customKindOf(node) : undefined;
  const kind = builtIn ?? custom;
  const resource = custom ?? node.resource ?? builtIn;
  if (resource === undefined) return undefined;
  const isNamespaced = kind?.namespaced ?? node.namespace !== "";
  return isNamespaced ? { resource, namespace: node.namespace, name: node.name } : { resource, name: node.name };
}

/** An observed object is read in the version that is watched now, and an owner in the version of the reference. */
function* customKindOf(node: GraphNode): Sync<(Resource & { readonly namespaced: boolean }) | undefined> {
  const [group, version] = node.apiVersion.split("/");
  const found = (yield* relist())
    .list(definitions)
    .find(({ spec }) => spec.group === group && spec.names.kind === node.kind);
  const watched = found && watchedResourceOf(found);
  if (found === undefined || watched === undefined) return undefined;
  const resource = { ...watched, namespaced: found.spec.scope === "Namespaced" };
  if (node.resource !== undefined) return resource;
  const served = found.spec.versions.find(({ name, served }) => served && name === version);
  return served && { ...resource, version: served.name };
}

/**
 * True if a cluster-scoped object references a namespaced owner. The owner cannot be looked up, so nothing is deleted.
 */
function lacksNamespace(target: Target): boolean {
  return target.namespace === "";
}

function* attemptToDelete(graph: Graph, node: GraphNode): Sync {
  if (node.isBeingDeleted && !node.isDeletingDependents) return DONE;
  const target = yield* targetOf(node);
  if (target === undefined) return retry(`no matches for kind "${node.kind}" in version "${node.apiVersion}"`);
  if (lacksNamespace(target)) return DONE;
  const response = yield* send(getRequest(target));
  if (response.code !== 404 && !isSuccess(response)) return retry(errorMessageOf(response));
  const latest = isSuccess(response) ? objectOf(response) : undefined;
  if (latest === undefined || latest.metadata.uid !== node.uid) return yield* forgetVirtual(node);
  return node.isDeletingDependents
    ? yield* finishForeground(graph, node, target)
    : yield* deleteIfUnowned(graph, node, { target, latest });
}

/** Deletes an object that has no owner left. The propagation policy depends on whether an owner is waiting for it. */
function* deleteIfUnowned(
  graph: Graph,
  node: GraphNode,
  { target, latest }: { readonly target: Target; readonly latest: StoredObject },
): Sync {
  const owners = latest.metadata.ownerReferences ?? [];
  if (owners.length === 0) return DONE;
  const classified = yield* classifyOwners(node, owners);
  if (classified === undefined) return DONE;
  if (typeof classified === "string") return retry(classified);
  if (classified.solid.length > 0)
    return yield* removeOwnerReferences(node, target, [...classified.dangling, ...classified.waiting]);
  const dependents = dependentsOf(graph, node);
  if (classified.waiting.length > 0 && dependents.length > 0) {
    if (dependents.some((dependent) => dependent.isDeletingDependents)) yield* unblockOwners(node, target);
    return yield* deleteObject(node, target, { latest, policy: "Foreground" });
  }
  return yield* deleteObject(node, target, { latest, policy: policyOf(latest) });
}

/** Removes the node of an object that does not exist, and queues its dependents. */
function* forgetVirtual(node: GraphNode): Sync {
  yield* updateMemory<Graph>((graph) => withoutNode(graph, node.uid).graph);
  for (const uid of keys(node.dependents)) yield* requeueAfter(`delete ${uid}`, 0);
  return DONE;
}

interface ClassifiedOwners {
  readonly solid: readonly string[];
  readonly dangling: readonly string[];
  readonly waiting: readonly string[];
}

/**
 * Classifies owners as existing (solid), missing (dangling) or in foreground deletion (waiting). Returns a message on
 * error, and undefined if an owner cannot be looked up.
 */
function* classifyOwners(
  node: GraphNode,
  owners: readonly OwnerReference[],
): Sync<ClassifiedOwners | string | undefined> {
  const solid: string[] = [];
  const dangling: string[] = [];
  const waiting: string[] = [];
  for (const owner of owners) {
    const target = yield* targetOf({ ...node, ...owner, resource: undefined });
    // The owner's definition may have been deleted with it.
    if (target === undefined && node.deletedOwners?.includes(owner.uid) === true) {
      dangling.push(owner.uid);
      continue;
    }
    if (target === undefined) return `no matches for kind "${owner.kind}" in version "${owner.apiVersion}"`;
    if (lacksNamespace(target)) return undefined;
    const response = yield* send(getRequest(target));
    if (response.code !== 404 && !isSuccess(response)) return errorMessageOf(response);
    const found = isSuccess(response) ? objectOf(response) : undefined;
    if (found === undefined || found.metadata.uid !== owner.uid) dangling.push(owner.uid);
    else if (isDeleting(found) && hasFinalizer(found, FOREGROUND_FINALIZER)) waiting.push(owner.uid);
    else solid.push(owner.uid);
  }
  return { solid, dangling, waiting };
}

function hasFinalizer(object: StoredObject, finalizer: string): boolean {
  return (object.metadata.finalizers ?? []).includes(finalizer);
}

function policyOf(object: StoredObject): "Orphan" | "Foreground" | "Background" {
  if (hasFinalizer(object, ORPHAN_FINALIZER)) return "Orphan";
  return hasFinalizer(object, FOREGROUND_FINALIZER) ? "Foreground" : "Background";
}

/** Removes stale owner references from an object that still has another owner. */
function* removeOwnerReferences(node: GraphNode, target: Target, ownerUids: readonly string[]): Sync {
  if (ownerUids.length === 0) return DONE;
  const patched = yield* send(removeOwnersRequest(node, target, ownerUids));
  const response = yield* retryAsMerge(patched, target, (owners) =>
    owners.filter(({ uid }) => !ownerUids.includes(uid)),
  );
  return isSuccess(response) || response.code === 404 ? DONE : retry(errorMessageOf(response));
}

function removeOwnersRequest(
  node: GraphNode,
  target: Target,
  owners: readonly string[],
): ReturnType<typeof patchRequest> {
  const ownerReferences = owners.map((uid) => ({ $patch: "delete", uid }));
  return patchRequest(target, { dialect: "strategic", body: { metadata: { ownerReferences, uid: node.uid } } });
}

/** Clears blockOwnerDeletion to break a possible cycle of owners that wait for each other. */
function* unblockOwners(node: GraphNode, target: Target): Sync<void> {
  const unblock: OwnerEdit = (owners) => owners.map((owner) => ({ ...owner, blockOwnerDeletion: false }));
  const body = { metadata: { ownerReferences: unblock(node.owners), uid: node.uid } };
  yield* retryAsMerge(yield* send(patchRequest(target, { dialect: "strategic", body })), target, unblock);
}

type OwnerEdit = (owners: readonly OwnerReference[]) => readonly OwnerReference[];

/** A custom resource refuses a strategic merge patch, and gets its whole list of owners instead. Source: patch.go. */
function* retryAsMerge(response: ApiResponse, target: Target, edit: OwnerEdit): Sync<ApiResponse> {
  if (response.code !== 415) return response;
  const found = yield* send(getRequest(target));
  if (!isSuccess(found)) return found;
  const { resourceVersion, ownerReferences = [] } = objectOf(found).metadata;
  const owners = edit(ownerReferences);
  const body = { metadata: { resourceVersion, ownerReferences: owners.length === 0 ? null : owners } };
  return yield* send(patchRequest(target, { dialect: "merge", body }));
}

function* deleteObject(
  node: GraphNode,
  target: Target,
  options: { readonly latest: StoredObject; readonly policy: "Orphan" | "Foreground" | "Background" },
): Sync {
  const { latest, policy } = options;
  const { kind, namespace, name, uid } = node;
  const object = { kind, namespace, name, uid };
  yield* recordNote({
    reason: "OwnerGone",
    object,
    facts: { owners: node.owners.map((owner) => owner.name).join(", ") },
  });
  const { resourceVersion } = latest.metadata;
  const preconditions = resourceVersion === undefined ? { uid } : { uid, resourceVersion };
  const response = yield* send(deleteRequest(target, { preconditions, propagationPolicy: policy }));
  return isSuccess(response) || response.code === 404 ? DONE : retry(errorMessageOf(response));
}

/** Completes a foreground deletion by removing the finalizer once no blocking dependent is left. */
function* finishForeground(graph: Graph, node: GraphNode, target: Target): Sync {
  const blocking = blockingDependents(graph, node);
  if (blocking.length === 0) return yield* removeFinalizer(node, target, FOREGROUND_FINALIZER);
  for (const dependent of blocking) {
    if (!dependent.isDeletingDependents) yield* requeueAfter(`delete ${dependent.uid}`, 0);
  }
  return DONE;
}

/** Removes the owner's reference from every dependent, then removes the orphan finalizer. */
function* orphanDependents(graph: Graph, node: GraphNode): Sync {
  const target = yield* targetOf(node);
  if (target === undefined) return DONE;
  const targets: Target[] = [];
  const requests: ReturnType<typeof removeOwnersRequest>[] = [];
  for (const dependent of dependentsOf(graph, node)) {
    const dependentTarget = yield* targetOf(dependent);
    if (dependentTarget === undefined) continue;
    targets.push(dependentTarget);
    requests.push(removeOwnersRequest(dependent, dependentTarget, [node.uid]));
  }
  const release: OwnerEdit = (owners) => owners.filter(({ uid }) => uid !== node.uid);
  for (const [index, patched] of (yield* sendAll(requests)).entries()) {
    const response = yield* retryAsMerge(patched, targets[index] ?? target, release);
    if (!isSuccess(response) && response.code !== 404 && response.code !== 422) return retry(errorMessageOf(response));
  }
  yield* recordNote({
    reason: "DependentsOrphaned",
    object: { kind: node.kind, name: node.name },
    facts: { count: requests.length },
  });
  return yield* removeFinalizer(node, target, ORPHAN_FINALIZER);
}

/** Source: operations.go removeFinalizer: retry.DefaultBackoff tries five times. */
const FINALIZER_TRIES = 5;

function* removeFinalizer(node: GraphNode, target: Target, finalizer: string): Sync {
  for (let attempt = 0; attempt < FINALIZER_TRIES; attempt++) {
    const found = yield* send(getRequest(target));
    if (found.code === 404) return DONE;
    if (!isSuccess(found)) return retry(errorMessageOf(found));
    const { metadata } = objectOf(found);
    if (!(metadata.finalizers ?? []).includes(finalizer)) return DONE;
    const remaining = (metadata.finalizers ?? []).filter((other) => other !== finalizer);
    const body = {
      metadata: { resourceVersion: metadata.resourceVersion, finalizers: remaining.length === 0 ? null : remaining },
    };
    const response = yield* send(patchRequest(target, { dialect: "merge", body }));
    if (isSuccess(response) || response.code === 404) return DONE;
    if (response.code !== 409) return retry(errorMessageOf(response));
  }
  return retry(`the finalizer ${finalizer} of ${node.name} could not be removed`);
}
