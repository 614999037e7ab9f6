import { advance, exec, objectAt, type World } from "@workbook/engine";
import type { Experiments } from "../../model/experiment.ts";
import type { Values } from "../../model/phrase.ts";
import { afterCommands, withManifest, worldOf } from "../../authoring/small-world.ts";
import { balancerPlanOf } from "./balancer-plan.ts";

import { CLUSTER, namedServices, requestViaIngress } from "./ingress-cluster.ts";
import { logEntryAfter } from "./access-log.ts";
import { ALB_INGRESS, SHOP } from "./shop-manifests.ts";

/** Experiments that verify this chapter's quiz answers and misconceptions. */

const { nodes, ...CLUSTER_OPTIONS } = CLUSTER;

function settledWith(manifest: string): World {
  return advance(withManifest(worldOf(nodes, CLUSTER_OPTIONS), manifest), { for: 8000 });
}

/** An Ingress rule with the path type Prefix. */
type Rule = readonly [path: string, service: string, host?: string];

function withIngressRules(...rules: readonly Rule[]): World {
  const specRules = rules.map(([path, service, host]) => {
    const backend = { service: { name: service, port: { number: 80 } } };
    const http = { paths: [{ path, pathType: "Prefix", backend }] };
    return host === undefined ? { http } : { host, http };
  });
  const ingress = {
    apiVersion: "networking.k8s.io/v1",
    kind: "Ingress",
    metadata: { name: "site" },
    spec: { ingressClassName: "workbook", rules: specRules },
  };
  const names = [...new Set(rules.map(([, service]) => service))];
  return settledWith(`${namedServices(names)}---\n${JSON.stringify(ingress)}\n`);
}

function textAt(world: World, url: string): string {
  const { status, text } = requestViaIngress(world, url);
  return status === 404 ? "nobody" : text;
}

function longestPathWins(): string {
  return textAt(withIngressRules(["/", "first"], ["/foo", "longest"]), "http://site.example/foo");
}

function wildcardHost(): string {
  return textAt(withIngressRules(["/", "partners", "*.site.example"]), "http://a.b.site.example/");
}

function countTargetGroups({ paths = 5, services = 3 }: Values): number {
  const rules = Array.from({ length: Number(paths) }, (_, index) => ({
    http: {
      paths: [{ backend: { service: { name: `service-${index % Number(services)}`, port: { number: 80 } } } }],
    },
  }));
  return balancerPlanOf({ metadata: { name: "site" }, spec: { rules } }).groups;
}

function countListenerRules(): number {
  const world = withManifest(worldOf(nodes), ALB_INGRESS);
  const ref = { group: "networking.k8s.io", plural: "ingresses", namespace: "default", name: "shop" };
  const { rules, listeners } = balancerPlanOf(objectAt(world, ref));
  return rules * listeners;
}

const REQUEST_SHOP = "curl -s -o /dev/null -H 'Host: shop.example' http://203.0.113.10/";

function forgedForwardedFor(): string {
  const line = `${REQUEST_SHOP} -H 'X-Forwarded-For: 10.0.0.1'`;
  const { forwardedFor = [] } = logEntryAfter(settledWith(SHOP), line) ?? {};
  return forwardedFor.indexOf("10.0.0.1") === 0 && forwardedFor.length === 2 ? "last" : "first";
}

function clusterIp(): string {
  return textAt(withIngressRules(["/", "works"]), "http://site.example/");
}

function nodePort(): string {
  const manifest = SHOP.replace(/---\napiVersion: networking[^]*/, "");
  const world = advance(withManifest(worldOf(nodes), manifest), { for: 8000 });
  return exec(world, "curl -s -m 2 http://worker-1:30080/").exitCode === 0 ? "reached" : "refused";
}

function noController(): string {
  const world = advance(withManifest(worldOf(nodes), SHOP), { for: 8000 });
  const address = "kubectl get ingress shop -o jsonpath={.status.loadBalancer.ingress[0].ip}";
  return exec(world, address).stdout === "" ? "nothing" : "reached";
}

const ROUTE_TO_MISSING_SERVICE = `apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata: { name: front }
spec: { gatewayClassName: workbook, listeners: [{ name: web, port: 80, protocol: HTTP }] }
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata: { name: lost }
spec: { parentRefs: [{ name: front }], rules: [{ backendRefs: [{ name: nobody, port: 80 }] }] }
`;

function missingService(): string {
  const { stdout } = exec(settledWith(ROUTE_TO_MISSING_SERVICE), "kubectl get httproute lost -o yaml");
  if (stdout === "") return "refused";
  return stdout.includes("reason: BackendNotFound") ? "told" : "other";
}

const DATABASE = `apiVersion: v1
kind: Pod
metadata: { name: db, labels: { app: db } }
spec: { containers: [{ name: db, image: "workbook.example/tcp-server:1.0" }] }
---
apiVersion: v1
kind: Service
metadata: { name: db }
spec: { selector: { app: db }, ports: [{ port: 80, targetPort: 9000 }] }
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: { name: db }
spec: { ingressClassName: workbook, defaultBackend: { service: { name: db, port: { number: 80 } } } }
`;

function nonHttpBackend(): string {
  return requestViaIngress(settledWith(DATABASE), "http://db.example/", "-m 90").status === 200 ? "works" : "fails";
}

/** Commands that break a working site, keyed by the question's wording. */
const FAULTS: Readonly<Record<string, string>> = {
  "no Pod is ready": "kubectl delete pod programs --now",
  "the Service names a port on which the program does not listen": `kubectl patch service site -p '{"spec":{"ports":[{"port":80,"targetPort":8099}]}}'`,
  "no rule has this host": `kubectl patch ingress site --type=json -p '[{"op":"add","path":"/spec/rules/0/host","value":"other.example"}]'`,
};

function statusWithFault({ fault = "no Pod is ready" }: Values): number {
  const world = afterCommands(withIngressRules(["/", "site"]), FAULTS[String(fault)] ?? "", "sleep 3");
  return requestViaIngress(world, "http://site.example/").status;
}

function statusAfterControllerRestart(): number {
  const broken = afterCommands(withIngressRules(["/", "site"]), Object.values(FAULTS)[1] ?? "");
  const afterRestart = afterCommands(
    broken,
    "kubectl rollout restart deployment ingress-controller -n kube-system",
    "sleep 10",
  );
  return requestViaIngress(afterRestart, "http://site.example/").status;
}

export const experiments: Experiments = {
  "ingress-longest": longestPathWins,
  "ingress-star": wildcardHost,
  "ingress-groups": countTargetGroups,
  "ingress-rules-in-all": countListenerRules,
  "ingress-forged": forgedForwardedFor,
  "ingress-cluster-ip": clusterIp,
  "ingress-node-port": nodePort,
  "ingress-no-controller": noController,
  "ingress-missing-service": missingService,
  "ingress-protocol": nonHttpBackend,
  "ingress-status": statusWithFault,
  "ingress-restarted": statusAfterControllerRestart,
};
