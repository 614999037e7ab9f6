// The experiments that verify the first chapter's quiz answers and misconceptions.
import { advance, exec, inject, objectsIn, trafficOf, view, type World } from "@workbook/engine";
import { podNamesOf } from "../../checks/pod-lines.ts";
import type { Experiments } from "../../model/experiment.ts";
import { afterTyping, linesSince, podAt, printedBy, withClient, worldWith } from "../../authoring/small-world.ts";

const SECOND = 1000;

const WEB = `apiVersion: apps/v1
kind: Deployment
metadata: { name: web }
spec:
  replicas: 2
  selector: { matchLabels: { app: web } }
  template:
    metadata: { labels: { app: web } }
    spec:
      terminationGracePeriodSeconds: 1
      containers:
        - { name: web, image: "workbook.example/web-app:1.0" }
`;

const SERVICE = `---
apiVersion: v1
kind: Service
metadata: { name: web }
spec: { selector: { app: web }, ports: [{ port: 8080 }] }
`;

function podUids(world: World): readonly string[] {
  return objectsIn(world, { plural: "pods", namespace: "default" }).map((pod) => pod.metadata.uid);
}

function deleteWebPods(): { readonly before: World; readonly after: World } {
  const before = worldWith(WEB, 20 * SECOND);
  return { before, after: afterTyping(before, "kubectl delete pods -l app=web", 20 * SECOND) };
}

function replacementCreator(): string {
  const { before, after } = deleteWebPods();
  const creation = linesSince(before, after).find(
    (line) => line.reason === "ObjectCreated" && line.object?.kind === "Pod",
  );
  return String(creation?.facts?.["user"]).includes("replicaset-controller") ? "controller" : "kubelet";
}

function compareUidsAfterDeletion(): string {
  const { before, after } = deleteWebPods();
  const oldUids = new Set(podUids(before));
  const newUids = podUids(after);
  if (newUids.length === 0) return "gone";
  return newUids.some((uid) => oldUids.has(uid)) ? "same" : "new";
}

function deleteBarePod(): string {
  const manifest =
    "apiVersion: v1\nkind: Pod\nmetadata: { name: bare }\nspec: { containers: [{ name: bare, image: nginx }] }\n";
  return podUids(afterTyping(worldWith(manifest, 20 * SECOND), "kubectl delete pod bare", 30 * SECOND)).length === 0
    ? "gone"
    : "back";
}

function replicasAfterDeletion(): string {
  const { after } = deleteWebPods();
  return printedBy(after, "kubectl get deployment web -o jsonpath='{.spec.replicas}'") === "2" ? "heal" : "scale";
}

function nodeFailureDelay(): string {
  const healthy = worldWith(WEB, 30 * SECOND, 2);
  const node = podAt(healthy, podNamesOf(healthy, "web")[0] ?? "").spec?.nodeName ?? "";
  const dead = inject(healthy, { kind: "crash-host", host: node });
  const isNotReady = (world: World): boolean =>
    view(world).nodes.some((candidate) => candidate.name === node && !candidate.isReady);
  if (isNotReady(advance(dead, { for: 20 * SECOND }))) return "at-once";
  return isNotReady(advance(dead, { for: 70 * SECOND })) ? "under-a-minute" : "minutes";
}

function hangWithoutProbe(): string {
  const world = worldWith(WEB, 20 * SECOND);
  const pod = podNamesOf(world, "web")[0] ?? "";
  const hung = inject(world, { kind: "container", namespace: "default", pod, change: "hang" });
  const restarts = view(advance(hung, { for: 900 * SECOND })).pods.reduce((sum, replica) => sum + replica.restarts, 0);
  return restarts > 0 ? "repaired" : "unnoticed";
}

function runtimeName(): string {
  const version = printedBy(
    worldWith(WEB, SECOND),
    "kubectl get nodes -o jsonpath='{.items[0].status.nodeInfo.containerRuntimeVersion}'",
  );
  return version.split(":")[0];
}

/** An unrelated client calls Pods that no NetworkPolicy selects. */
function callWithoutPolicy(): string {
  const world = advance(withClient(worldWith(WEB + SERVICE, 20 * SECOND), "web"), { for: 5 * SECOND });
  const tally = trafficOf(world, "client");
  return (tally?.requests ?? 0) > 0 && tally?.failed === 0 ? "answered" : "blocked";
}

/** One of two Pods responds after the client's timeout. Returns the share of requests that still go to it. */
function slowPodShare(): string {
  const world = worldWith(WEB + SERVICE, 20 * SECOND);
  const pod = podNamesOf(world, "web")[0] ?? "";
  const slow = inject(world, { kind: "container", namespace: "default", pod, change: "slow 2000" });
  const tally = trafficOf(advance(withClient(slow, "web"), { for: 30 * SECOND }), "client");
  const percent = Math.floor(((tally?.failed ?? 0) * 100) / (tally?.requests ?? 1));
  if (percent <= 40) return "fewer";
  return percent < 60 ? "half" : "all";
}

function nodesOfTwoContainerPod(): string {
  const manifest = `apiVersion: v1
kind: Pod
metadata: { name: two }
spec: { containers: [{ name: a, image: nginx }, { name: b, image: busybox, command: [sleep, "1000"] }] }
`;
  const world = worldWith(manifest, 20 * SECOND, 2);
  const statuses = podAt(world, "two").status?.containerStatuses ?? [];
  return podAt(world, "two").spec?.nodeName !== undefined && statuses.length === 2 ? "one" : "two";
}

function drainNode(): string {
  const healthy = worldWith(WEB, 30 * SECOND, 3);
  const node = podAt(healthy, podNamesOf(healthy, "web")[0] ?? "").spec?.nodeName ?? "";
  const world = advance(exec(healthy, `kubectl drain ${node} --ignore-daemonsets`).world, { for: 30 * SECOND });
  const pods = view(world).pods.filter((pod) => pod.owner?.startsWith("ReplicaSet/web-") === true && pod.isReady);
  return pods.length === 2 && pods.every((pod) => pod.node !== node) ? "elsewhere" : "lost";
}

export const experiments: Experiments = {
  "goal-who-replaces": replacementCreator,
  "goal-new-uid": compareUidsAfterDeletion,
  "goal-bare-pod": deleteBarePod,
  "goal-wish-unchanged": replicasAfterDeletion,
  "goal-dead-node": nodeFailureDelay,
  "goal-hang": hangWithoutProbe,
  "goal-runtime": runtimeName,
  "goal-open-traffic": callWithoutPolicy,
  "goal-slow-pod": slowPodShare,
  "goal-one-node": nodesOfTwoContainerPod,
  "goal-drained": drainNode,
};
