import { pathsInProxy, PROXY_URL, proxyRuns } from "../../../authoring/proxy-lab.ts";
import { type Condition, goal } from "../../../checks/goals.ts";
import { pathsAround } from "../../../checks/network/routing-samples.ts";
import { hasShares, noticesWithin } from "../../../checks/network/proxy-pools.ts";
import { backendOf, curl, reach, send, times, trafficOf, backendName } from "../../../checks/network/test-traffic.ts";
import type { LabCode } from "../../../model/lab-code.ts";
import { phrase } from "../../../model/phrase.ts";

function runWebPod(name: string, paths: string): string {
  return `kubectl run ${name} --image=workbook.example/web-app --port=8080 --env=HTTP_PATHS=/apiary=200,/docs/api/=200,${paths}`;
}

const HOME_REQUESTS = times(4, curl(`${PROXY_URL}/`));
const RECOVERY = ["kubectl delete pod web-2 --now", runWebPod("web-2", "/=200"), "sleep 15"];
/** web-1 still serves its pages, so only a health check of /ready shows that it is draining. */
const DRAINING = ["kubectl delete pod web-1 --now", runWebPod("web-1", "/ready=503"), ...RECOVERY];

const REQUESTS = ["GET /api/orders/7", "POST /api/?page=2", "GET /apiary", "POST /docs/api/", "GET /api"];

/** The requests above, and the paths that the configuration names. */
const routes: Condition = {
  reason: "routes",
  inWorld: (world) => {
    const requests = [...REQUESTS, ...pathsAround(pathsInProxy(world)).map((path) => `GET ${path}`)];
    const commands = requests.map((request) => `curl -s -m 3 -X ${request.replace(" ", ` '${PROXY_URL}`)}'`);
    return send(world, commands).flatMap((sent, index) => {
      const request = requests[index] ?? "";
      const backend = backendOf(sent);
      const isRight = backend.startsWith(request.includes(" /api/") ? "api" : "web-");
      return isRight ? [] : [phrase("ended-at", { request, backend: backendName(backend) })];
    })[0];
  },
};

export const code: LabCode = {
  checks: {
    health: goal(
      proxyRuns("health"),
      trafficOf(HOME_REQUESTS)("health", reach({ "web-1": 4 })),
      trafficOf(HOME_REQUESTS, DRAINING)("health/swapped", reach({ "web-2": 4 })),
      trafficOf(HOME_REQUESTS, RECOVERY)("health/both", reach({ "web-1": 2, "web-2": 2 })),
      hasShares("health/shares", { "web-1": 1, "web-2": 1 }),
      noticesWithin("health/slow", ["web-1", "web-2"], 10),
    ),
    routes: goal(routes),
  },
};
