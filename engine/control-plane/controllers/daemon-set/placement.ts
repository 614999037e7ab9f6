// After kubernetes v1.36 pkg/controller/daemon/daemon_controller.go NodeShouldRunDaemonPod, util/daemonset_util.go.
import type { DaemonSet, Node, Pod, PodSpec, Toleration } from "../../../api/generated/stored.ts";
import { matchesRequired, requiredNodesOf } from "../../../api/selectors/node-affinity.ts";
import { isTolerated, blocksScheduling } from "../../../api/selectors/tolerations.ts";

/** Tolerations that every daemon pod gets. Source: daemonset_util.go AddOrUpdateDaemonPodTolerations. */
const TOLERATIONS: readonly Toleration[] = [
  { key: "node.kubernetes.io/not-ready", operator: "Exists", effect: "NoExecute" },
  { key: "node.kubernetes.io/unreachable", operator: "Exists", effect: "NoExecute" },
  { key: "node.kubernetes.io/disk-pressure", operator: "Exists", effect: "NoSchedule" },
  { key: "node.kubernetes.io/memory-pressure", operator: "Exists", effect: "NoSchedule" },
  { key: "node.kubernetes.io/pid-pressure", operator: "Exists", effect: "NoSchedule" },
  { key: "node.kubernetes.io/unschedulable", operator: "Exists", effect: "NoSchedule" },
];
const NETWORK_TOLERATION: Toleration = {
  key: "node.kubernetes.io/network-unavailable",
  operator: "Exists",
  effect: "NoSchedule",
};

export function daemonTolerations(spec: PodSpec): readonly Toleration[] {
  const added = spec.hostNetwork === true ? [...TOLERATIONS, NETWORK_TOLERATION] : TOLERATIONS;
  let all = [...(spec.tolerations ?? [])];
  for (const toleration of added) {
    const isPresent = all.some(
      (present) =>
        present.key === toleration.key &&
        present.effect === toleration.effect &&
        present.operator === toleration.operator,
    );
    if (!isPresent) all = [...all, toleration];
  }
  return all;
}

/** Whether a node should get a daemon pod, and whether one that is there may stay. */
export interface Placement {
  readonly shouldRun: boolean;
  readonly mayStay: boolean;
}

export function placementOn(node: Node, set: DaemonSet): Placement {
  const spec = set.spec.template.spec;
  const { name } = node.metadata;
  const never = { shouldRun: false, mayStay: false };
  if (spec === undefined || ((spec.nodeName ?? "") !== "" && spec.nodeName !== name)) return never;
  if (!matchesRequired(requiredNodesOf(spec), node)) return never;
  const tolerations = daemonTolerations(spec);
  const untolerated = (node.spec?.taints ?? []).filter(
    (taint) => blocksScheduling(taint) && !isTolerated(tolerations, taint),
  );
  if (untolerated.length === 0) return { shouldRun: true, mayStay: true };
  return { shouldRun: false, mayStay: untolerated.every(({ effect }) => effect !== "NoExecute") };
}

/** The affinity that ties a daemon pod to its node. It replaces the required node affinity of the template. */
export function affinityTo(node: string, affinity: PodSpec["affinity"]): NonNullable<PodSpec["affinity"]> {
  const matchFields = [{ key: "metadata.name", operator: "In", values: [node] }] as const;
  return {
    ...affinity,
    nodeAffinity: {
      ...affinity?.nodeAffinity,
      requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms: [{ matchFields }] },
    },
  };
}

/** The node that a daemon pod is on or meant for. */
export function targetNode(pod: Pod): string {
  if ((pod.spec.nodeName ?? "") !== "") return pod.spec.nodeName ?? "";
  const terms =
    pod.spec.affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution?.nodeSelectorTerms ?? [];
  for (const { matchFields = [] } of terms) {
    for (const { key, values = [] } of matchFields)
      if (key === "metadata.name" && values.length === 1) return values[0] ?? "";
  }
  return "";
}
