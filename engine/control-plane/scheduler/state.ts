import type {
  CSINode,
  Namespace,
  Node,
  PersistentVolume,
  PersistentVolumeClaim,
  Pod,
  PodDisruptionBudget,
  ReplicaSet,
  ReplicationController,
  Service,
  StatefulSet,
  StorageClass,
} from "../../api/generated/stored.ts";
import type { ApiRequest } from "../../api/wire.ts";
import { type FlowControl, openFlowControl, reserve } from "../../api-client/flow-control.ts";
import type { Informer } from "../../api-client/informer.ts";
import { asCaller, type Caller } from "../../api-client/requests.ts";
import type { Address, Effect, Millis, Moment } from "../../foundations/kernel/process.ts";
import type { Prng } from "../../foundations/kernel/prng.ts";
import { set, type SortedMap } from "../../foundations/kernel/sorted-map.ts";
import { type EventSeriesCache, noEvents } from "./events.ts";
import type { Collections, Plugin } from "./framework.ts";
import type { PodInfo } from "./pod-info.ts";
import type { SchedulerSettings } from "./profile.ts";
import { emptySchedulingQueue, type QueuedPod, type SchedulingQueue } from "./queue.ts";
import { emptySnapshot, type Snapshot } from "./snapshot.ts";

/** The collections that the scheduler watches. */
export interface Informers {
  readonly pods: Informer<Pod>;
  readonly nodes: Informer<Node>;
  readonly namespaces: Informer<Namespace>;
  readonly claims: Informer<PersistentVolumeClaim>;
  readonly volumes: Informer<PersistentVolume>;
  readonly storageClasses: Informer<StorageClass>;
  readonly csiNodes: Informer<CSINode>;
  readonly services: Informer<Service>;
  readonly replicationControllers: Informer<ReplicationController>;
  readonly replicaSets: Informer<ReplicaSet>;
  readonly statefulSets: Informer<StatefulSet>;
  readonly disruptionBudgets: Informer<PodDisruptionBudget>;
}

/** A Pod that the scheduler counts as placed on a node, until the API server confirms the binding. */
export interface AssumedPod {
  readonly pod: PodInfo;
  readonly node: string;
  readonly queued: QueuedPod;
  /** Set if its volumes must be bound first. */
  readonly volumes?: VolumeWait;
  /** The Permit plugins that it waits for. Empty once all have allowed it, and undefined if none delayed it. */
  readonly permits?: readonly PermitWait[];
}

export interface PermitWait {
  readonly plugin: string;
  readonly millis: Millis;
  readonly until: Millis;
}

/**
 * The progress of volume binding. The scheduler waits for the responses to its requests, and then polls the claims
 * every second.
 */
export interface VolumeWait {
  readonly unanswered: number;
  readonly since: Millis;
  /** The time of the next poll. Undefined before the last response, and after the Pod's binding is sent. */
  readonly checkAt: Millis | undefined;
}

/** A pod for which preemption keeps room on a node. */
export interface Nomination {
  readonly pod: PodInfo;
  readonly node: string;
}

/** The purpose of a request in flight. The response to `forget` is ignored. */
export type Pending =
  | { readonly kind: "bind"; readonly key: string }
  | { readonly kind: "volume"; readonly key: string }
  | { readonly kind: "disrupt" | "evict"; readonly victim: Pod; readonly preemptor: Pod; readonly node: string }
  | { readonly kind: "forget" };

export interface SchedulerState {
  readonly settings: SchedulerSettings;
  readonly host: string;
  readonly informers: Informers;
  readonly snapshot: Snapshot;
  readonly queue: SchedulingQueue;
  readonly assumed: SortedMap<string, AssumedPod>;
  readonly nominations: SortedMap<string, Nomination>;
  readonly pending: SortedMap<number, Pending>;
  readonly nextId: number;
  /** Where the next search for feasible nodes begins. */
  readonly start: number;
  readonly prng: Prng;
  readonly events: EventSeriesCache;
  readonly flow: FlowControl;
  readonly eventFlow: FlowControl;
  /** The time of the queue's timer, if it is set. */
  readonly wakeAt: Millis | undefined;
}

/** Ids below this belong to informers. */
const FIRST_REQUEST_ID = 100;

export function initialState(
  settings: SchedulerSettings,
  informers: Informers,
  { host, prng, now }: { readonly host: string; readonly prng: Prng; readonly now: Millis },
): SchedulerState {
  const limits = { qps: settings.qps ?? 50, burst: settings.burst ?? 100 };
  return {
    settings,
    host,
    informers,
    snapshot: emptySnapshot,
    queue: emptySchedulingQueue,
    assumed: null,
    nominations: null,
    pending: null,
    nextId: FIRST_REQUEST_ID,
    start: 0,
    prng,
    events: noEvents,
    flow: openFlowControl(limits, now),
    eventFlow: openFlowControl(limits, now),
    wakeAt: undefined,
  };
}

export function collectionsOf(informers: Informers): Collections {
  return {
    namespaces: informers.namespaces.items,
    claims: informers.claims.items,
    volumes: informers.volumes.items,
    storageClasses: informers.storageClasses.items,
    csiNodes: informers.csiNodes.items,
    services: informers.services.items,
    replicationControllers: informers.replicationControllers.items,
    replicaSets: informers.replicaSets.items,
    statefulSets: informers.statefulSets.items,
    disruptionBudgets: informers.disruptionBudgets.items,
  };
}

/** The mutable state and the effects of the step in progress. */
export interface SchedulerStep {
  state: SchedulerState;
  readonly effects: Effect[];
  readonly moment: Moment;
  /** The plugins that profiles choose from. */
  readonly registry: readonly Plugin[];
}

export function saveAssumed(turn: SchedulerStep, assumed: AssumedPod): void {
  turn.state = { ...turn.state, assumed: set(turn.state.assumed, assumed.queued.pod.key, assumed) };
}

export const CALLER: Caller = {
  identity: { user: "system:kube-scheduler", groups: ["system:authenticated"] },
  userAgent: "kube-scheduler/v1.36.2",
};

/** Sends a request subject to the client's rate limit, and records its purpose. */
export function send(turn: SchedulerStep, request: ApiRequest, pending: Pending): void {
  const { state, moment } = turn;
  const { flow, waitMillis } = reserve(state.flow, moment.now);
  deliver(turn, request, { pending, waitMillis });
  turn.state = { ...turn.state, flow };
}

/** Events go over a connection with a limit of its own. */
export function sendEvent(turn: SchedulerStep, request: ApiRequest): void {
  const { flow, waitMillis } = reserve(turn.state.eventFlow, turn.moment.now);
  deliver(turn, request, { pending: { kind: "forget" }, waitMillis });
  turn.state = { ...turn.state, eventFlow: flow };
}

function deliver(
  turn: SchedulerStep,
  request: ApiRequest,
  { pending, waitMillis }: { readonly pending: Pending; readonly waitMillis: Millis },
): void {
  const { state } = turn;
  const id = state.nextId;
  const to: Address = state.settings.server;
  const message = { kind: "request", id, request: asCaller(request, CALLER), identity: CALLER.identity };
  turn.effects.push({ kind: "send", to, message, ...(waitMillis > 0 ? { delayMillis: waitMillis } : {}) });
  const isAwaited = pending.kind !== "forget";
  turn.state = { ...state, nextId: id + 1, pending: isAwaited ? set(state.pending, id, pending) : state.pending };
}
