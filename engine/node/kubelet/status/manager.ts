// After kubernetes v1.36 pkg/kubelet/status/status_manager.go; not modelled: the GET before each patch.
import type { PodCondition, PodStatus } from "../../../api/generated/stored.ts";
import type { Pod } from "../pod-type.ts";
import type { ApiResponse } from "../../../api/wire.ts";
import { deleteRequest, patchRequest } from "../../../api-client/requests.ts";
import { get, remove, set } from "../../../foundations/kernel/sorted-map.ts";
import { withTransitionTimes } from "./conditions.ts";
import { STATUS_RETRY_MILLIS } from "../constants.ts";
import { rfc3339 } from "../../../foundations/formats/time.ts";
import { send } from "../send.ts";
import type { StatusEntry, KubeletTurn } from "../state.ts";
import { isEqual } from "../../../api/semantic-equal.ts";
import { fullNameOf, isMirrorOf, isStaticPod } from "../static-pods/static-pods.ts";
import { statusPatch } from "./patch.ts";
import { terminatedStatus } from "./terminated-status.ts";

const PODS = { group: "", version: "v1", plural: "pods" } as const;

/** Sets a Pod's status, and writes it once any pending write has finished. */
export function setStatus(turn: KubeletTurn, pod: Pod, status: PodStatus): void {
  cacheStatus(turn, pod, status);
  writeStatus(turn, pod.metadata.uid);
}

/** Sets a Pod's status without writing it, for callers that sync the Pod next. */
export function cacheStatus(turn: KubeletTurn, pod: Pod, status: PodStatus): void {
  const { uid } = pod.metadata;
  const previous = get(turn.state.statuses, uid);
  const entry: StatusEntry = previous ?? {
    pod,
    status,
    written: pod.status ?? {},
    isDirty: true,
    isWriting: false,
    isFinished: false,
    isDeleting: false,
  };
  const isSame = previous !== undefined && isEqual(previous.status, status) && previous.pod.metadata.uid === uid;
  const next = { ...entry, pod, status: isSame ? previous.status : status, isDirty: entry.isDirty || !isSame };
  turn.state = { ...turn.state, statuses: set(turn.state.statuses, uid, next) };
}

/** Writes a Pod's final status, after which the object may be deleted. */
export function finishStatus(turn: KubeletTurn, uid: string): void {
  const entry = get(turn.state.statuses, uid);
  if (entry === undefined) return;
  turn.state = {
    ...turn.state,
    statuses: set(turn.state.statuses, uid, {
      ...entry,
      status: terminatedStatus(entry.pod, entry.status),
      isFinished: true,
      isDirty: true,
    }),
  };
  writeStatus(turn, uid);
}

export function writeStatus(turn: KubeletTurn, uid: string): void {
  const entry = get(turn.state.statuses, uid);
  if (entry === undefined || entry.isWriting || !entry.isDirty) return;
  const { namespace, name } = entry.pod.metadata;
  if (namespace === undefined || name === undefined) return;
  const apiUid = apiUidOf(turn, entry.pod);
  if (apiUid === undefined) return;
  const merged = merge(turn, uid, entry);
  const body = statusPatch(entry.written, merged);
  if (body === undefined) {
    storeEntry(turn, uid, { ...entry, isDirty: false });
    deleteFinished(turn, uid);
    return;
  }
  storeEntry(turn, uid, { ...entry, isDirty: false, isWriting: true });
  const target = { resource: PODS, namespace, name, subresource: "status" };
  const request = patchRequest(target, { dialect: "strategic", body: { metadata: { uid: apiUid }, status: body } });
  send(turn, { kind: "status", uid }, request);
}

/**
 * Returns the Pod's UID in the API. For a static Pod that is its mirror's, or undefined if the mirror is missing or
 * outdated.
 */
function apiUidOf(turn: KubeletTurn, pod: Pod): string | undefined {
  if (!isStaticPod(pod)) return pod.metadata.uid;
  const mirror = get(turn.state.mirrors, fullNameOf(pod));
  return mirror !== undefined && isMirrorOf(mirror, pod) ? mirror.metadata.uid : undefined;
}

/** Withholds a Succeeded or Failed phase while containers may still be running. Source: mergePodStatus. */
function merge(turn: KubeletTurn, uid: string, entry: StatusEntry): PodStatus {
  const { status, written } = entry;
  const stage = get(turn.state.workers, uid)?.stage;
  const couldRun = stage === "syncing" || stage === "terminating";
  const isTerminal = (phase: string | undefined): boolean => phase === "Succeeded" || phase === "Failed";
  const merged: PodStatus = { ...status, ...externalFields(written) };
  if (!couldRun || !isTerminal(status.phase) || isTerminal(written.phase)) return merged;
  const { reason, message, ...rest } = merged;
  void reason;
  void message;
  return {
    ...rest,
    phase: written.phase ?? "Pending",
    ...(written.reason === undefined ? {} : { reason: written.reason }),
    ...(written.message === undefined ? {} : { message: written.message }),
  };
}

/** The status fields that other components write. */
function externalFields(written: PodStatus): Partial<PodStatus> {
  const { qosClass, nominatedNodeName, resourceClaimStatuses } = written;
  return {
    ...(qosClass === undefined ? {} : { qosClass }),
    ...(nominatedNodeName === undefined ? {} : { nominatedNodeName }),
    ...(resourceClaimStatuses === undefined ? {} : { resourceClaimStatuses }),
  };
}

function storeEntry(turn: KubeletTurn, uid: string, entry: StatusEntry): void {
  turn.state = { ...turn.state, statuses: set(turn.state.statuses, uid, entry) };
}

export function handleStatusResponse(turn: KubeletTurn, uid: string, response: ApiResponse | undefined): void {
  const entry = get(turn.state.statuses, uid);
  if (entry === undefined) return;
  if (response === undefined || response.code >= 400) {
    const isGone = response?.code === 404;
    storeEntry(turn, uid, { ...entry, isWriting: false, isDirty: !isGone });
    if (!isGone) turn.effects.push({ kind: "wake", key: `status ${uid}`, at: turn.now + STATUS_RETRY_MILLIS });
    return;
  }
  const { status } = response.body as Pod;
  storeEntry(turn, uid, { ...entry, isWriting: false, written: status });
  writeStatus(turn, uid);
  deleteFinished(turn, uid);
}

/** Records the status that the Pod watch delivered. */
export function recordApiStatus(turn: KubeletTurn, pod: Pod): void {
  const { uid } = pod.metadata;
  const entry = get(turn.state.statuses, uid);
  if (entry === undefined || entry.isWriting || entry.written === pod.status) return;
  const isReverted = hasForeignReady(entry, pod);
  storeEntry(turn, uid, { ...entry, written: pod.status ?? {}, isDirty: entry.isDirty || isReverted });
  writeStatus(turn, uid);
}

/** Records a mirror Pod's status. A new mirror gets its status at the status manager's next round. */
export function recordMirrorStatus(
  turn: KubeletTurn,
  uid: string,
  { mirror, isNew }: { readonly mirror: Pod; readonly isNew: boolean },
): void {
  const entry = get(turn.state.statuses, uid);
  if (entry === undefined || (entry.isWriting && !isNew)) return;
  storeEntry(turn, uid, { ...entry, written: mirror.status ?? {}, isDirty: entry.isDirty || isNew, isWriting: false });
  if (!isNew) return;
  const { statusPhaseMillis } = turn.state;
  const rounds = Math.floor((turn.now - statusPhaseMillis) / STATUS_RETRY_MILLIS) + 1;
  turn.effects.push({ kind: "wake", key: `status ${uid}`, at: statusPhaseMillis + rounds * STATUS_RETRY_MILLIS });
}

/**
 * Whether the API's Ready condition differs from the kubelet's, as it does after the node controller sets it to False.
 */
function hasForeignReady(entry: StatusEntry, pod: Pod): boolean {
  const ready = (conditions: readonly PodCondition[] | undefined): string | undefined =>
    conditions?.find((it) => it.type === "Ready")?.status;
  return ready(entry.status.conditions) !== ready(pod.status?.conditions);
}

/**
 * Deletes a Pod that is marked for deletion, once it has finished and its final status is written. Source:
 * canBeDeleted.
 */
export function deleteFinished(turn: KubeletTurn, uid: string): void {
  const entry = get(turn.state.statuses, uid);
  const { deletionTimestamp, namespace, name } = entry?.pod.metadata ?? {};
  if (entry === undefined || deletionTimestamp === undefined || !entry.isFinished || entry.isDirty) return;
  if (entry.isWriting || entry.isDeleting || namespace === undefined || name === undefined) return;
  storeEntry(turn, uid, { ...entry, isDeleting: true });
  const request = deleteRequest({ resource: PODS, namespace, name }, { gracePeriodSeconds: 0, preconditions: { uid } });
  send(turn, { kind: "delete", uid }, request);
}

/** Schedules a retry if the deletion of a finished Pod failed. */
export function handleDeleteResponse(turn: KubeletTurn, uid: string, response: ApiResponse | undefined): void {
  const entry = get(turn.state.statuses, uid);
  if (entry === undefined || (response !== undefined && (response.code < 400 || response.code === 404))) return;
  storeEntry(turn, uid, { ...entry, isDeleting: false });
  turn.effects.push({ kind: "wake", key: `status ${uid}`, at: turn.now + STATUS_RETRY_MILLIS });
}

/** Forgets a pod that the API no longer has. */
export function forgetStatus(turn: KubeletTurn, uid: string): void {
  turn.state = { ...turn.state, statuses: remove(turn.state.statuses, uid) };
}

/** Sets one condition of a status. */
export function withCondition(
  turn: KubeletTurn,
  pod: Pod,
  status: PodStatus,
  update: {
    readonly type: string;
    readonly status: "True" | "False";
    readonly reason?: string;
    readonly message?: string;
  },
): PodStatus {
  const conditions = status.conditions ?? [];
  const at = { date: rfc3339(turn.state.epochMillis + turn.now), generation: pod.metadata.generation };
  const [condition] = withTransitionTimes([update], conditions, at);
  if (condition === undefined) return status;
  const index = conditions.findIndex((it) => it.type === update.type);
  const next =
    index < 0 ? [...conditions, condition] : conditions.map((it, position) => (position === index ? condition : it));
  return { ...status, conditions: next };
}
