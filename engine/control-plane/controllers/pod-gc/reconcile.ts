// After kubernetes v1.36 pkg/controller/podgc/gc_controller.go.
import type { Node, Pod, PodCondition } from "../../../api/generated/stored.ts";
import { deleteRequest, getRequest } from "../../../api-client/requests.ts";
import type { Millis } from "../../../foundations/kernel/process.ts";
import { forEach, get, remove, set, type SortedMap } from "../../../foundations/kernel/sorted-map.ts";
import { type Controller, listen } from "../controller.ts";
import { dateOf, parseDate, printDate } from "../library/dates.ts";
import { conditionPatch } from "../library/pod-status-patch.ts";
import { isDeleting, isTerminal } from "../library/pods.ts";
import { DONE, isSuccess, updateMemory, send, type ControllerContext, type Sync, recordNote } from "../library/sync.ts";
import { nodes, plainPods } from "../library/watched.ts";

/** When each missing node that still has pods was first noticed, by node name. */
type Memory = SortedMap<string, Millis>;

/** Source: gc_controller.go gcCheckPeriod, quarantineTime; --terminated-pod-gc-threshold. */
export const CHECK_PERIOD_MILLIS = 20_000;
export const QUARANTINE_MILLIS = 40_000;
export const TERMINATED_PODS_MAX = 12_500;

/** Deletes pods on deleted nodes, terminating pods that were never scheduled, and finished pods above the threshold. */
export const podGc: Controller<Memory> = {
  name: "pod-gc",
  identity: "pod-garbage-collector",
  workers: 1,
  memory: null,
  watches: [listen(plainPods), listen(nodes)],
  ticks: [{ key: "gc", everyMillis: CHECK_PERIOD_MILLIS }],
  sync: collect,
};

function* collect(_: string, situation: ControllerContext<Memory>): Sync {
  const pods = situation.lister.list(plainPods);
  yield* collectTerminated(pods, situation);
  yield* collectOutOfService(pods, situation);
  yield* collectOrphaned(pods, situation);
  for (const pod of pods) {
    if (isDeleting(pod) && (pod.spec.nodeName ?? "") === "") yield* failAndDelete(pod, situation);
  }
  return DONE;
}

function* collectTerminated(pods: readonly Pod[], situation: ControllerContext<Memory>): Sync<void> {
  const terminated = pods.filter(isTerminal);
  const surplus = terminated.length - TERMINATED_PODS_MAX;
  if (surplus <= 0) return;
  for (const pod of terminated.toSorted(byEvictionAndAge).slice(0, surplus)) yield* failAndDelete(pod, situation);
}

/** Sorts evicted pods first, because a controller may still need the status of the others. */
export function byEvictionAndAge(one: Pod, other: Pod): number {
  const createdAt = ({ metadata }: Pod): number => parseDate(metadata.creationTimestamp) ?? 0;
  return Number(isEvicted(other)) - Number(isEvicted(one)) || createdAt(one) - createdAt(other);
}

function isEvicted({ status }: Pod): boolean {
  return status.phase === "Failed" && status.reason === "Evicted";
}

/** Terminating pods on a node that an administrator has declared out of service. */
function* collectOutOfService(pods: readonly Pod[], situation: ControllerContext<Memory>): Sync<void> {
  for (const pod of pods) {
    if (!isDeleting(pod)) continue;
    const node = situation.lister.get(nodes, pod.spec.nodeName ?? "");
    if (node === undefined || isReady(node) || !isOutOfService(node)) continue;
    yield* failAndDelete(pod, situation);
  }
}

function isReady(node: Node): boolean {
  return node.status?.conditions?.some(({ type, status }) => type === "Ready" && status === "True") === true;
}

function isOutOfService(node: Node): boolean {
  return (node.spec?.taints ?? []).some(({ key }) => key === "node.kubernetes.io/out-of-service");
}

/**
 * Deletes the pods of nodes that were missing for the quarantine time, once the API server confirms that they are gone.
 */
function* collectOrphaned(pods: readonly Pod[], situation: ControllerContext<Memory>): Sync<void> {
  const { lister, memory, now } = situation;
  const missing = new Set<string>();
  for (const { spec } of pods) {
    const { nodeName = "" } = spec;
    if (nodeName !== "" && lister.get(nodes, nodeName) === undefined) missing.add(nodeName);
  }
  let missingSince = memory;
  for (const name of missing) if (get(missingSince, name) === undefined) missingSince = set(missingSince, name, now);
  const due: string[] = [];
  forEach(memory, (since, name) => {
    if (since + QUARANTINE_MILLIS <= now) due.push(name);
  });
  for (const name of due) missingSince = remove(missingSince, name);
  if (missingSince !== memory) yield* updateMemory<Memory>(() => missingSince);
  for (const name of due) {
    const response = yield* send(getRequest({ resource: nodes.resource, name }));
    if (response.code !== 404) continue;
    for (const pod of pods.filter(({ spec }) => spec.nodeName === name)) {
      yield* failAndDelete(pod, situation, {
        type: "DisruptionTarget",
        status: "True",
        lastTransitionTime: printDate(dateOf(situation)),
        reason: "DeletionByPodGC",
        message: "PodGC: node no longer exists",
        ...(pod.metadata.generation === undefined ? {} : { observedGeneration: pod.metadata.generation }),
      });
    }
  }
}

/** Force-deletes a pod. Marks an unfinished pod Failed first, because no kubelet will. */
function* failAndDelete(pod: Pod, _: ControllerContext<Memory>, condition?: PodCondition): Sync<void> {
  const { namespace, name } = pod.metadata;
  yield* recordNote({ reason: "PodCollected", object: { kind: "Pod", namespace, name } });
  if (!isTerminal(pod)) {
    const patch = conditionPatch(pod, condition === undefined ? { phase: "Failed" } : { phase: "Failed", condition });
    const response = patch === undefined ? undefined : yield* send(patch);
    if (response !== undefined && !isSuccess(response)) return;
  }
  yield* send(deleteRequest({ resource: plainPods.resource, namespace, name }, { gracePeriodSeconds: 0 }));
}
