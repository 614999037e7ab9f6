import { advance, exec, inject, trace, trafficOf, type World } from "@workbook/engine";
import type { Experiment, Experiments } from "../../model/experiment.ts";
import {
  afterCommands,
  linesSince,
  podAt,
  printedBy,
  SECOND,
  applyAndWait,
  worldOf,
} from "../../authoring/small-world.ts";
import { START_TRACKING, podOn, serviceFor } from "./pods.ts";
import { packetsIn, type TracedTcpPacket } from "../../checks/network/tcp-packets.ts";

/** The experiments that verify the quiz answers and misconceptions about Pod-to-Service traffic. */

const SERVICE = "10.96.0.50";
const CURL = `kubectl exec client -- curl -s -m 2 ${SERVICE}`;

/** Builds a world with a client on one node, the shop's Pods on the other, and connection tracking started. */
function shopWorld(podCount = 1): World {
  const shopPods = Array.from({ length: podCount }, (_, index) =>
    podOn("worker-2", `shop-${index + 1}`, "name", "shop"),
  );
  const manifests = [podOn("worker-1", "client", "client"), ...shopPods, serviceFor("shop", SERVICE, 9376)].join(
    "---\n",
  );
  return afterCommands(
    applyAndWait(worldOf([{ name: "worker-1" }, { name: "worker-2" }]), manifests, 12 * SECOND),
    START_TRACKING,
  );
}

function addressOf(world: World, pod: string): string | undefined {
  return podAt(world, pod).status?.podIP;
}

/** The packets of one connection. */
function traceConnection(before: World): readonly TracedTcpPacket[] {
  return packetsIn(linesSince(before, exec(before, CURL).world));
}

function arpTarget(): string {
  const before = afterCommands(shopWorld(), "sleep 60");
  const lines = linesSince(before, afterCommands(before, "ssh worker-1 ip neigh flush all", CURL));
  const texts = trace(before)
    .concat(lines)
    .map(({ facts }) => String(facts?.["packet"]));
  return texts.some((text) => text.includes(`who-has ${SERVICE}`)) ? "service" : "gateway";
}

function translatingHook(): string {
  return (
    traceConnection(shopWorld())
      .find(({ isTranslated }) => isTranslated)
      ?.step.toLowerCase() ?? ""
  );
}

function requestSource(): string {
  const before = shopWorld();
  const first = traceConnection(before).find(({ at, step }) => at === "shop-1" && step === "in");
  return first?.source === addressOf(before, "client") ? "client" : "other";
}

/** Returns whether a rule or the conntrack entry translates the reply. */
function replyTranslator(): string {
  const reply = traceConnection(shopWorld()).find(({ flags, isTranslated }) => flags === "S." && isTranslated);
  return reply?.row === undefined ? "entry" : "rule";
}

function trackingNodes(): string {
  const { world } = exec(shopWorld(), CURL);
  const hasEntry = (node: string): boolean => printedBy(world, `ssh ${node} conntrack -L`).includes(`dst=${SERVICE}`);
  if (hasEntry("worker-2")) return "both";
  return hasEntry("worker-1") ? "client-node" : "nobody";
}

function selfCall(): string {
  const manifests = `${podOn("worker-1", "shop", "web")}---\n${serviceFor("shop", SERVICE, 80)}`;
  const singlePodWorld = applyAndWait(worldOf([{ name: "worker-1" }]), manifests, 15 * SECOND);
  const world = afterCommands(
    singlePodWorld,
    "ssh worker-1 iptables -t nat -I POSTROUTING -s 10.244.0.0/16 -d 10.244.0.0/16 -j ACCEPT",
  );
  return exec(world, `kubectl exec shop -- curl -s -m 2 ${SERVICE}`).exitCode === 0 ? "answered" : "silence";
}

/** One of two Pods responds with 404. On a kept-alive connection, either all 100 requests fail or none does. */
function keptAliveBackends(): string {
  const shopPods = ["/=200", "/=404"].map(
    (paths, index) => `apiVersion: v1
kind: Pod
metadata: { name: shop-${index}, labels: { app: shop } }
spec:
  containers:
    - { name: shop, image: workbook.example/web-app:1.0, env: [{ name: HTTP_PATHS, value: "${paths}" }] }
`,
  );
  const world = applyAndWait(
    worldOf([{ name: "worker-1" }]),
    [...shopPods, serviceFor("shop", SERVICE, 8080)].join("---\n"),
    12 * SECOND,
  );
  const exchange = { kind: "http", port: 80, path: "/" } as const;
  const client = { name: "kept", to: { service: "default/shop" }, exchange, ratePerSecond: 10, isKeptAlive: true };
  const open = advance(inject(world, { kind: "traffic", client }), { for: SECOND });
  const failures = [open, advance(open, { for: 10 * SECOND })].map(
    (snapshot) => trafficOf(snapshot, "kept")?.failed ?? 0,
  );
  return (failures[1] ?? 0) - (failures[0] ?? 0) === 100 || failures[0] === failures[1] ? "one-pod" : "spread";
}

/** Counts the distinct Pods that six consecutive connections reach. */
function countBackendsReached(world: World): number {
  const command = `kubectl exec client -- sh -c 'for i in 1 2 3 4 5 6; do curl -s ${SERVICE}; done'`;
  return new Set(
    printedBy(world, command)
      .split("\n")
      .filter((name) => name !== ""),
  ).size;
}

function newConnectionBackends(): string {
  return countBackendsReached(shopWorld(3)) > 1 ? "several" : "one";
}

function callWithoutEndpoints(): string {
  const world = afterCommands(shopWorld(), "kubectl delete pod shop-1 --now", "sleep 5");
  return exec(world, CURL).exitCode === 7 ? "refused" : "silence";
}

function countRulesPerService(): number {
  const count = (world: World): number => Number(printedBy(world, "ssh worker-1 iptables-save -t nat | grep -c ^-A"));
  const before = shopWorld(3);
  return (
    count(afterCommands(before, "kubectl expose pod shop-1 --name=second --port=80 --selector=app=shop", "sleep 3")) -
    count(before)
  );
}

function hungEndpointStatus(): string {
  const pod = `apiVersion: v1
kind: Pod
metadata: { name: shop, labels: { app: shop } }
spec:
  containers:
    - { name: shop, image: workbook.example/web-app:1.0, env: [{ name: HANG_AFTER_SECONDS, value: "5" }] }
`;
  const world = applyAndWait(
    worldOf([{ name: "worker-1" }]),
    `${pod}---\n${serviceFor("shop", SERVICE, 8080)}`,
    30 * SECOND,
  );
  const slices = printedBy(
    world,
    "kubectl get endpointslices -l kubernetes.io/service-name=shop -o jsonpath='{.items[*].endpoints[*].conditions.ready}'",
  );
  return slices === "true" ? "still" : "removed";
}

/** Calls the Service while its only Pod is terminating, which takes 30 seconds. */
function callTerminatingPod(): string {
  const pod = podOn("worker-2", "shop", "web").replace("spec:\n", "spec:\n  terminationGracePeriodSeconds: 60\n");
  const slow = `${pod}      lifecycle: { preStop: { sleep: { seconds: 30 } } }\n`;
  const manifests = [podOn("worker-1", "client", "client"), slow, serviceFor("shop", SERVICE, 80)].join("---\n");
  const world = applyAndWait(worldOf([{ name: "worker-1" }, { name: "worker-2" }]), manifests, 15 * SECOND);
  return exec(afterCommands(world, "kubectl delete pod shop --wait=false", "sleep 5"), CURL).exitCode === 0
    ? "still-sent"
    : "refused";
}

function recreatedServiceIp(): string {
  const create = "kubectl create service clusterip web --tcp=80:80";
  const read = (world: World): string => printedBy(world, "kubectl get service web -o jsonpath='{.spec.clusterIP}'");
  const first = afterCommands(worldOf([{ name: "worker-1" }]), create);
  return read(first) === read(afterCommands(first, "kubectl delete service web", create)) ? "same" : "another";
}

const EXPERIMENTS: Readonly<Record<string, Experiment>> = {
  "asked-by-arp": arpTarget,
  hook: translatingHook,
  sender: requestSource,
  judged: replyTranslator,
  memory: trackingNodes,
  "self-call": selfCall,
  kept: keptAliveBackends,
  fresh: newConnectionBackends,
  empty: callWithoutEndpoints,
  rules: countRulesPerService,
  hung: hungEndpointStatus,
  terminating: callTerminatingPod,
  "made-again": recreatedServiceIp,
};

export const experiments: Experiments = Object.fromEntries(
  Object.entries(EXPERIMENTS).map(([name, run]) => [`service-${name}`, run]),
);
