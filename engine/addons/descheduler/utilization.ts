// Follows `kubernetes-sigs/descheduler pkg/framework/plugins/nodeutilization`; not modeled: deviation thresholds, metrics of Prometheus. The reasons are worded by this model.
import type { Pod } from "../../api/generated/stored.ts";
import { milliValue, wholeValue } from "../../api/quantity.ts";
import { isSuccess, send, type Sync } from "../../control-plane/controllers/library/sync.ts";
import { size } from "../../foundations/kernel/sorted-map.ts";
import { podRequests } from "../../control-plane/scheduler/resources.ts";
import type { NodeInfo } from "../../control-plane/scheduler/snapshot.ts";
import { findUntoleratedTaint } from "../../api/selectors/tolerations.ts";
import { type DeschedulerPlugin, evictablePods, type DeschedulerContext } from "./plugin.ts";

type Amounts = Readonly<Record<string, number>>;

/** A node's capacity and usage of CPU (millicores), memory (bytes) and Pods. */
interface NodeUsage {
  readonly node: NodeInfo;
  readonly capacity: Amounts;
  readonly used: Amounts;
}

interface Measurements {
  readonly byNode: ReadonlyMap<string, Amounts>;
  readonly byPod: ReadonlyMap<string, Amounts>;
}

/** Without measurements, requests count as usage. */
const NOT_MEASURED: Measurements = { byNode: new Map(), byPod: new Map() };

/** Evicts Pods from overutilized nodes, so that the scheduler can fill the underutilized ones. */
export const lowNodeUtilization: DeschedulerPlugin = {
  name: "LowNodeUtilization",
  *run(context) {
    const low = thresholdsOf(context, "thresholds");
    const high = thresholdsOf(context, "targetThresholds");
    const measurements = yield* fetchMeasurements(context);
    const all = context.cluster.snapshot.nodes.map((node) => usageOf(node, measurements));
    const idle = all.filter((usage) => isWithin(usage, low) && usage.node.node.spec.unschedulable !== true);
    const busy = all
      .filter((usage) => !isWithin(usage, high))
      .toSorted((one, other) => totalUsage(other) - totalUsage(one));
    if (idle.length <= Number(context.options["numberOfNodes"] ?? 0) || busy.length === 0) return;
    if (idle.length === all.length) return;
    yield* evictFromBusyNodes(context, { busy, idle, high, measurements });
  },
};

/** Empties underutilized nodes, so that they can be removed. */
export const highNodeUtilization: DeschedulerPlugin = {
  name: "HighNodeUtilization",
  *run(context) {
    const limits = thresholdsOf(context, "thresholds");
    const all = context.cluster.snapshot.nodes.map((node) => usageOf(node, NOT_MEASURED));
    const idle = all
      .filter((usage) => isWithin(usage, limits))
      .toSorted((one, other) => totalUsage(one) - totalUsage(other));
    const others = all.filter((usage) => !isWithin(usage, limits) && usage.node.node.spec.unschedulable !== true);
    if (idle.length <= Number(context.options["numberOfNodes"] ?? 0) || others.length === 0) return;
    const room = spareCapacity(others, {});
    for (const { node } of idle) {
      for (const pod of evictablePods(context, node)) {
        if (!hasRoom(room)) return;
        if (!toleratesAnyNode(pod, others)) continue;
        const isEvicted = yield* context.evict(pod, { why: "underutilized", node: node.name });
        if (isEvicted) subtract(room, amountsOf(pod, NOT_MEASURED));
      }
    }
  },
};

/** Returns thresholds in percent. A resource without one may be fully used. */
function thresholdsOf({ options }: DeschedulerContext, name: string): Amounts {
  return (options[name] ?? {}) as Amounts;
}

/** Fetches the actual usage from the metrics API, if the policy enables that. */
function* fetchMeasurements({ options }: DeschedulerContext): Sync<Measurements> {
  const config = options["metricsUtilization"] as
    | { readonly metricsServer?: boolean; readonly source?: string }
    | undefined;
  const byNode = new Map<string, Amounts>();
  const byPod = new Map<string, Amounts>();
  if (config?.metricsServer !== true && config?.source !== "KubernetesMetrics") return NOT_MEASURED;
  const metrics = yield* fetchNodeAndPodMetrics();
  for (const { metadata, usage } of metrics.nodes) byNode.set(metadata.name, parseUsage(usage ?? {}));
  for (const { metadata, containers = [] } of metrics.pods) {
    const perContainer = containers.map(({ usage }) => parseUsage(usage));
    const sum = (name: string): number => perContainer.reduce((all, usage) => all + (usage[name] ?? 0), 0);
    byPod.set(`${metadata.namespace}/${metadata.name}`, { cpu: sum("cpu"), memory: sum("memory") });
  }
  return { byNode, byPod };
}

interface Metrics {
  readonly metadata: { readonly name: string; readonly namespace?: string };
  readonly usage?: Readonly<Record<string, string>>;
  readonly containers?: readonly { readonly usage: Readonly<Record<string, string>> }[];
}

function* fetchNodeAndPodMetrics(): Sync<{ readonly nodes: readonly Metrics[]; readonly pods: readonly Metrics[] }> {
  const found: (readonly Metrics[])[] = [];
  for (const plural of ["nodes", "pods"]) {
    const response = yield* send({ method: "GET", path: `/apis/metrics.k8s.io/v1beta1/${plural}` });
    const items = (response.body as { readonly items?: readonly Metrics[] } | undefined)?.items ?? [];
    found.push(isSuccess(response) ? items : []);
  }
  return { nodes: found[0] ?? [], pods: found[1] ?? [] };
}

function parseUsage(usage: Readonly<Record<string, string>>): Amounts {
  return { cpu: milliValue(usage["cpu"] ?? "0"), memory: wholeValue(usage["memory"] ?? "0") };
}

function usageOf(node: NodeInfo, { byNode }: Measurements): NodeUsage {
  const { allocatable, requested } = node;
  const capacity = { cpu: allocatable.cpuMilli, memory: allocatable.memoryBytes, pods: node.podsMax };
  const requests = { cpu: requested.cpuMilli, memory: requested.memoryBytes, pods: size(node.pods) };
  return { node, capacity, used: { ...requests, ...byNode.get(node.name) } };
}

function percentOf({ capacity, used }: NodeUsage, name: string): number {
  return (capacity[name] ?? 0) === 0 ? 0 : ((used[name] ?? 0) * 100) / (capacity[name] ?? 1);
}

function isWithin(usage: NodeUsage, limits: Amounts): boolean {
  return Object.keys(usage.capacity).every((name) => percentOf(usage, name) <= (limits[name] ?? 100));
}

/** Like upstream, sums all amounts regardless of their units, so memory dominates. */
function totalUsage({ used }: NodeUsage): number {
  return Object.values(used).reduce((sum, amount) => sum + amount, 0);
}

function toleratesAnyNode(pod: Pod, nodes: readonly NodeUsage[]): boolean {
  return nodes.some(({ node }) => findUntoleratedTaint(node.taints, pod.spec.tolerations) === undefined);
}

/** How much the nodes can take before they reach their limits. */
function spareCapacity(nodes: readonly NodeUsage[], limits: Amounts): Record<string, number> {
  const room: Record<string, number> = { cpu: 0, memory: 0, pods: 0 };
  for (const { capacity, used } of nodes) {
    for (const name of Object.keys(room))
      room[name] = (room[name] ?? 0) + ((capacity[name] ?? 0) * (limits[name] ?? 100)) / 100 - (used[name] ?? 0);
  }
  return room;
}

function hasRoom(room: Amounts): boolean {
  return Object.values(room).every((left) => left >= 1);
}

function subtract(room: Record<string, number>, used: Amounts): void {
  for (const name of Object.keys(room)) room[name] = (room[name] ?? 0) - (used[name] ?? 0);
}

function amountsOf(pod: Pod, { byPod }: Measurements): Amounts {
  const { cpuMilli, memoryBytes } = podRequests(pod);
  const key = `${pod.metadata.namespace}/${pod.metadata.name}`;
  return { cpu: cpuMilli, memory: memoryBytes, ...byPod.get(key), pods: 1 };
}

function* evictFromBusyNodes(
  context: DeschedulerContext,
  plan: {
    readonly busy: readonly NodeUsage[];
    readonly idle: readonly NodeUsage[];
    readonly high: Amounts;
    readonly measurements: Measurements;
  },
): Sync<void> {
  const { busy, idle, high, measurements } = plan;
  const room = spareCapacity(idle, high);
  for (const usage of busy) {
    const used: Record<string, number> = { ...usage.used };
    for (const pod of evictablePods(context, usage.node)) {
      if (isWithin({ ...usage, used }, high) || !hasRoom(room)) break;
      if (!toleratesAnyNode(pod, idle)) continue;
      const isEvicted = yield* context.evict(pod, { why: "overutilized", node: usage.node.name });
      if (!isEvicted) continue;
      subtract(room, amountsOf(pod, measurements));
      subtract(used, amountsOf(pod, measurements));
    }
  }
}
