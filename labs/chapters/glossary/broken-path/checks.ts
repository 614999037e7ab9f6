import { client, WAIT_FOR_POD_START } from "../../../checks/network/network-pods.ts";
import { firstOf, checkSourcePreserved, trialsAfter } from "../../../checks/network/connections.ts";
import { fork } from "../../../checks/fork.ts";
import { type Condition, goal } from "../../../checks/goals.ts";
import { dependingOn } from "../../../checks/network/routing-samples.ts";
import { podsInPolicies } from "../../../checks/network/policy-peers.ts";
import { closed, peer } from "../../../checks/network/policies.ts";
import type { LabCode } from "../../../model/lab-code.ts";
import { type Fact, phrase } from "../../../model/phrase.ts";

const SERVICE_IP = "10.96.0.44";
const TRACKER = "198.51.100.7";
const WEB_ON_WORKER_1 = "default/new-web-1";
const WEB_ON_WORKER_2 = "default/new-web-2";

const withProbePods = trialsAfter(
  client("new-web-1", { node: "worker-1", labels: "app=web" }),
  client("new-web-2", { node: "worker-2", labels: "app=web" }),
  client("stranger", { node: "worker-1", labels: "tier=test" }),
  client("website", { node: "worker-2", labels: "app=website" }),
  WAIT_FOR_POD_START,
);

const PROBES: readonly (readonly [what: Fact, probe: string])[] = [
  [phrase("one-port", { protocol: "TCP", port: 443 }), `nc -z -w 1 ${TRACKER} 443`],
  ...[53, 123].map(
    (port) => [phrase("one-port", { protocol: "UDP", port }), `echo x | nc -u -w 1 ${TRACKER} ${port}`] as const,
  ),
  ["ICMP", `ping -c 1 -W 1 ${TRACKER}`],
];

/** No packet for the blocked address leaves the node, whether or not it would get a reply. */
const nothingLeaves: Condition = {
  reason: "tracker",
  inWorld: (world) =>
    firstOf(PROBES, ([protocol, probe]) => {
      const { lines } = fork(world, [`kubectl exec web-1 -- sh -c '${probe}'`]);
      const hasLeft = lines.some(({ reason, facts }) => reason === "PacketPassed" && facts?.["at"] === "gateway");
      return hasLeft ? phrase("leaves", { protocol }) : undefined;
    }),
};

export const code: LabCode = {
  checks: {
    name: goal(
      withProbePods("name", ({ run }) =>
        run("kubectl exec new-web-1 -- dig +short orders.default.svc.cluster.local") === SERVICE_IP
          ? undefined
          : phrase("no-address"),
      ),
    ),
    pod: goal(
      withProbePods("pod", ({ opens }) => opens(WEB_ON_WORKER_1, "default/orders", 80)),
      withProbePods("pod/range", ({ run }) =>
        firstOf(["10.244.0.100", "10.244.0.254"], (ip) =>
          run(`ssh worker-2 ip route get ${ip}`).includes("via 192.168.64.3 ")
            ? undefined
            : phrase("other-route", { ip }),
        ),
      ),
    ),
    service: goal(
      withProbePods("service", ({ opens }) => opens(WEB_ON_WORKER_1, SERVICE_IP, 80)),
      withProbePods("service/same-node", ({ opens }) => opens(WEB_ON_WORKER_2, SERVICE_IP, 80)),
      withProbePods("service/source", (prober) =>
        firstOf([WEB_ON_WORKER_1, WEB_ON_WORKER_2], (from) =>
          checkSourcePreserved(prober, from, "default/orders", ["orders", 80]),
        ),
      ),
      withProbePods("service/only-web", ({ fails }) =>
        firstOf(["default/stranger", "default/website"], (from) => fails(from, "default/orders", 80)),
      ),
      dependingOn("service/only-web", (world, reason) =>
        closed(reason, [
          podsInPolicies(world).filter(({ labels }) => labels["app"] !== "web"),
          [peer("default", "orders")],
        ]),
      ),
    ),
    tracker: goal(
      withProbePods("tracker", ({ fails }) => fails(WEB_ON_WORKER_1, TRACKER, 80)),
      nothingLeaves,
    ),
  },
};
