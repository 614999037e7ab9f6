// After kubernetes v1.36 pkg/controller/nodelifecycle/node_lifecycle_controller.go.
import type { Node, Pod, Taint } from "../../../api/generated/stored.ts";
import { getRequest, patchRequest, updateRequest } from "../../../api-client/requests.ts";
import { forEach, get, remove, set, type SortedMap } from "../../../foundations/kernel/sorted-map.ts";
import type { Lister } from "../library/cache.ts";
import { type Controller, watch, listen } from "../controller.ts";
import { dateOf, printDate } from "../library/dates.ts";
import { hasTaint, isSameTaint, swapTaints, taintAt, zoneOf } from "../library/node-taints.ts";
import {
  requeueAfter,
  DONE,
  isSuccess,
  objectOf,
  readClock,
  readMemory,
  recordEvent,
  updateMemory,
  retry,
  send,
  type ControllerContext,
  type Sync,
  recordNote,
  errorMessageOf,
} from "../library/sync.ts";
import { leases, nodes, podsByNode } from "../library/watched.ts";
import { checkNodeHealth, type NodeHeartbeat, readyOf } from "./health.ts";
import { newZone, evictionRateFor, computeZoneState, tryAccept, withRate, type Zone } from "./zones.ts";

interface Memory {
  readonly health: SortedMap<string, NodeHeartbeat>;
  readonly zones: SortedMap<string, Zone>;
  /** The UIDs of registered nodes, by name. */
  readonly known: SortedMap<string, string>;
  /** Nodes whose pods could not all be marked. */
  readonly unfinished: SortedMap<string, true>;
}

/** Source: kube-controller-manager --node-monitor-period. */
export const MONITOR_PERIOD_MILLIS = 5000;
/** Source: nodelifecycle/scheduler rate_limited_queue.go NodeEvictionPeriod. */
export const EVICTION_PERIOD_MILLIS = 100;

const NOT_READY = "node.kubernetes.io/not-ready";
const UNREACHABLE = "node.kubernetes.io/unreachable";
const MONITOR = "monitor";

/** Monitors node heartbeats, marks unresponsive nodes Unknown, and taints nodes according to their conditions. */
export const nodeLifecycle: Controller<Memory> = {
  name: "node-lifecycle",
  identity: "node-controller",
  workers: 8,
  memory: { health: null, zones: null, known: null, unfinished: null },
  ticks: [{ key: MONITOR, everyMillis: MONITOR_PERIOD_MILLIS, firstMillis: MONITOR_PERIOD_MILLIS }],
  watches: [
    watch(nodes, ({ after, key }) => ({ keys: after === undefined ? [] : [`node ${key}`] })),
    listen(leases),
    listen(podsByNode),
  ],
  sync: (key, situation) => {
    if (key === MONITOR) return monitorNodeHealth(situation);
    const [task, name = ""] = key.split(" ");
    return task === "node" ? taintByConditions(name, situation) : evictZone(key.slice("evict ".length), situation);
  },
};

/** Runs once per monitor period: registers nodes, checks their health and updates the zone states. */
function* monitorNodeHealth(situation: ControllerContext<Memory>): Sync {
  const { lister, memory } = situation;
  const allNodes = lister.list(nodes);
  yield* registerNodes(allNodes, memory, situation);
  const conditions = new Map<string, { ready: number; notReady: number }>();
  for (const node of allNodes) {
    const current = yield* updateNodeHealth(node, situation);
    if (node.metadata.labels?.["node.kubernetes.io/exclude-disruption"] !== undefined) continue;
    const zone = zoneOf(node);
    const counts = conditions.get(zone) ?? { ready: 0, notReady: 0 };
    if (current === "True") counts.ready += 1;
    else counts.notReady += 1;
    conditions.set(zone, counts);
  }
  yield* handleDisruption(allNodes, conditions, situation);
  return DONE;
}

function* registerNodes(
  allNodes: readonly Node[],
  memory: Memory,
  { lister, now }: ControllerContext<Memory>,
): Sync<void> {
  for (const node of allNodes) {
    const { name, uid } = node.metadata;
    const zone = zoneOf(node);
    if (get(memory.known, name) !== undefined) continue;
    const message = `Node ${name} event: Registered Node ${name} in Controller`;
    yield* recordEvent({ object: node, type: "Normal", reason: "RegisteredNode", message });
    yield* updateMemory<Memory>((current) => ({
      ...current,
      known: set(current.known, name, uid),
      zones: get(current.zones, zone) === undefined ? set(current.zones, zone, newZone(now)) : current.zones,
    }));
  }
  yield* unregisterDeletedNodes(memory, lister);
}

function* unregisterDeletedNodes(memory: Memory, lister: Lister): Sync<void> {
  const removed: (readonly [string, string])[] = [];
  forEach(memory.known, (uid, name) => {
    if (lister.get(nodes, name) === undefined) removed.push([name, uid]);
  });
  for (const [name, uid] of removed) {
    const object = { apiVersion: "v1", kind: "Node", metadata: { name, uid } };
    const message = `Node ${name} event: Removing Node ${name} from Controller`;
    yield* recordEvent({ object, type: "Normal", reason: "RemovingNode", message });
    yield* updateMemory<Memory>((current) => ({
      ...current,
      known: remove(current.known, name),
      health: remove(current.health, name),
    }));
  }
}

/** Source: node_lifecycle_controller.go NodeHealthUpdateRetry. */
const UPDATE_TRIES = 5;

/** Checks one node's heartbeat and updates its status, taints and pods. Returns the status of its Ready condition. */
function* updateNodeHealth(found: Node, situation: ControllerContext<Memory>): Sync<string> {
  const { lister, epochMillis } = situation;
  const { name } = found.metadata;
  let node = found;
  for (let attempt = 0; attempt < UPDATE_TRIES; attempt++) {
    const now = yield* readClock();
    const memory = yield* readMemory<Memory>();
    const lease = lister.get(leases, `kube-node-lease/${name}`);
    const diagnosis = checkNodeHealth(node, lease, { health: get(memory.health, name), now, epochMillis });
    const { unresponsiveNode, observed, current } = diagnosis;
    if (unresponsiveNode !== undefined) {
      const target = { resource: nodes.resource, name, subresource: "status" };
      const response = yield* send(updateRequest(target, { ...unresponsiveNode, apiVersion: "v1", kind: "Node" }));
      const fresh = isSuccess(response) ? undefined : yield* send(getRequest({ resource: nodes.resource, name }));
      if (fresh !== undefined && !isSuccess(fresh)) return observed;
      if (fresh !== undefined) {
        node = objectOf<Node>(fresh);
        continue;
      }
      yield* recordNote({
        reason: "NodeSilent",
        object: { kind: "Node", name },
        facts: { sinceMillis: now - diagnosis.health.probedAt },
      });
    }
    yield* updateMemory<Memory>((latest) => ({ ...latest, health: set(latest.health, name, diagnosis.health) }));
    if (current === "") return "Unknown";
    yield* planEviction(node, observed, situation);
    yield* markPodsNotReady(node, { observed, current }, situation);
    return current;
  }
  return "Unknown";
}

function* planEviction(node: Node, observed: string, situation: ControllerContext<Memory>): Sync<void> {
  const { name } = node.metadata;
  const date = printDate(dateOf(situation));
  const zone = zoneOf(node);
  if (observed === "True") {
    for (const key of [UNREACHABLE, NOT_READY]) {
      if (hasTaint(node, { key, effect: "NoExecute" }))
        yield* swapTaints(node, { add: [], remove: [taintAt(key, "NoExecute", date)] });
    }
    yield* updateMemory<Memory>((memory) => withoutWaiting(memory, zone, name));
    return;
  }
  const [desired, other] = observed === "False" ? [NOT_READY, UNREACHABLE] : [UNREACHABLE, NOT_READY];
  if (hasTaint(node, { key: other, effect: "NoExecute" })) {
    const remove = [taintAt(other, "NoExecute", date)];
    yield* swapTaints(node, { add: [taintAt(desired, "NoExecute", date)], remove });
    return;
  }
  if (hasTaint(node, { key: desired, effect: "NoExecute" })) return;
  const memory = yield* readMemory<Memory>();
  if (get(memory.zones, zone)?.waiting.includes(name) === true) return;
  yield* updateMemory<Memory>((current) => {
    const previous = get(current.zones, zone) ?? newZone(situation.now);
    return { ...current, zones: set(current.zones, zone, { ...previous, waiting: [...previous.waiting, name] }) };
  });
  yield* requeueAfter(`evict ${zone}`, EVICTION_PERIOD_MILLIS - (situation.now % EVICTION_PERIOD_MILLIS));
}

function withoutWaiting(memory: Memory, zone: string, name: string): Memory {
  const previous = get(memory.zones, zone);
  if (previous === undefined || !previous.waiting.includes(name)) return memory;
  const waiting = previous.waiting.filter((other) => other !== name);
  return { ...memory, zones: set(memory.zones, zone, { ...previous, waiting }) };
}

/** Pods of a node that has become not ready are not ready either. */
function* markPodsNotReady(
  node: Node,
  { observed, current }: { readonly observed: string; readonly current: string },
  { lister, memory, epochMillis }: ControllerContext<Memory>,
): Sync<void> {
  const { name } = node.metadata;
  const becameNotReady = current !== "True" && observed === "True";
  if (becameNotReady) {
    const message = `Node ${name} status is now: NodeNotReady`;
    yield* recordEvent({ object: node, type: "Normal", reason: "NodeNotReady", message });
  } else if (get(memory.unfinished, name) === undefined || observed === "True") return;
  let isFinished = true;
  for (const pod of lister.by(podsByNode, "node", name))
    isFinished = (yield* markPodNotReady(pod, epochMillis)) && isFinished;
  yield* updateMemory<Memory>((latest) => ({
    ...latest,
    unfinished: isFinished ? remove(latest.unfinished, name) : set(latest.unfinished, name, true),
  }));
}

function* markPodNotReady(pod: Pod, epochMillis: number): Sync<boolean> {
  const { namespace, name, generation } = pod.metadata;
  const conditions = pod.status?.conditions ?? [];
  const index = conditions.findIndex(({ type }) => type === "Ready");
  const ready = conditions[index];
  if (ready === undefined || ready.status === "False") return true;
  const date = printDate(epochMillis + (yield* readClock()));
  const marked = {
    ...ready,
    status: "False",
    lastTransitionTime: date,
    ...(generation === undefined ? {} : { observedGeneration: generation }),
  };
  const body = {
    ...pod,
    apiVersion: "v1",
    kind: "Pod",
    status: { ...pod.status, conditions: conditions.with(index, marked) },
  };
  const target = { resource: podsByNode.resource, namespace, name, subresource: "status" };
  const response = yield* send(updateRequest(target, body));
  if (response.code === 404) return true;
  if (!isSuccess(response)) return false;
  yield* recordEvent({ object: pod, type: "Warning", reason: "NodeNotReady", message: "Node is not ready" });
  return true;
}

/** Slows or stops evictions when many nodes are down, because the network is then the more likely cause. */
function* handleDisruption(
  allNodes: readonly Node[],
  counts: ReadonlyMap<string, { readonly ready: number; readonly notReady: number }>,
  situation: ControllerContext<Memory>,
): Sync<void> {
  const { now } = situation;
  const states = new Map([...counts].map(([zone, count]) => [zone, computeZoneState(count)] as const));
  const memory = yield* readMemory<Memory>();
  const areAllDown = [...states.values()].every((state) => state === "FullDisruption");
  const wereAllDown = [...states.keys()].every((zone) => get(memory.zones, zone)?.state === "FullDisruption");
  if (areAllDown && wereAllDown) return;
  if (areAllDown) for (const node of allNodes) yield* planEviction(node, "True", situation);
  yield* updateMemory<Memory>((current) => {
    let { zones, health } = current;
    for (const [zone, state] of states) {
      const { ready, notReady } = counts.get(zone) ?? { ready: 0, notReady: 0 };
      const previous = get(zones, zone) ?? newZone(now);
      if (previous.state === state && !wereAllDown && !areAllDown) continue;
      const rate = areAllDown ? 0 : evictionRateFor(state, ready + notReady);
      zones = set(zones, zone, { ...withRate(previous, rate, now), state });
    }
    if (wereAllDown) {
      for (const node of allNodes) {
        const { name } = node.metadata;
        const known = get(health, name);
        if (known !== undefined) health = set(health, name, { ...known, probedAt: now });
      }
    }
    return { ...current, zones, health };
  });
  for (const zone of states.keys()) {
    if ((get(memory.zones, zone)?.waiting.length ?? 0) > 0)
      yield* requeueAfter(`evict ${zone}`, EVICTION_PERIOD_MILLIS);
  }
}

/** Taints waiting nodes of a zone NoExecute, no faster than the zone allows. */
function* evictZone(zone: string, situation: ControllerContext<Memory>): Sync {
  for (const name of get(situation.memory.zones, zone)?.waiting ?? []) {
    const waitMillis = yield* takeEvictionToken(zone, situation.now);
    if (waitMillis !== 0) {
      if (waitMillis !== undefined) yield* requeueAfter(`evict ${zone}`, waitMillis);
      return DONE;
    }
    const node = situation.lister.get(nodes, name);
    if (node !== undefined) {
      const status = readyOf(node)?.status;
      const date = printDate(dateOf(situation));
      const [desired, other] = status === "False" ? [NOT_READY, UNREACHABLE] : [UNREACHABLE, NOT_READY];
      const isStillDown = status !== "True";
      const change = { add: [taintAt(desired, "NoExecute", date)], remove: [taintAt(other, "NoExecute", date)] };
      const error = isStillDown ? yield* swapTaints(node, change) : undefined;
      if (error !== undefined) {
        yield* requeueAfter(`evict ${zone}`, EVICTION_PERIOD_MILLIS);
        return DONE;
      }
    }
    yield* updateMemory<Memory>((memory) => withoutWaiting(memory, zone, name));
  }
  return DONE;
}

function* takeEvictionToken(zone: string, now: number): Sync<number | undefined> {
  const memory = yield* readMemory<Memory>();
  const found = get(memory.zones, zone) ?? newZone(now);
  const { zone: next, waitMillis } = tryAccept(found, now);
  yield* updateMemory<Memory>((current) => ({
    ...current,
    zones: set(current.zones, zone, { ...(get(current.zones, zone) ?? next), tokens: next.tokens, at: next.at }),
  }));
  return waitMillis;
}

/** Which condition means which taint. Source: node_lifecycle_controller.go nodeConditionToTaintKeyStatusMap. */
const TAINT_OF_CONDITION: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  Ready: { False: NOT_READY, Unknown: UNREACHABLE },
  MemoryPressure: { True: "node.kubernetes.io/memory-pressure" },
  DiskPressure: { True: "node.kubernetes.io/disk-pressure" },
  NetworkUnavailable: { True: "node.kubernetes.io/network-unavailable" },
  PIDPressure: { True: "node.kubernetes.io/pid-pressure" },
};
const UNSCHEDULABLE = "node.kubernetes.io/unschedulable";
const MANAGED_TAINT_KEYS: readonly string[] = [
  ...Object.values(TAINT_OF_CONDITION).flatMap((keys) => Object.values(keys)),
  UNSCHEDULABLE,
];

/** Keeps the NoSchedule taints in sync with the conditions, and the beta labels with the stable ones. */
function* taintByConditions(name: string, situation: ControllerContext<Memory>): Sync {
  const node = situation.lister.get(nodes, name);
  if (node === undefined) return DONE;
  const date = printDate(dateOf(situation));
  const desired = desiredTaintKeys(node).map((key) => taintAt(key, "NoSchedule", date));
  const present = (node.spec?.taints ?? []).filter(
    ({ key, effect }) => effect === "NoSchedule" && MANAGED_TAINT_KEYS.includes(key),
  );
  const add = desired.filter((taint) => !present.some((other) => isSameTaint(taint, other)));
  const removed: readonly Taint[] = present.filter((taint) => !desired.some((other) => isSameTaint(taint, other)));
  const error = add.length + removed.length === 0 ? undefined : yield* swapTaints(node, { add, remove: removed });
  if (error !== undefined) return retry(error);
  return yield* reconcileBetaLabels(node);
}

function desiredTaintKeys(node: Node): readonly string[] {
  const keys: string[] = [];
  for (const { type, status } of node.status?.conditions ?? []) {
    const key = TAINT_OF_CONDITION[type]?.[status];
    if (key !== undefined) keys.push(key);
  }
  return node.spec?.unschedulable === true ? [...keys, UNSCHEDULABLE] : keys;
}

/** Source: node_lifecycle_controller.go labelReconcileInfo. */
const BETA_LABELS = [
  ["kubernetes.io/os", "beta.kubernetes.io/os"],
  ["kubernetes.io/arch", "beta.kubernetes.io/arch"],
] as const;

function* reconcileBetaLabels(node: Node): Sync {
  const present = node.metadata.labels ?? {};
  const labels: Record<string, string> = {};
  for (const [stable, beta] of BETA_LABELS) {
    const value = present[stable];
    if (value !== undefined && present[beta] !== value) labels[beta] = value;
  }
  if (Object.keys(labels).length === 0) return DONE;
  const target = { resource: nodes.resource, name: node.metadata.name };
  const response = yield* send(patchRequest(target, { dialect: "strategic", body: { metadata: { labels } } }));
  return isSuccess(response) ? DONE : retry(errorMessageOf(response));
}
