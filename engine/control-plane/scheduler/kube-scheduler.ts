// Follows kubernetes v1.36 cmd/kube-scheduler, pkg/scheduler/scheduler.go; not modeled: leader election, several instances.
import type { StoredObject } from "../../api/object.ts";
import type { FromServer } from "../../api/wire.ts";
import { type Change, type Informer, isFor, openInformer, receive } from "../../api-client/informer.ts";
import type { Resource } from "../../api-client/requests.ts";
import { type Birth, type Effect, hostOf, type Outcome, type Process } from "../../foundations/kernel/process.ts";
import { handleResponse } from "./responses.ts";
import type { EventResource, Plugin } from "./framework.ts";
import { observeNodes, observeOther, observePod } from "./observe.ts";
import { expirePermits, PERMIT_WAKE } from "./permit.ts";
import { defaultPlugins } from "./plugins/index.ts";
import type { SchedulerSettings } from "./profile.ts";
import { nextRelease, releaseByTime } from "./queue.ts";
import { scheduleSome } from "./schedule.ts";
import { CALLER, initialState, type Informers, type SchedulerState, type SchedulerStep } from "./state.ts";
import { pollVolumes, VOLUME_WAKE } from "./volume-wait.ts";

/** The scheduler: finds a node for every pod that has none. It keeps nothing that it could not learn from the API again. */
export const kubeScheduler: Process<SchedulerState, unknown> = kubeSchedulerWith(
  "kube-scheduler",
  () => defaultPlugins,
);

/** Creates a scheduler with a custom plugin registry, which `registryOf` derives from the settings. */
export function kubeSchedulerWith(
  name: string,
  registryOf: (settings: SchedulerSettings) => readonly Plugin[],
): Process<SchedulerState, unknown> {
  return {
    name,
    start: (birth) => start(birth),
    step: (state, message, moment) =>
      step({ state, effects: [], moment, registry: registryOf(state.settings) }, message),
  };
}

const RESOURCES: Readonly<Record<keyof Informers, Resource>> = {
  nodes: { group: "", version: "v1", plural: "nodes" },
  pods: { group: "", version: "v1", plural: "pods" },
  namespaces: { group: "", version: "v1", plural: "namespaces" },
  claims: { group: "", version: "v1", plural: "persistentvolumeclaims" },
  volumes: { group: "", version: "v1", plural: "persistentvolumes" },
  storageClasses: { group: "storage.k8s.io", version: "v1", plural: "storageclasses" },
  csiNodes: { group: "storage.k8s.io", version: "v1", plural: "csinodes" },
  services: { group: "", version: "v1", plural: "services" },
  replicationControllers: { group: "", version: "v1", plural: "replicationcontrollers" },
  replicaSets: { group: "apps", version: "v1", plural: "replicasets" },
  statefulSets: { group: "apps", version: "v1", plural: "statefulsets" },
  disruptionBudgets: { group: "policy", version: "v1", plural: "poddisruptionbudgets" },
};

const INFORMER_NAMES = Object.keys(RESOURCES) as readonly (keyof Informers)[];

/** The resources whose changes requeue unschedulable Pods, besides Pods and nodes. */
const REQUEUE_RESOURCES: Readonly<Partial<Record<keyof Informers, EventResource>>> = {
  claims: "PersistentVolumeClaim",
  volumes: "PersistentVolume",
  storageClasses: "StorageClass",
  csiNodes: "CSINode",
};

const QUEUE_WAKE = "queue";

function start({ settings, self, now, prng }: Birth): Outcome<SchedulerState> {
  const schedulerSettings = settings as SchedulerSettings;
  const effects: Effect[] = [];
  const informers = INFORMER_NAMES.map((name, index) => {
    const source = { resource: RESOURCES[name], server: schedulerSettings.server, caller: CALLER, id: index + 1 };
    const opened = openInformer(source);
    effects.push(...opened.effects);
    return [name, opened.informer] as const;
  });
  const state = initialState(schedulerSettings, Object.fromEntries(informers) as unknown as Informers, {
    host: hostOf(self),
    prng,
    now,
  });
  return { state, effects };
}

function step(turn: SchedulerStep, message: unknown): Outcome<SchedulerState> {
  const name = INFORMER_NAMES.find((informerName) =>
    isFor(turn.state.informers[informerName] as Informer<StoredObject>, message),
  );
  if (name === undefined) handleOther(turn, message);
  else observe(turn, name, message);
  if (INFORMER_NAMES.every((informerName) => turn.state.informers[informerName].synced)) processQueue(turn);
  return { state: turn.state, effects: turn.effects };
}

function observe(turn: SchedulerStep, name: keyof Informers, message: unknown): void {
  const informer = turn.state.informers[name] as Informer<StoredObject>;
  const received = receive(informer, message, turn.moment.now);
  turn.effects.push(...received.effects);
  turn.state = { ...turn.state, informers: { ...turn.state.informers, [name]: received.informer } };
  const { changes } = received;
  const resource = REQUEUE_RESOURCES[name];
  if (name === "nodes") observeNodes(turn, changes as readonly Change<never>[]);
  else if (name === "pods") for (const change of changes) observePod(turn, change as Change<never>);
  else if (resource !== undefined) for (const change of changes) observeOther(turn, resource, change);
}

function handleOther(turn: SchedulerStep, message: unknown): void {
  const { kind, key } = message as { readonly kind?: unknown; readonly key?: unknown };
  if (kind === "wake" && key === VOLUME_WAKE) pollVolumes(turn);
  else if (kind === "wake" && key === PERMIT_WAKE) expirePermits(turn);
  else if (kind === "wake") {
    turn.state = { ...turn.state, wakeAt: undefined, queue: releaseByTime(turn.state.queue, turn.moment.now) };
  } else if (kind === "refused") {
    const { id } = (message as { readonly message: { readonly id?: number } }).message;
    if (id !== undefined) handleResponse(turn, id, undefined);
  } else if (kind === "response") {
    const { id, response } = message as Extract<FromServer, { readonly kind: "response" }>;
    handleResponse(turn, id, response);
  }
}

/** Schedules the Pods that are ready, and sets a timer for the queue's next release. */
function processQueue(turn: SchedulerStep): void {
  const { now } = turn.moment;
  const before = turn.state.queue;
  turn.state = { ...turn.state, queue: releaseByTime(turn.state.queue, now) };
  const hasMore = scheduleSome(turn);
  if (turn.state.queue === before && !hasMore && turn.state.wakeAt !== undefined) return;
  const at = hasMore ? now : nextRelease(turn.state.queue);
  if (at === turn.state.wakeAt) return;
  if (at !== undefined) turn.effects.push({ kind: "wake", key: QUEUE_WAKE, at: Math.max(at, now) });
  else turn.effects.push({ kind: "cancel", key: QUEUE_WAKE });
  turn.state = { ...turn.state, wakeAt: at };
}
