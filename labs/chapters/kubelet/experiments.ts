// The experiments that verify the kubelet chapter's quiz answers and misconceptions.
import { advance, boot, exec, type Fault, inject, trace, type World } from "@workbook/engine";
import { nodeReadyStatus } from "../../authoring/node-loss.ts";
import type { Experiments } from "../../model/experiment.ts";
import type { Values } from "../../model/phrase.ts";
import {
  afterCommands,
  linesSince,
  MINUTE,
  podAt,
  podManifest,
  SECOND,
  applyAndWait,
  worldOf,
} from "../../authoring/small-world.ts";
import { containersOn } from "./containers.ts";

const NODE = "worker-1";
const KUBELET = `${NODE}/kubelet`;
const NODES = [{ name: NODE }];
const STOP_KUBELET: Fault = { kind: "kill", process: KUBELET };
const BLOCK_KUBELET_PORT: Fault = { kind: "reject", id: "wall", from: "control-plane", to: KUBELET };

function worldWithRunningPod(): World {
  return applyAndWait(worldOf(NODES), podManifest("app"), 10 * SECOND);
}

function hasExited(before: World, world: World): boolean {
  return linesSince(before, world).some(({ reason }) => reason === "ContainerExited");
}

function containerWithoutKubelet(): string {
  const stopped = inject(worldWithRunningPod(), STOP_KUBELET);
  return hasExited(stopped, advance(stopped, { for: MINUTE })) ? "ends" : "runs";
}

/** The container crashes while the kubelet is stopped. */
function crashWithoutKubelet(): string {
  const stopped = inject(worldWithRunningPod(), STOP_KUBELET);
  const crashed = inject(stopped, { kind: "container", namespace: "default", pod: "app", change: "crash 1" });
  const lines = linesSince(stopped, advance(crashed, { for: 5 * MINUTE }));
  return lines.some(({ reason }) => reason === "ContainerStarted") ? "restarted" : "stays-down";
}

/** Counts the kubelet's status updates for a healthy Pod. */
function countIdleStatusWrites({ minutes = 10 }: Values): number {
  const before = worldWithRunningPod();
  const lines = linesSince(before, advance(before, { for: Number(minutes) * MINUTE }));
  return lines.filter(({ object, facts }) => object?.kind === "Pod" && facts?.["verb"] === "patch status").length;
}

/** A node with an ordinary Pod and a static Pod reboots while the API server is down. Returns which of them run. */
function rebootWithoutApiServer(): string {
  const staticManifest = podManifest("static").replace("name: app", "name: file");
  const nodes = [{ name: NODE, manifests: { "static.yaml": staticManifest } }];
  const world = applyAndWait(boot({ nodes }, { seed: 24 }), podManifest("app"), 10 * SECOND);
  const faults: readonly Fault[] = [
    { kind: "kill", process: "control-plane/kube-apiserver" },
    { kind: "crash-host", host: NODE },
    { kind: "boot-host", host: NODE },
  ];
  const names = containersOn(advance(faults.reduce(inject, world), { for: MINUTE }), NODE);
  if (names.length === 2) return "both";
  return names.includes("file") ? "static" : "none";
}

function deleteMirrorPod(): string {
  const nodes = [{ name: NODE, manifests: { "static.yaml": podManifest("static") } }];
  const before = advance(boot({ nodes }, { seed: 24 }), { for: 10 * SECOND });
  const world = advance(afterCommands(before, `kubectl delete pod static-${NODE} --wait=false`), { for: MINUTE });
  if (hasExited(before, world)) return "restarted";
  return podAt(world, `static-${NODE}`).metadata === undefined ? "hidden" : "back";
}

function deletePodWithoutKubelet(): string {
  const stopped = inject(worldWithRunningPod(), STOP_KUBELET);
  const world = advance(afterCommands(stopped, "kubectl delete pod app --wait=false"), { for: MINUTE });
  return podAt(world, "app").metadata === undefined ? "gone" : "marked";
}

/** A Pod is created while the API server cannot call the kubelet. */
function startPodWithPortBlocked(): string {
  const world = applyAndWait(inject(worldOf(NODES), BLOCK_KUBELET_PORT), podManifest("app"), 10 * SECOND);
  return podAt(world, "app").status?.phase === "Running" ? "runs" : "waits";
}

function logsWithPortBlocked(): string {
  return exec(inject(worldWithRunningPod(), BLOCK_KUBELET_PORT), "kubectl logs app").exitCode === 0
    ? "shown"
    : "refused";
}

/** The machine that runs kubectl cannot reach the kubelet. */
function logsWithLaptopBlocked(): string {
  const blockLaptop: Fault = { kind: "reject", id: "wall", from: "laptop", to: KUBELET };
  return exec(inject(worldWithRunningPod(), blockLaptop), "kubectl logs app").exitCode === 0 ? "shown" : "refused";
}

/** Returns the component that calls the network plugin. */
function cniCaller(): string {
  const line = trace(worldWithRunningPod()).find(({ reason }) => reason === "CniCalled");
  return line?.actor.endsWith("/containerd") === true ? "runtime" : "kubelet";
}

/** Deletes the Node object of a healthy machine, and returns when the node registers again. */
function deleteNodeObject(): string {
  const deleted = advance(afterCommands(worldOf([...NODES, { name: "worker-2" }]), "kubectl delete node worker-2"), {
    for: 10 * MINUTE,
  });
  if (nodeReadyStatus(deleted, "worker-2") !== undefined) return "by-itself";
  const restarted = advance(afterCommands(deleted, "ssh worker-2 systemctl restart kubelet"), { for: 10 * SECOND });
  return nodeReadyStatus(restarted, "worker-2") === undefined ? "never" : "after-restart";
}

/** Returns the runtime calls that start a new Pod, in order. */
function runtimeCallOrder(): readonly string[] {
  const names = { RunPodSandbox: "sandbox", PullImage: "pull", CreateContainer: "create", StartContainer: "start" };
  const calls = trace(worldWithRunningPod()).map(({ facts }) => String(facts?.["call"]));
  return Object.entries(names)
    .toSorted(([a], [b]) => calls.indexOf(a) - calls.indexOf(b))
    .map(([, step]) => step);
}

export const experiments: Experiments = {
  "kubelet-program": containerWithoutKubelet,
  "kubelet-crash": crashWithoutKubelet,
  "kubelet-quiet-writes": countIdleStatusWrites,
  "kubelet-lonely-start": rebootWithoutApiServer,
  "kubelet-mirror": deleteMirrorPod,
  "kubelet-deleted": deletePodWithoutKubelet,
  "kubelet-started-behind-wall": startPodWithPortBlocked,
  "kubelet-logs-behind-wall": logsWithPortBlocked,
  "kubelet-logs-from-afar": logsWithLaptopBlocked,
  "kubelet-network-caller": cniCaller,
  "kubelet-node-deleted": deleteNodeObject,
  "kubelet-calls": runtimeCallOrder,
};
