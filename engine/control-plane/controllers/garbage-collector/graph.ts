// After kubernetes v1.36 pkg/controller/garbagecollector graph.go, graph_builder.go.
import type { StoredObject, OwnerReference } from "../../../api/object.ts";
import type { Change } from "../../../api-client/informer.ts";
import type { Resource } from "../../../api-client/requests.ts";
import { get, keys, remove, set, type SortedMap } from "../../../foundations/kernel/sorted-map.ts";
import { isSame } from "../library/edit.ts";
import { isDeleting } from "../library/pods.ts";

/** The ownership graph, by uid. The watches of all collections keep it up to date. */
export type Graph = SortedMap<string, GraphNode>;

export interface GraphNode {
  readonly uid: string;
  readonly resource: Resource | undefined;
  readonly apiVersion: string;
  readonly kind: string;
  readonly namespace: string;
  readonly name: string;
  readonly owners: readonly OwnerReference[];
  /** The owners whose deletion was observed. Upstream: absentOwnerCache. */
  readonly deletedOwners?: readonly string[];
  readonly dependents: SortedMap<string, true>;
  readonly isBeingDeleted: boolean;
  /** Whether the object is in foreground deletion, waiting for its dependents to be deleted. */
  readonly isDeletingDependents: boolean;
  /** Whether the object is known only from owner references and has not been observed. */
  readonly isVirtual: boolean;
}

export const FOREGROUND_FINALIZER = "foregroundDeletion";
export const ORPHAN_FINALIZER = "orphan";

/** The graph after a change, and the uids to consider for deletion or for orphaning their dependents. */
export interface GraphUpdate {
  readonly graph: Graph;
  readonly toDelete: readonly string[];
  readonly toOrphan: readonly string[];
  /** Dependents that name an owner of another namespace. */
  readonly crossNamespaceReferences: readonly CrossNamespaceReference[];
}

export interface CrossNamespaceReference {
  readonly uid: string;
  readonly owner: string;
}

export interface Collection {
  readonly resource: Resource;
  readonly kind: string;
}

/** A mutable GraphUpdate, used while one change is applied. */
interface Draft {
  graph: Graph;
  readonly toDelete: string[];
  readonly toOrphan: string[];
  readonly crossNamespaceReferences: CrossNamespaceReference[];
}

export function applyGraphChange(
  graph: Graph,
  collection: Collection,
  { before, after }: Change<StoredObject>,
): GraphUpdate {
  const draft: Draft = { graph, toDelete: [], toOrphan: [], crossNamespaceReferences: [] };
  if (after === undefined) {
    if (before !== undefined) removeNode(draft, before.metadata.uid);
    return draft;
  }
  // The name now belongs to a new object, so the old one was deleted.
  if (before !== undefined && before.metadata.uid !== after.metadata.uid) removeNode(draft, before.metadata.uid);
  upsertNode(draft, collection, after);
  processDeletionStart(draft, before, after);
  return draft;
}

function upsertNode(draft: Draft, { resource, kind }: Collection, object: StoredObject): void {
  const { uid, namespace = "", name, ownerReferences: owners = [] } = object.metadata;
  const previous = get(draft.graph, uid);
  if (previous !== undefined && !previous.isVirtual) {
    if (isDeleting(object) && !previous.isBeingDeleted) updateNode(draft, uid, { isBeingDeleted: true });
    if (previous.owners !== owners && !isSame(previous.owners, owners)) changeOwners(draft, previous, owners);
    return;
  }
  const apiVersion = resource.group === "" ? resource.version : `${resource.group}/${resource.version}`;
  const node: GraphNode = {
    uid,
    resource,
    apiVersion,
    kind,
    namespace,
    name,
    owners,
    dependents: previous?.dependents ?? null,
    isBeingDeleted: isDeleting(object),
    isDeletingDependents: false,
    isVirtual: false,
  };
  draft.graph = set(draft.graph, uid, node);
  for (const owner of owners) addDependent(draft, owner, node);
}

function updateNode(draft: Draft, uid: string, fields: Partial<GraphNode>): void {
  const node = get(draft.graph, uid);
  if (node !== undefined) draft.graph = set(draft.graph, uid, { ...node, ...fields });
}

/**
 * Adds a dependent to its owner. An unobserved owner gets a virtual node, which is queued so that the collector checks
 * whether it exists.
 */
function addDependent(draft: Draft, owner: OwnerReference, dependent: GraphNode): void {
  const found = get(draft.graph, owner.uid);
  if (found !== undefined) {
    updateNode(draft, owner.uid, { dependents: set(found.dependents, dependent.uid, true) });
    checkOwnerReference(draft, owner, { found, dependent });
    return;
  }
  const { uid, apiVersion, kind, name } = owner;
  draft.graph = set(draft.graph, uid, {
    uid,
    resource: undefined,
    apiVersion,
    kind,
    namespace: dependent.namespace,
    name,
    owners: [],
    dependents: set(null, dependent.uid, true),
    isBeingDeleted: false,
    isDeletingDependents: false,
    isVirtual: true,
  });
  draft.toDelete.push(uid);
}

/**
 * Queues the dependent if its owner reference does not match the owner's node. The collector deletes it if no such
 * owner exists. A cluster-scoped owner may be referenced from any namespace. Source: graph_builder.go
 * addDependentToOwners.
 */
function checkOwnerReference(
  draft: Draft,
  owner: OwnerReference,
  { found, dependent }: { readonly found: GraphNode; readonly dependent: GraphNode },
): void {
  const isOtherNamespace = found.namespace !== "" && found.namespace !== dependent.namespace;
  const isMismatch = found.apiVersion !== owner.apiVersion || found.kind !== owner.kind || found.name !== owner.name;
  if (isOtherNamespace && !found.isVirtual)
    draft.crossNamespaceReferences.push({ uid: dependent.uid, owner: owner.uid });
  if ((isOtherNamespace || isMismatch) && !draft.toDelete.includes(dependent.uid)) draft.toDelete.push(dependent.uid);
}

function changeOwners(draft: Draft, node: GraphNode, owners: readonly OwnerReference[]): void {
  updateNode(draft, node.uid, { owners });
  const ownersByUid = new Map(owners.map((owner) => [owner.uid, owner]));
  for (const old of node.owners) {
    const current = ownersByUid.get(old.uid);
    const wasBlocking = old.blockOwnerDeletion === true;
    if (wasBlocking && current?.blockOwnerDeletion !== true) draft.toDelete.push(old.uid);
    if (current === undefined) removeDependent(draft, old.uid, node.uid);
  }
  const previous = new Set(node.owners.map(({ uid }) => uid));
  for (const owner of owners) if (!previous.has(owner.uid)) addDependent(draft, owner, node);
}

function removeDependent(draft: Draft, owner: string, dependent: string): void {
  const found = get(draft.graph, owner);
  if (found !== undefined) updateNode(draft, owner, { dependents: remove(found.dependents, dependent) });
}

/**
 * Removes a node. Queues its dependents, which may have lost their last owner, and the owners that were waiting for it.
 */
function removeNode(draft: Draft, uid: string): void {
  const node = get(draft.graph, uid);
  if (node === undefined) return;
  draft.graph = remove(draft.graph, uid);
  draft.toDelete.push(...keys(node.dependents));
  for (const dependent of dependentsOf(draft.graph, node))
    updateNode(draft, dependent.uid, { deletedOwners: [...(dependent.deletedOwners ?? []), uid] });
  for (const { uid: owner } of node.owners) {
    removeDependent(draft, owner, uid);
    if (get(draft.graph, owner)?.isDeletingDependents === true) draft.toDelete.push(owner);
  }
}

/** The graph without a node that turned out not to exist. */
export function withoutNode(graph: Graph, uid: string): GraphUpdate {
  const draft: Draft = { graph, toDelete: [], toOrphan: [], crossNamespaceReferences: [] };
  removeNode(draft, uid);
  return draft;
}

function processDeletionStart(draft: Draft, before: StoredObject | undefined, after: StoredObject): void {
  const uid = after.metadata.uid;
  if (startsDeletionWith(before, after, ORPHAN_FINALIZER)) {
    draft.toOrphan.push(uid);
    return;
  }
  if (!startsDeletionWith(before, after, FOREGROUND_FINALIZER)) return;
  updateNode(draft, uid, { isDeletingDependents: true });
  draft.toDelete.push(...keys(get(draft.graph, uid)?.dependents ?? null), uid);
}

/** Whether the object has just entered deletion with this finalizer. */
function startsDeletionWith(before: StoredObject | undefined, after: StoredObject, finalizer: string): boolean {
  if (!isDeleting(after) || !(after.metadata.finalizers ?? []).includes(finalizer)) return false;
  return before === undefined || !isDeleting(before) || !(before.metadata.finalizers ?? []).includes(finalizer);
}

/** The dependents that the deletion of their owner must wait for. */
export function blockingDependents(graph: Graph, node: GraphNode): readonly GraphNode[] {
  return dependentsOf(graph, node).filter((dependent) =>
    dependent.owners.some((owner) => owner.uid === node.uid && owner.blockOwnerDeletion === true),
  );
}

export function dependentsOf(graph: Graph, node: GraphNode): readonly GraphNode[] {
  return keys(node.dependents).flatMap((uid) => get(graph, uid) ?? []);
}
