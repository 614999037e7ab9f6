// Follows kubernetes/autoscaler cluster-autoscaler: core/scaledown/actuation (actuator.go, drain.go, delete_in_batch.go), `cloudprovider/clusterapi/clusterapi_nodegroup.go`;
// not modeled: cordoning, waiting for system pods, the eviction of DaemonSet pods.
import type { Node, Pod } from "../../api/generated/stored.ts";
import { controllerOf } from "../../api/object.ts";
import { patchRequest } from "../../api-client/requests.ts";
import { dateOf, printDate } from "../../control-plane/controllers/library/dates.ts";
import { swapTaints } from "../../control-plane/controllers/library/node-taints.ts";
import { isDeleting, isTerminal } from "../../control-plane/controllers/library/pods.ts";
import {
  DONE,
  isSuccess,
  pause,
  recordEvent,
  relist,
  send,
  type ControllerContext,
  type Sync,
  errorMessageOf,
} from "../../control-plane/controllers/library/sync.ts";
import { nodes, podsByNode } from "../../control-plane/controllers/library/watched.ts";
import type { Millis } from "../../foundations/kernel/process.ts";
import { evict } from "../evict.ts";
import { DELETE_MACHINE, machines, machineSets } from "../machines/kinds.ts";
import { listNodeGroups } from "./groups.ts";
import { recordGroupEvent } from "./status-map.ts";
import { TO_BE_DELETED } from "./scale-down.ts";

/** Sources: actuation/drain.go; config/flags/flags.go node-delete-delay-after-taint, max-pod-eviction-time, max-graceful-termination-sec. */
const DELAY_AFTER_TAINT_MILLIS: Millis = 5000;
const EVICTION_RETRY_MILLIS: Millis = 10_000;
const EVICTION_MILLIS_MAX: Millis = 120_000;
const TERMINATION_SECONDS_MAX = 600;
/** How long to wait for Pods beyond their maximum grace period. */
const HEADROOM_MILLIS: Millis = 30_000;
const POLL_MILLIS: Millis = 5000;
/** Choices of this model. */
const SHRINK_ATTEMPTS_MAX = 50;
const SHRINK_RETRY_MILLIS: Millis = 100;

/** Drains a node and removes its machine. */
export function* deleteNode(name: string, situation: ControllerContext<unknown>): Sync {
  const node = situation.lister.get(nodes, name);
  if (node === undefined) return DONE;
  const object = { ...node, apiVersion: "v1", kind: "Node" };
  const marked = "marked the node as toBeDeleted/unschedulable";
  yield* recordEvent({ object, type: "Normal", reason: "ScaleDown", message: marked });
  yield* pause(DELAY_AFTER_TAINT_MILLIS);
  const pods = podsToEvict((yield* relist()).by(podsByNode, "node", name));
  const isEmpty = pods.length === 0;
  const problem = (yield* drain(name, pods)) ?? (yield* removeMachine(node, situation));
  if (problem !== undefined) {
    const message = `failed to ${isEmpty ? "delete empty" : "drain and delete"} node: ${problem}`;
    yield* recordEvent({ object, type: "Warning", reason: "ScaleDownFailed", message });
    yield* swapTaints(node, { add: [], remove: [{ key: TO_BE_DELETED, effect: "NoSchedule" }] });
    return DONE;
  }
  const removed = "nodes removed by cluster autoscaler";
  yield* recordEvent({ object, type: "Normal", reason: "ScaleDown", message: removed });
  if (isEmpty) yield* recordGroupEvent("ScaleDownEmpty", `Scale-down: empty node ${name} removed`);
  else yield* recordGroupEvent("ScaleDown", `Scale-down: node ${name} removed with drain`);
  return DONE;
}

function podsToEvict(pods: readonly Pod[]): readonly Pod[] {
  return pods.filter((pod) => !isTerminal(pod) && controllerOf(pod)?.kind !== "DaemonSet");
}

function* recordPodEvent(pod: Pod, type: "Normal" | "Warning", message: string): Sync<void> {
  const reason = type === "Normal" ? "ScaleDown" : "ScaleDownFailed";
  yield* recordEvent({ object: { ...pod, apiVersion: "v1", kind: "Pod" }, type, reason, message });
}

/** Evicts the Pods and waits until they are gone. Returns an error message on failure. */
function* drain(name: string, pods: readonly Pod[]): Sync<string | undefined> {
  for (const pod of pods) yield* recordPodEvent(pod, "Normal", "deleting pod for node scale down");
  const refusals = yield* evictAll(name, pods);
  const problems: string[] = [];
  for (const [pod, refusal] of refusals) {
    const { namespace, name: podName } = pod.metadata;
    yield* recordPodEvent(pod, "Warning", "failed to delete pod for ScaleDown");
    problems.push(`failed to evict pod ${namespace}/${podName} within allowed timeout (last error: ${refusal})`);
  }
  if (problems.length > 0) return `Failed to drain node /${name}, due to following errors: [${problems.join(" ")}]`;
  const timeoutMillis = TERMINATION_SECONDS_MAX * 1000 + HEADROOM_MILLIS;
  for (let waited = 0; waited <= timeoutMillis; waited += POLL_MILLIS) {
    if (podsToEvict((yield* relist()).by(podsByNode, "node", name)).length === 0) return undefined;
    yield* pause(POLL_MILLIS);
  }
  return `Failed to drain node /${name}: pods remaining after timeout`;
}

/** Retries evictions that a disruption budget blocks. Returns the Pods that remain, each with its last error. */
function* evictAll(name: string, pods: readonly Pod[]): Sync<ReadonlyMap<Pod, string>> {
  let remaining = pods;
  for (let waited = 0; ; waited += EVICTION_RETRY_MILLIS) {
    const refusals = new Map<Pod, string>();
    for (const pod of remaining) {
      if (isDeleting(pod)) continue;
      const grace = Math.min(pod.spec.terminationGracePeriodSeconds ?? 30, TERMINATION_SECONDS_MAX);
      const refusal = yield* evict(pod, grace);
      if (refusal !== undefined) refusals.set(pod, refusal);
    }
    if (refusals.size === 0 || waited >= EVICTION_MILLIS_MAX) return refusals;
    yield* pause(EVICTION_RETRY_MILLIS);
    remaining = podsToEvict((yield* relist()).by(podsByNode, "node", name));
  }
}

/**
 * Marks the machine for deletion and shrinks its group by one. The annotation's value and the error text are this
 * model's choice.
 */
function* removeMachine({ metadata: { name } }: Node, situation: ControllerContext<unknown>): Sync<string | undefined> {
  const group = listNodeGroups(yield* relist()).find((candidate) =>
    candidate.machines.some(({ metadata }) => metadata.name === name),
  );
  if (group === undefined) return undefined;
  const { namespace } = group.set.metadata;
  const body = { metadata: { annotations: { [DELETE_MACHINE]: printDate(dateOf(situation)) } } };
  const marked = yield* send(
    patchRequest({ resource: machines.resource, namespace, name }, { dialect: "merge", body }),
  );
  if (!isSuccess(marked)) return marked.code === 404 ? undefined : errorMessageOf(marked);
  return yield* shrink(group.id);
}

/** Other nodes may be leaving at the same time, so the new size is written only over the one that was read. */
function* shrink(id: string): Sync<string | undefined> {
  for (let attempt = 1; ; attempt++) {
    const group = listNodeGroups(yield* relist()).find((candidate) => candidate.id === id);
    if (group === undefined) return undefined;
    const { namespace, name, resourceVersion } = group.set.metadata;
    const body = { metadata: { resourceVersion }, spec: { replicas: Math.max(group.size - 1, group.min) } };
    const target = { resource: machineSets.resource, namespace, name };
    const response = yield* send(patchRequest(target, { dialect: "merge", body }));
    if (isSuccess(response)) return undefined;
    if (response.code !== 409 || attempt === SHRINK_ATTEMPTS_MAX) return errorMessageOf(response);
    yield* pause(SHRINK_RETRY_MILLIS);
  }
}
