// Pod workers, which take a Pod through the stages syncing, terminating, terminated and finished.
// Follows kubernetes v1.36 pkg/kubelet/pod_workers.go. Once a Pod should terminate, a running sync starts nothing new
// but completes what it has started.
import type { Pod } from "../pod-type.ts";
import { uint32At } from "../../../foundations/kernel/prng.ts";
import type { Millis } from "../../../foundations/kernel/process.ts";
import { get, remove, set } from "../../../foundations/kernel/sorted-map.ts";
import {
  FAILED_SYNC_MILLIS,
  POD_RELIST_MILLIS,
  RESYNC_MILLIS,
  SYNC_TICK_MILLIS,
  TRANSIENT_MILLIS,
  WORK_JITTER_PERCENT,
} from "../constants.ts";
import type { JobResponse, JobInput, JobKind, JobResult } from "./job.ts";
import { relistAtOrAfter, relistBefore, relistPod, scheduleRelist } from "../pleg.ts";
import { allocatedPod, allocationOf } from "./resize-rules.ts";
import { scheduleHousekeeping } from "../static-pods/mirror-pods.ts";
import { retryResizes } from "./resize.ts";
import { removeProbes } from "../probes/manager.ts";
import { advanceJob } from "./run-job.ts";
import { callRuntime } from "../send.ts";
import { recordPodEvent } from "../record-event.ts";
import { shouldTerminate } from "./should-terminate.ts";
import { renewalAt } from "../volumes/tokens.ts";
import { hasChangingSource } from "../volumes/content.ts";
import { fullNameOf, waitsForPredecessor, isMirrorOf, isStaticPod } from "../static-pods/static-pods.ts";
import { EMPTY_POD_RUNTIME } from "../pod-runtime.ts";
import type { KubeletTurn, PodWorker } from "../state.ts";
import { generateStatus } from "../status/status.ts";
import { finishStatus, forgetStatus, setStatus, writeStatus } from "../status/manager.ts";

export function createPodWorker(turn: KubeletTurn, pod: Pod): void {
  const { uid } = pod.metadata;
  const worker: PodWorker = {
    uid,
    pod,
    stage: "syncing",
    job: undefined,
    isPending: false,
    isWaiting: false,
    lastEndAt: undefined,
    cachedAt: undefined,
    graceSeconds: 0,
    ending: undefined,
    mounted: undefined,
    mountedAt: 0,
    mountRetry: undefined,
    allocated: allocationOf(pod),
    actuated: {},
    pendingResize: undefined,
    removed: {},
    isRemoved: false,
    deadlineAt: undefined,
    kills: [],
  };
  storeWorker(turn, worker);
}

function storeWorker(turn: KubeletTurn, worker: PodWorker): void {
  turn.state = { ...turn.state, workers: set(turn.state.workers, worker.uid, worker) };
}

/** Requests a job for the Pod: now, or after the current job ends. */
export function updateWorker(turn: KubeletTurn, uid: string): void {
  const worker = get(turn.state.workers, uid);
  if (worker === undefined || worker.stage === "finished") return;
  if (waitsForPredecessor(turn, worker)) return scheduleSync(turn, worker, FAILED_SYNC_MILLIS);
  if (worker.job?.ask?.kind === "wait-mount" && shouldTerminate(worker)) {
    // Termination aborts a sync that is waiting for volumes: pod_workers.go cancels its context.
    turn.effects.push({ kind: "cancel", key: `job ${uid}` });
    return processUpdate(turn, { ...worker, job: undefined, isPending: false });
  }
  if (worker.job !== undefined || worker.isWaiting) storeWorker(turn, { ...worker, isPending: true });
  else processUpdate(turn, worker);
}

function processUpdate(turn: KubeletTurn, worker: PodWorker): void {
  const updated = beginTermination(turn, worker);
  storeWorker(turn, updated);
  startOrWait(turn, updated);
}

/** Moves a deleted, evicted or removed Pod to the terminating stage. This is irreversible. */
function beginTermination(turn: KubeletTurn, worker: PodWorker): PodWorker {
  const { metadata, spec } = worker.pod;
  if (worker.stage !== "syncing" || !shouldTerminate(worker)) return worker;
  // pod_workers.go calculateEffectiveGracePeriod: never less than 1.
  const seconds =
    worker.ending === undefined
      ? (metadata.deletionGracePeriodSeconds ?? spec.terminationGracePeriodSeconds ?? 1)
      : (worker.ending.graceSeconds ?? spec.terminationGracePeriodSeconds ?? 1);
  turn.effects.push({ kind: "cancel", key: `work ${worker.uid}` });
  return { ...worker, stage: "terminating", graceSeconds: Math.max(1, seconds) };
}

/** Starts the next job once the PLEG has relisted since the last one ended. Source: podCache.GetNewerThan. */
function startOrWait(turn: KubeletTurn, worker: PodWorker): void {
  const { lastEndAt } = worker;
  const relistedAt = Math.max(relistBefore(turn.state, turn.now), worker.cachedAt ?? 0);
  if (lastEndAt === undefined || worker.isRemoved || relistedAt > lastEndAt) {
    startJob(turn, worker);
    return;
  }
  storeWorker(turn, { ...worker, isWaiting: true });
  scheduleRelist(turn, relistAtOrAfter(turn.state, Math.max(lastEndAt, turn.now) + 1));
}

/** Starts the job that was waiting for a relist. */
export function resumeWaiting(turn: KubeletTurn, uid: string): void {
  const worker = get(turn.state.workers, uid);
  if (worker === undefined || !worker.isWaiting || worker.job !== undefined) return;
  if (worker.lastEndAt !== undefined && turn.now <= worker.lastEndAt) return;
  startJob(turn, { ...worker, isWaiting: false });
}

/** Relists one Pod, resumes its waiting worker, and requests a sync for each PLEG event. */
export function relistAndSync(turn: KubeletTurn, uid: string): void {
  const worker = get(turn.state.workers, uid);
  if (worker === undefined) return;
  storeWorker(turn, { ...worker, cachedAt: turn.now });
  const events = relistPod(turn, uid);
  resumeWaiting(turn, uid);
  for (let event = 0; event < events; event++) updateWorker(turn, uid);
}

const JOB_OF_STAGE = { syncing: "sync", terminating: "terminate", terminated: "finish" } as const satisfies Record<
  string,
  JobKind
>;

function startJob(turn: KubeletTurn, initial: PodWorker): void {
  const { stage } = initial;
  if (stage === "finished") return;
  if (turn.state.health.runtimeDownAt !== undefined) return storeWorker(turn, { ...initial, isWaiting: true });
  const worker = withDeadline(turn, initial);
  const { uid, pod } = worker;
  turn.effects.push({ kind: "cancel", key: `work ${uid}` });
  storeWorker(turn, worker);
  const runtime = (worker.isRemoved ? get(turn.state.actual, uid) : get(turn.state.cached, uid)) ?? EMPTY_POD_RUNTIME;
  if (!worker.isRemoved) {
    const isOver = worker.stage === "terminated";
    const status = generateStatus(turn, worker, { runtime, isOver });
    if (isPastDeadline(turn, worker)) recordDeadlineEvent(turn, pod);
    setStatus(turn, pod, status);
    turn.probeUpdates.push({ uid, isManual: worker.stage === "syncing" });
    if (worker.stage === "syncing" && (status.phase === "Succeeded" || status.phase === "Failed")) {
      terminateCompletedPod(turn, uid);
      return;
    }
  }
  if (worker.stage === "terminating") removeProbes(turn, uid, ["liveness", "startup"]);
  const kind = JOB_OF_STAGE[stage];
  const job = { kind, input: inputOf(turn, worker, runtime), answers: [], ask: undefined };
  storeWorker(turn, { ...(get(turn.state.workers, uid) ?? worker), job, kills: [] });
  resumeJob(turn, uid, []);
}

function inputOf(turn: KubeletTurn, worker: PodWorker, runtime: JobInput["runtime"]): JobInput {
  const { state } = turn;
  return {
    pod: allocatedPod(worker.pod, worker.allocated),
    runtime,
    status: get(state.statuses, worker.uid)?.status ?? worker.pod.status ?? {},
    results: state.results,
    services: state.services.items,
    settings: state.settings,
    graceSeconds: worker.graceSeconds,
    mounted: worker.mounted,
    mountedAt: worker.mountedAt,
    mountRetry: worker.mountRetry,
    networkProblem: state.health.networkProblem,
    removed: worker.removed,
    actuated: worker.actuated,
  };
}

/**
 * Enforces activeDeadlineSeconds. This runs before every status, even for a Pod that is being deleted. Source:
 * pkg/kubelet/active_deadline.go ShouldEvict.
 */
function withDeadline(turn: KubeletTurn, worker: PodWorker): PodWorker {
  const isExpired = turn.now >= (worker.deadlineAt ?? Number.POSITIVE_INFINITY);
  if (!isExpired || worker.ending !== undefined) return worker;
  const ending = { reason: "DeadlineExceeded", message: DEADLINE_MESSAGE, graceSeconds: undefined, isEviction: false };
  return { ...worker, ending };
}

function isPastDeadline(turn: KubeletTurn, worker: PodWorker): boolean {
  return worker.ending?.reason === "DeadlineExceeded" && turn.now >= (worker.deadlineAt ?? Number.POSITIVE_INFINITY);
}

function recordDeadlineEvent(turn: KubeletTurn, pod: Pod): void {
  recordPodEvent(turn, pod, { type: "Normal", reason: "DeadlineExceeded", message: DEADLINE_MESSAGE });
}

/** Source: pkg/kubelet/active_deadline.go. */
const DEADLINE_MESSAGE = "Pod was active on the node longer than the specified deadline";

/** Moves a Pod that has succeeded or failed to the terminating stage. */
function terminateCompletedPod(turn: KubeletTurn, uid: string): void {
  const worker = get(turn.state.workers, uid);
  if (worker === undefined) return;
  const ended: PodWorker = {
    ...worker,
    stage: "terminating",
    job: undefined,
    isPending: false,
    lastEndAt: turn.now,
    graceSeconds: Math.max(1, worker.pod.spec.terminationGracePeriodSeconds ?? 1),
  };
  storeWorker(turn, ended);
  startOrWait(turn, ended);
}

export function resumeJob(turn: KubeletTurn, uid: string, responses: readonly JobResponse[]): void {
  const result = advanceJob(turn, uid, responses);
  if (result !== undefined) endJob(turn, uid, result);
}

function endJob(turn: KubeletTurn, uid: string, result: JobResult): void {
  const worker = get(turn.state.workers, uid);
  if (worker === undefined) return;
  const kind = worker.job?.kind;
  const ended: PodWorker = { ...worker, job: undefined, kills: [], lastEndAt: turn.now };
  storeWorker(turn, ended);
  if (kind === "sync" && result.kind === "done" && result.hasActed) {
    turn.effects.push({ kind: "wake", key: `look ${uid}`, at: turn.now + POD_RELIST_MILLIS });
  }
  if (kind === "terminate" && result.kind === "done") return afterTermination(turn, ended);
  if (kind === "finish") return afterFinish(turn, ended);
  if (ended.isPending) processUpdate(turn, { ...ended, isPending: false });
  else queueWork(turn, ended, result);
}

/** Schedules the next sync. After a back-off, that is when it ends, or in a minute at most. Source: completeWork. */
function queueWork(turn: KubeletTurn, worker: PodWorker, result: JobResult): void {
  if (result.kind === "done") {
    if (needsResync(turn, worker)) return scheduleSync(turn, worker, RESYNC_MILLIS);
    const renewAt = turn.state.settings.tokens === "named" ? undefined : renewalAt(worker);
    // Earlier syncs would find no token to renew, so they are skipped.
    if (renewAt !== undefined)
      scheduleSync(turn, worker, RESYNC_MILLIS, Math.max(0, renewAt - turn.now - RESYNC_MILLIS));
    return;
  }
  if (result.kind === "transient") return scheduleSync(turn, worker, TRANSIENT_MILLIS);
  const { backOffUntil } = result;
  scheduleSync(
    turn,
    worker,
    backOffUntil === undefined ? FAILED_SYNC_MILLIS : Math.min(Math.max(0, backOffUntil - turn.now), RESYNC_MILLIS),
  );
}

/**
 * Whether a periodic resync could have a visible effect: refreshing a volume, triggering a readiness probe or creating
 * a mirror Pod. A static Pod's readiness is left to its ticker, because a resync shifts the jitter of all later ones, on
 * which the names in stored answers depend.
 */
function needsResync(turn: KubeletTurn, worker: PodWorker): boolean {
  const hasSources = (worker.pod.spec.volumes ?? []).some(hasChangingSource);
  const status = get(turn.state.statuses, worker.uid)?.status;
  const isUnready = (status?.containerStatuses ?? []).some(
    (it) => !it.ready && get(turn.state.probes, `${worker.uid} ${it.name} readiness`) !== undefined,
  );
  return hasSources || (isUnready && !isStaticPod(worker.pod)) || lacksMirror(turn, worker.pod);
}

function lacksMirror(turn: KubeletTurn, pod: Pod): boolean {
  if (!isStaticPod(pod)) return false;
  const mirror = get(turn.state.mirrors, fullNameOf(pod));
  return mirror === undefined || !isMirrorOf(mirror, pod);
}

/** Schedules a sync at the first tick after `base`, its jitter and `extraDelay`. */
function scheduleSync(turn: KubeletTurn, worker: PodWorker, base: Millis, extraDelay: Millis = 0): void {
  const recordedAt = recordedSync(turn, worker, base);
  if (recordedAt !== undefined) {
    turn.effects.push({ kind: "wake", key: `work ${worker.uid}`, at: recordedAt });
    return;
  }
  const { prng, syncPhaseMillis } = turn.state;
  const jitter = Math.floor((uint32At(prng.key, prng.counter) / 0x1_0000_0000) * ((base * WORK_JITTER_PERCENT) / 100));
  turn.state = { ...turn.state, prng: { key: prng.key, counter: prng.counter + 1 } };
  const due = turn.now + extraDelay + base + jitter;
  const at = syncPhaseMillis + Math.ceil((due - syncPhaseMillis) / SYNC_TICK_MILLIS) * SYNC_TICK_MILLIS;
  turn.effects.push({ kind: "wake", key: `work ${worker.uid}`, at });
}

/**
 * In a replay, returns the recorded sync time that falls within the jitter's range (`base` to 1.5 times `base`, plus
 * one tick).
 * If there is none, the sync happened after the recording ended, so this returns the end of the range.
 */
function recordedSync(turn: KubeletTurn, worker: PodWorker, base: Millis): Millis | undefined {
  const { namespace, name } = worker.pod.metadata;
  const times = turn.state.settings.recordedSyncs?.[`${namespace}/${name}`];
  const last = turn.now + Math.floor((base * (100 + WORK_JITTER_PERCENT)) / 100) + SYNC_TICK_MILLIS;
  const from = turn.now + base - RECORDED_TOLERANCE_MILLIS;
  const to = last + RECORDED_TOLERANCE_MILLIS;
  const recorded = times?.find((at) => at >= from && at <= to) ?? last;
  return times === undefined ? undefined : Math.max(recorded, turn.now + base);
}

/** The recording's times lag, because they are when a watcher saw each change. */
const RECORDED_TOLERANCE_MILLIS: Millis = 500;

function afterTermination(turn: KubeletTurn, worker: PodWorker): void {
  const { uid, pod } = worker;
  removeProbes(turn, uid);
  const runtime = get(turn.state.actual, uid) ?? EMPTY_POD_RUNTIME;
  const ended = withDeadline(turn, { ...worker, stage: "terminated", isPending: false });
  storeWorker(turn, ended);
  turn.state = { ...turn.state, cached: set(turn.state.cached, uid, runtime) };
  if (worker.isRemoved) return forgetPod(turn, uid);
  if (isPastDeadline(turn, ended)) recordDeadlineEvent(turn, pod);
  setStatus(turn, pod, generateStatus(turn, ended, { runtime, isOver: true }));
  writeStatus(turn, uid);
  startOrWait(turn, ended);
}

function afterFinish(turn: KubeletTurn, worker: PodWorker): void {
  storeWorker(turn, { ...worker, stage: "finished" });
  retryResizes(turn);
  if (worker.isRemoved) return forgetPod(turn, worker.uid);
  finishStatus(turn, worker.uid);
}

/** Handles a Pod that is gone from the API: stops its containers, then drops its state. */
export function removeWorker(turn: KubeletTurn, uid: string): void {
  const worker = get(turn.state.workers, uid);
  if (worker === undefined) return;
  if (worker.stage === "finished") return forgetPod(turn, uid);
  const removed = { ...worker, isRemoved: true };
  if (isStaticPod(worker.pod) && worker.lastEndAt === undefined && worker.job === undefined)
    return forgetPod(turn, uid);
  storeWorker(turn, removed);
  forgetStatus(turn, uid);
  if (worker.stage === "syncing") updateWorker(turn, uid);
}

function forgetPod(turn: KubeletTurn, uid: string): void {
  const runtime = get(turn.state.actual, uid);
  const pod = get(turn.state.workers, uid)?.pod;
  for (const sandbox of runtime?.sandboxes ?? [])
    callRuntime(turn, { kind: "none" }, { call: "RemovePodSandbox", sandbox: sandbox.id });
  forgetStatus(turn, uid);
  removeProbes(turn, uid);
  turn.effects.push({ kind: "cancel", key: `work ${uid}` });
  const { state } = turn;
  turn.state = {
    ...state,
    workers: remove(state.workers, uid),
    actual: remove(state.actual, uid),
    cached: remove(state.cached, uid),
    changed: remove(state.changed, uid),
  };
  retryResizes(turn);
  if (pod !== undefined && isStaticPod(pod)) scheduleHousekeeping(turn);
}
