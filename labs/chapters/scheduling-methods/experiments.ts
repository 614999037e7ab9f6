// The experiments that verify the quiz answers and misconceptions about scheduling methods.
import { advance, exec, type Topology, type World, writeFile } from "@workbook/engine";
import { type Experiments, type LabNamed, startFile } from "../../model/experiment.ts";
import type { Values } from "../../model/phrase.ts";
import {
  afterCommands,
  withManifest,
  MINUTE,
  nodeOf,
  podAt,
  podManifest,
  requestsYaml,
  SECOND,
  applyAndWait,
  worldOf,
} from "../../authoring/small-world.ts";
import { nodesOf, placedPods } from "../../checks/scheduling.ts";
import { valuesAt } from "../../checks/goals.ts";
import { ARCHIVE, busyApp, deschedulerPolicy } from "./hot-node.ts";

const TWO_NODES = [{ name: "node-a" }, { name: "node-b" }];
const ZONE = "topology.kubernetes.io/zone";

function pinnedPod(name: string, node: string, cpu: string): string {
  return podManifest(name, `  nodeName: ${node}\n`) + requestsYaml(cpu);
}

function joinManifests(...manifests: readonly string[]): string {
  return manifests.join("---\n");
}

/** node-a has high usage and low requests. node-b is idle, with high requests. */
function hotWorld(addOns: Topology["addOns"] = []): World {
  const nodes = TWO_NODES.map(({ name }) => ({ name, cpuReservedMilli: 300 }));
  const withIdlePods = withManifest(afterCommands(worldOf(nodes, { addOns }), "kubectl cordon node-a"), ARCHIVE);
  const uncordoned = afterCommands(advance(withIdlePods, { for: 5 * SECOND }), "kubectl uncordon node-a");
  return applyAndWait(uncordoned, joinManifests(busyApp("render"), busyApp("encode")), MINUTE);
}

function busyNodes(world: World): string {
  return ["render", "encode"].flatMap((app) => nodesOf(world, app)).join();
}

/** Tests whether a cluster without add-ons moves Pods off an overloaded node within two hours. */
function rebalancingByDefault(): string {
  const hot = hotWorld();
  const later = advance(hot, { for: 120 * MINUTE });
  return busyNodes(hot) === busyNodes(later) ? "stays" : "moves";
}

/** Runs the descheduler with a policy. Returns the node of the evicted Pod, and that of its replacement. */
function runDescheduler(policy: string): { readonly from: string; readonly to: string } {
  const before = applyAndWait(hotWorld(["metrics-server", "descheduler"]), policy);
  const world = advance(before, { for: 6 * MINUTE });
  const names = (snapshot: World): readonly string[] => placedPods(snapshot).map(({ metadata }) => metadata.name ?? "");
  const evicted = names(before).find((name) => !names(world).includes(name)) ?? "";
  const replacement = names(world).find((name) => !names(before).includes(name)) ?? "";
  return { from: nodeOf(before, evicted), to: nodeOf(world, replacement) };
}

function replacementNodeByUsage(): string {
  return runDescheduler(deschedulerPolicy("usage")).to === "node-a" ? "busy" : "sleeping";
}

/** On a node with 2 CPUs, `api` requests 500m and its neighbor requests 1200m. */
function worldWithNeighbor(): World {
  const neighbor = pinnedPod("neighbour", "node-a", "1200m");
  const api = pinnedPod("api", "node-a", "500m");
  return applyAndWait(worldOf([{ name: "node-a", cpuMilli: 2000 }]), joinManifests(neighbor, api), 5 * SECOND);
}

function resizeCpu(world: World, cpu: string): World {
  const patch = JSON.stringify({ spec: { containers: [{ name: "app", resources: { requests: { cpu } } }] } });
  return advance(afterCommands(world, `kubectl patch pod api --subresource=resize -p '${patch}'`), {
    for: 10 * SECOND,
  });
}

function grantedCpu(world: World): unknown {
  return valuesAt(podAt(world, "api"), "status.containerStatuses.0.resources.requests.cpu")[0];
}

/** Resizes the Pod to 700m, which fits on the node. */
function resizeFits(): string {
  const world = resizeCpu(worldWithNeighbor(), "700m");
  if ((podAt(world, "api").status?.containerStatuses?.[0]?.restartCount ?? 0) > 0) return "restarted";
  return grantedCpu(world) === "700m" ? "grows" : "refused";
}

/** Resizes the Pod beyond the node's free capacity, then deletes the neighbor. */
function resizeWaits(): string {
  const waiting = resizeCpu(worldWithNeighbor(), "1500m");
  const free = advance(afterCommands(waiting, "kubectl delete pod neighbour"), { for: MINUTE });
  return grantedCpu(waiting) === "500m" && grantedCpu(free) === "1500m" ? "by-itself" : "forgotten";
}

function priorityClass(name: string, value: number): string {
  return `apiVersion: scheduling.k8s.io/v1\nkind: PriorityClass\nmetadata: { name: ${name} }\nvalue: ${value}\n`;
}

const CLASSES = joinManifests(
  priorityClass("spare", 1),
  priorityClass("usual", 1000),
  priorityClass("urgent", 100_000),
);

function podWithPriority(
  name: string,
  priority: string,
  options: { readonly node?: string; readonly cpu: string },
): string {
  const node = options.node === undefined ? "" : `  nodeName: ${options.node}\n`;
  return podManifest(name, `  priorityClassName: ${priority}\n${node}`) + requestsYaml(options.cpu);
}

/** Creates a Pod while another of the same priority fills the only node. */
function samePriority(): string {
  const world = withManifest(worldOf([{ name: "node-a" }]), CLASSES);
  const full = applyAndWait(world, podWithPriority("first", "usual", { node: "node-a", cpu: '"3"' }), 5 * SECOND);
  const later = applyAndWait(full, podWithPriority("second", "usual", { cpu: '"3"' }), 10 * MINUTE);
  return nodeOf(later, "second") === "" && nodeOf(later, "first") === "node-a" ? "waits" : "evicts";
}

const SPARE = ["one", "two", "three", "four"];

/** Fills a node with four low-priority Pods of one CPU each, then creates an urgent Pod. */
function worldAfterPreemption(requestedCpus: number): World {
  const spare = SPARE.map((name) => podWithPriority(name, "spare", { node: "node-a", cpu: '"1"' }));
  const full = applyAndWait(withManifest(worldOf([{ name: "node-a" }]), CLASSES), joinManifests(...spare), 5 * SECOND);
  return applyAndWait(full, podWithPriority("urgent", "urgent", { cpu: `"${requestedCpus}"` }), 10 * MINUTE);
}

function countVictims({ asked: requestedCpus = 2 }: Values): number {
  const world = worldAfterPreemption(Number(requestedCpus));
  return SPARE.filter((name) => nodeOf(world, name) !== "node-a").length;
}

function victimsAfterwards(): string {
  const world = worldAfterPreemption(4);
  return SPARE.every((name) => podAt(world, name).metadata === undefined) ? "gone" : "waiting";
}

/** Uses the lab's starter plugin, which scores every node 0. */
function placeWithZeroScores(_: Values, lab: LabNamed): string {
  const files = ["my-scheduler-config.yaml", "zone-spread.ts"];
  const withFiles = files.reduce(
    (world, path) => writeFile(world, `/home/learner/${path}`, startFile(lab("score-plugin"), path)),
    worldOf(TWO_NODES, { addOns: ["second-scheduler"] }),
  );
  const configured = afterCommands(
    withFiles,
    "kubectl -n kube-system delete configmap my-scheduler-config",
    `kubectl -n kube-system create configmap my-scheduler-config ${files.map((path) => `--from-file=${path}`).join(" ")}`,
  );
  return nodeOf(applyAndWait(configured, podManifest("app", "  schedulerName: my-scheduler\n")), "app") === ""
    ? "waits"
    : "placed";
}

/** Spreads six Pods over two zones, one of which is cordoned. */
function countPlacedWithCordonedZone({ skew = 1 }: Values): number {
  const nodes = ["east", "west"].map((zone, index) => ({ name: `node-${index + 1}`, labels: { [ZONE]: zone } }));
  const web = `apiVersion: apps/v1
kind: Deployment
metadata: { name: web }
spec:
  replicas: 6
  selector: { matchLabels: { app: web } }
  template:
    metadata: { labels: { app: web } }
    spec:
      topologySpreadConstraints:
        - { maxSkew: ${skew}, topologyKey: ${ZONE}, whenUnsatisfiable: DoNotSchedule, labelSelector: { matchLabels: { app: web } } }
      containers: [{ name: app, image: workbook.example/web-app:1.0 }]
`;
  const world = applyAndWait(afterCommands(worldOf(nodes), "kubectl cordon node-2"), web, 10 * SECOND);
  return nodesOf(world, "web").filter((node) => node !== "").length;
}

/** Creates ten Pods of half a CPU each on a node with 4 CPUs, some of which are reserved for the system. */
function countPlacedWithReservation({ kept: reservedCpus = 1 }: Values): number {
  const pods = Array.from({ length: 10 }, (_, index) => podManifest(`app-${index}`) + requestsYaml("500m"));
  const node = { name: "node-a", cpuReservedMilli: Number(reservedCpus) * 1000 };
  const world = applyAndWait(worldOf([node]), joinManifests(...pods), 10 * SECOND);
  return placedPods(world).filter(({ spec }) => spec?.nodeName !== undefined).length;
}

/** Tests whether Pods on separate nodes can still reach each other. */
function callAcrossNodes(): string {
  const client = podManifest("client", "  nodeName: node-a\n").replace(
    /workbook.example.*/,
    "busybox\n      command: [sleep, infinity]",
  );
  const world = applyAndWait(
    worldOf(TWO_NODES),
    joinManifests(client, pinnedPod("app", "node-b", "100m")),
    10 * SECOND,
  );
  const address = podAt(world, "app").status?.podIP ?? "";
  return exec(world, `kubectl exec client -- wget -qO- http://${address}:8080/`).exitCode === 0 ? "reached" : "cut-off";
}

export const experiments: Experiments = {
  "scheduling-methods-dynamic": rebalancingByDefault,
  "scheduling-methods-descheduler-places": replacementNodeByUsage,
  "scheduling-methods-resize-fits": resizeFits,
  "scheduling-methods-resize-waits": resizeWaits,
  "scheduling-methods-same-priority": samePriority,
  "scheduling-methods-victims": countVictims,
  "scheduling-methods-victims-afterwards": victimsAfterwards,
  "scheduling-methods-zero-points": placeWithZeroScores,
  "scheduling-methods-closed-zone": countPlacedWithCordonedZone,
  "scheduling-methods-allocatable": countPlacedWithReservation,
  "scheduling-methods-apart": callAcrossNodes,
};
