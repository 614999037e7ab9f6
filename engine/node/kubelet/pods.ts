// After kubernetes v1.36 pkg/kubelet/kubelet.go HandlePodAdditions, HandlePodUpdates, HandlePodRemoves, active_deadline.go.
import type { PodStatus } from "../../api/generated/stored.ts";
import type { Pod } from "./pod-type.ts";
import { isEqual } from "../../api/semantic-equal.ts";
import { parseTime, rfc3339 } from "../../foundations/formats/time.ts";
import type { Change, Informed } from "../../api-client/informer.ts";
import { get, set, size, values } from "../../foundations/kernel/sorted-map.ts";
import { admit } from "./admission.ts";
import { SYNC_TICK_MILLIS } from "./constants.ts";
import { receiveMirror } from "./static-pods/mirror-pods.ts";
import { considerResize } from "./pod-worker/resize.ts";
import { recordPodEvent } from "./record-event.ts";
import type { KubeletTurn } from "./state.ts";
import { recordApiStatus, setStatus } from "./status/manager.ts";
import { isMirrorPod } from "./static-pods/static-pods.ts";
import { createPodWorker, removeWorker, updateWorker } from "./pod-worker/worker.ts";
import { removeOrphanedPods } from "./orphans.ts";

/** Handles changes from the Pod informer. */
export function receivePods(turn: KubeletTurn, informed: Informed<Pod>): void {
  const isFirstList = informed.informer.synced && !turn.state.pods.synced;
  turn.state = { ...turn.state, pods: informed.informer };
  turn.effects.push(...informed.effects);
  for (const change of informed.changes) receiveChange(turn, change);
  if (isFirstList) removeOrphanedPods(turn);
}

function receiveChange(turn: KubeletTurn, change: Change<Pod>): void {
  const { before, after } = change;
  const pod = after ?? before;
  if (pod !== undefined && isMirrorPod(pod)) {
    receiveMirror(turn, change);
    return;
  }
  if (before !== undefined && (after === undefined || after.metadata.uid !== before.metadata.uid))
    removePod(turn, before);
  if (after === undefined) return;
  const { uid } = after.metadata;
  const worker = get(turn.state.workers, uid);
  if (worker === undefined) addPod(turn, after);
  else changePod(turn, after, worker.pod);
}

function removePod(turn: KubeletTurn, pod: Pod): void {
  const { uid } = pod.metadata;
  const worker = get(turn.state.workers, uid);
  if (worker === undefined) return;
  turn.state = {
    ...turn.state,
    workers: set(turn.state.workers, uid, {
      ...worker,
      pod: worker.pod.metadata.deletionTimestamp === undefined ? pod : worker.pod,
    }),
  };
  removeWorker(turn, uid);
}

function isTerminal(status: PodStatus | undefined): boolean {
  return status?.phase === "Succeeded" || status?.phase === "Failed";
}

export function addPod(turn: KubeletTurn, pod: Pod): void {
  const { uid } = pod.metadata;
  if (isTerminal(pod.status) && pod.metadata.deletionTimestamp === undefined) return;
  const isKnown = get(turn.state.actual, uid) !== undefined;
  if (pod.metadata.deletionTimestamp === undefined && !isTerminal(pod.status) && !isKnown) {
    const { workers } = turn.state;
    const list = (): readonly Pod[] =>
      values(workers)
        .filter((worker) => worker.stage === "syncing" || worker.stage === "terminating")
        .map((worker) => worker.pod);
    const others = { atMost: size(workers), list };
    const rejection = admit(pod, others, turn.state.settings, {
      node: turn.state.node.object,
      health: turn.state.health,
    });
    if (rejection !== undefined) {
      rejectPod(turn, pod, rejection);
      return;
    }
  }
  createPodWorker(turn, pod);
  scheduleDeadline(turn, pod);
  updateWorker(turn, uid);
}

/** Marks the Pod as Failed, with a reason and no conditions. Source: rejectPod; test/parity/data/kubelet/29. */
function rejectPod(
  turn: KubeletTurn,
  pod: Pod,
  { reason, message }: { readonly reason: string; readonly message: string },
): void {
  recordPodEvent(turn, pod, { type: "Warning", reason, message });
  const { generation } = pod.metadata;
  const status: PodStatus = {
    ...(generation === undefined ? {} : { observedGeneration: generation }),
    phase: "Failed",
    reason,
    message: `Pod was rejected: ${message}`,
    startTime: rfc3339(turn.state.epochMillis + turn.now),
  };
  setStatus(turn, pod, status);
}

function changePod(turn: KubeletTurn, pod: Pod, previous: Pod): void {
  const { uid } = pod.metadata;
  const worker = get(turn.state.workers, uid);
  if (worker === undefined) return;
  turn.state = { ...turn.state, workers: set(turn.state.workers, uid, { ...worker, pod }) };
  const entry = get(turn.state.statuses, uid);
  if (entry !== undefined) turn.state = { ...turn.state, statuses: set(turn.state.statuses, uid, { ...entry, pod }) };
  recordApiStatus(turn, pod);
  if (pod.spec.activeDeadlineSeconds !== previous.spec.activeDeadlineSeconds) scheduleDeadline(turn, pod);
  if (!isEqual(pod.spec, previous.spec)) considerResize(turn, uid);
  if (isChanged(pod, previous)) updateWorker(turn, uid);
}

/** Whether more than the status has changed, or a condition that a readiness gate waits for. Source: pkg/kubelet/config checkAndUpdatePod. */
function isChanged(pod: Pod, previous: Pod): boolean {
  const { metadata, spec } = pod;
  const old = previous.metadata;
  if (metadata.deletionTimestamp !== old.deletionTimestamp || !isEqual(spec, previous.spec)) return true;
  if (metadata.deletionGracePeriodSeconds !== old.deletionGracePeriodSeconds) return true;
  if (!isEqual(metadata.labels, old.labels) || !isEqual(metadata.annotations, old.annotations)) return true;
  return (spec.readinessGates ?? []).some(
    (gate) => statusOf(pod, gate.conditionType) !== statusOf(previous, gate.conditionType),
  );
}

function statusOf(pod: Pod, type: string): string | undefined {
  return pod.status?.conditions?.find((condition) => condition.type === type)?.status;
}

/** Schedules the enforcement of activeDeadlineSeconds, at the sync loop's first tick after the deadline. */
function scheduleDeadline(turn: KubeletTurn, pod: Pod): void {
  const { uid } = pod.metadata;
  const seconds = pod.spec.activeDeadlineSeconds;
  const worker = get(turn.state.workers, uid);
  if (worker === undefined) return;
  if (seconds === undefined) {
    turn.effects.push({ kind: "cancel", key: `deadline ${uid}` });
    return;
  }
  // A Pod without a start time starts now, truncated to whole seconds.
  const startTime = get(turn.state.statuses, uid)?.status.startTime ?? pod.status?.startTime;
  const started = parseTime(startTime ?? rfc3339(turn.state.epochMillis + turn.now)) ?? 0;
  const deadlineAt = started - turn.state.epochMillis + seconds * 1000;
  turn.state = { ...turn.state, workers: set(turn.state.workers, uid, { ...worker, deadlineAt }) };
  const { syncPhaseMillis } = turn.state;
  const at = syncPhaseMillis + Math.ceil((deadlineAt - syncPhaseMillis) / SYNC_TICK_MILLIS) * SYNC_TICK_MILLIS;
  turn.effects.push({ kind: "wake", key: `deadline ${uid}`, at });
}
