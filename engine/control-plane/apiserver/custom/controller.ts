// Follows kubernetes v1.36 staging/src/k8s.io/apiextensions-apiserver/pkg/controller (status/naming_controller.go, establish, finalizer/crd_finalizer.go).
import type { KubernetesObject } from "../../../api/object.ts";
import { rfc3339 } from "../../../foundations/formats/time.ts";
import { forEach, get, size } from "../../../foundations/kernel/sorted-map.ts";
import { type CachedEvent, emptyCollection } from "../watching/cache.ts";
import { markAsDeleting } from "../writing/mark-as-deleting.ts";
import {
  setCollection,
  collectionAt,
  commit,
  type ClientExchange,
  type PendingEtcdRequest,
  timeOf,
  type ServerTurn,
} from "../state.ts";
import { deleteTransaction, replaceTransaction } from "../writing/write.ts";
import type { CrdObject, DefinitionNames } from "./definition.ts";
import { DEFINITIONS } from "./served.ts";

export const CLEANUP = "customresourcecleanup.apiextensions.k8s.io";

interface Condition {
  readonly type: string;
  readonly status: string;
  readonly reason?: string;
  readonly message?: string;
  readonly lastTransitionTime?: string;
}

interface Status {
  readonly acceptedNames?: DefinitionNames;
  readonly conditions?: readonly Condition[];
  readonly storedVersions?: readonly string[];
}

/** Reconciles a changed CRD: accepts its names, establishes it, or cleans up if it is being deleted. */
export function syncDefinition(turn: ServerTurn, event: CachedEvent): void {
  if (event.type === "DELETED") return;
  const definition = event.object as CrdObject;
  if (definition.metadata.deletionTimestamp !== undefined) return deleteCustomObjects(turn, definition);
  const status = (definition.status ?? {}) as Status;
  const established = status.conditions?.find((condition) => condition.type === "Established");
  if (established?.status === "True" && hasNames(status, definition))
    return beginCache(turn, definition, event.revision);
  const conflict = conflictOf(turn, definition);
  updateDefinition(turn, definition, { ...definition, status: statusOf(turn, definition, conflict) });
}

/** Starts the new kind's cache at this revision, so that watches from earlier ones expire. */
function beginCache(turn: ServerTurn, { spec }: CrdObject, revision: number): void {
  const prefix = `${spec.group}/${spec.names.plural}`;
  if (get(turn.state.collections, prefix) === undefined) setCollection(turn, prefix, emptyCollection(revision));
}

function hasNames(status: Status, definition: CrdObject): boolean {
  const { kind, plural } = definition.spec.names;
  return status.acceptedNames?.kind === kind && status.acceptedNames.plural === plural;
}

/** Another definition of the group with the same kind. */
function conflictOf(turn: ServerTurn, definition: CrdObject): string | undefined {
  let conflict: string | undefined;
  forEach(collectionAt(turn.state, DEFINITIONS).objects, (object) => {
    const other = object as CrdObject;
    if (other.metadata.name === definition.metadata.name || other.spec.group !== definition.spec.group) return;
    if (other.spec.names.kind === definition.spec.names.kind)
      conflict = `${JSON.stringify(definition.spec.names.kind)} is already in use`;
  });
  return conflict;
}

function statusOf(turn: ServerTurn, definition: CrdObject, conflict: string | undefined): Status {
  const before = (definition.status ?? {}) as Status;
  const time = rfc3339(timeOf(turn.moment));
  const isAccepted = conflict === undefined;
  const names: Condition = isAccepted
    ? {
        lastTransitionTime: time,
        message: "no conflicts found",
        reason: "NoConflicts",
        status: "True",
        type: "NamesAccepted",
      }
    : { lastTransitionTime: time, message: conflict, reason: "KindConflict", status: "False", type: "NamesAccepted" };
  const established: Condition = isAccepted
    ? {
        lastTransitionTime: time,
        message: "the initial names have been accepted",
        reason: "InitialNamesAccepted",
        status: "True",
        type: "Established",
      }
    : {
        lastTransitionTime: time,
        message: "not all names are accepted",
        reason: "NotAccepted",
        status: "False",
        type: "Established",
      };
  const { names: requested } = definition.spec;
  const acceptedNames = isAccepted
    ? { ...requested, listKind: requested.listKind ?? `${requested.kind}List` }
    : (before.acceptedNames ?? requested);
  const storedVersions =
    before.storedVersions ??
    definition.spec.versions.filter((version) => version.storage === true).map((version) => version.name);
  return { acceptedNames, conditions: [names, established], storedVersions };
}

/** Deletes the custom objects of a terminating CRD. */
function deleteCustomObjects(turn: ServerTurn, definition: CrdObject): void {
  if (definition.metadata.finalizers?.includes(CLEANUP) !== true) return;
  const prefix = `${definition.spec.group}/${definition.spec.names.plural}`;
  const { objects } = collectionAt(turn.state, prefix);
  forEach(objects, (object, name) => {
    if ((object.metadata.finalizers?.length ?? 0) === 0)
      return commit(turn, deleteTransaction(prefix, name, object), INTERNAL_WRITE);
    const metadata = markAsDeleting(object.metadata, turn.moment);
    if (metadata === object.metadata) return;
    commit(turn, replaceTransaction(prefix, name, { old: object, object: { ...object, metadata } }), INTERNAL_WRITE);
  });
  if (size(objects) === 0) removeCleanupFinalizer(turn, definition);
}

/** Finishes the deletion of a terminating CRD once its last object is gone. */
export function finalizeIfEmpty(turn: ServerTurn, prefix: string, event: CachedEvent): void {
  if (event.type !== "DELETED" || size(collectionAt(turn.state, prefix).objects) > 0) return;
  const [group, plural = ""] = prefix.split("/");
  const definition = get(collectionAt(turn.state, DEFINITIONS).objects, `${plural}.${group}`) as CrdObject | undefined;
  if (definition?.metadata.deletionTimestamp !== undefined) removeCleanupFinalizer(turn, definition);
}

function removeCleanupFinalizer(turn: ServerTurn, definition: CrdObject): void {
  const finalizers = (definition.metadata.finalizers ?? []).filter((name) => name !== CLEANUP);
  const name = definition.metadata.name ?? "";
  if (finalizers.length === 0) return commit(turn, deleteTransaction(DEFINITIONS, name, definition), INTERNAL_WRITE);
  updateDefinition(turn, definition, { ...definition, metadata: { ...definition.metadata, finalizers } });
}

const INTERNAL_EXCHANGE: ClientExchange = { client: "", id: 0, request: { method: "PUT", path: "" }, attempt: 0 };
/** Marks a transaction as the server's own write, which has no client to respond to. */
export const INTERNAL_WRITE: PendingEtcdRequest = {
  exchange: INTERNAL_EXCHANGE,
  user: "system:apiserver",
  verb: "update",
  answer: { kind: "none" },
};

function updateDefinition(turn: ServerTurn, old: KubernetesObject, object: KubernetesObject): void {
  updateAsServer(turn, DEFINITIONS, old, object);
}

/** Updates a cluster-scoped object as the server itself. */
export function updateAsServer(
  turn: ServerTurn,
  prefix: string,
  old: KubernetesObject,
  object: KubernetesObject,
): void {
  commit(turn, replaceTransaction(prefix, old.metadata.name ?? "", { old, object }), INTERNAL_WRITE);
}
