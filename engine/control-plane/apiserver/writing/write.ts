// Builds the etcd transactions that create, replace and delete API objects.
import type { KubernetesObject } from "../../../api/object.ts";
import { rfc3339 } from "../../../foundations/formats/time.ts";
import type { Transaction } from "../../etcd/messages.ts";
import { drawName, drawUuid, stream } from "../../../foundations/kernel/prng.ts";
import { withoutEmpties } from "../registry/decoding/without-empties.ts";
import type { Context } from "../registry/strategy.ts";
import { type ServedResource, storageKey } from "../served.ts";
import { type ServerCall, timeOf, type ServerTurn } from "../state.ts";

/** Drops the resourceVersion, because it is derived from etcd's revision. */
export function storedForm(object: KubernetesObject): KubernetesObject {
  if (object.metadata.resourceVersion === undefined) return object;
  const { resourceVersion: _, ...metadata } = object.metadata;
  return { ...object, metadata };
}

/** Creates an object if its key does not exist. */
export function createTransaction(prefix: string, name: string, object: KubernetesObject): Transaction {
  const key = storageKey(prefix, name);
  return {
    compare: [{ key, target: "modRevision", equals: 0 }],
    success: [{ kind: "put", key, value: storedForm(object) }],
    failure: [],
  };
}

/** Replaces an object, if it is still the one that was read. */
export function replaceTransaction(
  prefix: string,
  name: string,
  update: { readonly old: KubernetesObject; readonly object: KubernetesObject },
): Transaction {
  const key = storageKey(prefix, name);
  return {
    compare: [{ key, target: "modRevision", equals: Number(update.old.metadata.resourceVersion) }],
    success: [{ kind: "put", key, value: storedForm(update.object) }],
    failure: [],
  };
}

/** Deletes an object if it has not changed since it was read. */
export function deleteTransaction(prefix: string, name: string, old: KubernetesObject): Transaction {
  const key = storageKey(prefix, name);
  return {
    compare: [{ key, target: "modRevision", equals: Number(old.metadata.resourceVersion) }],
    success: [{ kind: "delete", key }],
    failure: [],
  };
}

/**
 * Objects of add-ons that some stored clusters began without. Those are replayed from boot, so these must not advance the random stream:
 * that would change the generated names that stored commands use.
 */
const ADDED_AT_BOOT: ReadonlySet<string> = new Set(
  ["backendtlspolicies", "grpcroutes", "listenersets", "referencegrants", "tlsroutes"].map(
    (plural) => `${plural}.gateway.networking.k8s.io`,
  ),
);

/** Builds the context for a strategy. For a new object, also generates its UID and name suffix. */
export function contextOf(turn: ServerTurn, call: ServerCall, created?: KubernetesObject): Context {
  const now = timeOf(turn.moment);
  const { namespace } = call.info;
  const common = { user: call.user, ...(namespace === "" ? {} : { namespace }), time: rfc3339(now), now };
  if (created === undefined) return { ...common, uid: "", suffix: "" };
  const { name = "" } = created.metadata;
  if (ADDED_AT_BOOT.has(name))
    return { ...common, uid: drawUuid(stream(turn.state.prng.key, `${name} ${now}`)).value, suffix: "" };
  const uid = drawUuid(turn.state.prng);
  const suffix = drawName(uid.prng, 5);
  turn.state = { ...turn.state, prng: suffix.prng };
  return { ...common, uid: uid.value, suffix: suffix.value };
}

/** Converts an object to its storage version, without the empty values that storage loses. */
export function asStored(object: KubernetesObject, served: ServedResource): KubernetesObject {
  const { stored } = served.strategy;
  const compact = served.schema === undefined ? object : (withoutEmpties(object, served.schema) as KubernetesObject);
  return stored === undefined ? compact : stored.toStored(compact);
}
