import { workers } from "@workbook/engine";
import { echoServer } from "../../../authoring/proxy-lab.ts";
import { applying, manifestLab } from "../../../authoring/task-lab.ts";
import { type Condition, goal, outputOf, valuesAt } from "../../../checks/goals.ts";
import { curl, reach, times, trafficOf } from "../../../checks/test-traffic.ts";
import type { Lab } from "../../../model/lab.ts";
import { ADDRESS, CLUSTER } from "../front-door.ts";

const TESTER = "X-Tester: yes";

function request(path: string, ...headers: readonly string[]): string {
  return curl(`http://${ADDRESS}${path}`, "Host: shop.example", ...headers);
}

const GATEWAY = `apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata: { name: public }
spec:
  gatewayClassName: workbook
  listeners: [{ name: http, port: 80, protocol: HTTP }]
`;

const HEAD = `apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  name: shop
spec:
  parentRefs:
    - name: public
  hostnames:
    - shop.example
  rules:
`;

function backend(name: string, weight?: number): string {
  return `        - name: ${name}\n          port: 5678\n${weight === undefined ? "" : `          weight: ${weight}\n`}`;
}

const STARTER = `${HEAD}    - backendRefs:\n${backend("stable")}`;

/** A sample of requests cannot tell 25 % from 30 %, so the weights are read from every rule that has both backends. */
const quarter: Condition = {
  reason: "split/weights",
  inWorld: (world) => {
    const route: unknown = JSON.parse(outputOf(world, ["kubectl get httproutes -o json"]));
    const shares = valuesAt(route, "items.*.spec.rules.*.backendRefs").map((refs) => {
      const all = refs as readonly { readonly name: string; readonly weight?: number }[];
      const sum = (some: typeof all): number => some.reduce((total, { weight = 1 }) => total + weight, 0);
      return sum(all.filter(({ name }) => name === "canary")) / sum(all);
    });
    const mixed = shares.filter((share) => share > 0 && share < 1);
    return mixed.length > 0 && mixed.every((share) => share === 0.25)
      ? undefined
      : `${Math.trunc(100 * (mixed.find((share) => share !== 0.25) ?? 0))}% for canary`;
  },
};

export const canaryRoute: Lab = manifestLab({
  id: "ingress-l7/canary-route",
  seed: 3507,
  simulatedOnly: "add-ons",
  cluster: { ...CLUSTER, ...workers(1) },
  setUp: [echoServer("stable"), echoServer("canary"), "sleep 5", applying(`${GATEWAY}---\n${STARTER}`)],
  path: "route.yaml",
  starter: STARTER,
  solution: `${HEAD}    - backendRefs:
${backend("stable", 3)}${backend("canary", 1)}    - matches:
        - headers:
            - name: X-Tester
              value: "yes"
      backendRefs:
${backend("canary")}    - matches:
        - path:
            type: PathPrefix
            value: /checkout
      backendRefs:
${backend("stable")}`,
  goals: [
    goal(
      "split",
      quarter,
      trafficOf(times(24, request("/checkouts", "X-Tester: no")))("split", reach({ stable: "some", canary: "some" })),
    ),
    goal(
      "testers",
      trafficOf([...times(3, request("/", TESTER)), ...times(3, request("/items/7", TESTER))])(
        "testers",
        reach({ canary: 6 }),
      ),
    ),
    goal(
      "checkout",
      { ...quarter, reason: "checkout/release" },
      trafficOf([
        request("/checkout", TESTER),
        request("/checkout/pay", TESTER),
        ...times(10, request("/checkout/pay")),
      ])("checkout", reach({ stable: 12 })),
    ),
  ],
  allowed: ["change HTTPRoute default/shop"],
});
