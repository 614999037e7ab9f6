import { firstOf } from "../../../checks/network/connections.ts";
import { type Condition, goal, outputOf, prints } from "../../../checks/goals.ts";
import { type SampleRequest, requestsFor } from "../../../checks/network/routing-samples.ts";
import { curl, trafficOf } from "../../../checks/network/test-traffic.ts";
import type { LabCode } from "../../../model/lab-code.ts";
import { phrase } from "../../../model/phrase.ts";

const TEST_INPUTS = {
  hosts: ["shop.example"],
  otherHosts: ["other.example", "www.shop.example", "unseen.test"],
  paths: ["/", "/images", "/images/2026/cat.png", "/images-of-us"],
};

function expectedBackend({ host, path }: SampleRequest): string {
  if (host !== "shop.example") return "landing";
  return /^\/images(?:$|\/)/.test(path) ? "images" : "shop";
}

const PRINT_ADDRESS = "kubectl get ingress shop -o jsonpath={.status.loadBalancer.ingress[0].ip}";

const clientTraffic = trafficOf(
  ["shop.example/", "shop.example/images", "other.example/"].map((url) => {
    const [host, rest] = url.split("/");
    return curl(`http://'$(${PRINT_ADDRESS})'/${rest}`, `Host: ${host}`);
  }),
);

const routes: Condition = {
  reason: "routes",
  inWorld: (world) => {
    const address = outputOf(world, [PRINT_ADDRESS]);
    return firstOf(requestsFor(world, TEST_INPUTS), (request) => {
      const text = outputOf(world, [curl(`http://${address}${request.path}`, `Host: ${request.host}`)]);
      return text === expectedBackend(request)
        ? undefined
        : phrase("gave", { host: request.host, path: request.path, text });
    });
  },
};

export const code: LabCode = {
  checks: {
    targets: goal(
      prints("targets/address", ["kubectl get ingress shop --no-headers"], / 203\.0\.113\./),
      clientTraffic("targets", (sent) => {
        const reached = sent.flatMap(({ arrivals }) => arrivals.slice(1));
        const other = reached.find(({ source }) => source !== "192.168.64.254");
        return reached.length === 0 ? phrase("no-connection") : other && phrase("connection", { source: other.source });
      }),
    ),
    routes: goal(routes),
  },
};
