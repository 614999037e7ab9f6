import { onNode, podOn } from "../../../authoring/node-commands.ts";
import { commandLab } from "../../../authoring/task-lab.ts";
import { type Condition, goal, outputOf } from "../../../checks/goals.ts";
import { allPings, answered, meshOf, untranslated } from "../../../checks/pings.ts";
import type { Lab } from "../../../model/lab.ts";

const NODES = [
  { name: "worker-1", ip: "192.168.64.3", podCidr: "10.244.6.0/24" },
  { name: "worker-2", ip: "192.168.64.4", podCidr: "10.244.2.0/25" },
  { name: "worker-3", ip: "192.168.64.5", podCidr: "10.244.2.128/25" },
] as const;

const mesh = meshOf(NODES.map(({ name }) => name));

/** Each node sends the last address of every other block straight to its node. */
const wholeBlocks: Condition = {
  reason: "direct",
  inWorld: (world) =>
    NODES.flatMap((node) => {
      const others = NODES.filter((other) => other !== node);
      const lookups = others.map(
        ({ podCidr }) => `ip route get ${podCidr.replace(/\d+\/\d+$/, podCidr.endsWith(".0/25") ? "126" : "254")}`,
      );
      const routes = outputOf(world, [onNode(node.name, ...lookups)]).match(/^\d\S+ (?:via|dev) \S+/gm) ?? [];
      return others.flatMap(({ ip }, at) =>
        routes[at]?.endsWith(` via ${ip}`) === true ? [] : `${node.name}: ${routes[at] ?? "no route"}`,
      );
    })[0],
};

export const routesByHand: Lab = commandLab({
  id: "pod-to-pod-cross-node/routes-by-hand",
  seed: 3006,
  cluster: { underlay: "plain", nodes: NODES.map((node) => ({ ...node, images: "all" })) },
  setUp: NODES.map(({ name }, at) => podOn(name, `pod-${at + 1}`)),
  goals: [
    goal("reach", allPings("reach", mesh, answered), allPings("reach/nat", mesh, untranslated)),
    goal("direct", wholeBlocks),
  ],
  allowed: [],
  solution: NODES.flatMap((node) =>
    NODES.filter((other) => other !== node).map(
      ({ podCidr, ip }) => `ssh ${node.name} ip route add ${podCidr} via ${ip}`,
    ),
  ),
});
