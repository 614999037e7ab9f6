// Experiments that verify this chapter's quiz answers, mostly by killing or disconnecting components.
import {
  advance,
  exec,
  type Fault,
  inject,
  objectAt,
  objectsIn,
  open,
  outcomeOf,
  trace,
  trafficOf,
  type World,
  writeFile,
} from "@workbook/engine";
import { areReady, podNamesOf } from "../../checks/pod-lines.ts";
import type { Experiments } from "../../model/experiment.ts";
import { afterCommands, MINUTE, SECOND, applyAndWait, worldOf } from "../../authoring/small-world.ts";

const NODES = ["worker-1", "worker-2"];
const API_SERVER = "control-plane/kube-apiserver";
const CONTROLLERS = ["deployment", "replica-set", "endpoint-slice"].map((name) => `control-plane/${name}-controller`);
const KUBELETS = NODES.map((node) => `${node}/kubelet`);
const PROXIES = NODES.map((node) => `${node}/kube-proxy`);

const APP = `apiVersion: apps/v1
kind: Deployment
metadata: { name: shop }
spec:
  replicas: 1
  selector: { matchLabels: { app: shop } }
  template:
    metadata: { labels: { app: shop } }
    spec:
      containers:
        - name: shop
          image: workbook.example/web-app:1.0
          livenessProbe: { httpGet: { path: /healthz, port: 8080 }, periodSeconds: 2 }
---
apiVersion: v1
kind: Service
metadata: { name: shop }
spec: { selector: { app: shop }, ports: [{ port: 80, targetPort: 8080 }] }
`;

function idleShop(): World {
  return applyAndWait(worldOf(NODES.map((name) => ({ name }))), APP, 10 * SECOND);
}

/** A shop with customers, who open a connection for every request. */
function shopWithTraffic(): World {
  return advance(inject(idleShop(), httpTraffic("customers", { service: "default/shop" }, 80)), { for: 2 * SECOND });
}

function httpTraffic(name: string, to: { readonly service: string } | { readonly pod: string }, port: number): Fault {
  return { kind: "traffic", client: { name, to, exchange: { kind: "http", port, path: "/" }, ratePerSecond: 10 } };
}

function killProcesses(world: World, processes: readonly string[]): World {
  return processes.reduce((next, process) => inject(next, { kind: "kill", process }), world);
}

function partition(world: World, sideA: readonly string[], sideB: readonly string[]): World {
  const links = sideA.flatMap((a) => sideB.flatMap((b) => [[a, b] as const, [b, a] as const]));
  return links.reduce((next, [from, to]) => inject(next, { kind: "cut", id: `${from} ${to}`, from, to }), world);
}

/** Whether every customer request succeeds for 30 seconds. */
function servesCustomers(world: World): boolean {
  const early = trafficOf(world, "customers");
  const late = trafficOf(advance(world, { for: 30 * SECOND }), "customers");
  return late !== undefined && late.requests > (early?.requests ?? 0) && late.failed === (early?.failed ?? 0);
}

function proxiesDead(): string {
  return servesCustomers(killProcesses(shopWithTraffic(), PROXIES)) ? "answered" : "stopped";
}

function proxiesDeadPodIp(): string {
  const dead = killProcesses(shopWithTraffic(), PROXIES);
  const [pod = ""] = podNamesOf(dead, "shop");
  const visited = advance(inject(dead, httpTraffic("neighbour", { pod: `default/${pod}` }, 8080)), {
    for: 10 * SECOND,
  });
  const tally = trafficOf(visited, "neighbour");
  return tally !== undefined && tally.requests > 0 && tally.failed === 0 ? "answered" : "lost";
}

function controllersWithoutScheduler(): string {
  const partitioned = partition(shopWithTraffic(), CONTROLLERS, ["control-plane/kube-scheduler"]);
  const scaled = advance(afterCommands(partitioned, "kubectl scale deployment shop --replicas=3"), {
    for: 15 * SECOND,
  });
  return areReady(scaled, "shop", 3) ? "ready" : "pending";
}

function logsWithoutKubelet(): string {
  const partitioned = partition(idleShop(), [API_SERVER], KUBELETS);
  const canGet = succeedsSoon(partitioned, "kubectl get pods");
  const canRead = succeedsSoon(partitioned, `kubectl logs ${podNamesOf(partitioned, "shop")[0] ?? ""}`);
  if (canRead) return "both";
  return canGet ? "only-get" : "neither";
}

/** Whether a command has succeeded after five seconds. */
function succeedsSoon(world: World, line: string): boolean {
  const { world: begun, command } = open(world, line);
  return outcomeOf(advance(begun, { for: 5 * SECOND }), command).exitCode === 0;
}

/** How often one kubelet renews its Lease in ten minutes. */
function leaseRenewals(): number {
  const world = advance(worldOf([{ name: "worker-1" }]), { for: MINUTE });
  const since = world.simulation.trace?.line.id ?? 0;
  const lines = trace(advance(world, { for: 10 * MINUTE }), since);
  return lines.filter((line) => line.object?.kind === "Lease" && line.object.name === "worker-1").length;
}

/** How often one kubelet writes the whole Node status in ten minutes. */
function nodeStatusWrites(): string {
  const world = advance(worldOf([{ name: "worker-1" }]), { for: MINUTE });
  const since = world.simulation.trace?.line.id ?? 0;
  const lines = trace(advance(world, { for: 10 * MINUTE }), since);
  const writes = lines.filter(
    (line) => line.object?.kind === "Node" && String(line.facts?.["user"]).startsWith("system:node:"),
  ).length;
  return writes <= 4 ? "rare" : "as-often";
}

function componentStatusesWarns(): string {
  const { stderr } = exec(worldOf([{ name: "worker-1" }]), "kubectl get componentstatuses");
  return stderr.includes("deprecated in v1.19+") ? "deprecated" : "fine";
}

function metricsServed(): string {
  return exec(worldOf([{ name: "worker-1" }]), "kubectl top nodes").exitCode === 0 ? "built-in" : "add-on";
}

function nodesOfCluster(): number {
  return objectsIn(worldOf(NODES.map((name) => ({ name }))), { plural: "nodes" }).length;
}

const CREATE_SCRIPT = `api.create("/api/v1/namespaces/default/configmaps", { apiVersion: "v1", kind: "ConfigMap", metadata: { name: "hand" }, data: { a: "b" } });
`;

function sameWithoutKubectl(): string {
  const created = afterCommands(worldOf([{ name: "worker-1" }]), "kubectl create configmap typed --from-literal=a=b");
  const world = exec(writeFile(created, "/home/learner/hand.ts", CREATE_SCRIPT), "node hand.ts").world;
  const [fromKubectl, fromScript] = ["typed", "hand"].map((name) => {
    const found = objectAt(world, { plural: "configmaps", namespace: "default", name }) as
      | { readonly data?: unknown }
      | undefined;
    return found === undefined ? "none" : JSON.stringify(found.data);
  });
  if (fromScript === "none") return "refused";
  return fromKubectl === fromScript ? "same" : "other";
}

export const experiments: Experiments = {
  "components-proxies-dead": proxiesDead,
  "components-proxies-dead-pod-ip": proxiesDeadPodIp,
  "components-controllers-without-scheduler": controllersWithoutScheduler,
  "components-logs-without-kubelet": logsWithoutKubelet,
  "components-lease-renewals": leaseRenewals,
  "components-node-status-writes": nodeStatusWrites,
  "components-component-statuses": componentStatusesWarns,
  "components-metrics": metricsServed,
  "components-nodes": nodesOfCluster,
  "components-same-without-kubectl": sameWithoutKubectl,
};
