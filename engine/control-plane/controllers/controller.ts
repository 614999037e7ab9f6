// After client-go util/workqueue and the worker loops of kubernetes v1.36 pkg/controller/*.
import type { StoredObject } from "../../api/object.ts";
import type { Change } from "../../api-client/informer.ts";
import type { BackOff } from "../../api-client/work-queue.ts";
import type { Millis } from "../../foundations/kernel/process.ts";
import type { Watched } from "./library/cache.ts";
import type { ControllerContext, Sync } from "./library/sync.ts";

/**
 * Defines a controller: what it watches, which keys each change enqueues, and how it syncs a key.
 * `sync` sees the caches as they were when it began, so it may read stale data, as real controllers do. It is called
 * for one key at a time. A restart resets `memory` to the value given here, so it must be possible to rebuild from the
 * API.
 */
export interface Controller<Memory> {
  /** The name of its directory, such as `replica-set`. Its address is `control-plane/NAME-controller`. */
  readonly name: string;
  /** Its service account in kube-system; also the component of its Events, unless that is given. */
  readonly identity: string;
  readonly component?: string;
  /** How many keys it works on at once. */
  readonly workers: number;
  /** How often a key is tried again; without a limit when absent. */
  readonly retriesMax?: number;
  /** Overrides the default retry delay of a failed key. */
  readonly backOff?: BackOff;
  /** How many times the usual request rate it may use; 1 when absent. */
  readonly rateFactor?: number;
  readonly memory: Memory;
  /** Whether a key waits until the controller's own writes for it are visible to it (KEP 5647). */
  readonly waitsForOwnWrites?: boolean;
  readonly watches: readonly Watch<Memory>[];
  /** Watches every custom resource too, from when its definition is established. `watches` must have the definitions. */
  reactToCustom?(
    collection: Pick<Watched<StoredObject>, "resource" | "kind">,
    change: Change<StoredObject>,
    situation: ControllerContext<Memory>,
  ): Reaction<Memory>;
  /** Keys that are enqueued periodically. */
  readonly ticks?: readonly Tick[];
  sync(key: string, situation: ControllerContext<Memory>): Sync;
}

/** A key that is put into the queue at start and then every `everyMillis`. */
export interface Tick {
  readonly key: string;
  readonly everyMillis: Millis;
  /** The first time; at once when absent. */
  readonly firstMillis?: Millis;
}

/** A watched collection and its event handler. A collection that is only read has no handler. */
export interface Watch<Memory> {
  readonly watched: Watched<StoredObject>;
  react?(change: Change<StoredObject>, situation: ControllerContext<Memory>): Reaction<Memory>;
}

/** The result of an event handler: the keys to enqueue, and the new memory if it changed. */
export interface Reaction<Memory> {
  readonly keys: readonly QueueEntry[];
  readonly memory?: Memory;
}

/** A key to enqueue, immediately or after a delay. */
export type QueueEntry = string | { readonly key: string; readonly afterMillis: Millis };

export const NO_REACTION: Reaction<never> = { keys: [] };

/** Watches a collection with a typed event handler. The cast to the collection's kind is unchecked. */
export function watch<Kind extends StoredObject, Memory>(
  watched: Watched<Kind>,
  react: (change: Change<Kind>, situation: ControllerContext<Memory>) => Reaction<Memory>,
): Watch<Memory> {
  return {
    watched: watched as unknown as Watched<StoredObject>,
    react: (change, situation) => react(change as Change<Kind>, situation),
  };
}

/** Watches a collection only to read it. */
export function listen<Kind extends StoredObject, Memory>(watched: Watched<Kind>): Watch<Memory> {
  return { watched: watched as unknown as Watched<StoredObject> };
}

/** An event handler that enqueues the changed object's key. */
export function ownKey<Kind extends StoredObject>(change: Change<Kind>): Reaction<never> {
  return { keys: [change.key] };
}

/** The settings of a controller's process. */
export interface ControllerSettings {
  /** The address of the API server. */
  readonly server?: string;
  /** The address of the leader election process. Without one, the controller is always active. */
  readonly elector?: string;
  readonly qps?: number;
  readonly burst?: number;
  readonly [option: string]: unknown;
}
