// After kubernetes v1.36 staging/src/k8s.io/apiserver/pkg/storage/cacher (cacher.go, watch_cache.go); not modelled: one cache per version, flow control of slow watchers.
import type { KubernetesObject, StoredObject } from "../../../api/object.ts";
import { remove, set, type SortedMap } from "../../../foundations/kernel/sorted-map.ts";
import type { Watcher } from "./watcher.ts";

/** One collection as the API server knows it from etcd's watch. */
export interface Collection {
  /** By `namespace/name`, or by name; each with the resourceVersion of its last change. */
  readonly objects: SortedMap<string, StoredObject>;
  /** The last changes, newest last, in chunks so that adding one copies little. */
  readonly recent: readonly CachedEvent[];
  readonly older: readonly (readonly CachedEvent[])[];
  /** The history holds every event after this revision. */
  readonly floor: number;
  readonly watchers: readonly Watcher[];
  /** Watchers that want the objects of one node: kubelets. */
  readonly byNode: SortedMap<string, readonly Watcher[]>;
}

/** A change as the cache keeps it. A deletion's `object` carries the revision of the deletion. */
export interface CachedEvent {
  readonly revision: number;
  readonly type: "ADDED" | "MODIFIED" | "DELETED";
  readonly object: StoredObject;
  readonly previous: StoredObject | undefined;
}

const EVENTS_PER_CHUNK = 64;

/**
 * The most chunks of history to keep. This limit is the model's: the window of watch_cache.go starts at 100 events and
 * grows on demand.
 */
const CHUNKS_MAX = 64;

export function emptyCollection(floor: number): Collection {
  return { objects: null, recent: [], older: [], floor, watchers: [], byNode: null };
}

/** The collection after a change. */
export function withEvent(collection: Collection, key: string, event: CachedEvent): Collection {
  const { objects } = collection;
  const updated = event.type === "DELETED" ? remove(objects, key) : set(objects, key, event.object);
  const recent = [...collection.recent, event];
  const { watchers, byNode, older, floor } = collection;
  if (recent.length < EVENTS_PER_CHUNK) return { objects: updated, recent, older, floor, watchers, byNode };
  const chunks = [...older, recent];
  if (chunks.length <= CHUNKS_MAX) return { objects: updated, recent: [], older: chunks, floor, watchers, byNode };
  const newFloor = chunks[0]?.at(-1)?.revision ?? floor;
  return { objects: updated, recent: [], older: chunks.slice(1), floor: newFloor, watchers, byNode };
}

/** The changes after a revision, oldest first; undefined when the window no longer reaches so far back. */
export function eventsAfter(collection: Collection, revision: number): readonly CachedEvent[] | undefined {
  if (revision < collection.floor) return undefined;
  const found: CachedEvent[] = [];
  for (const chunk of [...collection.older, collection.recent]) {
    if ((chunk.at(-1)?.revision ?? 0) <= revision) continue;
    for (const event of chunk) if (event.revision > revision) found.push(event);
  }
  return found;
}

/** Whether an etcd entry holds an API object. The server ignores other values under its keys. */
export function holdsApiObject(entry: { readonly value: unknown }): boolean {
  return typeof entry.value === "object" && entry.value !== null && "metadata" in entry.value;
}

/** Stamps an object with its etcd revision. */
export function withResourceVersion<Kind extends KubernetesObject>(object: Kind, revision: number): Kind {
  return { ...object, metadata: { ...object.metadata, resourceVersion: String(revision) } };
}
