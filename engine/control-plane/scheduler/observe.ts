// Updates the scheduler's cache and queue from informer events. Follows kubernetes v1.36 pkg/scheduler/eventhandlers.go
// and backend/cache/cache.go.
import type { Node, Pod } from "../../api/generated/stored.ts";
import { keyOf, type StoredObject } from "../../api/object.ts";
import { isTerminal } from "../../api/pod.ts";
import type { Change } from "../../api-client/informer.ts";
import { get, remove, set, values } from "../../foundations/kernel/sorted-map.ts";
import type { ClusterEvent, EventResource, Plugin } from "./framework.ts";
import { type PodInfo, podInfoOf } from "./pod-info.ts";
import { DEFAULT_PROFILE, pluginsOf, type Profile, type SchedulerSettings } from "./profile.ts";
import { enqueuePod, type SchedulingQueue, updateQueued, wakeByEvent, withoutQueued } from "./queue.ts";
import { changeNodes, nodeNamed, replaceNode, type Snapshot, withoutPod, withPod } from "./snapshot.ts";
import type { SchedulerStep } from "./state.ts";

/** Returns the profile with the Pod's scheduler name, if this scheduler has one. */
export function profileOf(settings: SchedulerSettings, pod: Pod): Profile | undefined {
  const name = pod.spec.schedulerName ?? DEFAULT_PROFILE.schedulerName;
  return (settings.profiles ?? [DEFAULT_PROFILE]).find(({ schedulerName }) => schedulerName === name);
}

/** The plugins that decide about a waiting pod. */
export function pluginsFor({ state, registry }: SchedulerStep, pod: Pod): readonly Plugin[] {
  return pluginsOf(profileOf(state.settings, pod) ?? DEFAULT_PROFILE, registry);
}

/** Wakes the waiting pods that the event may help. */
export function wake(turn: SchedulerStep, event: ClusterEvent): void {
  const { state, moment } = turn;
  if (state.queue.unschedulable === null) return;
  turn.state = { ...state, queue: wakeByEvent(state.queue, event, { plugins: turn.registry, now: moment.now }) };
}

/** Handles a change that can requeue Pods but does not affect the snapshot. */
export function observeOther(
  turn: SchedulerStep,
  resource: EventResource,
  { before, after }: Change<StoredObject>,
): void {
  wake(turn, { resource, before, after });
}

/** Nodes appeared, changed or went away. Pods that are on a node already are counted when it appears. */
export function observeNodes(turn: SchedulerStep, changes: readonly Change<Node>[]): void {
  const { state } = turn;
  const isNew = changes.some(({ key, after }) => after !== undefined && nodeNamed(state.snapshot, key) === undefined);
  const changed = changeNodes(state.snapshot, new Map(changes.map(({ key, after }) => [key, after])));
  turn.state = { ...state, snapshot: isNew ? withPodsOf(turn, changed) : changed };
  for (const { before, after } of changes) wake(turn, { resource: "Node", before, after });
}

function withPodsOf({ state }: SchedulerStep, snapshot: Snapshot): Snapshot {
  let next = snapshot;
  for (const pod of values(state.informers.pods.items)) {
    const info = nodeNamed(next, nodeOf(pod));
    const isMissing = info !== undefined && get(info.pods, keyOf(pod)) === undefined;
    if (isMissing) next = replaceNode(next, withPod(info, podInfoOf(pod)));
  }
  return next;
}

/** Returns the node whose resources the Pod uses, or "" if the Pod is unscheduled or terminal. */
function nodeOf(pod: Pod | undefined): string {
  return pod === undefined || isTerminal(pod) ? "" : (pod.spec.nodeName ?? "");
}

/** A pod appeared, changed or went away. */
export function observePod(turn: SchedulerStep, change: Change<Pod>): void {
  const { key, before, after } = change;
  const oldNode = nodeOf(before);
  const newNode = nodeOf(after);
  if (oldNode !== "" || newNode !== "") placePod(turn, change, oldNode, newNode);
  if (after === undefined || newNode !== "" || isTerminal(after)) forgetWaiting(turn, key);
  else if (before?.spec.nodeName === undefined || before.spec.nodeName === "") queuePod(turn, { key, before, after });
  const event = { before: oldNode === "" ? undefined : before, after: newNode === "" ? undefined : after };
  if (oldNode !== "" || newNode !== "") wake(turn, { resource: "AssignedPod", ...event });
}

function placePod(turn: SchedulerStep, { key, after }: Change<Pod>, oldNode: string, newNode: string): void {
  const { state } = turn;
  let { snapshot } = state;
  const assumed = get(state.assumed, key);
  for (const name of new Set([oldNode, assumed?.node ?? ""])) {
    const node = name === "" || name === newNode ? undefined : nodeNamed(snapshot, name);
    if (node !== undefined) snapshot = replaceNode(snapshot, withoutPod(node, { key }));
  }
  const node = newNode === "" ? undefined : nodeNamed(snapshot, newNode);
  if (node !== undefined && after !== undefined)
    snapshot = replaceNode(snapshot, withPod(node, infoFor(after, assumed?.pod ?? get(node.pods, key))));
  turn.state = { ...state, snapshot, assumed: remove(state.assumed, key) };
}

/** Reuses the previous `PodInfo` unless the containers, labels or deletion timestamp have changed. */
function infoFor(pod: Pod, previous: PodInfo | undefined): PodInfo {
  const isSame =
    previous !== undefined &&
    previous.pod.metadata.labels === pod.metadata.labels &&
    previous.pod.spec.containers === pod.spec.containers &&
    previous.pod.metadata.deletionTimestamp === pod.metadata.deletionTimestamp;
  return isSame ? { ...previous, pod } : podInfoOf(pod);
}

/** Removes a Pod that is bound or deleted from the queue, the assumed Pods and the nominations. */
function forgetWaiting(turn: SchedulerStep, key: string): void {
  const { state } = turn;
  const assumed = get(state.assumed, key);
  const node = assumed === undefined ? undefined : nodeNamed(state.snapshot, assumed.node);
  turn.state = {
    ...state,
    snapshot: node === undefined ? state.snapshot : replaceNode(state.snapshot, withoutPod(node, { key })),
    queue: withoutQueued(state.queue, key),
    assumed: remove(state.assumed, key),
    nominations: remove(state.nominations, key),
  };
}

function queuePod(
  turn: SchedulerStep,
  { key, before, after }: { readonly key: string; readonly before: Pod | undefined; readonly after: Pod },
): void {
  const { state, moment } = turn;
  if (profileOf(state.settings, after) === undefined || get(state.assumed, key) !== undefined) return;
  const pod = podInfoOf(after);
  const options = { plugins: pluginsFor(turn, after), now: moment.now };
  const node = after.status.nominatedNodeName ?? "";
  const nominations = node === "" ? state.nominations : set(state.nominations, key, { pod, node });
  if (before === undefined) turn.state = { ...state, nominations, queue: enqueuePod(state.queue, pod, options) };
  else if (isStatusOnlyChange(before, after))
    turn.state = { ...state, nominations, queue: refresh(state.queue, pod, options) };
  else {
    const event: ClusterEvent = { resource: "UnscheduledPod", before, after };
    turn.state = { ...state, nominations, queue: updateQueued(state.queue, pod, { ...options, event }) };
  }
}

/** A status-only change comes from the scheduler itself, and must not requeue the Pod. */
function isStatusOnlyChange(before: Pod, after: Pod): boolean {
  return (
    before.spec === after.spec &&
    before.metadata.labels === after.metadata.labels &&
    after.metadata.deletionTimestamp === before.metadata.deletionTimestamp
  );
}

/** Remembers the pod's latest form without waking it. */
function refresh(
  queue: SchedulingQueue,
  pod: PodInfo,
  { plugins, now }: { readonly plugins: readonly Plugin[]; readonly now: number },
): SchedulingQueue {
  const unchanged: ClusterEvent = { resource: "UnscheduledPod", before: pod.pod, after: pod.pod };
  return updateQueued(queue, pod, { plugins: plugins.map(withoutHints), now, event: unchanged });
}

function withoutHints(plugin: Plugin): Plugin {
  return { ...plugin, hints: [] };
}
