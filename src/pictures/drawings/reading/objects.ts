// Reads the nodes and Pods that the drawings about the cluster share.
import { milliValue, podStatusCell, type Stored, viewFacts, type World } from "@workbook/engine";
import { hasCondition, pairsOf } from "./groups.ts";
import { listObjects } from "./lookup.ts";

export type NodeState = "ready" | "cordoned" | "notReady" | "off";

/** `missing` is a Pod that the task wants and that does not exist. `lost` is on a node that is off. */
export type PodState =
  | "ready"
  | "done"
  | "pending"
  | "starting"
  | "notReady"
  | "failing"
  | "stopping"
  | "lost"
  | "missing";

export interface DrawnNode {
  readonly name: string;
  readonly state: NodeState;
}

export interface DrawnPod {
  readonly name: string;
  /** The name of its workload, or its own. */
  readonly app: string;
  readonly node: string | undefined;
  readonly state: PodState;
  /** The STATUS column of `kubectl get pods`. */
  readonly status: string;
}

export interface FoundPod {
  readonly pod: DrawnPod;
  readonly object: Stored.Pod;
  /** The kind of its workload, or `Pod`. */
  readonly kind: string;
}

export function nodeObjectsIn(world: World): readonly Stored.Node[] {
  return listObjects(world, "nodes");
}

export function nodesIn(world: World): readonly DrawnNode[] {
  return viewFacts.cluster(world).nodes.map(({ name, isUp, isReady, isSchedulable }) => {
    if (!isUp) return { name, state: "off" };
    if (!isReady) return { name, state: "notReady" };
    return { name, state: isSchedulable ? "ready" : "cordoned" };
  });
}

/** The Pods outside the system's namespaces, or those of one namespace. */
export function podsIn(world: World, namespace?: string): readonly FoundPod[] {
  return listObjects(world, "pods", namespace)
    .filter(({ metadata }) => namespace !== undefined || !metadata.namespace.endsWith("-system"))
    .map((object) => {
      const { name, ownerReferences: [owner] = [], labels = {} } = object.metadata;
      const hash = labels["pod-template-hash"];
      const app = hash === undefined ? owner?.name : owner?.name.replace(`-${hash}`, "");
      const status = podStatusCell(object);
      return {
        pod: { name, app: app ?? name, node: object.spec.nodeName, state: stateOf(object, status), status },
        object,
        kind: hash === undefined ? (owner?.kind ?? "Pod") : "Deployment",
      };
    });
}

function stateOf(pod: Stored.Pod, cell: string): PodState {
  const { metadata, spec, status } = pod;
  if (metadata.deletionTimestamp !== undefined) return "stopping";
  if (status.phase === "Succeeded") return "done";
  if (hasCondition(pod, "Ready")) return "ready";
  if (status.phase === "Failed" || /Err|BackOff|OOM|Completed/.test(cell)) return "failing";
  if (spec.nodeName === undefined) return "pending";
  return cell === "Running" ? "notReady" : "starting";
}

export function missingPod(app: string, index: number, node?: string): DrawnPod {
  return { name: `${app} ${node ?? index}`, app, node, state: "missing", status: "" };
}

export function desiredPods(world: World, name: string, namespace = "default"): number {
  const workload = viewFacts.cluster(world, namespace).workloads.find((one) => one.name === name);
  return Math.max(1, workload?.desired ?? 1);
}

export type Resource = "cpu" | "memory";

export const MEBIBYTE: number = 2 ** 20;

/** In millicores or mebibytes. */
export function resourceAmountOf(resource: Resource, quantity: string | number = 0): number {
  return Math.round(milliValue(quantity) / (resource === "cpu" ? 1 : 1000 * MEBIBYTE));
}

export function sum(numbers: readonly number[]): number {
  return numbers.reduce((total, number) => total + number, 0);
}

export function requestOf({ spec }: Stored.Pod, resource: Resource): number {
  const ofPod = spec.resources?.requests?.[resource];
  if (ofPod !== undefined) return resourceAmountOf(resource, ofPod);
  return sum(spec.containers.map(({ resources }) => resourceAmountOf(resource, resources?.requests?.[resource])));
}

/** A label without a value, such as a node's role, is only its key. */
export function pairsOrKeysOf(labels: Readonly<Record<string, string>> = {}): readonly string[] {
  return pairsOf(labels).map((pair) => pair.replace(/=$/, ""));
}
