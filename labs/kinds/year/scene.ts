// The nodes and the application's Pods at one moment of a year.
// cspell:ignore bcdfghj
import { type KubernetesObject, objectsIn, type World } from "@workbook/engine";
import type { SceneNode } from "./samples.ts";

interface Placed extends KubernetesObject {
  readonly spec?: {
    readonly nodeName?: string;
    readonly unschedulable?: boolean;
  };
  readonly status?: {
    readonly phase?: string;
    readonly conditions?: readonly Readonly<Record<"type" | "status", string>>[];
  };
}

const NAME_LENGTH_MAX = 24;

/** The control plane's node is left out unless it runs one of the Pods. */
export function sceneOf(world: World, namespace: string): readonly SceneNode[] {
  const pods = (objectsIn(world, { plural: "pods", namespace }) as readonly Placed[]).filter(
    ({ status }) => status?.phase !== "Succeeded" && status?.phase !== "Failed",
  );
  return nodesOf(world)
    .map((node): SceneNode => {
      const { name = "" } = node.metadata;
      const own = pods.filter(({ spec }) => spec?.nodeName === name);
      const state = node.spec?.unschedulable === true ? "cordoned" : "ready";
      return {
        name,
        state: isReady(node) ? state : "down",
        pods: own.map((pod) => [applicationOf(pod), stateOf(pod)]),
      };
    })
    .filter(({ name, pods: own }) => !name.startsWith("control-plane") || own.length > 0);
}

export function cordonedNodesOf(world: World): readonly string[] {
  return nodesOf(world).flatMap(({ metadata, spec }) => (spec?.unschedulable === true ? (metadata.name ?? []) : []));
}

function nodesOf(world: World): readonly Placed[] {
  return objectsIn(world, { plural: "nodes" }) as readonly Placed[];
}

function isReady({ status }: Placed): boolean {
  return status?.conditions?.some((condition) => condition.type === "Ready" && condition.status === "True") === true;
}

function stateOf(pod: Placed): SceneNode["pods"][number][1] {
  if (pod.metadata.deletionTimestamp !== undefined) return "leaving";
  return isReady(pod) ? "ready" : "unready";
}

/** Without a label that names it, this is the Pod's name up to the generated part. */
function applicationOf({ metadata: { labels = {}, name = "" } }: Placed): string {
  const label = labels["app"] ?? labels["app.kubernetes.io/component"] ?? labels["app.kubernetes.io/name"];
  return (label ?? name.replace(/(?:-[bcdfghj-np-tv-z\d]{5,10}|-\d+)+$/, "")).slice(0, NAME_LENGTH_MAX);
}
