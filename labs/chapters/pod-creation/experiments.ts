// The experiments that verify the Pod creation chapter's quiz answers and misconceptions.
import { advance, exec, inject, objectsIn, trace, trafficOf, type TraceLine, writeFile } from "@workbook/engine";
import { startsIn } from "../../checks/pod-lines.ts";
import type { Experiments } from "../../model/experiment.ts";
import { afterTyping, linesSince, podAt, withClient, worldWith } from "../../authoring/small-world.ts";

const SECOND = 1000;

function podManifest(containers: string, spec = ""): string {
  return `apiVersion: v1
kind: Pod
metadata: { name: app, labels: { app: app } }
spec:
${spec}  containers:
${containers}`;
}

const WEB = `    - { name: web, image: "workbook.example/web-app:1.0" }\n`;
const HEAVY = `    - { name: heavy, image: "workbook.example/heavy-app:1.0" }\n`;
const SERVICE = `---
apiVersion: v1
kind: Service
metadata: { name: app }
spec: { selector: { app: app }, ports: [{ port: 8080 }] }
`;

function findCall(lines: readonly TraceLine[], call: string): TraceLine | undefined {
  return lines.find((line) => line.facts?.["call"] === call && line.object?.name === "app");
}

/** Tests whether the Pod gets its address before its first container is created. */
function whenIpIsAssigned(): string {
  const lines = trace(worldWith(podManifest(WEB), 20 * SECOND));
  const ip = lines.find((line) => line.reason === "CniCalled" && line.object?.name === "app");
  return (ip?.id ?? Number.NaN) < (findCall(lines, "CreateContainer")?.id ?? 0) ? "sandbox" : "containers";
}

/** Returns what caused the kubelet to create the sandbox, according to the trace. */
function sandboxTrigger(): string {
  const lines = trace(worldWith(podManifest(WEB), 20 * SECOND));
  const cause = findCall(lines, "RunPodSandbox")?.cause;
  const line = lines.find((candidate) => candidate.id === cause);
  return line?.actor === "control-plane/kube-apiserver" ? "own-watch" : "scheduler";
}

function callUndeclaredPort(): string {
  const world = advance(withClient(worldWith(podManifest(WEB) + SERVICE, 20 * SECOND), "app"), { for: 10 * SECOND });
  const tally = trafficOf(world, "client");
  return tally !== undefined && tally.requests > 0 && tally.failed === 0 ? "reachable" : "closed";
}

function firstCreatedKind(): string {
  const before = worldWith("apiVersion: v1\nkind: ConfigMap\nmetadata: { name: none }\n", SECOND);
  const after = afterTyping(before, "kubectl create deployment web --image=workbook.example/web-app:1.0", 10 * SECOND);
  const first = linesSince(before, after).find(
    (line) => line.reason === "ObjectCreated" && line.object?.name.startsWith("web") === true,
  );
  return (first?.object?.kind ?? "").toLowerCase();
}

/**
 * The first container runs while the second one's image is still being pulled. Compares the node's state with the Pod's
 * status.
 */
function statusDuringSecondPull(): string {
  const world = worldWith(podManifest(WEB + HEAVY), 15 * SECOND);
  const started = startsIn(trace(world), "app").length;
  const reportedReady = (podAt(world, "app").status?.containerStatuses ?? []).filter(
    (status) => status.ready === true,
  ).length;
  if (started === 0) return "none-runs";
  return reportedReady === 0 ? "runs-unseen" : "runs-shown";
}

function phaseDuringSecondPull(): string {
  return (podAt(worldWith(podManifest(WEB + HEAVY), 15 * SECOND), "app").status?.phase ?? "").toLowerCase();
}

function failingStageOfBadTag(): string {
  const bad = podManifest(`    - { name: web, image: "workbook.example/web-app:nope" }\n`);
  return podAt(worldWith(bad, 20 * SECOND), "app").spec?.nodeName === undefined ? "scheduling" : "image";
}

function initOrder(): readonly string[] {
  const init = (name: string): string => `    - { name: ${name}, image: busybox, command: [sleep, "2"] }\n`;
  const spec = `  initContainers:\n${init("schema")}${init("assets")}`;
  const starts = startsIn(trace(worldWith(podManifest(WEB, spec), 40 * SECOND)), "app");
  return starts.map((line) => /\{(.*)\}/.exec(String(line.facts?.["fieldPath"]))?.[1] ?? "");
}

/** Classifies the back-off before a crashing container's fourth restart: about 40 seconds, about 20, or less. */
function fourthRestartDelay(): string {
  const crashing = podManifest(`    - { name: web, image: busybox, command: [sh, -c, "sleep 2; exit 1"] }\n`);
  const starts = startsIn(trace(worldWith(crashing, 300 * SECOND)), "app").map((line) => line.at);
  const wait = (starts[4] ?? Number.NaN) - (starts[3] ?? Number.NaN);
  if (wait > 35 * SECOND) return "forty";
  return wait > 15 * SECOND ? "twenty" : "none";
}

/** The scheduler binds a Pod to a node that receives nothing from the API server. */
function bindDuringPartition(): string {
  const healthy = worldWith(podManifest(WEB).replace("name: app", "name: old"), 20 * SECOND);
  const partitioned = inject(healthy, { kind: "cut", id: "deaf", from: "control-plane", to: "worker-1" });
  const bound = afterTyping(
    writeFile(partitioned, "/home/learner/new.yaml", podManifest(WEB)),
    "kubectl apply -f new.yaml",
    20 * SECOND,
  );
  const lines = linesSince(healthy, bound);
  const isBound = podAt(bound, "app").spec?.nodeName === "worker-1";
  return isBound && findCall(lines, "RunPodSandbox") === undefined ? "bound-only" : "runs";
}

function createOverQuota(): string {
  const quota = `apiVersion: v1
kind: ResourceQuota
metadata: { name: none }
spec: { hard: { pods: "0" } }
`;
  const world = writeFile(worldWith(quota, 10 * SECOND), "/home/learner/app.yaml", podManifest(WEB));
  const { world: after, exitCode } = exec(world, "kubectl apply -f app.yaml");
  const isStored = objectsIn(after, { plural: "pods", namespace: "default" }).length > 0;
  if (exitCode !== 0) return "refused";
  return isStored ? "pending" : "waits";
}

/** Returns the stages of a Pod's creation, in the order of the trace. */
function creationOrder(): readonly string[] {
  const before = worldWith("apiVersion: v1\nkind: ConfigMap\nmetadata: { name: none }\n", SECOND);
  const world = afterTyping(
    writeFile(before, "/home/learner/app.yaml", podManifest(WEB)),
    "kubectl apply -f app.yaml",
    20 * SECOND,
  );
  const lines = linesSince(before, world);
  const stages: readonly (readonly [string, number | undefined])[] = [
    ["started", findCall(lines, "StartContainer")?.id],
    ["bound", lines.find((line) => line.facts?.["verb"] === "create binding")?.id],
    ["ip", lines.find((line) => line.reason === "CniCalled")?.id],
    ["stored", lines.find((line) => line.reason === "ObjectCreated" && line.object?.name === "app")?.id],
    ["pulled", lines.find((line) => line.facts?.["call"] === "PullImage")?.id],
  ];
  return stages.toSorted(([, a], [, b]) => (a ?? Number.NaN) - (b ?? Number.NaN)).map(([step]) => step);
}

export const experiments: Experiments = {
  "creation-ip-first": whenIpIsAssigned,
  "creation-who-tells": sandboxTrigger,
  "creation-no-port": callUndeclaredPort,
  "creation-first-object": firstCreatedKind,
  "creation-first-runs-alone": statusDuringSecondPull,
  "creation-phase-with-one": phaseDuringSecondPull,
  "creation-bad-tag-has-node": failingStageOfBadTag,
  "creation-init-order": initOrder,
  "creation-fourth-restart": fourthRestartDelay,
  "creation-cut-watch": bindDuringPartition,
  "creation-over-quota": createOverQuota,
  "creation-order": creationOrder,
};
