import { client, WAIT_FOR_POD_START } from "../../../checks/network/network-pods.ts";
import { firstOf, trialsAfter } from "../../../checks/network/connections.ts";
import { type Condition, goal } from "../../../checks/goals.ts";
import { allowed, closed, peer } from "../../../checks/network/policies.ts";
import { forPeers, unrestricted } from "../../../checks/network/policy-peers.ts";
import type { LabCode } from "../../../model/lab-code.ts";

/** The application, its metrics and a debugging console. */
const PORTS = [8080, 9090, 7000];
const API = "shop/api";

/** Each Pod is named after its label. */
const FORBIDDEN_CLIENTS = [
  "shop/prometheus",
  "monitoring/frontend",
  "monitoring/grafana",
  "guests/prometheus",
  "guests/frontend",
];

function startClient(podRef: string, script?: string): string {
  const [namespace, name = ""] = podRef.split("/");
  return client(name, { namespace, labels: `app=${name.replace("new-", "")}` }, script);
}

const withProbePods = trialsAfter(
  "kubectl create namespace guests; sleep 1",
  ...[
    "shop/new-frontend",
    "monitoring/new-prometheus",
    ...FORBIDDEN_CLIENTS.filter((podRef) => podRef !== "monitoring/grafana"),
  ].map((podRef) => startClient(podRef)),
  WAIT_FOR_POD_START,
);

const CLIENTS = [
  { namespace: "shop", app: "frontend", port: 8080 },
  { namespace: "monitoring", app: "prometheus", port: 9090 },
] as const;

const SERVER = [peer("shop", "api")];

/** Every client, whatever other labels it has, reaches its own port. */
function admitsClient(reason: string, { namespace, app, port }: (typeof CLIENTS)[number]): Condition {
  return forPeers(
    reason,
    (_, ends) => allowed(reason, ends, port),
    ({ pods }) => [pods(namespace, { app }), pods("shop", { app: "api" })],
  );
}

const NOTHING_ELSE = [
  forPeers("nothing-else/peers", closed, ({ namespaces, podsWithout, addresses }) => {
    const appIn = (name: string): string => CLIENTS.find(({ namespace }) => namespace === name)?.app ?? "";
    return [[...namespaces.flatMap((name) => podsWithout(name, "app", appIn(name))), ...addresses()], SERVER];
  }),
  ...CLIENTS.map(({ namespace, app, port }) =>
    forPeers(
      "nothing-else/ports",
      (reason, ends) => closed(reason, ends, [`TCP port ${port}`]),
      ({ pods }) => [pods(namespace, { app }), SERVER],
    ),
  ),
];

export const code: LabCode = {
  checks: {
    frontend: goal(
      withProbePods("frontend", ({ opens }) => opens("shop/new-frontend", "api.shop", 80)),
      admitsClient("frontend", CLIENTS[0]),
    ),
    "nothing-else": goal(
      withProbePods("nothing-else/peers", ({ fails }) =>
        firstOf(FORBIDDEN_CLIENTS, (from) => firstOf(PORTS, (port) => fails(from, API, port))),
      ),
      withProbePods(
        "nothing-else/ports",
        ({ fails }) =>
          firstOf([9090, 7000], (port) => fails("shop/frontend", API, port)) ??
          firstOf([8080, 7000], (port) => fails("monitoring/prometheus", API, port)),
      ),
      ...NOTHING_ELSE,
    ),
    "still-open": goal(
      withProbePods("still-open/metrics", ({ opens }) => opens("monitoring/new-prometheus", API, 9090)),
      withProbePods("still-open/neighbors", ({ opens }) => opens("monitoring/grafana", "shop/frontend", 7000)),
      admitsClient("still-open/metrics", CLIENTS[1]),
      forPeers("still-open/neighbors", unrestricted, ({ podsWithout }) => [
        [peer("other", {})],
        podsWithout("shop", "app", "api"),
      ]),
      forPeers("still-open/egress", unrestricted, ({ pods }) => [pods("shop"), [peer("other", {})]]),
    ),
  },
};
