// Follows kubernetes-sigs/descheduler pkg/framework/plugins: `removepodsviolatingnodeaffinity`, `removepodsviolatingnodetaints`, `removepodsviolatinginterpodantiaffinity`,
// `removepodsviolatingtopologyspreadconstraint`.
import type { Pod, Taint, TopologySpreadConstraint } from "../../api/generated/stored.ts";
import { matchesLabels, selectorOfObject } from "../../api/selectors/label-selector.ts";
import type { Sync } from "../../control-plane/controllers/library/sync.ts";
import type { Explanation } from "../../foundations/kernel/note.ts";
import { get, values } from "../../foundations/kernel/sorted-map.ts";
import { matchesRequired, requiredNodesOf } from "../../api/selectors/node-affinity.ts";
import { type PodInfo, termMatches } from "../../control-plane/scheduler/pod-info.ts";
import type { NodeInfo } from "../../control-plane/scheduler/snapshot.ts";
import { findUntoleratedTaint } from "../../api/selectors/tolerations.ts";
import { fittingNodes, asUnscheduled } from "../cluster-snapshot.ts";
import { type DeschedulerPlugin, evictablePods, type DeschedulerContext } from "./plugin.ts";

const REQUIRED = "requiredDuringSchedulingIgnoredDuringExecution";

/** Evicts Pods whose node no longer matches their required affinity. Not modeled: preferred affinity. */
export const removePodsViolatingNodeAffinity: DeschedulerPlugin = {
  name: "RemovePodsViolatingNodeAffinity",
  *run(context) {
    const types = (context.options["nodeAffinityType"] ?? []) as readonly string[];
    if (!types.includes(REQUIRED)) return;
    for (const node of context.cluster.snapshot.nodes) {
      for (const pod of evictablePods(context, node)) {
        if (pod.spec.affinity?.nodeAffinity?.[REQUIRED] === undefined) continue;
        if (matchesRequired(requiredNodesOf(pod.spec), node.node)) continue;
        const fitsElsewhere = fittingNodes(asUnscheduled(pod), context.cluster).fits.length > 0;
        if (fitsElsewhere) yield* context.evict(pod, { why: "node-affinity", node: node.name });
      }
    }
  },
};

/** Evicts Pods that do not tolerate a NoSchedule taint, which by itself affects only new Pods. */
export const removePodsViolatingNodeTaints: DeschedulerPlugin = {
  name: "RemovePodsViolatingNodeTaints",
  *run(context) {
    const isEnforced = ({ effect }: Taint): boolean =>
      effect === "NoSchedule" || (context.options["includePreferNoSchedule"] === true && effect === "PreferNoSchedule");
    for (const node of context.cluster.snapshot.nodes) {
      const taints = node.taints.filter(isEnforced).map((taint): Taint => ({ ...taint, effect: "NoSchedule" }));
      for (const pod of evictablePods(context, node)) {
        const taint = findUntoleratedTaint(taints, pod.spec.tolerations);
        if (taint !== undefined) yield* context.evict(pod, { why: "taint", taint: taint.key, node: node.name });
      }
    }
  },
};

/** Evicts Pods that violate their required anti-affinity, for example because labels have changed. */
export const removePodsViolatingInterPodAntiAffinity: DeschedulerPlugin = {
  name: "RemovePodsViolatingInterPodAntiAffinity",
  *run(context) {
    const evicted = new Set<string>();
    for (const node of context.cluster.snapshot.nodes) {
      for (const pod of evictablePods(context, node)) {
        const conflict = findConflictingPod(context, { pod, node, evicted });
        if (conflict === undefined) continue;
        const isEvicted = yield* context.evict(pod, { why: "anti-affinity", other: conflict.key });
        if (isEvicted) evicted.add(`${pod.metadata.namespace}/${pod.metadata.name}`);
      }
    }
  },
};

/** Finds a Pod in the same topology domain that matches this Pod's anti-affinity. */
function findConflictingPod(
  { cluster }: DeschedulerContext,
  { pod, node, evicted }: { readonly pod: Pod; readonly node: NodeInfo; readonly evicted: ReadonlySet<string> },
): PodInfo | undefined {
  const { key, requiredAntiAffinity } = asUnscheduled(pod);
  const conflicts = (candidate: PodInfo, term: PodInfo["requiredAntiAffinity"][number]): boolean => {
    const labels = get(cluster.collections.namespaces, candidate.namespace)?.metadata.labels;
    return candidate.key !== key && !evicted.has(candidate.key) && termMatches(term, candidate, labels);
  };
  for (const term of requiredAntiAffinity) {
    const domain = node.labels[term.topologyKey];
    const domainNodes = cluster.snapshot.nodes.filter(({ labels }) => labels[term.topologyKey] === domain);
    const found = domainNodes.flatMap(({ pods }) => values(pods)).find((candidate) => conflicts(candidate, term));
    if (domain !== undefined && found !== undefined) return found;
  }
  return undefined;
}

interface Domain {
  readonly value: string;
  readonly pods: readonly Pod[];
}

/** Rebalances Pods that violate their spread constraints, for example after nodes were added or removed. */
export const removePodsViolatingTopologySpreadConstraint: DeschedulerPlugin = {
  name: "RemovePodsViolatingTopologySpreadConstraint",
  *run(context) {
    const actions = (context.options["constraints"] ?? ["DoNotSchedule"]) as readonly string[];
    const pods = context.cluster.snapshot.nodes.flatMap((node) => values(node.pods));
    const constraints = new Map<string, readonly [TopologySpreadConstraint, string]>();
    for (const { pod, namespace } of pods) {
      for (const constraint of pod.spec.topologySpreadConstraints ?? [])
        if (actions.includes(constraint.whenUnsatisfiable))
          constraints.set(JSON.stringify([namespace, constraint]), [constraint, namespace]);
    }
    for (const [constraint, namespace] of constraints.values()) yield* balance(context, constraint, namespace);
  },
};

function domainsOf(
  { cluster }: DeschedulerContext,
  constraint: TopologySpreadConstraint,
  namespace: string,
): readonly Domain[] {
  const selector = selectorOfObject(constraint.labelSelector);
  const found = new Map<string, Pod[]>();
  for (const { labels, pods } of cluster.snapshot.nodes) {
    const value = labels[constraint.topologyKey];
    if (value === undefined) continue;
    const domain = found.get(value) ?? [];
    found.set(value, domain);
    for (const podInfo of values(pods))
      if (podInfo.namespace === namespace && matchesLabels(selector, podInfo.labels)) domain.push(podInfo.pod);
  }
  return [...found].map(([value, pods]) => ({ value, pods }));
}

/**
 * Puts non-evictable Pods first, then those with a selector or affinity, then the rest, each by descending priority.
 */
function sortEvictableLast(context: DeschedulerContext, pods: readonly Pod[]): Pod[] {
  const rank = (pod: Pod): number => {
    if (!context.isEvictable(pod)) return 0;
    return pod.spec.nodeSelector === undefined && pod.spec.affinity === undefined ? 2 : 1;
  };
  return pods.toSorted(
    (one, other) => rank(one) - rank(other) || (other.spec.priority ?? 0) - (one.spec.priority ?? 0),
  );
}

/** Pods go from the fullest domains to the emptiest, as long as that brings both nearer to the average. */
function* balance(context: DeschedulerContext, constraint: TopologySpreadConstraint, namespace: string): Sync<void> {
  const domains = domainsOf(context, constraint, namespace).toSorted(
    (one, other) => one.pods.length - other.pods.length,
  );
  const counts = domains.map(({ pods }) => pods.length);
  const sortedPods = domains.map(({ pods }) => sortEvictableLast(context, pods));
  const average = counts.reduce((sum, count) => sum + count, 0) / Math.max(counts.length, 1);
  let low = 0;
  let high = domains.length - 1;
  while (low < high) {
    const few = counts[low] ?? 0;
    const many = counts[high] ?? 0;
    const skew = many - few;
    const halfExcessSkew = Math.ceil((skew - constraint.maxSkew) / 2);
    const surplus = Math.min(Math.ceil(many - average), Math.ceil(average - few), halfExcessSkew);
    if (many <= average) high -= 1;
    else if (skew <= constraint.maxSkew || surplus <= 0) low += 1;
    else {
      const fullest = domains[high]?.value ?? "";
      const emptiest = domains[low]?.value ?? "";
      const explanation = { why: "skew", key: constraint.topologyKey, fullest, many, emptiest, few };
      yield* evictAll(context, sortedPods[high]?.splice(-surplus) ?? [], explanation);
      counts[high] = many - surplus;
      counts[low] = few + surplus;
    }
  }
}

/** Evicts those Pods that are evictable and fit another node. */
function* evictAll(context: DeschedulerContext, pods: readonly Pod[], explanation: Explanation): Sync<void> {
  for (const pod of pods) {
    const { fits } = fittingNodes(asUnscheduled(pod), context.cluster);
    if (context.isEvictable(pod) && fits.some((name) => name !== pod.spec.nodeName))
      yield* context.evict(pod, explanation);
  }
}
