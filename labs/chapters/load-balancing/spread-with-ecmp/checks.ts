import { type Condition, goal, outputOf } from "../../../checks/goals.ts";
import { allSucceed, reach, times, trafficOf } from "../../../checks/network/test-traffic.ts";
import type { LabCode } from "../../../model/lab-code.ts";
import { onHost } from "../lvs-network.ts";
import { phrase } from "../../../model/phrase.ts";

const VIP = "203.0.113.80";
const OFFICE = "198.51.100.2";
const BALANCERS = [1, 2, 3];
const condition = trafficOf(times(30, onHost("office", `nc -zv -w 1 ${VIP} 443`)));

const weights: Condition = {
  reason: "weights",
  inWorld: (world) => {
    const route = outputOf(world, [onHost("router", `ip route show ${VIP}/32`)]);
    const [, stray] = /nexthop via (?!10\.40\.0\.1[123] )(\S+)/.exec(route) ?? [];
    if (stray !== undefined) return phrase("other-hop", { address: stray });
    const hops = [...route.matchAll(/via 10\.40\.0\.1(\d) dev br0 weight (\d+)/g)];
    const [first = 0, second = 0, third = 0] = BALANCERS.map((number) =>
      hops.reduce((sum, [, balancer, weight]) => sum + (Number(balancer) === number ? Number(weight) : 0), 0),
    );
    return first > 0 && second === first && third === 2 * first
      ? undefined
      : phrase("three-weights", { first, second, third });
  },
};

export const code: LabCode = {
  checks: {
    spread: goal(
      condition("spread/connects", allSucceed),
      condition("spread/unchanged", (sent) => {
        const rewritten = sent
          .flatMap(({ packets }) => packets)
          .find(({ flags, source, destination }) => flags === "S" && (source !== OFFICE || destination !== VIP));
        return (
          rewritten &&
          phrase("changed-packet", { source: rewritten.source, destination: rewritten.destination, host: rewritten.at })
        );
      }),
      condition("spread", reach({ "lb-1": "some", "lb-2": "some", "lb-3": "some" })),
    ),
    weights: goal(weights),
  },
};
