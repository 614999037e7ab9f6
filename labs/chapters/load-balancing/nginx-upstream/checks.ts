import { nginxIsSimulated, pathsInProxy, PROXY_URL, proxyRuns } from "../../../authoring/proxy-lab.ts";
import { type Condition, goal } from "../../../checks/goals.ts";
import { pathsAround } from "../../../checks/network/routing-samples.ts";
import { hasShares } from "../../../checks/network/proxy-pools.ts";
import { curl, reach, send, times, trafficOf } from "../../../checks/network/test-traffic.ts";
import type { LabCode } from "../../../model/lab-code.ts";
import { phrase } from "../../../model/phrase.ts";

const requests = (count: number): readonly string[] => times(count, curl(`${PROXY_URL}/basket?item=7`));
const deletePods = (pods: string): readonly string[] => [`kubectl delete pod ${pods} --now`, "sleep 2"];

/** Every location forwards to the shop's servers. */
const everyPath: Condition = {
  reason: "weights/paths",
  inWorld: (world) => {
    const paths = pathsAround(["/", ...pathsInProxy(world)]);
    const sent = send(
      world,
      paths.map((path) => curl(PROXY_URL + path)),
    );
    const wrongIndex = sent.findIndex(({ text }) => !["large", "small"].includes(text));
    return wrongIndex < 0 ? undefined : phrase("other-response", { path: paths[wrongIndex] ?? "" });
  },
};

export const code: LabCode = {
  checks: {
    weights: goal(
      proxyRuns("weights"),
      nginxIsSimulated("weights"),
      trafficOf(requests(10))("weights", reach({ large: 8, small: 2 })),
      hasShares("weights/exact", { large: 4, small: 1 }),
      everyPath,
    ),
    failover: goal(
      trafficOf(requests(3), deletePods("large"))("failover/one", reach({ small: 3 })),
      trafficOf(requests(2), deletePods("large small"))("failover", reach({ sorry: 2 })),
    ),
  },
};
