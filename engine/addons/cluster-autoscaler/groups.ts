// Reads the cluster autoscaler's node groups from Cluster API MachineSets.
// Follows kubernetes/autoscaler cluster-autoscaler/cloudprovider/clusterapi: README.md, `clusterapi_nodegroup.go`, clusterapi_unstructured.go.
import type { Named } from "../../api/object.ts";
import type { Node, Taint } from "../../api/generated/stored.ts";
import type { Lister } from "../../control-plane/controllers/library/cache.ts";
import { nodes } from "../../control-plane/controllers/library/watched.ts";
import {
  CAPACITY,
  type Machine,
  type MachineSet,
  machines,
  machineSets,
  MAX_SIZE,
  MIN_SIZE,
  SET_NAME,
} from "../machines/kinds.ts";

/** A group of machines that may grow and shrink. */
export interface AutoscalerNodeGroup {
  /** As Events name it: `MachineSet/default/pool`. */
  readonly id: string;
  readonly set: MachineSet;
  readonly min: number;
  readonly max: number;
  /** The desired number of machines. */
  readonly size: number;
  readonly machines: readonly Machine[];
  /** Its machines that are nodes of the cluster. */
  readonly nodes: readonly Node[];
}

/** Lists the MachineSets that are annotated with a minimum and a maximum size. */
export function listNodeGroups(lister: Lister): readonly AutoscalerNodeGroup[] {
  return lister.list(machineSets).flatMap((set): readonly AutoscalerNodeGroup[] => {
    const { name, namespace, annotations = {} } = set.metadata;
    const min = annotations[MIN_SIZE];
    const max = annotations[MAX_SIZE];
    if (min === undefined || max === undefined) return [];
    const members = lister.list(machines, namespace).filter(({ metadata }) => metadata.labels?.[SET_NAME] === name);
    return [
      {
        id: `MachineSet/${namespace}/${name}`,
        set,
        min: Number(min),
        max: Number(max),
        size: set.spec.replicas,
        machines: members,
        nodes: members.flatMap(({ metadata }) => lister.get(nodes, metadata.name) ?? []),
      },
    ];
  });
}

/** Predicts a new node of the group from an existing node or, if there is none, from the group's annotations. */
export function templateOf({ set, nodes: [sample] }: AutoscalerNodeGroup, name: string): Named<Node> {
  const { annotations = {} } = set.metadata;
  const capacityAnnotation = (key: string): string => annotations[`${CAPACITY}${key}`] ?? "";
  const baseLabels = sample === undefined ? parseLabels(capacityAnnotation("labels")) : (sample.metadata.labels ?? {});
  const labels = { ...baseLabels, "kubernetes.io/hostname": name };
  const capacity = {
    cpu: capacityAnnotation("cpu"),
    memory: capacityAnnotation("memory"),
    pods: capacityAnnotation("maxPods") || "110",
  };
  const allocatable = sample?.status.allocatable ?? capacity;
  const taints =
    sample === undefined
      ? parseTaints(capacityAnnotation("taints"))
      : (sample.spec.taints ?? []).filter(isPermanentTaint);
  return { metadata: { name, labels }, spec: { taints }, status: { allocatable, capacity: allocatable } };
}

/**
 * A new node lacks the taints that mark node conditions or a planned scale-down. Simplified from
 * utils/taints/taints.go.
 */
function isPermanentTaint({ key }: Taint): boolean {
  return (
    !key.startsWith("node.kubernetes.io/") &&
    !key.endsWith("OfClusterAutoscaler") &&
    !key.endsWith("ByClusterAutoscaler")
  );
}

function splitList(text: string): readonly string[] {
  return text.split(",").filter((pair) => pair !== "");
}

function parseLabels(text: string): Readonly<Record<string, string>> {
  return Object.fromEntries(splitList(text).map((pair) => pair.split("=", 2) as [string, string]));
}

/** `key=value:NoSchedule` */
function parseTaints(text: string): readonly Taint[] {
  return splitList(text).map((pair): Taint => {
    const [keyValue, effect = ""] = pair.split(":");
    const [key, value = ""] = keyValue.split("=");
    return { key, effect: effect as Taint["effect"], ...(value === "" ? {} : { value }) };
  });
}
