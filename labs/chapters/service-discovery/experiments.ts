import { advance, boot, exec, inject, kubeadmCluster, trafficOf, type World } from "@workbook/engine";
import type { Experiments } from "../../model/experiment.ts";
import { afterCommands, withManifest, printedBy, SECOND, worldOf } from "../../authoring/small-world.ts";
import { manyEndpoints } from "./endpoints.ts";
import { getsResponse } from "./response.ts";

/** The experiments that verify the service discovery chapter's quiz answers and misconceptions. */

const CREATE_SHOP = [
  "kubectl create deployment web --image=workbook.example/web-app:1.0 --port=8080",
  "kubectl create service clusterip web --tcp=80:8080 --clusterip=10.96.12.34",
];

function runClient(overrides = "{}", namespace = "default"): string {
  const spec = `--image=curlimages/curl:8.16.0 --overrides='${overrides}' --command -- sleep 100000`;
  return `kubectl run client -n ${namespace} ${spec}`;
}

/** Runs the commands in a new cluster, and waits for the Pods to start. */
function worldAfter(...commands: readonly string[]): World {
  return advance(afterCommands(worldOf([{ name: "worker-1" }]), ...commands), { for: 15 * SECOND });
}

function readVariable(world: World, name: string): string {
  return printedBy(world, `kubectl exec client -- printenv ${name}`);
}

function dig(world: World, options: string): string {
  return printedBy(world, `kubectl exec client -- dig ${options}`);
}

/** A Pod in a namespace that has no Services of its own. */
function variablesInEmptyNamespace(): string {
  const world = worldAfter(...CREATE_SHOP, "kubectl create namespace ops", runClient("{}", "ops"));
  const names = printedBy(world, "kubectl exec client -n ops -- env")
    .split("\n")
    .filter((line) => line.includes("_SERVICE_HOST="));
  return names.length === 1 && names[0]?.startsWith("KUBERNETES_") === true ? "only-kubernetes" : "more";
}

function variableOfLaterService(): string {
  const world = advance(worldAfter(runClient(), "sleep 5", ...CREATE_SHOP), { for: 600 * SECOND });
  return readVariable(world, "WEB_SERVICE_HOST") === "" ? "missing" : "there";
}

/** The container of an old Pod is started again. */
function variableAfterRestart(): string {
  const pod = "kubectl run client --image=workbook.example/web-app:1.0";
  const world = worldAfter(pod, "sleep 5", ...CREATE_SHOP, "kubectl exec client -- kill 1");
  return readVariable(world, "WEB_SERVICE_HOST") === "" ? "missing" : "there";
}

function portVariable(): string {
  return readVariable(worldAfter(...CREATE_SHOP, runClient()), "WEB_PORT").startsWith("tcp://") ? "url" : "number";
}

function udpVariable(): string {
  const service = `apiVersion: v1
kind: Service
metadata: { name: echo }
spec: { ports: [{ port: 53, protocol: UDP }] }
`;
  const world = advance(afterCommands(withManifest(worldOf([{ name: "worker-1" }]), service), runClient()), {
    for: 15 * SECOND,
  });
  return readVariable(world, "ECHO_PORT_53_UDP") === "" ? "tcp" : "udp";
}

const NO_SERVICE_LINKS = '{"spec":{"enableServiceLinks":false}}';

function variablesWithoutLinks(): string {
  const world = worldAfter(...CREATE_SHOP, runClient(NO_SERVICE_LINKS));
  const hasWebVariable = readVariable(world, "WEB_SERVICE_HOST") !== "";
  const hasApiVariable = readVariable(world, "KUBERNETES_SERVICE_HOST") !== "";
  if (hasWebVariable) return "all";
  return hasApiVariable ? "only-kubernetes" : "none";
}

function dnsWithoutLinks(): string {
  return getsResponse(worldAfter(...CREATE_SHOP, runClient(NO_SERVICE_LINKS)), "client", "web") ? "found" : "missing";
}

function callWithDnsPaused(): string {
  const world = inject(worldAfter(...CREATE_SHOP, runClient()), { kind: "pause", process: "control-plane/coredns" });
  if (getsResponse(world, "client", "web")) return "both";
  return getsResponse(world, "client", "10.96.12.34") ? "by-address" : "neither";
}

function nameFromOtherNamespace(): string {
  const world = worldAfter(...CREATE_SHOP, "kubectl create namespace ops", runClient("{}", "ops"));
  const isFound = (name: string): boolean =>
    exec(world, `kubectl exec client -n ops -- curl -s -m 2 http://${name}`).exitCode === 0;
  if (isFound("web")) return "web";
  return isFound("web.default") ? "web-default" : "neither";
}

/** A Service is deleted under an open connection. */
function openConnection(): string {
  const open = { name: "open", to: { service: "default/web" }, isKeptAlive: true, ratePerSecond: 1 };
  const exchange = { kind: "http", port: 80, path: "/" } as const;
  const connected = advance(inject(worldAfter(...CREATE_SHOP), { kind: "traffic", client: { ...open, exchange } }), {
    for: 5 * SECOND,
  });
  const later = advance(afterCommands(connected, "kubectl delete service web"), { for: 60 * SECOND });
  return trafficOf(later, "open")?.failed === 0 ? "goes-on" : "breaks";
}

function digManyEndpoints(option: string): string {
  const world = advance(afterCommands(withManifest(worldOf([{ name: "worker-1" }]), manyEndpoints(40)), runClient()), {
    for: 15 * SECOND,
  });
  return dig(world, `${option} many.default.svc.cluster.local`);
}

function truncatedResponse(): string {
  const printed = digManyEndpoints("+noedns");
  return printed.includes("retrying in TCP mode") && printed.includes("ANSWER: 40") ? "again-by-tcp" : "cut-off";
}

/** Returns the TTL of a Service's DNS record, in seconds. */
function timeToLive(): number {
  const world = worldAfter(...CREATE_SHOP, runClient());
  return Number(/web\S+\s+(\d+)\s+IN\s+A/.exec(dig(world, "web.default.svc.cluster.local"))?.[1]);
}

/** The program behind the Service kube-dns, as kubeadm installs it. */
function dnsServerName(): string {
  const world = boot(kubeadmCluster(2), { seed: 5 });
  const names = printedBy(world, "kubectl get deployments -n kube-system -l k8s-app=kube-dns -o name");
  return names.endsWith("/coredns") ? "coredns" : "kubedns";
}

export const experiments: Experiments = {
  "discovery-empty-namespace": variablesInEmptyNamespace,
  "discovery-late-variable": variableOfLaterService,
  "discovery-after-restart": variableAfterRestart,
  "discovery-port-variable": portVariable,
  "discovery-udp-variable": udpVariable,
  "discovery-links-off": variablesWithoutLinks,
  "discovery-links-off-by-name": dnsWithoutLinks,
  "discovery-without-names": callWithDnsPaused,
  "discovery-other-namespace": nameFromOtherNamespace,
  "discovery-open-connection": openConnection,
  "discovery-cut-off": truncatedResponse,
  "discovery-time-to-live": timeToLive,
  "discovery-who-answers": dnsServerName,
};
