// After kubernetes v1.36 pkg/kubelet/pod/mirror_client.go, kubelet.go tryReconcileMirrorPods, kubelet_pods.go deleteOrphanedMirrorPods.
import type { Pod } from "../pod-type.ts";
import type { Change } from "../../../api-client/informer.ts";
import { createRequest, deleteRequest } from "../../../api-client/requests.ts";
import type { Millis } from "../../../foundations/kernel/process.ts";
import { forEach, get, remove, set, values } from "../../../foundations/kernel/sorted-map.ts";
import { HOUSEKEEPING_MILLIS } from "../constants.ts";
import type { JobResponse, JobRequest, JobInput } from "../pod-worker/job.ts";
import { send } from "../send.ts";
import type { KubeletTurn } from "../state.ts";
import {
  fullNameOf,
  CONFIG_HASH_ANNOTATION,
  isMirrorOf,
  isStaticPod,
  CONFIG_MIRROR_ANNOTATION,
  staticPodNamed,
} from "./static-pods.ts";
import { recordMirrorStatus } from "../status/manager.ts";

const PODS = { group: "", version: "v1", plural: "pods" } as const;

/** Handles a change to a mirror Pod. If it was created or deleted, syncs the static Pod to reconcile it. */
export function receiveMirror(turn: KubeletTurn, { before, after }: Change<Pod>): void {
  const pod = after ?? before;
  if (pod === undefined) return;
  const name = fullNameOf(pod);
  const mirrors = after === undefined ? remove(turn.state.mirrors, name) : set(turn.state.mirrors, name, after);
  turn.state = { ...turn.state, mirrors };
  const owner = staticPodNamed(turn, name);
  if (owner === undefined) {
    if (after !== undefined) scheduleHousekeeping(turn);
    return;
  }
  const { uid } = owner.metadata;
  if (after !== undefined)
    recordMirrorStatus(turn, uid, { mirror: after, isNew: before?.metadata.uid !== after.metadata.uid });
  if (before === undefined || after === undefined || isDeleting(before) !== isDeleting(after)) turn.syncs.push(uid);
}

function isDeleting(pod: Pod): boolean {
  return pod.metadata.deletionTimestamp !== undefined;
}

/** Ensures that a static Pod has a mirror Pod, replacing one that is outdated or being deleted. */
export function* reconcileMirror({ pod }: JobInput): Generator<JobRequest, undefined, JobResponse> {
  if (!isStaticPod(pod)) return undefined;
  const found = yield { kind: "mirror" };
  const mirror = found.kind === "object" ? (found.object as Pod | null) : null;
  if (mirror !== null && !isDeleting(mirror) && isMirrorOf(mirror, pod)) return undefined;
  if (mirror !== null) yield { kind: "delete-mirror" };
  yield { kind: "create-mirror" };
  return undefined;
}

export function mirrorOf(turn: KubeletTurn, uid: string): Pod | undefined {
  const pod = get(turn.state.staticPods, uid)?.pod;
  return pod === undefined ? undefined : get(turn.state.mirrors, fullNameOf(pod));
}

/** Deletes a mirror Pod. The response resumes the job of the worker `workerUid`. */
export function deleteMirror(turn: KubeletTurn, workerUid: string, mirror: Pod): void {
  const { namespace, name, uid } = mirror.metadata;
  const target = { resource: PODS, namespace, name };
  send(
    turn,
    { kind: "mirror", uid: workerUid },
    deleteRequest(target, { gracePeriodSeconds: 0, preconditions: { uid } }),
  );
}

export function createMirror(turn: KubeletTurn, uid: string): void {
  const pod = get(turn.state.staticPods, uid)?.pod;
  if (pod === undefined) return;
  const { uid: staticUid, annotations = {}, ...metadata } = pod.metadata;
  void staticUid;
  const node = turn.state.node.object;
  const owner = {
    apiVersion: "v1",
    kind: "Node",
    name: turn.state.settings.node.name,
    uid: node?.metadata.uid ?? "",
    controller: true,
  };
  const mirror = {
    ...pod,
    metadata: {
      ...metadata,
      annotations: { ...annotations, [CONFIG_MIRROR_ANNOTATION]: annotations[CONFIG_HASH_ANNOTATION] ?? "" },
      ...(node === undefined ? {} : { ownerReferences: [owner] }),
    },
  };
  const target = { resource: PODS, namespace: pod.metadata.namespace ?? "default" };
  send(turn, { kind: "mirror", uid }, createRequest(target, mirror));
}

/** Schedules the deletion of orphaned mirror Pods, which waits until their static Pod has stopped. */
export function scheduleHousekeeping(turn: KubeletTurn): void {
  const at = nextHousekeeping(turn.state.syncPhaseMillis, turn.now);
  turn.effects.push({ kind: "wake", key: "housekeeping", at });
}

function nextHousekeeping(phase: Millis, now: Millis): Millis {
  return phase + (Math.floor((now - phase) / HOUSEKEEPING_MILLIS) + 1) * HOUSEKEEPING_MILLIS;
}

export function deleteOrphans(turn: KubeletTurn): void {
  forEach(turn.state.mirrors, (mirror, name) => {
    if (staticPodNamed(turn, name) !== undefined) return;
    if (values(turn.state.workers).some((worker) => fullNameOf(worker.pod) === name)) scheduleHousekeeping(turn);
    else deleteMirror(turn, "", mirror);
  });
}
