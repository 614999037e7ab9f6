// Takes Pods from the queue, runs a cycle for each, and acts on its decision. Follows kubernetes v1.36
// pkg/scheduler/schedule_one.go.
import type { Pod } from "../../api/generated/stored.ts";
import { keyOf } from "../../api/object.ts";
import { remove, set, values } from "../../foundations/kernel/sorted-map.ts";
import { type CycleContext, decide, type Decision, type Nominations, type FilterResult } from "./cycle.ts";
import { explanationOf } from "./explanation.ts";
import { pluginsFor, profileOf } from "./observe.ts";
import { unschedulableMessage } from "./outcome.ts";
import { runPermitPlugins, rejectWaitingPod } from "./permit.ts";
import type { PodInfo } from "./pod-info.ts";
import { preempt, type Preemption } from "./preemption.ts";
import { DEFAULT_PROFILE } from "./profile.ts";
import { popNext, type QueuedPod, requeueAfterError, requeueUnschedulable } from "./queue.ts";
import { disruptionRequest, evictRequest, statusRequest } from "./requests.ts";
import { nodeNamed, replaceNode, withPod } from "./snapshot.ts";
import { type AssumedPod, collectionsOf, send, type SchedulerStep } from "./state.ts";
import { recordFailedScheduling, recordPreempted } from "./record-event.ts";

/** Limits the work of one step, so that other processes can run. It changes no result. */
export const PODS_PER_STEP_MAX = 100;

/** Schedules a batch of queued Pods. Returns true if more are ready. */
export function scheduleSome(turn: SchedulerStep): boolean {
  for (let count = 0; count < PODS_PER_STEP_MAX; count++) {
    const next = popNext(turn.state.queue);
    if (next === undefined) return false;
    turn.state = { ...turn.state, queue: next.queue };
    scheduleOne(turn, next.queued);
  }
  return popNext(turn.state.queue) !== undefined;
}

function scheduleOne(turn: SchedulerStep, queued: QueuedPod): void {
  const { state } = turn;
  const { pod } = queued;
  if (pod.pod.metadata.deletionTimestamp !== undefined) {
    return recordFailedScheduling(turn, pod.pod, `skip schedule deleting pod: ${pod.key}`);
  }
  const setting: CycleContext = {
    plugins: pluginsFor(turn, pod.pod),
    cluster: { snapshot: state.snapshot, collections: collectionsOf(state.informers) },
    nominations: nominationsOf(turn),
    start: state.start,
    percentageOfNodesToScore: state.settings.percentageOfNodesToScore ?? 0,
  };
  const decision = decide(pod, setting, state.prng);
  const nodes = Math.max(state.snapshot.nodes.length, 1);
  turn.state = { ...state, start: (state.start + decision.search.examined) % nodes };
  if (decision.kind === "chosen") assume(turn, queued, { decision, setting });
  else handleUnschedulable(turn, queued, { found: decision.search, setting, decision });
}

/** Groups the nominated Pods by node. */
function nominationsOf({ state }: SchedulerStep): Nominations {
  const nominations = new Map<string, PodInfo[]>();
  if (state.nominations === null) return nominations;
  for (const { node, pod } of values(state.nominations)) {
    const others = nominations.get(node);
    if (others === undefined) nominations.set(node, [pod]);
    else others.push(pod);
  }
  return nominations;
}

/** Reserves the node's resources for the Pod in the snapshot. Binding starts once the Permit plugins allow it. */
function assume(
  turn: SchedulerStep,
  queued: QueuedPod,
  {
    decision,
    setting,
  }: { readonly decision: Extract<Decision, { readonly kind: "chosen" }>; readonly setting: CycleContext },
): void {
  const { state } = turn;
  const { node } = decision;
  const info = nodeNamed(state.snapshot, node);
  if (info === undefined) return;
  const { pod } = queued;
  const placed: PodInfo = { ...pod, pod: { ...pod.pod, spec: { ...pod.pod.spec, nodeName: node } } };
  const assumed: AssumedPod = { pod: placed, node, queued };
  turn.state = {
    ...state,
    prng: decision.prng,
    snapshot: replaceNode(state.snapshot, withPod(info, placed)),
    nominations: remove(state.nominations, pod.key),
    assumed: set(state.assumed, pod.key, assumed),
  };
  traceDecision(turn, pod.pod, { reason: "PodAssumed", decision, facts: { node, ties: decision.ties } });
  runPermitPlugins(turn, assumed, setting.plugins);
}

function handleUnschedulable(
  turn: SchedulerStep,
  queued: QueuedPod,
  {
    found,
    setting,
    decision,
  }: { readonly found: FilterResult; readonly setting: CycleContext; readonly decision: Decision },
): void {
  const { state, moment } = turn;
  const { pod } = queued;
  if (found.refusal?.rejection.kind === "error")
    return handlePluginError(turn, queued, found.refusal.rejection.reasons.join(", "));
  const nodes = setting.cluster.snapshot.nodes.length;
  const epochMillis = moment.epochMillis + moment.now;
  const { disabled = [] } = profileOf(state.settings, pod.pod) ?? DEFAULT_PROFILE;
  const mayPreempt = found.refusal === undefined && nodes > 0 && !disabled.includes("DefaultPreemption");
  const preemption = mayPreempt ? preempt(pod, { found, setting, prng: state.prng, epochMillis }) : undefined;
  const message = unschedulableMessage(found, preemption, nodes);
  const refusedBy = found.refusal === undefined ? rejectingPlugins(found) : [found.refusal.plugin];
  turn.state = {
    ...state,
    queue: requeueUnschedulable(state.queue, queued, { refusedBy, now: moment.now }),
    ...(preemption?.kind === "nominated" ? { prng: preemption.prng } : {}),
  };
  traceDecision(turn, pod.pod, { reason: "PodUnschedulable", decision, facts: { message } });
  recordFailedScheduling(turn, pod.pod, message);
  if (preemption?.kind === "nominated") evictVictims(turn, pod, preemption);
  writeUnschedulableStatus(turn, pod.pod, { message, nomination: nominationAfter(pod, preemption), epochMillis });
}

/**
 * Retries the Pod after its backoff, because a plugin's error does not make it unschedulable. Source: schedule_one.go
 * handleSchedulingFailure.
 */
function handlePluginError(turn: SchedulerStep, queued: QueuedPod, message: string): void {
  const { state, moment } = turn;
  const { pod } = queued.pod;
  turn.state = { ...state, queue: requeueAfterError(state.queue, queued, moment.now) };
  const { namespace, name } = pod.metadata;
  const object = { kind: "Pod", namespace, name };
  turn.effects.push({ kind: "note", note: { reason: "SchedulerPluginFailed", object, facts: { message } } });
  recordFailedScheduling(turn, pod, message);
  const condition = { type: "PodScheduled", status: "False", reason: "SchedulerError", message };
  const request = statusRequest(pod, { condition }, moment.epochMillis + moment.now);
  if (request !== undefined) send(turn, request, { kind: "forget" });
}

function rejectingPlugins(found: FilterResult): readonly string[] {
  return [...new Set(found.rejections.map(({ plugin }) => plugin))];
}

function nominationAfter({ pod }: PodInfo, preemption: Preemption | undefined): string | undefined {
  if (preemption?.kind === "nominated") return preemption.node;
  const clears = preemption?.kind === "hopeless" && preemption.clearsNomination;
  return clears && (pod.status.nominatedNodeName ?? "") !== "" ? "" : undefined;
}

function writeUnschedulableStatus(
  turn: SchedulerStep,
  pod: Pod,
  {
    message,
    nomination,
    epochMillis,
  }: { readonly message: string; readonly nomination: string | undefined; readonly epochMillis: number },
): void {
  const condition = { type: "PodScheduled", status: "False", reason: "Unschedulable", message };
  const change = nomination === undefined ? { condition } : { condition, nominatedNodeName: nomination };
  const request = statusRequest(pod, change, epochMillis);
  if (request !== undefined) send(turn, request, { kind: "forget" });
  if (nomination === "") turn.state = { ...turn.state, nominations: remove(turn.state.nominations, keyOf(pod)) };
}

/** Nominates the node for the preemptor. Each victim gets a DisruptionTarget condition, and is then deleted. */
function evictVictims(
  turn: SchedulerStep,
  pod: PodInfo,
  { node, victims }: Extract<Preemption, { readonly kind: "nominated" }>,
): void {
  const { moment } = turn;
  const nominations = set(turn.state.nominations, pod.key, { pod, node });
  turn.state = { ...turn.state, nominations };
  for (const nomination of values(nominations)) {
    if (nomination.node === node && nomination.pod.priority < pod.priority) withdrawNomination(turn, nomination.pod);
  }
  for (const { pod: victim, key } of victims) {
    if (victim.metadata.deletionTimestamp !== undefined) continue;
    if (rejectWaitingPod(turn, key)) {
      recordPreempted(turn, { victim, preemptor: pod.pod, node });
      continue;
    }
    const pending = { victim, preemptor: pod.pod, node };
    const request = disruptionRequest(victim, pod.pod, moment.epochMillis + moment.now);
    if (request === undefined) send(turn, evictRequest(victim), { kind: "evict", ...pending });
    else send(turn, request, { kind: "disrupt", ...pending });
  }
}

/** Clears the nomination of a lower-priority Pod on the same node. */
function withdrawNomination(turn: SchedulerStep, { key, pod }: PodInfo): void {
  turn.state = { ...turn.state, nominations: remove(turn.state.nominations, key) };
  const condition = pod.status.conditions?.find(({ type }) => type === "PodScheduled");
  if (condition === undefined) return;
  const change = { condition, nominatedNodeName: "" };
  const request = statusRequest(pod, change, turn.moment.epochMillis + turn.moment.now);
  if (request !== undefined) send(turn, request, { kind: "forget" });
}

/** Puts the explanation into the trace: the table node × plugin as JSON in the fact `table`. */
function traceDecision(
  turn: SchedulerStep,
  { metadata }: Pod,
  {
    reason,
    decision,
    facts,
  }: {
    readonly reason: string;
    readonly decision: Decision;
    readonly facts: Readonly<Record<string, string | number>>;
  },
): void {
  const { name, namespace, uid } = metadata;
  const table = JSON.stringify(explanationOf(decision));
  turn.effects.push({
    kind: "note",
    note: { reason, object: { kind: "Pod", namespace, name, uid }, facts: { ...facts, table } },
  });
}
