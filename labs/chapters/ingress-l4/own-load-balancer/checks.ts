import { proxyRuns } from "../../../authoring/proxy-lab.ts";
import { goal } from "../../../checks/goals.ts";
import { hasShares, noticesWithin } from "../../../checks/network/proxy-pools.ts";
import { allSucceed, curl, type TrafficCheck, reach, times, trafficOf } from "../../../checks/network/test-traffic.ts";
import type { LabCode } from "../../../model/lab-code.ts";
import { phrase } from "../../../model/phrase.ts";

const NODES = { "worker-1": "192.168.64.3", "worker-2": "192.168.64.4" } as const;
type Worker = keyof typeof NODES;

function runShopPodOn(node: Worker): string {
  return `kubectl run shop-${node.slice(-1)} -l app=shop --image=hashicorp/http-echo:1.0 --overrides='{"spec":{"nodeName":"${node}"}}' -- -text=shop`;
}

const REQUESTS = times(4, curl("http://edge:8080/"));

/** The load balancer opens connections only to these nodes. */
function onlyTo(...nodes: readonly Worker[]): TrafficCheck {
  const allowed: readonly string[] = nodes.map((node) => NODES[node]);
  return (sent) => {
    const opened = sent
      .flatMap(({ packets }) => packets)
      .filter(({ at, step, flags, device }) => at === "edge" && step === "process" && flags === "S" && device === "");
    const other = opened.find(({ destination }) => !allowed.includes(destination));
    return other === undefined ? allSucceed(sent) : phrase("connection", { destination: other.destination });
  };
}

const withPodsOnBothNodes = trafficOf(REQUESTS, [runShopPodOn("worker-2"), "sleep 15"]);

export const code: LabCode = {
  checks: {
    serves: goal(proxyRuns("serves"), trafficOf(REQUESTS)("serves", onlyTo("worker-1"))),
    follows: goal(
      withPodsOnBothNodes("follows/both", onlyTo("worker-1", "worker-2")),
      withPodsOnBothNodes("follows/both", reach({ "shop-1": 2, "shop-2": 2 })),
      trafficOf(REQUESTS, [runShopPodOn("worker-2"), "kubectl delete pod shop-1 --now", "sleep 15"])(
        "follows",
        onlyTo("worker-2"),
      ),
      hasShares("follows/both", { [NODES["worker-1"]]: 1, [NODES["worker-2"]]: 1 }),
      noticesWithin("follows/slow", Object.values(NODES), 10),
    ),
  },
};
