// Follows kubernetes v1.36 pkg/scheduler/framework/plugins/podtopologyspread/common.go, plugins/helper/spread.go.
import type { LabelSelector, Pod, Service, TopologySpreadConstraint } from "../../../../api/generated/stored.ts";
import {
  matchesLabels,
  type Requirement,
  type Selector,
  selectorOfLabels,
  selectorOfObject,
} from "../../../../api/selectors/label-selector.ts";
import { controllerOf } from "../../../../api/object.ts";
import { forEach, get, valuesWithPrefix } from "../../../../foundations/kernel/sorted-map.ts";
import type { SchedulerCache } from "../../framework.ts";
import { matchesRequired, type RequiredNodes } from "../../../../api/selectors/node-affinity.ts";
import { type PodInfo, withRequirements } from "../../pod-info.ts";
import type { NodeInfo, Snapshot } from "../../snapshot.ts";
import { findUntoleratedTaint } from "../../../../api/selectors/tolerations.ts";

/** A topology spread constraint with its selector compiled. */
export interface Constraint {
  readonly maxSkew: number;
  readonly topologyKey: string;
  readonly selector: Selector;
  readonly minDomains: number;
  readonly honorsAffinity: boolean;
  readonly honorsTaints: boolean;
}

export type Action = "DoNotSchedule" | "ScheduleAnyway";

export const HOSTNAME = "kubernetes.io/hostname";

/** Source: podtopologyspread/plugin.go systemDefaultConstraints. */
const DEFAULTS: readonly TopologySpreadConstraint[] = [
  { maxSkew: 3, topologyKey: HOSTNAME, whenUnsatisfiable: "ScheduleAnyway" },
  { maxSkew: 5, topologyKey: "topology.kubernetes.io/zone", whenUnsatisfiable: "ScheduleAnyway" },
];

/**
 * Returns the Pod's constraints for an action. A Pod without any gets the defaults if a Service or its controller
 * selects it.
 */
export function constraintsOf(pod: PodInfo, action: Action, cluster: SchedulerCache): readonly Constraint[] {
  if ((pod.pod.spec.topologySpreadConstraints ?? []).length > 0) return ownConstraints(pod, action);
  const defaults = DEFAULTS.filter((constraint) => constraint.whenUnsatisfiable === action);
  if (defaults.length === 0) return [];
  const selector = defaultSelector(pod, cluster);
  if (selector.requirements.length === 0) return [];
  return defaults.map((constraint) => ({ ...constraintOf(constraint, pod), selector }));
}

/** The constraints in the Pod's spec for an action. */
export function ownConstraints(pod: PodInfo, action: Action): readonly Constraint[] {
  const constraints = pod.pod.spec.topologySpreadConstraints ?? [];
  return constraints
    .filter((constraint) => constraint.whenUnsatisfiable === action)
    .map((constraint) => constraintOf(constraint, pod));
}

function constraintOf(constraint: TopologySpreadConstraint, pod: PodInfo): Constraint {
  const keys = (constraint.matchLabelKeys ?? []).flatMap((key): readonly Requirement[] => {
    const value = pod.labels[key];
    return value === undefined ? [] : [{ key, operator: "in", values: [value] }];
  });
  return {
    maxSkew: constraint.maxSkew,
    topologyKey: constraint.topologyKey,
    selector: withRequirements(selectorOfObject(constraint.labelSelector), keys),
    minDomains: constraint.minDomains ?? 1,
    honorsAffinity: constraint.nodeAffinityPolicy !== "Ignore",
    honorsTaints: constraint.nodeTaintsPolicy === "Honor",
  };
}

/** The selectors of the services that select the pod, together with its owner's. */
function defaultSelector(pod: PodInfo, { collections }: SchedulerCache): Selector {
  let labels: Record<string, string> = {};
  for (const service of valuesWithPrefix<Service>(collections.services, `${pod.namespace}/`)) {
    const { selector } = service.spec;
    if (selector !== undefined && matchesLabels(selectorOfLabels(selector), pod.labels))
      labels = { ...labels, ...selector };
  }
  const owner = controllerOf(pod.pod);
  const key = `${pod.namespace}/${owner?.name ?? ""}`;
  const isCore = owner?.kind === "ReplicationController" && owner.apiVersion === "v1";
  if (isCore) labels = { ...labels, ...get(collections.replicationControllers, key)?.spec.selector };
  const workload = owner?.apiVersion === "apps/v1" ? workloadAt(owner.kind, key, collections) : undefined;
  const selector = selectorOfLabels(labels);
  return workload === undefined ? selector : withRequirements(selector, selectorOfObject(workload).requirements);
}

function workloadAt(kind: string, key: string, collections: SchedulerCache["collections"]): LabelSelector | undefined {
  if (kind === "ReplicaSet") return get(collections.replicaSets, key)?.spec.selector;
  return kind === "StatefulSet" ? get(collections.statefulSets, key)?.spec.selector : undefined;
}

export function hasAllKeys(node: NodeInfo, constraints: readonly Constraint[]): boolean {
  return constraints.every(({ topologyKey }) => node.labels[topologyKey] !== undefined);
}

/** Whether the pods of a node count for the constraint. */
export function isNodeIncluded(constraint: Constraint, pod: Pod, node: NodeInfo, required: RequiredNodes): boolean {
  if (constraint.honorsAffinity && !matchesRequired(required, node.node)) return false;
  return !constraint.honorsTaints || findUntoleratedTaint(node.taints, pod.spec.tolerations) === undefined;
}

/** Counts the matching Pods on each node, except those that are being deleted. */
export function podsSelected(
  snapshot: Snapshot,
  query: { readonly namespace: string; readonly selector: Selector },
): ReadonlyMap<NodeInfo, number> {
  const selected = new Map<NodeInfo, number>();
  forEach(snapshot.groups, ({ sample, counts: countsByNode }) => {
    if (!countsForSpread(sample, query)) return;
    forEach(countsByNode, (count, nodeIndex) => {
      const node = snapshot.nodes[nodeIndex];
      if (node !== undefined) selected.set(node, (selected.get(node) ?? 0) + count);
    });
  });
  return selected;
}

export function countsForSpread(
  other: PodInfo,
  { namespace, selector }: { readonly namespace: string; readonly selector: Selector },
): boolean {
  const isDeleted = other.pod.metadata.deletionTimestamp !== undefined;
  return !isDeleted && other.namespace === namespace && matchesLabels(selector, other.labels);
}
