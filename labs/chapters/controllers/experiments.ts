// Experiments that verify this chapter's quiz answers. Most start from `herd`, a ReplicaSet with three replicas.
import { advance, exec, inject, objectsIn, trace, type World, writeFile } from "@workbook/engine";
import { podNamesOf } from "../../checks/pod-lines.ts";
import type { Experiments } from "../../model/experiment.ts";
import type { Values } from "../../model/phrase.ts";
import {
  afterCommands,
  afterTyping,
  MINUTE,
  podAt,
  podManifest,
  SECOND,
  applyAndWait,
  worldOf,
} from "../../authoring/small-world.ts";

const RS_CONTROLLER = "control-plane/replica-set-controller";

const REPLICA_SET = `apiVersion: apps/v1
kind: ReplicaSet
metadata: { name: herd }
spec:
  replicas: 3
  selector: { matchLabels: { app: herd } }
  template:
    metadata: { labels: { app: herd } }
    spec: { containers: [{ name: app, image: workbook.example/web-app:1.0 }] }
`;

function withReplicaSet(): World {
  return applyAndWait(worldOf([{ name: "worker-1" }, { name: "worker-2" }]), REPLICA_SET, 10 * SECOND);
}

function firstPodName(world: World): string {
  return podNamesOf(world, "herd").toSorted()[0] ?? "none";
}

function deleteOnePod(world: World): World {
  return afterCommands(world, `kubectl delete pod ${firstPodName(world)} --wait=false`);
}

/** Deletes a Pod twice, long after the ReplicaSet has converged. */
function driftAfterwards(): string {
  const quiet = advance(withReplicaSet(), { for: 30 * MINUTE });
  const again = deleteOnePod(advance(deleteOnePod(quiet), { for: 10 * MINUTE }));
  return podNamesOf(advance(again, { for: 10 * SECOND }), "herd").length === 3 ? "repaired" : "not-repaired";
}

/** From the deletion of a Pod to the creation of another one. */
function reactionTime(): string {
  const world = withReplicaSet();
  const since = world.simulation.trace?.line.id ?? 0;
  const lines = trace(advance(deleteOnePod(world), { for: 5 * MINUTE }), since);
  const creation = lines.find((line) => line.reason === "ObjectCreated" && line.object?.kind === "Pod");
  return creation !== undefined && creation.at - world.simulation.now < SECOND ? "at-once" : "next-period";
}

/** Kills the ReplicaSet controller, then changes the desired replica count twice. */
function scaleWhileControllerDown({ meanwhile: interimReplicas = 6, wish: finalReplicas = 4 }: Values = {}): World {
  const stopped = inject(withReplicaSet(), { kind: "kill", process: RS_CONTROLLER });
  return afterCommands(
    stopped,
    `kubectl scale rs herd --replicas=${interimReplicas}`,
    `kubectl scale rs herd --replicas=${finalReplicas}`,
  );
}

function createdAfterReturn(facts: Values): number {
  const stopped = scaleWhileControllerDown(facts);
  const since = stopped.simulation.trace?.line.id ?? 0;
  const back = advance(inject(stopped, { kind: "restart", process: RS_CONTROLLER }), { for: MINUTE });
  return trace(back, since).filter((line) => line.reason === "ObjectCreated" && line.object?.kind === "Pod").length;
}

interface OwnedPod {
  readonly metadata?: { readonly ownerReferences?: readonly unknown[] };
}

function relabelPod(): string {
  const world = withReplicaSet();
  const name = firstPodName(world);
  const relabeled = advance(afterCommands(world, `kubectl label pod ${name} app=lost --overwrite`), { for: MINUTE });
  const pod = podAt(relabeled, name) as OwnedPod;
  if (pod.metadata === undefined) return "deleted";
  return (pod.metadata.ownerReferences ?? []).length === 0 ? "released" : "still-owned";
}

/** A Pod with the herd's label is created by hand. */
function createMatchingPod(): string {
  const world = applyAndWait(withReplicaSet(), podManifest("stray").replace("app: stray", "app: herd"), 30 * SECOND);
  return podNamesOf(world, "herd").length === 3 ? "one-deleted" : "four";
}

function samePodAgain(): string {
  const world = withReplicaSet();
  const name = firstPodName(world);
  return podNamesOf(advance(deleteOnePod(world), { for: 10 * SECOND }), "herd").includes(name) ? "same" : "new-name";
}

/** A Pod's node no longer has the label that the Pod asked for. */
function nodeLosesLabel(): string {
  const placed = REPLICA_SET.replace("spec: { containers", "spec: { nodeSelector: { disk: ssd }, containers");
  const labeled = afterCommands(
    worldOf([{ name: "worker-1" }, { name: "worker-2" }]),
    "kubectl label node worker-1 disk=ssd",
  );
  const running = applyAndWait(labeled, placed, 10 * SECOND);
  const before = podNamesOf(running, "herd").toSorted().join();
  const moved = advance(
    afterCommands(running, "kubectl label node worker-1 disk-", "kubectl label node worker-2 disk=ssd"),
    {
      for: 30 * MINUTE,
    },
  );
  return podNamesOf(moved, "herd").toSorted().join() === before ? "stays" : "moved";
}

const CREATE = "kubectl create deployment web --image=workbook.example/web-app:1.0";

function deploymentWithoutRsController(): string {
  const stopped = inject(withReplicaSet(), { kind: "kill", process: RS_CONTROLLER });
  const world = advance(afterCommands(stopped, CREATE), { for: 30 * SECOND });
  const sets = objectsIn(world, { plural: "replicasets", namespace: "default" }).length;
  if (podNamesOf(world, "web").length > 0) return "pods";
  return sets === 2 ? "only-a-set" : "nothing";
}

function whoWritesTheNode(): string {
  const world = withReplicaSet();
  const write = trace(world).find((line) => line.object?.kind === "Pod" && line.facts?.["verb"] === "create binding");
  return String(write?.facts?.["user"]).endsWith("scheduler") ? "scheduler" : "controller";
}

function whoWritesRunning(): string {
  const write = trace(withReplicaSet()).findLast(
    (line) => line.object?.kind === "Pod" && line.facts?.["verb"] === "patch status",
  );
  return String(write?.facts?.["user"]).startsWith("system:node:") ? "kubelet" : "controller";
}

function partitionController(): string {
  const peers = ["control-plane/kube-scheduler", "worker-1/kubelet", "worker-2/kubelet"];
  const partitioned = peers
    .flatMap((other) => [[RS_CONTROLLER, other] as const, [other, RS_CONTROLLER] as const])
    .reduce(
      (world, [from, to]) => inject(world, { kind: "cut", id: `${from} ${to}`, from, to }),
      worldOf([{ name: "worker-1" }, { name: "worker-2" }]),
    );
  return podNamesOf(applyAndWait(partitioned, REPLICA_SET, 15 * SECOND), "herd").length === 3
    ? "works"
    : "stands-still";
}

const WEB = `apiVersion: apps/v1
kind: Deployment
metadata: { name: web }
spec:
  replicas: 2
  selector: { matchLabels: { app: web } }
  template:
    metadata: { labels: { app: web } }
    spec: { containers: [{ name: web, image: workbook.example/web-app:1.0 }] }
`;
const APPLY = "kubectl apply --server-side --field-manager=team -f web.yaml";

/** Applies the Deployment server-side, then scales it as another field manager. */
function scaledBetween(): World {
  const withManifest = writeFile(worldOf([{ name: "worker-1" }]), "/home/learner/web.yaml", WEB);
  return afterCommands(withManifest, APPLY, "kubectl scale deployment web --replicas=5");
}

function secondApply(): string {
  return exec(scaledBetween(), APPLY).exitCode === 0 ? "overwrites" : "refused";
}

function lastWriter(): string {
  const web = objectsIn(scaledBetween(), { plural: "deployments", namespace: "default" })[0] as {
    readonly metadata?: {
      readonly managedFields?: readonly { readonly manager?: string; readonly fieldsV1?: unknown }[];
    };
  };
  const owner = web.metadata?.managedFields?.find(({ fieldsV1 }) => JSON.stringify(fieldsV1).includes("f:replicas"));
  return owner?.manager === "team" ? "first" : "last";
}

/** Checks whether the controller acts during ten minutes without changes, as it would if it polled. */
function idleController(): string {
  const world = advance(withReplicaSet(), { for: MINUTE });
  const since = world.simulation.trace?.line.id ?? 0;
  const lines = trace(afterTyping(world, "kubectl get pods", 10 * MINUTE), since);
  return lines.some((line) => line.actor === RS_CONTROLLER) ? "busy" : "silent";
}

export const experiments: Experiments = {
  "controllers-drift-afterwards": driftAfterwards,
  "controllers-reaction": reactionTime,
  "controllers-created-after-return": createdAfterReturn,
  "controllers-orphan": relabelPod,
  "controllers-stray": createMatchingPod,
  "controllers-same-pod-again": samePodAgain,
  "controllers-unfitting-node": nodeLosesLabel,
  "controllers-deployment-alone": deploymentWithoutRsController,
  "controllers-who-writes-the-node": whoWritesTheNode,
  "controllers-who-writes-running": whoWritesRunning,
  "controllers-apart": partitionController,
  "controllers-second-apply": secondApply,
  "controllers-last-writer": lastWriter,
  "controllers-quiet": idleController,
};
