// Estimates which node group should grow, and by how much. Follows kubernetes/autoscaler cluster-autoscaler:
// estimator/decreasing_pod_orderer.go, expander/waste/waste.go, core/scaleup/orchestrator/skippedreasons.go. The bin
// packing is this model's own.
// Not modeled: the expanders random, priority, price and grpc, balancing of similar groups, cluster-wide limits.
import type { Named } from "../../api/object.ts";
import type { Node, Pod } from "../../api/generated/stored.ts";
import { milliValue, wholeValue } from "../../api/quantity.ts";
import type { SchedulerCache } from "../../control-plane/scheduler/framework.ts";
import type { PodInfo } from "../../control-plane/scheduler/pod-info.ts";
import { fittingNodes, asUnscheduled, withNode, withPodOn } from "../cluster-snapshot.ts";
import { type AutoscalerNodeGroup, templateOf } from "./groups.ts";
import type { AutoscalerOptions } from "./options.ts";

/** Pods below this priority trigger no scale-up. Source: config/flags/flags.go expendable-pods-priority-cutoff. */
const EXPENDABLE_PRIORITY = -10;

/** Adding `count` nodes to `group` would make room for `pods`. */
export interface ExpansionOption {
  readonly group: AutoscalerNodeGroup;
  readonly count: number;
  readonly pods: readonly PodInfo[];
  /** The sum of the unrequested fractions of the new nodes' CPU and memory. */
  readonly waste: number;
}

export interface ScaleUpEstimate {
  /** The Pods that fit neither an existing node nor one that is being provisioned. */
  readonly pending: readonly PodInfo[];
  readonly expansions: readonly ExpansionOption[];
  /** For each pod, why each group is no help. */
  readonly refusals: ReadonlyMap<string, readonly string[]>;
}

/** Pods that the scheduler has given up on for now. */
export function isUnschedulable({ metadata, spec, status }: Pod): boolean {
  const condition = status.conditions?.find(({ type }) => type === "PodScheduled");
  return (
    (spec.nodeName ?? "") === "" &&
    metadata.deletionTimestamp === undefined &&
    condition?.status === "False" &&
    condition.reason === "Unschedulable" &&
    (spec.priority ?? 0) >= EXPENDABLE_PRIORITY
  );
}

/** Simulates how each group could grow to fit the unschedulable Pods. */
export function estimateScaleUp(
  pods: readonly Pod[],
  cluster: SchedulerCache,
  groups: readonly AutoscalerNodeGroup[],
): ScaleUpEstimate {
  const futureCluster = withUpcomingNodes(cluster, groups);
  const pending = filterOutSchedulable(pods.filter(isUnschedulable).map(asUnscheduled), futureCluster);
  const expansions: ExpansionOption[] = [];
  const refusals = new Map<string, string[]>(pending.map(({ key }) => [key, []]));
  for (const group of groups) {
    if (pending.length === 0) break;
    if (group.size >= group.max) {
      for (const reasons of refusals.values()) reasons.push("max node group size reached");
      continue;
    }
    const option = estimateExpansion(group, pending, { cluster: futureCluster, refusals });
    if (option.pods.length > 0) expansions.push(option);
  }
  return { pending, expansions, refusals };
}

/** Adds template nodes for the machines that are still being provisioned. */
function withUpcomingNodes(cluster: SchedulerCache, groups: readonly AutoscalerNodeGroup[]): SchedulerCache {
  let next = cluster;
  for (const group of groups) {
    for (let number = group.nodes.length; number < group.size; number++) {
      const name = `upcoming-${group.set.metadata.name}-${number}`;
      next = withNode(next, name, templateOf(group, name));
    }
  }
  return next;
}

/** Places the Pods in order of priority, and returns those that fit no node. */
function filterOutSchedulable(pods: readonly PodInfo[], cluster: SchedulerCache): readonly PodInfo[] {
  let next = cluster;
  const unschedulable: PodInfo[] = [];
  for (const pod of pods.toSorted((one, other) => other.priority - one.priority)) {
    const [node] = fittingNodes(pod, next).fits;
    if (node === undefined) unschedulable.push(pod);
    else next = withPodOn(next, pod, node);
  }
  return unschedulable;
}

/** Packs the pods, the largest first, into as few new nodes as it takes. */
function estimateExpansion(
  group: AutoscalerNodeGroup,
  pending: readonly PodInfo[],
  { cluster, refusals }: { readonly cluster: SchedulerCache; readonly refusals: ReadonlyMap<string, string[]> },
): ExpansionOption {
  const name = (number: number): string => `template-${group.set.metadata.name}-${number}`;
  const added: string[] = [];
  const packed: PodInfo[] = [];
  let next = cluster;
  const size = podSizeScorer(templateOf(group, name(0)));
  for (const pod of pending.toSorted((one, other) => size(other) - size(one))) {
    const nodeName = fittingNodes(pod, next).fits.find((node) => added.includes(node));
    if (nodeName !== undefined) {
      next = withPodOn(next, pod, nodeName);
      packed.push(pod);
      continue;
    }
    const newNode = name(added.length + 1);
    const larger = withNode(next, newNode, templateOf(group, newNode));
    const { fits, reasons } = fittingNodes(pod, larger);
    if (!fits.includes(newNode)) {
      refusals.get(pod.key)?.push(...(reasons.get(newNode) ?? []));
      continue;
    }
    if (group.size + added.length >= group.max) continue;
    added.push(newNode);
    next = withPodOn(larger, pod, newNode);
    packed.push(pod);
  }
  return { group, count: added.length, pods: packed, waste: wasteOf(next, added) };
}

/** How large a pod is: the shares of a new node's CPU and memory that it asks for, added up. */
function podSizeScorer({ status }: Named<Node>): (pod: PodInfo) => number {
  const cpuMilli = Math.max(milliValue(status.allocatable?.["cpu"] ?? "0"), 1);
  const memoryBytes = Math.max(wholeValue(status.allocatable?.["memory"] ?? "0"), 1);
  return ({ requests }) => requests.cpuMilli / cpuMilli + requests.memoryBytes / memoryBytes;
}

function wasteOf({ snapshot }: SchedulerCache, names: readonly string[]): number {
  const added = snapshot.nodes.filter(({ name }) => names.includes(name));
  const sum = (resource: "cpuMilli" | "memoryBytes", of: "allocatable" | "requested"): number =>
    added.reduce((all, node) => all + node[of][resource], 0);
  const share = (resource: "cpuMilli" | "memoryBytes"): number =>
    1 - sum(resource, "requested") / Math.max(sum(resource, "allocatable"), 1);
  return share("cpuMilli") + share("memoryBytes");
}

/** Returns the option that the expander prefers. The first wins a tie, whereas upstream chooses at random. */
export function bestExpansion(
  expansions: readonly ExpansionOption[],
  expander: NonNullable<AutoscalerOptions["expander"]>,
): ExpansionOption | undefined {
  const cost: Readonly<Record<typeof expander, (option: ExpansionOption) => number>> = {
    "least-waste": ({ waste }) => waste,
    "most-pods": ({ pods }) => -pods.length,
    "least-nodes": ({ count }) => count,
  };
  return expansions.toSorted((one, other) => cost[expander](one) - cost[expander](other))[0];
}

/** `1 Insufficient cpu, 2 max node group size reached`: how many groups gave each reason. */
export function formatRefusals(reasons: readonly string[]): string {
  const counts = new Map<string, number>();
  for (const reason of reasons) counts.set(reason, (counts.get(reason) ?? 0) + 1);
  return [...counts].map(([reason, count]) => `${count} ${reason}`).join(", ");
}
