// The experiments that verify the scheduler chapter's quiz answers and misconceptions.
import { advance, inject, trace, type World } from "@workbook/engine";
import { schedulingTableOf } from "../../checks/scheduling.ts";
import type { Experiments } from "../../model/experiment.ts";
import type { Values } from "../../model/phrase.ts";
import {
  afterCommands,
  applyAndWait,
  MINUTE,
  nodeOf,
  podManifest,
  podAt,
  requestsYaml,
  SECOND,
  worldOf,
} from "../../authoring/small-world.ts";

const SCHEDULER = "control-plane/kube-scheduler";
const TWO_NODES = [{ name: "node-a" }, { name: "node-b" }];
const SPOT = { key: "spot", effect: "PreferNoSchedule" } as const;

function deployment(name: string, replicas: number, spec = "", container = ""): string {
  return `apiVersion: apps/v1
kind: Deployment
metadata: { name: ${name} }
spec:
  replicas: ${replicas}
  selector: { matchLabels: { app: ${name} } }
  template:
    metadata: { labels: { app: ${name} } }
    spec:
${spec}      containers:
        - name: app
          image: workbook.example/web-app:1.0
${container}`;
}

/** A Pod waits for a label; a node gets it. */
function retryAfterLabeling(): string {
  const waiting = applyAndWait(worldOf(TWO_NODES), podManifest("app", "  nodeSelector: { disk: ssd }\n"), MINUTE);
  const labeled = afterCommands(waiting, "kubectl label node node-b disk=ssd");
  if (nodeOf(labeled, "app") === "node-b") return "at-once";
  return nodeOf(advance(labeled, { for: 6 * MINUTE }), "app") === "node-b" ? "next-round" : "never";
}

/** How often a Pod that fits nowhere is tried while nothing changes, in three minutes. */
function countIdleRetries(): number {
  const world = applyAndWait(worldOf(TWO_NODES), podManifest("app", "  nodeSelector: { disk: ssd }\n"), 3 * MINUTE);
  return trace(world).filter((line) => line.reason === "PodUnschedulable").length;
}

/** An empty node becomes schedulable while the Pod runs on a busy one. */
function podAfterBetterNodeAppears(): string {
  const cordoned = afterCommands(worldOf(TWO_NODES), "kubectl cordon node-b");
  const full = applyAndWait(
    cordoned,
    podManifest("other") + requestsYaml('"3"') + "---\n" + podManifest("app"),
    5 * SECOND,
  );
  const uncordoned = advance(afterCommands(full, "kubectl uncordon node-b"), { for: 60 * MINUTE });
  return nodeOf(uncordoned, "app") === "node-a" ? "stays" : "moves";
}

const DRAWS = 24;

/** Schedules the same Pod repeatedly onto two equal nodes. */
function tieBreaking(): string {
  const chosenNodes = new Set<string>();
  let world = worldOf(TWO_NODES);
  for (let draw = 0; draw < DRAWS; draw++) {
    world = applyAndWait(world, podManifest("app"), 50);
    chosenNodes.add(nodeOf(world, "app"));
    world = afterCommands(world, "kubectl delete pod app --force --grace-period=0");
  }
  if (chosenNodes.size === 2) return "random";
  return chosenNodes.has("node-a") ? "first-name" : "least-load";
}

function pinnedPod(name: string, node: string, container = "", image = "web-app"): string {
  return podManifest(name, `  nodeName: ${node}\n`, image) + container;
}

/** The Pods on both nodes have equal requests, but one leaks memory. The nodes tie if the scheduler ignores usage. */
function placeWithUnequalUsage(): string {
  const requests = "      resources: { requests: { memory: 512Mi } }\n";
  const existingPods =
    pinnedPod("hungry", "node-a", requests, "leaker") + "---\n" + pinnedPod("frugal", "node-b", requests);
  const world = applyAndWait(applyAndWait(worldOf(TWO_NODES), existingPods, 2 * MINUTE), podManifest("app"));
  if (schedulingTableOf(world, "app")?.ties === 2) return "either";
  return nodeOf(world, "app") === "node-b" ? "frugal" : "hungry";
}

const PREFERS_A = `      affinity:
        nodeAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - { weight: 100, preference: { matchExpressions: [{ key: kubernetes.io/hostname, operator: In, values: [node-a] }] } }
`;

function nodesOfApp(world: World): readonly string[] {
  return trace(world)
    .filter((line) => line.reason === "PodAssumed" && line.object?.name.startsWith("app") === true)
    .map((line) => String(line.facts?.["node"]));
}

function preferCordonedNode(): string {
  const cordoned = afterCommands(worldOf(TWO_NODES), "kubectl cordon node-a");
  return nodesOfApp(applyAndWait(cordoned, deployment("app", 1, PREFERS_A), 5 * SECOND))[0] === "node-b"
    ? "elsewhere"
    : "waits";
}

/** The scheduler is dead; a container hangs. */
function healsWithoutScheduler(): string {
  const probe = "      livenessProbe: { httpGet: { path: /healthz, port: 8080 }, periodSeconds: 2 }\n";
  const running = applyAndWait(worldOf(TWO_NODES), podManifest("app") + probe, 20 * SECOND);
  const dead = inject(running, { kind: "kill", process: SCHEDULER });
  const hung = inject(dead, { kind: "container", namespace: "default", pod: "app", change: "hang" });
  const restarts = podAt(advance(hung, { for: 2 * MINUTE }), "app").status?.containerStatuses?.[0]?.restartCount ?? 0;
  return restarts > 0 ? "restarted" : "hangs-on";
}

function nodeNameOnCordoned(): string {
  const cordoned = afterCommands(worldOf(TWO_NODES), "kubectl cordon node-a");
  return podAt(applyAndWait(cordoned, pinnedPod("app", "node-a"), 5 * SECOND), "app").status?.phase === "Running"
    ? "runs"
    : "waits";
}

function toleratesAll(): string {
  const cordoned = afterCommands(worldOf([{ name: "node-a" }]), "kubectl cordon node-a");
  const world = applyAndWait(cordoned, podManifest("app", "  tolerations: [{ operator: Exists }]\n"), 5 * SECOND);
  return nodeOf(world, "app") === "node-a" ? "runs" : "waits";
}

/** Counts the replicas that stay pending when all need the same host port, and there are two nodes. */
function countPendingForHostPort({ replicas = 3 }: Values): number {
  const port = "          ports: [{ containerPort: 8080, hostPort: 8080 }]\n";
  const world = applyAndWait(worldOf(TWO_NODES), deployment("app", Number(replicas), "", port), 10 * SECOND);
  return Number(replicas) - nodesOfApp(world).length;
}

const FOUR_NODES = [
  { name: "node-a" },
  { name: "node-b" },
  { name: "node-c", taints: [SPOT] },
  { name: "node-d", taints: [{ key: "gpu", effect: "NoSchedule" } as const] },
];

function scoredWorld(): World {
  const existingPods =
    pinnedPod("one", "node-a", requestsYaml('"1"', "1Gi")) +
    "---\n" +
    pinnedPod("two", "node-b", requestsYaml('"2"', "4Gi"));
  return applyAndWait(
    applyAndWait(worldOf(FOUR_NODES), existingPods, 5 * SECOND),
    podManifest("app") + requestsYaml('"1"', "2Gi"),
  );
}

function countScoredNodes(): number {
  return schedulingTableOf(scoredWorld(), "app")?.scored.length ?? 0;
}

function emptyNodeScore(): number {
  const row = schedulingTableOf(scoredWorld(), "app")?.scored.find(({ node }) => node === "node-c");
  return row?.scores.find(({ plugin }) => plugin === "NodeResourcesFit")?.normalized ?? 0;
}

function winningNode(): string {
  return schedulingTableOf(scoredWorld(), "app")?.chosen ?? "";
}

/** Two containers that would each fit, but not together. */
function onePodOneNode(): string {
  const second = `    - name: second\n      image: workbook.example/web-app:1.0\n${requestsYaml('"3"')}`;
  const world = applyAndWait(worldOf(TWO_NODES), podManifest("app") + requestsYaml('"3"') + second, 10 * SECOND);
  return nodeOf(world, "app") === "" ? "pending" : "placed";
}

function scheduleWithoutKubeletAccess(): string {
  const cut = ["node-a", "node-b"].reduce(
    (world, node) => inject(world, { kind: "cut", id: node, from: SCHEDULER, to: `${node}/kubelet` }),
    worldOf(TWO_NODES),
  );
  return podAt(applyAndWait(cut, podManifest("app"), 10 * SECOND), "app").status?.phase === "Running"
    ? "runs"
    : "pending";
}

function replicaAfterNodeLoss(): string {
  const running = applyAndWait(
    afterCommands(worldOf(TWO_NODES), "kubectl cordon node-b"),
    deployment("app", 1),
    5 * SECOND,
  );
  const uncordoned = afterCommands(running, "kubectl uncordon node-b");
  const [first] = namesOfApp(uncordoned);
  const lost = advance(inject(uncordoned, { kind: "crash-host", host: "node-a" }), { for: 20 * MINUTE });
  const [, second] = namesOfApp(lost);
  if (second === undefined) return "lost";
  return second === first ? "moved" : "new-pod";
}

function namesOfApp(world: World): readonly string[] {
  const names = trace(world)
    .filter((line) => line.reason === "PodAssumed")
    .flatMap((line) => line.object?.name ?? []);
  return [...new Set(names)].filter((name) => name.startsWith("app"));
}

/** Schedules a Pod with the MostAllocated scoring strategy. */
function mostAllocated(): string {
  const scoringStrategy = { type: "MostAllocated", resources: [{ name: "cpu", weight: 1 }] } as const;
  const scheduler = { profiles: [{ schedulerName: "default-scheduler", scoringStrategy }] };
  const world = applyAndWait(
    worldOf(TWO_NODES, { scheduler }),
    pinnedPod("other", "node-a", requestsYaml('"2"')),
    5 * SECOND,
  );
  return nodeOf(applyAndWait(world, podManifest("app") + requestsYaml('"1"')), "app") === "node-a"
    ? "fuller"
    : "emptier";
}

/** Returns the stages of a new Pod, in the order of the trace. */
function bindOrder(): readonly string[] {
  const world = applyAndWait(worldOf(TWO_NODES), podManifest("app"), 10 * SECOND);
  const lines = trace(world).filter((line) => line.object?.name === "app");
  const sandbox = trace(world).find((line) => line.facts?.["call"] === "RunPodSandbox");
  const stages: readonly (readonly [string, number])[] = [
    ["started", lines.find((line) => line.reason === "Started")?.id ?? 0],
    ["created", lines.find((line) => line.facts?.["verb"] === "create")?.id ?? 0],
    ["sandbox", sandbox?.id ?? 0],
    ["chosen", lines.find((line) => line.reason === "PodAssumed")?.id ?? 0],
    ["bound", lines.find((line) => line.facts?.["verb"] === "create binding")?.id ?? 0],
  ];
  return stages.toSorted(([, a], [, b]) => a - b).map(([step]) => step);
}

/** Three filters would reject the node. Returns the one that the scheduler reports. */
function firstFilter(): string {
  const node = { name: "node-a", taints: [{ key: "team", effect: "NoSchedule" } as const] };
  const cordoned = afterCommands(worldOf([node]), "kubectl cordon node-a");
  const world = applyAndWait(cordoned, podManifest("app", "  nodeSelector: { disk: ssd }\n"));
  return schedulingTableOf(world, "app")?.refused[0]?.plugin ?? "";
}

/** Labels match, and there is a taint. */
function taintAgainstLabels(): string {
  const node = {
    name: "node-a",
    labels: { team: "web" },
    taints: [{ key: "team", value: "web", effect: "NoSchedule" } as const],
  };
  const world = applyAndWait(worldOf([node]), podManifest("app", "  nodeSelector: { team: web }\n"));
  return nodeOf(world, "app") === "" ? "waits" : "runs";
}

export const experiments: Experiments = {
  "scheduler-label-wakes": retryAfterLabeling,
  "scheduler-tries-in-silence": countIdleRetries,
  "scheduler-better-node": podAfterBetterNodeAppears,
  "scheduler-tie-draws": tieBreaking,
  "scheduler-use-is-not-seen": placeWithUnequalUsage,
  "scheduler-preference-closed": preferCordonedNode,
  "scheduler-heals-without": healsWithoutScheduler,
  "scheduler-node-name": nodeNameOnCordoned,
  "scheduler-tolerates-all": toleratesAll,
  "scheduler-ports-run-out": countPendingForHostPort,
  "scheduler-scored-nodes": countScoredNodes,
  "scheduler-empty-node-score": emptyNodeScore,
  "scheduler-weights-decide": winningNode,
  "scheduler-one-pod-one-node": onePodOneNode,
  "scheduler-cut-off": scheduleWithoutKubeletAccess,
  "scheduler-replaced": replicaAfterNodeLoss,
  "scheduler-most-allocated": mostAllocated,
  "scheduler-bind-order": bindOrder,
  "scheduler-first-filter": firstFilter,
  "scheduler-taint-against-labels": taintAgainstLabels,
};
