// Requeues an assumed Pod whose binding cycle failed. Follows kubernetes v1.36 pkg/scheduler/schedule_one.go
// handleBindingCycleError and handleSchedulingFailure.
// Not modeled: the condition of a Pod that another scheduler has bound meanwhile.
import type { Pod } from "../../api/generated/stored.ts";
import { isTerminal } from "../../api/pod.ts";
import { get, remove } from "../../foundations/kernel/sorted-map.ts";
import { fitMessage } from "./message.ts";
import { wake } from "./observe.ts";
import { requeueAfterError, requeueUnschedulable } from "./queue.ts";
import { statusRequest } from "./requests.ts";
import { nodeNamed, replaceNode, withoutPod } from "./snapshot.ts";
import { type AssumedPod, send, type SchedulerStep } from "./state.ts";
import { recordFailedScheduling } from "./record-event.ts";

interface BindingFailure {
  readonly assumed: AssumedPod;
  readonly plugin: string;
  /**
   * The failure is in the cycle that chose the node. No other Pod has seen the reservation, so releasing it requeues
   * none. Source: schedule_one.go schedulingCycle.
   */
  readonly isAtOnce?: boolean;
}

/** Retries the Pod after its backoff. */
export function handleBindingError(turn: SchedulerStep, failure: BindingFailure & { readonly message: string }): void {
  const { assumed, plugin, message } = failure;
  const pod = forgetAssumed(turn, failure);
  const note = `running ${plugin}: ${message}`;
  recordFailedScheduling(turn, pod ?? assumed.queued.pod.pod, note);
  if (pod === undefined) return;
  turn.state = { ...turn.state, queue: requeueAfterError(turn.state.queue, assumed.queued, turn.moment.now) };
  writeFailure(turn, pod, { reason: "SchedulerError", message: note });
}

/** A plugin has rejected the Pod on its chosen node. The Pod waits for an event in that plugin's queueing hints. */
export function rejectAssumedPod(
  turn: SchedulerStep,
  failure: BindingFailure & { readonly reasons: readonly string[] },
): void {
  const { assumed, plugin, reasons } = failure;
  const pod = forgetAssumed(turn, failure);
  const message = fitMessage(1, [{ kind: "unschedulable", reasons }]);
  recordFailedScheduling(turn, pod ?? assumed.queued.pod.pod, message);
  if (pod === undefined) return;
  const { now } = turn.moment;
  turn.state = {
    ...turn.state,
    queue: requeueUnschedulable(turn.state.queue, assumed.queued, { refusedBy: [plugin], now }),
  };
  writeFailure(turn, pod, { reason: "Unschedulable", message });
}

/**
 * Releases the Pod's reservation and requeues the Pods that this may help. Returns the current Pod if it still needs a
 * node.
 */
function forgetAssumed(turn: SchedulerStep, { assumed, isAtOnce = false }: BindingFailure): Pod | undefined {
  const { state } = turn;
  const { node: name, queued, pod: placed } = assumed;
  const { key } = queued.pod;
  const node = nodeNamed(state.snapshot, name);
  turn.state = {
    ...state,
    snapshot: node === undefined ? state.snapshot : replaceNode(state.snapshot, withoutPod(node, { key })),
    assumed: remove(state.assumed, key),
  };
  if (!isAtOnce) wake(turn, { resource: "AssignedPod", before: placed.pod, after: undefined });
  const pod = get(state.informers.pods.items, key);
  const needsNode = pod !== undefined && (pod.spec.nodeName ?? "") === "" && !isTerminal(pod);
  return needsNode ? pod : undefined;
}

function writeFailure(
  turn: SchedulerStep,
  pod: Pod,
  { reason, message }: { readonly reason: string; readonly message: string },
): void {
  const condition = { type: "PodScheduled", status: "False", reason, message };
  const request = statusRequest(pod, { condition, nominatedNodeName: "" }, turn.moment.epochMillis + turn.moment.now);
  if (request !== undefined) send(turn, request, { kind: "forget" });
}
