import { inHost, NEW_SWITCH, onNode, onSwitch, serverBehindRouter } from "../../../authoring/node-commands.ts";
import { commandLab } from "../../../authoring/task-lab.ts";
import { goal, guard, prints } from "../../../checks/goals.ts";
import { allPings, answered, hasAddress, hostPing, once, throughRouters, untranslated } from "../../../checks/pings.ts";
import type { Lab } from "../../../model/lab.ts";

const SERVER = "172.20.9.10";

const local = once((world) => [
  hostPing(world, "pc-2", "pc-1", "172.20.4.20"),
  hostPing(world, "pc-3", "pc-2", "172.20.6.30"),
]);
const remote = once((world) => ["pc-1", "pc-2", "pc-3"].map((name) => hostPing(world, name, "server", SERVER)));

export const wrongMask: Lab = commandLab({
  id: "ip-classes/wrong-mask",
  seed: 1105,
  setUp: [
    onNode(
      "worker-1",
      ...NEW_SWITCH,
      ...onSwitch("router", "172.20.4.1/22"),
      ...serverBehindRouter("server", SERVER, "172.20.9.1"),
      ...onSwitch("pc-1", "172.20.4.20/22"),
      ...onSwitch("pc-2", "172.20.6.30/24"),
      ...onSwitch("pc-3", "172.20.5.40/16"),
      ...["pc-1", "pc-3"].map((name) => `ip -n ${name} route add default via 172.20.4.1`),
    ),
  ],
  goals: [
    goal(
      "masks",
      hasAddress("masks", "pc-1", "172.20.4.20/22"),
      hasAddress("masks", "pc-2", "172.20.6.30/22"),
      hasAddress("masks", "pc-3", "172.20.5.40/22"),
    ),
    goal(
      "reach",
      allPings("reach", local, answered, untranslated, throughRouters(0)),
      allPings("reach", remote, answered, untranslated, throughRouters(1)),
      ...["pc-1", "pc-2", "pc-3"].map((name) =>
        prints("reach/default", [inHost(name, "ip route get 198.51.100.9")], /via 172\.20\.4\.1 /),
      ),
    ),
    guard("router", hasAddress("router", "router", "172.20.4.1/22"), hasAddress("router", "server", `${SERVER}/24`)),
  ],
  allowed: [],
  solution: Object.entries({ "pc-2": "172.20.6.30", "pc-3": "172.20.5.40" }).flatMap(([name, ip]) => [
    inHost(name, "ip addr flush dev eth0"),
    inHost(name, `ip addr add ${ip}/22 dev eth0`),
    inHost(name, "ip route add default via 172.20.4.1"),
  ]),
});
