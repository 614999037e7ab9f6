import { inHost } from "../../../checks/network/node-commands.ts";
import { type Condition, goal, prints } from "../../../checks/goals.ts";
import {
  allPings,
  getsReply,
  hasAddress,
  hostPing,
  throughRouters,
  untranslated,
} from "../../../checks/network/pings.ts";
import { hasDefaultRoute, hasOnly, isUntranslated, findTrafficProblem } from "../../../checks/network/node-tables.ts";
import type { LabCode } from "../../../model/lab-code.ts";

const HOSTS = Object.entries({ front: "10.77.0.5", back: "10.77.3.9" });

function keepsAddresses(from: string, to: string): Condition {
  return {
    reason: "routed/nat",
    inWorld: (world) => findTrafficProblem(world, "worker-1", { from, to }, isUntranslated),
  };
}

export const code: LabCode = {
  checks: {
    pods: goal(
      ...HOSTS.map(([name, ip]) => hasAddress("pods/address", name, `${ip}/32`)),
      ...HOSTS.map(([name, ip]) => hasOnly("pods/address", name, `${ip}/32`)),
      ...HOSTS.map(([name]) => hasDefaultRoute("pods/gateway", name, "169.254.1.1")),
      ...HOSTS.map(([name]) =>
        prints("pods/gateway", [inHost(name, "ip route get 198.51.100.9")], /via 169\.254\.1\.1 /),
      ),
    ),
    routed: goal(
      allPings(
        "routed",
        (world) => [hostPing(world, "front", "back", "10.77.3.9"), hostPing(world, "back", "front", "10.77.0.5")],
        getsReply,
        untranslated,
        throughRouters(1),
      ),
      keepsAddresses("10.77.0.5", "10.77.3.9"),
      keepsAddresses("10.77.3.9", "10.77.0.5"),
    ),
  },
};
