// Decides which nodes the cluster autoscaler can remove. Follows kubernetes/autoscaler cluster-autoscaler:
// core/scaledown/eligibility/eligibility.go, simulator/utilization/info.go, utils/drain/drain.go.
// The rescheduling simulation and the trace's reasons are this model's own. Not modeled: unready nodes, GPUs.
import type { Node, Pod, PodDisruptionBudget } from "../../api/generated/stored.ts";
import { matchesLabels, selectorOfObject } from "../../api/selectors/label-selector.ts";
import { controllerOf } from "../../api/object.ts";
import type { Explanation } from "../../foundations/kernel/note.ts";
import { values } from "../../foundations/kernel/sorted-map.ts";
import type { SchedulerCache } from "../../control-plane/scheduler/framework.ts";
import { nodeNamed, type NodeInfo } from "../../control-plane/scheduler/snapshot.ts";
import { fittingNodes, asUnscheduled, withNode, withPodOn } from "../cluster-snapshot.ts";
import type { AutoscalerNodeGroup } from "./groups.ts";
import type { AutoscalerOptions } from "./options.ts";

/** Sources: utils/taints/taints.go; eligibility.go ScaleDownDisabledKey; utils/drain/drain.go. */
export const TO_BE_DELETED = "ToBeDeletedByClusterAutoscaler";
export const DELETION_CANDIDATE = "DeletionCandidateOfClusterAutoscaler";
const DISABLED = "cluster-autoscaler.kubernetes.io/scale-down-disabled";
const SAFE_TO_EVICT = "cluster-autoscaler.kubernetes.io/safe-to-evict";
const SAFE_VOLUMES = "cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes";

/** The fractions of a node's CPU and memory that its Pods request, from 0 to 1. */
export interface NodeUtilization {
  readonly cpu: number;
  readonly memory: number;
}

/** Either the node is unneeded and `movers` lists the Pods to reschedule, or `explanation` says why it must stay. */
export type ScaleDownVerdict =
  | { readonly kind: "unneeded"; readonly shares: NodeUtilization; readonly movers: readonly Pod[] }
  | { readonly kind: "needed"; readonly explanation: Explanation };

export interface ScaleDownContext {
  readonly cluster: SchedulerCache;
  readonly groups: readonly AutoscalerNodeGroup[];
  readonly budgets: readonly PodDisruptionBudget[];
  readonly options: Required<AutoscalerOptions>;
}

/**
 * Returns a verdict for each node of the groups. An unneeded node's Pods use up capacity that later nodes then lack.
 */
export function evaluateNodes({
  cluster,
  groups,
  budgets,
  options,
}: ScaleDownContext): ReadonlyMap<string, ScaleDownVerdict> {
  const verdicts = new Map<string, ScaleDownVerdict>();
  const allowed = new Map(budgets.map((budget) => [budget, budget.status.disruptionsAllowed ?? 0]));
  let next = cluster;
  for (const node of groups.flatMap((group) => group.nodes)) {
    const info = nodeNamed(next.snapshot, node.metadata.name);
    if (info === undefined || isBeingDeleted(node)) continue;
    const result = evaluateNode(info, { cluster: next, allowed, options });
    verdicts.set(info.name, result.verdict);
    next = result.cluster;
  }
  return verdicts;
}

export function isBeingDeleted({ spec }: Node): boolean {
  return (spec.taints ?? []).some(({ key }) => key === TO_BE_DELETED);
}

interface NodeContext {
  readonly cluster: SchedulerCache;
  /** The disruptions that each budget still allows. */
  readonly allowed: Map<PodDisruptionBudget, number>;
  readonly options: Required<AutoscalerOptions>;
}

function evaluateNode(
  info: NodeInfo,
  context: NodeContext,
): { readonly verdict: ScaleDownVerdict; readonly cluster: SchedulerCache } {
  const { cluster, options } = context;
  const needed = (explanation: Explanation): ReturnType<typeof evaluateNode> => ({
    verdict: { kind: "needed", explanation },
    cluster,
  });
  if (info.node.metadata.annotations?.[DISABLED] === "true") return needed({ why: "scale-down-disabled" });
  const ready = info.node.status.conditions?.find(({ type }) => type === "Ready");
  if (ready?.status !== "True") return needed({ why: "not-ready" });
  const utilization = utilizationOf(info);
  const percent = utilizationPercent(utilization);
  if (percent >= options.utilizationPercent) return needed({ why: "utilized", percent });
  const movers = values(info.pods)
    .map(({ pod }) => pod)
    .filter((pod) => !isDaemonSetOrMirrorPod(pod));
  const disruptionsLeft = new Map(context.allowed);
  for (const pod of movers) {
    const blocker = findEvictionBlocker(pod, disruptionsLeft, options);
    if (blocker !== undefined) return needed(blocker);
  }
  const moved = reschedulePods(movers, withNode(cluster, info.name, undefined));
  if (typeof moved === "string") return needed({ why: "no-room", pod: moved });
  for (const [budget, left] of disruptionsLeft) context.allowed.set(budget, left);
  return { verdict: { kind: "unneeded", shares: utilization, movers }, cluster: moved };
}

function utilizationOf({ allocatable, requested }: NodeInfo): NodeUtilization {
  const cpu = requested.cpuMilli / Math.max(allocatable.cpuMilli, 1);
  const memory = requested.memoryBytes / Math.max(allocatable.memoryBytes, 1);
  return { cpu, memory };
}

/** Uses the higher of the CPU and memory utilization. */
export function utilizationPercent({ cpu, memory }: NodeUtilization): number {
  return Math.trunc(Math.max(cpu, memory) * 100);
}

/** Such Pods are not rescheduled when their node is removed. */
function isDaemonSetOrMirrorPod(pod: Pod): boolean {
  return (
    controllerOf(pod)?.kind === "DaemonSet" || pod.metadata.annotations?.["kubernetes.io/config.mirror"] !== undefined
  );
}

/**
 * Returns the reason why the Pod cannot be evicted. If it can, deducts one disruption from each of its budgets in
 * `allowed`.
 */
function findEvictionBlocker(
  pod: Pod,
  allowed: Map<PodDisruptionBudget, number>,
  options: Required<AutoscalerOptions>,
): Explanation | undefined {
  const { annotations = {}, labels, namespace, name } = pod.metadata;
  const budgets = [...allowed.keys()].filter(
    ({ metadata, spec }) => metadata.namespace === namespace && matchesLabels(selectorOfObject(spec.selector), labels),
  );
  if (annotations[SAFE_TO_EVICT] === "false") return { why: "not-safe-to-evict", pod: name };
  if (annotations[SAFE_TO_EVICT] !== "true") {
    if (controllerOf(pod) === undefined) return { why: "no-controller", pod: name };
    if (options.skipsSystemPods && namespace === "kube-system" && budgets.length === 0)
      return { why: "system-pod", pod: name };
    if (options.skipsLocalStorage && hasLocalStorage(pod)) return { why: "local-storage", pod: name };
  }
  for (const budget of budgets) {
    const left = allowed.get(budget) ?? 0;
    if (left < 1) return { why: "budget", budget: budget.metadata.name, pod: name };
    allowed.set(budget, left - 1);
  }
  return undefined;
}

function hasLocalStorage({ metadata, spec }: Pod): boolean {
  const safe = (metadata.annotations?.[SAFE_VOLUMES] ?? "").split(",");
  return (spec.volumes ?? []).some(
    ({ name, emptyDir, hostPath }) =>
      (hostPath !== undefined || (emptyDir !== undefined && emptyDir.medium !== "Memory")) && !safe.includes(name),
  );
}

/** Places the Pods on other nodes, or returns the name of the first that does not fit. */
function reschedulePods(pods: readonly Pod[], cluster: SchedulerCache): SchedulerCache | string {
  let next = cluster;
  for (const pod of pods) {
    const info = asUnscheduled(pod);
    const [nodeName] = fittingNodes(info, next).fits;
    if (nodeName === undefined) return pod.metadata.name;
    next = withPodOn(next, info, nodeName);
  }
  return next;
}
