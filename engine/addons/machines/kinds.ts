// Follows kubernetes-sigs/cluster-api api/core/v1beta2: `machineset_types.go`, machine_types.go, as far as machines of a group need it;
// not modeled: Clusters, MachineDeployments, templates, conditions of machines and the columns Version, Ready, Available and Up-to-date of theirs.
import type { NamespacedObject } from "../../api/object.ts";
import type { Watched } from "../../control-plane/controllers/library/cache.ts";
import type { Millis } from "../../foundations/kernel/process.ts";
import { ANY_OBJECT_SCHEMA, type CustomKind, definitionOf, watchedResourceOf } from "../custom-resource.ts";
import { serviceAccountManifests, type Manifest } from "../install.ts";

/** A group of equal machines. */
export interface MachineSet extends NamespacedObject {
  readonly spec: { readonly clusterName: string; readonly replicas: number; readonly template?: unknown };
  readonly status?: MachineSetStatus;
}

export interface MachineSetStatus {
  readonly replicas?: number;
  readonly readyReplicas?: number;
  readonly availableReplicas?: number;
  readonly upToDateReplicas?: number;
  readonly selector?: string;
}

/** The provider runs a machine for as long as this object exists. It has the same name as its node. */
export interface Machine extends NamespacedObject {
  readonly spec: { readonly clusterName: string };
  readonly status?: { readonly phase?: string; readonly nodeRef?: { readonly name: string } };
}

const GROUP = { group: "cluster.x-k8s.io", version: "v1beta2" } as const;

const MACHINE_SET: CustomKind = {
  ...GROUP,
  kind: "MachineSet",
  plural: "machinesets",
  shortNames: ["ms"],
  spec: {
    type: "object",
    required: ["clusterName"],
    properties: {
      clusterName: { type: "string" },
      replicas: { type: "integer", minimum: 0 },
      selector: ANY_OBJECT_SCHEMA,
      template: ANY_OBJECT_SCHEMA,
    },
  },
  columns: [
    { name: "Cluster", type: "string", jsonPath: ".spec.clusterName" },
    { name: "Desired", type: "integer", jsonPath: ".spec.replicas" },
    { name: "Current", type: "integer", jsonPath: ".status.replicas" },
    { name: "Ready", type: "integer", jsonPath: ".status.readyReplicas" },
    { name: "Available", type: "integer", jsonPath: ".status.availableReplicas" },
    { name: "Up-to-date", type: "integer", jsonPath: ".status.upToDateReplicas" },
  ],
  scale: {
    specReplicasPath: ".spec.replicas",
    statusReplicasPath: ".status.replicas",
    labelSelectorPath: ".status.selector",
  },
};

const MACHINE: CustomKind = {
  ...GROUP,
  kind: "Machine",
  plural: "machines",
  shortNames: ["ma"],
  spec: { type: "object", required: ["clusterName"], properties: { clusterName: { type: "string" } } },
  columns: [
    { name: "Cluster", type: "string", jsonPath: ".spec.clusterName" },
    { name: "Node Name", type: "string", jsonPath: ".status.nodeRef.name" },
    { name: "Phase", type: "string", jsonPath: ".status.phase" },
  ],
};

export const machineSets: Watched<MachineSet> = watchedResourceOf(MACHINE_SET);
export const machines: Watched<Machine> = watchedResourceOf(MACHINE);

/** Which group a machine belongs to. */
export const SET_NAME = "cluster.x-k8s.io/set-name";
/** Marks the machines that go first when a group shrinks. */
export const DELETE_MACHINE = "cluster.x-k8s.io/delete-machine";

/** Source: kubernetes/autoscaler cluster-autoscaler/cloudprovider/clusterapi/README.md. */
export const MIN_SIZE = "cluster.x-k8s.io/cluster-api-autoscaler-node-group-min-size";
export const MAX_SIZE = "cluster.x-k8s.io/cluster-api-autoscaler-node-group-max-size";
export const CAPACITY = "capacity.cluster-autoscaler.kubernetes.io/";

/** A group of machines that a topology offers. */
export interface NodeGroup {
  readonly name: string;
  readonly min: number;
  readonly max: number;
  /** The initial size. Defaults to `min`. */
  readonly size?: number;
  /** The time from a Machine's creation until its kubelet starts. Defaults to `MACHINE_BOOT_MILLIS`. */
  readonly bootMillis?: Millis;
  /** The template for each machine. */
  readonly machine: {
    readonly cpuMilli: number;
    readonly memoryBytes: number;
    readonly podsMax: number;
    readonly labels?: Readonly<Record<string, string>>;
    readonly taints?: readonly { readonly key: string; readonly value?: string; readonly effect: string }[];
  };
}

/** This model numbers a group's machines, so that their network addresses are known from the start. */
export function machineNames({ name, max }: Pick<NodeGroup, "name" | "max">): readonly string[] {
  return Array.from({ length: max }, (_, index) => `${name}-${index + 1}`);
}

/** Returns the CRDs, the controller's account and a MachineSet for each group. */
export function machineManifests(groups: readonly NodeGroup[]): readonly Manifest[] {
  const { group } = GROUP;
  return [
    definitionOf(MACHINE_SET),
    definitionOf(MACHINE),
    ...serviceAccountManifests("capi-manager", [
      ["get,list,watch,create,delete,patch,update", group, "machines,machines/status,machinesets,machinesets/status"],
      ["get,list,watch,delete", "", "nodes"],
      ["create,patch,update", "", "events"],
    ]),
    ...groups.map(machineSetManifest),
  ];
}

function machineSetManifest({ name, min, max, size, machine }: NodeGroup): Manifest {
  const { cpuMilli, memoryBytes, podsMax, labels = {}, taints = [] } = machine;
  const annotations = {
    [MIN_SIZE]: String(min),
    [MAX_SIZE]: String(max),
    [`${CAPACITY}cpu`]: `${cpuMilli}m`,
    [`${CAPACITY}memory`]: String(memoryBytes),
    [`${CAPACITY}maxPods`]: String(podsMax),
    [`${CAPACITY}labels`]: Object.entries(labels)
      .map(([key, value]) => `${key}=${value}`)
      .join(","),
    [`${CAPACITY}taints`]: taints.map(({ key, value = "", effect }) => `${key}=${value}:${effect}`).join(","),
  };
  return {
    apiVersion: `${GROUP.group}/${GROUP.version}`,
    kind: "MachineSet",
    resource: machineSets.resource,
    metadata: { name, namespace: "default", annotations },
    spec: { clusterName: "kubernetes", replicas: size ?? min },
  } as Manifest;
}
