import { type Fault, objectAt, type Topology, view, type World } from "@workbook/engine";
import { podAt } from "./small-world.ts";
import { GRADED_CONTROLLERS } from "../grading/stage.ts";
import { podNamesOf } from "../checks/pod-lines.ts";
import { advance, inject } from "../checks/unrecorded.ts";

/** The topology settings that a graded cluster needs to detect a lost node and evict its Pods. */
export const NODE_MONITORING_TOPOLOGY: Pick<Topology, "heartbeats"> & { readonly controllers: readonly string[] } = {
  controllers: [...GRADED_CONTROLLERS, "taint-eviction", "pod-gc"],
  heartbeats: "every",
};

/** Grading stops this controller after boot, so labs about node loss restart it. */
const RESTART_NODE_CONTROLLER: Fault = { kind: "restart", process: "control-plane/node-lifecycle-controller" };
export const WATCH_NODES: readonly Fault[] = [RESTART_NODE_CONTROLLER];

/** The time until the controller has seen a heartbeat from every node. */
export const SETTLED_MILLIS = 20_000;

export function withNodeMonitoring(world: World): World {
  return advance(inject(world, RESTART_NODE_CONTROLLER), { for: SETTLED_MILLIS });
}

/** The node of the first Pod of an app. */
export function nodeOfFirstPod(world: World, app: string): string {
  return podAt(world, podNamesOf(world, app)[0] ?? "").spec?.nodeName ?? "";
}

interface NodeObject {
  readonly status?: { readonly conditions?: readonly { readonly type: string; readonly status: string }[] };
}

/** The condition Ready of a node: `True`, `False` or `Unknown`. */
export function nodeReadyStatus(world: World, name: string): string | undefined {
  const node = objectAt(world, { plural: "nodes", name }) as NodeObject | undefined;
  return node?.status?.conditions?.find((condition) => condition.type === "Ready")?.status;
}

/** Counts the ready Pods of an app on other nodes. With `before`, counts only the Pods created since then. */
export function countReadyElsewhere(world: World, app: string, node: string, before?: World): number {
  const old = before === undefined ? [] : podNamesOf(before, app);
  const names = new Set(podNamesOf(world, app).filter((name) => !old.includes(name)));
  return view(world).pods.filter((pod) => names.has(pod.name) && pod.node !== node && pod.isReady).length;
}
