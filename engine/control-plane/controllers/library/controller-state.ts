import type { StoredObject } from "../../../api/object.ts";
import type { ApiResponse } from "../../../api/wire.ts";
import type { EventRecorder } from "../../../api-client/event-recorder.ts";
import type { FlowControl } from "../../../api-client/flow-control.ts";
import type { Informer } from "../../../api-client/informer.ts";
import type { Caller } from "../../../api-client/requests.ts";
import type { WorkQueue } from "../../../api-client/work-queue.ts";
import type { Effect, Millis } from "../../../foundations/kernel/process.ts";
import type { SortedMap } from "../../../foundations/kernel/sorted-map.ts";
import type { CacheSnapshot } from "./cache.ts";
import type { Controller, ControllerSettings } from "../controller.ts";
import type { SyncReply } from "./sync.ts";

/** The state of a controller's process. */
export interface ControllerState<Memory> {
  /** Values that are fixed when the process starts. */
  readonly birth: { readonly epochMillis: number; readonly settings: ControllerSettings; readonly caller: Caller };
  readonly informers: readonly Informer<StoredObject>[];
  /** The watches for `reactToCustom`. Syncs do not wait for them. */
  readonly customWatches?: readonly CustomWatch[];
  readonly queue: WorkQueue;
  /** The syncs in progress, by key. */
  readonly conversations: SortedMap<string, RunningSync<Memory>>;
  /** The requests in flight, by ID. */
  readonly exchanges: SortedMap<number, ControllerRequest>;
  readonly nextId: number;
  readonly memory: Memory;
  readonly recorder: EventRecorder;
  readonly flow: FlowControl;
  /** For each key, the resourceVersions that the controller wrote and that its informers have not delivered yet. */
  readonly written: SortedMap<string, WrittenVersions>;
  /** When the next delayed key is due. */
  readonly wakeAt: Millis | undefined;
  readonly isWatching: boolean;
  /** False while another controller manager holds the Lease. The controller then only watches. */
  readonly isLeading: boolean;
}

export interface CustomWatch {
  readonly kind: string;
  readonly informer: Informer<StoredObject>;
}

/** A sync that is waiting, stored as plain data: its inputs, and the results of its steps so far. */
export interface RunningSync<Memory> {
  /** The caches as they were when the sync began. */
  readonly known: CacheSnapshot;
  readonly memory: Memory;
  readonly began: Millis;
  readonly answers: readonly SyncReply[];
  /** The responses to the current batch of requests. `missing` counts those that have not arrived. */
  readonly responses: readonly (ApiResponse | undefined)[];
  readonly missing: number;
}

/** The latest written resourceVersion, by collection. */
export type WrittenVersions = SortedMap<string, number>;

/**
 * The recipient of a response: a position in the batch of the sync for `key`, or the event recorder if there is no key.
 */
export interface ResponseSlot {
  readonly key: string | undefined;
  readonly position: number;
}

export interface ControllerRequest extends ResponseSlot {
  readonly sentAt: Millis;
  /** The collection that the request writes to. */
  readonly writes?: string;
}

/** The mutable context of one process step. `state` is a copy that becomes the next state. */
export interface ControllerTurn<Memory> {
  readonly controller: Controller<Memory>;
  readonly now: Millis;
  readonly effects: Effect[];
  readonly state: { -readonly [Member in keyof ControllerState<Memory>]: ControllerState<Memory>[Member] };
}
