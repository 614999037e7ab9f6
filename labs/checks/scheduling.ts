import { explanationIn, objectsIn, trace, type World } from "@workbook/engine";
import { fork } from "./fork.ts";
import { type Fact, phrase } from "../model/phrase.ts";

/** The parts of a Pod that say where it is. */
export interface PlacedPod {
  readonly metadata: {
    readonly name?: string;
    readonly labels?: Readonly<Record<string, string>>;
    readonly deletionTimestamp?: string;
  };
  readonly spec?: { readonly nodeName?: string };
  readonly status?: {
    readonly phase?: string;
    readonly conditions?: readonly { readonly type?: string; readonly status?: string; readonly message?: string }[];
  };
}

/** The Pods of the namespace default that are not being deleted. */
export function placedPods(world: World): readonly PlacedPod[] {
  const pods = objectsIn(world, { plural: "pods", namespace: "default" }) as readonly PlacedPod[];
  return pods.filter((pod) => pod.metadata.deletionTimestamp === undefined);
}

/** The nodes that an app's Pods are bound to, sorted; "" for a Pod that has none yet. */
export function nodesOf(world: World, app: string): readonly string[] {
  return placedPods(world)
    .filter((pod) => pod.metadata.labels?.["app"] === app)
    .map((pod) => pod.spec?.nodeName ?? "")
    .toSorted();
}

/** Formats node names for a message. */
export function describeNodes(nodes: readonly string[]): Fact {
  return nodes.length === 0 ? phrase("nowhere") : nodes.map((node) => node || phrase("on-no-node"));
}

/** The scheduler's latest message about the Pod, from its PodScheduled condition. */
export function scheduledMessageOf(pod: PlacedPod): string {
  return pod.status?.conditions?.find((condition) => condition.type === "PodScheduled")?.message ?? "";
}

/**
 * Returns the number of nodes that the scheduler's message gives for a reason: 2 for `2 node(s) were unschedulable`, or
 * 0 if the reason is absent.
 */
export function countInMessage(message: string, reason: string): number {
  const index = message.indexOf(reason);
  if (index < 0) return 0;
  return Number(/(\d+) $/.exec(message.slice(0, index))?.[1] ?? 0);
}

/** The scheduler's explanation of one scheduling attempt. */
export type SchedulingTable = NonNullable<ReturnType<typeof explanationIn>>;

/** Returns the explanation of the first attempt to schedule a Pod whose name starts with `prefix`. */
export function schedulingTableOf(world: World, prefix: string): SchedulingTable | undefined {
  const line = trace(world).find(
    ({ reason, object }) =>
      (reason === "PodAssumed" || reason === "PodUnschedulable") && object?.name.startsWith(prefix) === true,
  );
  return explanationIn(line?.facts);
}

/** Where an app's Pods go if they are replaced after a change to the nodes, in a fork. */
export function nodesAfter(world: World, change: string, app: string): readonly string[] {
  const command = `${change}; kubectl delete pods -l app=${app} --force --grace-period=0`;
  return nodesOf(fork(world, [command, "sleep 3"]).world, app);
}
