import { nginxIsSimulated, pathsInProxy, PROXY_URL, proxyRuns } from "../../../authoring/proxy-lab.ts";
import { type Condition, goal } from "../../../checks/goals.ts";
import { pathsAround } from "../../../checks/network/routing-samples.ts";
import { memoizeByWorld } from "../../../checks/network/pings.ts";
import {
  backendOf,
  curl,
  reachInOrder,
  send,
  type TrafficResult,
  backendName,
} from "../../../checks/network/test-traffic.ts";
import type { LabCode } from "../../../model/lab-code.ts";
import { type Fact, phrase } from "../../../model/phrase.ts";

const PATHS = ["/api/orders/7?full=1", "/cart/api/x?y=2", "/apiary", "/api/", "/api/v1/api/x"];
const HOSTS = ["shop.example", "eu.shop.example", "b2b.test"];

interface Exchange extends TrafficResult {
  readonly path: string;
  readonly host: string;
}

/**
 * Requests `PATHS` and the paths around every other location in the configuration. Every second request comes from
 * another client, which forges X-Forwarded-For.
 */
const exchanges = memoizeByWorld((world): readonly Exchange[] => {
  const configuredPaths = pathsAround(pathsInProxy(world).filter((path) => path !== "/" && path !== "/api/"));
  // nginx redirects /api to /api/.
  const paths = [...PATHS, ...configuredPaths.filter((path) => path !== "/api").flatMap((path) => [path, path])];
  const hostAt = (index: number): string => HOSTS[index % HOSTS.length] ?? "";
  const commands = paths.map((path, index) =>
    index % 2 === 0
      ? curl(PROXY_URL + path, `Host: ${hostAt(index)}`)
      : `kubectl exec web -- ${curl(`http://proxy${path}`, `Host: ${hostAt(index)}`, "X-Forwarded-For: 10.0.0.1")}`,
  );
  return send(world, commands).map((sent, index) => ({ ...sent, path: paths[index] ?? "", host: hostAt(index) }));
});

type Finder = (sent: readonly Exchange[]) => Fact | undefined;

function condition(reason: string, find: Finder): Condition {
  return { reason, inWorld: (world) => find(exchanges(world)) };
}

/** The backends echo each request as `field=value` pairs. Finds the first response with an unexpected value. */
function expectEchoed(field: string, expectedFor: (sent: Exchange) => string | undefined): Finder {
  return (sent) =>
    sent.flatMap((exchange) => {
      const found = new RegExp(`${field}=(.*?)(?: \\w+=|$)`).exec(exchange.text)?.[1];
      const expected = expectedFor(exchange);
      return expected === undefined || found === expected
        ? []
        : [
            phrase("other-value", {
              field,
              value: found ?? "",
              backend: backendName(backendOf(exchange)),
              wanted: expected,
            }),
          ];
    })[0];
}

export const code: LabCode = {
  checks: {
    paths: goal(
      proxyRuns("paths"),
      nginxIsSimulated("paths"),
      condition("paths/backend", (sent) =>
        reachInOrder(sent.map(({ path }) => [path, path.startsWith("/api/") ? "api" : "web"]))(sent),
      ),
      condition(
        "paths",
        expectEchoed("path", ({ path }) => path.replace(/^\/api\//, "/")),
      ),
    ),
    headers: goal(
      condition(
        "headers/host",
        expectEchoed("host", ({ host }) => host),
      ),
      condition(
        "headers",
        expectEchoed("for", ({ arrivals }) => arrivals[0]?.source),
      ),
      condition(
        "headers/version",
        expectEchoed("version", (exchange) => (backendOf(exchange) === "api" ? "2" : undefined)),
      ),
    ),
  },
};
