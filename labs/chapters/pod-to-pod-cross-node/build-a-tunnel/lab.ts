import { podOn, tunnelEnd } from "../../../authoring/node-commands.ts";
import { commandLab } from "../../../authoring/task-lab.ts";
import { goal } from "../../../checks/goals.ts";
import { allPings, answered, meshOf, tunnelsOf, untranslated, type Ping } from "../../../checks/pings.ts";
import type { Lab } from "../../../model/lab.ts";

const IPS = ["192.168.64.3", "192.168.70.3"] as const;
const mesh = meshOf(["worker-1", "worker-2"]);

function asSpecified(ping: Ping): string | undefined {
  const found = tunnelsOf(ping).join(" and ");
  return found === "port 4789, VNI 42" ? undefined : found || "no VXLAN packet";
}

export const buildATunnel: Lab = commandLab({
  id: "pod-to-pod-cross-node/build-a-tunnel",
  seed: 3007,
  cluster: { underlay: "plain", nodes: IPS.map((ip, at) => ({ name: `worker-${at + 1}`, ip, images: "all" })) },
  setUp: [podOn("worker-1", "near"), podOn("worker-2", "far")],
  goals: [
    goal("reach", allPings("reach", mesh, answered), allPings("reach/nat", mesh, untranslated)),
    goal("vxlan", allPings("vxlan", mesh, asSpecified)),
  ],
  allowed: [],
  solution: ([1, 2] as const).flatMap((node) =>
    tunnelEnd(node, IPS, "id 42 dstport 4789").map((line) => `ssh worker-${node} ${line}`),
  ),
});
