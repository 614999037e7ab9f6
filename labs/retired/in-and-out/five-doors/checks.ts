import { specialBlockOf, type World } from "@workbook/engine";
import { afterCommands } from "../../../authoring/small-world.ts";
import { CURL, observe, stdoutIncludes, rows } from "../../../authoring/steps.ts";
import { openToInternet } from "../../../checks/network/address-edges.ts";
import { serviceAddresses } from "../../../checks/network/addresses.ts";
import { type Condition, field, prints, firstUnmet, valuesAt } from "../../../checks/goals.ts";
import { atTheEnd } from "../../../checks/temporal.ts";
import type { Evaluator } from "../../../model/lab.ts";
import type { LabCode } from "../../../model/lab-code.ts";
import type { Run } from "../../../model/run.ts";
import { viaIngress, statusFor, type RequestOrigin } from "../../../chapters/in-and-out/cluster.ts";
import { phrase } from "../../../model/phrase.ts";

/** The Services and the Ingress that the task asks for. */
const EXPOSE = [
  "kubectl expose deployment shop --name=inside --port=80",
  "kubectl expose deployment shop --name=nodes --port=80 --type=NodePort",
  "kubectl expose deployment shop --name=balancer --port=80 --type=LoadBalancer",
  "kubectl create ingress names --class=workbook --rule='shop.example/*=inside:80'",
];

/** The curl target for each way of exposing the shop. */
const ENTRY_POINTS: Readonly<Record<string, (world: World) => string>> = {
  "cluster-ip": (world) => `http://${serviceAddresses(world, "inside").clusterIp}`,
  "node-port": (world) => `http://192.168.64.3:${serviceAddresses(world, "nodes").nodePort}`,
  balancer: (world) => `http://${serviceAddresses(world, "balancer").externalIp}`,
  ingress: () => viaIngress("shop.example"),
  forward: () => "http://localhost:8080",
};

function serviceConditions(name: string, type: string): readonly Condition[] {
  const place = { plural: "services", name };
  return [
    field("type", place, "spec.type", type),
    field("port", place, "spec.ports.0.port", 80),
    field("selector", place, "spec.selector.app", "shop"),
    {
      reason: "selector",
      place,
      inObject: (object) =>
        valuesAt(object, "spec.selector.pod-template-hash").length > 0 ? phrase("hash-selector") : undefined,
    },
  ];
}

/** What the task says about each object. */
const REQUIREMENTS: Readonly<Record<string, readonly Condition[]>> = {
  "cluster-ip": serviceConditions("inside", "ClusterIP"),
  "node-port": serviceConditions("nodes", "NodePort"),
  balancer: [...serviceConditions("balancer", "LoadBalancer"), openToInternet("restricted", "balancer")],
  ingress: [
    prints("ingress/host", ["kubectl get ingress names -o jsonpath='{.spec.rules[*].host}'"], /^(?:shop\.example ?)+$/),
    prints(
      "ingress/backend",
      ["kubectl get ingress names -o jsonpath='{.spec.rules[*].http.paths[*].backend.service.name}'"],
      /^(?:inside ?)+$/,
    ),
    // The shop's own 404 page names nginx, and the controller's does not.
    prints("ingress/paths", [`curl -s -m 2 ${viaIngress("shop.example")}/any/page`], /nginx/),
  ],
};

const RUNS: readonly Run[] = rows(
  "reach",
  ENTRY_POINTS,
  (urlOf) => [
    ({ world }) => [`kubectl exec client -- ${CURL} ${urlOf(world)}`],
    observe("pod", stdoutIncludes("HTTP 200")),
    ({ world }) => [`ssh worker-2 "${CURL} ${urlOf(world)}"`],
    observe("node", stdoutIncludes("HTTP 200")),
    ({ world }) => [`${CURL} ${urlOf(world)}`],
    observe("office", stdoutIncludes("HTTP 200")),
    { remark: "from-the-internet" },
    observe("internet", ({ world, stdout }) => stdout.includes("HTTP 200") && isPublic(urlOf(world))),
  ],
  exposeShop,
);

export const code: LabCode = {
  checks: {
    "cluster-ip": reachableFrom("cluster-ip", "pod"),
    "node-port": reachableFrom("node-port", "office"),
    balancer: reachableFrom("balancer", "internet"),
    ingress: reachableFrom("ingress", "internet"),
  },
  runs: RUNS,
};

/** The entry point must reach the shop and meet the task's requirements. */
function reachableFrom(entryPoint: string, origin: RequestOrigin): Evaluator {
  return atTheEnd(({ world }) => {
    const status = statusFor(world, origin, ENTRY_POINTS[entryPoint]?.(world) ?? "");
    return status === 200
      ? firstUnmet(world, ...(REQUIREMENTS[entryPoint] ?? []))
      : { kind: "failed", reason: entryPoint, facts: { status: status || phrase("no-response") } };
  });
}

function exposeShop(world: World): World {
  return afterCommands(world, ...EXPOSE, "kubectl port-forward deployment/shop 8080:80 &", "sleep 3");
}

function isPublic(url: string): boolean {
  const [host] = /\d+\.\d+\.\d+\.\d+/.exec(url) ?? [];
  return host !== undefined && specialBlockOf(host)?.name !== "private use";
}
