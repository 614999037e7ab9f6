import { boot, type Fault, type Topology, type World } from "@workbook/engine";
import { NODE_MONITORING_TOPOLOGY } from "../../authoring/node-loss.ts";
import { SECOND } from "../../authoring/small-world.ts";
import { advance, exec, inject } from "../../checks/unrecorded.ts";

/** A cluster stretched over two cities, with a Deployment in both, for experiments with a network partition. */

/** The node and a member of etcd on each side. */
export const SIDES: Readonly<Record<string, { readonly node: string; readonly member: string }>> = {
  "city-a": { node: "a-1", member: "etcd-1" },
  "city-b": { node: "b-1", member: "etcd-5" },
};

const STRETCHED_TOPOLOGY: Topology = {
  nodes: [{ name: "a-1" }, { name: "b-1" }],
  etcd: { members: 5 },
  sites: [
    { name: "centre-1", city: "a", hosts: ["control-plane", "a-1", "etcd-1", "etcd-2", "etcd-3"] },
    { name: "centre-3", city: "b", hosts: ["b-1", "etcd-4", "etcd-5"] },
  ],
  links: [{ between: ["centre-1", "centre-3"], roundTripMillis: 30 }],
};

export const CUT: Fault = { kind: "cut-sites", id: "cut", between: ["centre-1", "centre-3"] };
export const HEAL: Fault = { kind: "heal", id: "cut" };

/** One replica lands in each city. */
const DEFAULT_REPLICAS = 2;

function createShopCommand(replicas: number): string {
  return `kubectl create deployment shop --image=workbook.example/web-app:1.0 --replicas=${replicas}`;
}

/** The cluster with its shop. For questions about Pods one member of etcd, in city A, is enough. */
export function withShop(members: 1 | 5, replicas: number = DEFAULT_REPLICAS): World {
  const topology = {
    ...STRETCHED_TOPOLOGY,
    ...NODE_MONITORING_TOPOLOGY,
    etcd: { members },
    bootstrap: "minimal",
    events: "traced",
  } as const;
  return advance(exec(boot(topology, { seed: 44 }), createShopCommand(replicas)).world, { for: 10 * SECOND });
}

export function partitionFor(world: World, millis: number): World {
  return advance(inject(world, CUT), { for: millis });
}

/** Asks the node's container runtime, because the API's view is stale during a partition. */
export function runningReplicasIn(world: World, side: string): number {
  const { stdout } = exec(world, `ssh ${SIDES[side]?.node} crictl ps`);
  return stdout.split("\n").filter((line) => line.includes("shop-")).length;
}
