// Runs a Pod worker's job generator and handles the requests that it yields.
import type { Pod } from "../pod-type.ts";
import { resume, type WaitingScripts } from "../../../api-client/conversation.ts";
import { invariant } from "../../../foundations/kernel/invariant.ts";
import { get, remove, set } from "../../../foundations/kernel/sorted-map.ts";
import { isBackingOff, nextBackOff } from "../containers/back-off.ts";
import { fetchConfig } from "../volumes/configs.ts";
import { requestToken } from "../volumes/tokens.ts";
import type { JobResponse, JobRequest, JobInput, JobKind, JobResult, JobScript } from "./job.ts";
import { beginKills } from "./kill.ts";
import { createMirror, deleteMirror, mirrorOf } from "../static-pods/mirror-pods.ts";
import { addProbes } from "../probes/manager.ts";
import { queuePull } from "../images/pulls.ts";
import { logPod } from "../journal.ts";
import { callRuntime, expireRequestsSoon } from "../send.ts";
import { recordKubeletEvent } from "../record-event.ts";
import type { PodWorkerJob, KubeletTurn, PodWorker } from "../state.ts";
import { setStatus, withCondition } from "../status/manager.ts";
import { syncPod } from "./sync-pod.ts";
import { finishPod, terminatePod } from "./termination.ts";

const SCRIPTS: Readonly<Record<JobKind, (input: JobInput) => JobScript>> = {
  sync: syncPod,
  terminate: terminatePod,
  finish: finishPod,
};

/** A guard against a job that never ends. */
const REQUESTS_MAX = 2000;

const waiting: WaitingScripts<JobRequest, JobResponse, JobResult> = new WeakMap();

/** Runs a job until it has to wait. Returns its result if it finishes. */
export function advanceJob(
  turn: KubeletTurn,
  uid: string,
  newResponses: readonly JobResponse[],
): JobResult | undefined {
  const worker = get(turn.state.workers, uid);
  invariant(worker?.job !== undefined, "a job that is pumped exists");
  const { job } = worker;
  const answers = [...job.answers, ...newResponses];
  const begin = (): JobScript => SCRIPTS[job.kind](job.input);
  const { script, at: first } = resume(waiting, { begin, heard: job.answers, more: newResponses });
  let at = first;
  for (let requests = 0; requests < REQUESTS_MAX; requests++) {
    if (at.done === true) return at.value;
    const response = handleRequest(turn, uid, at.value);
    if (response === undefined) {
      waiting.set(answers, { script, at });
      storeJob(turn, uid, { ...job, answers, ask: at.value });
      return undefined;
    }
    answers.push(response);
    at = script.next(response);
  }
  invariant(false, "a job of a pod worker ends");
}

function storeJob(turn: KubeletTurn, uid: string, job: PodWorkerJob): void {
  const worker = get(turn.state.workers, uid);
  if (worker !== undefined) turn.state = { ...turn.state, workers: set(turn.state.workers, uid, { ...worker, job }) };
}

function storeWorker(turn: KubeletTurn, worker: PodWorker): void {
  turn.state = { ...turn.state, workers: set(turn.state.workers, worker.uid, worker) };
}

/** Returns the response, or undefined if it will arrive in a later step. */
function handleRequest(turn: KubeletTurn, uid: string, request: JobRequest): JobResponse | undefined {
  const done: JobResponse = { kind: "done", at: turn.now };
  switch (request.kind) {
    case "call":
      callRuntime(turn, { kind: "job", uid }, request.call);
      return undefined;
    case "sleep":
    case "wait-mount":
      turn.effects.push({ kind: "wake", key: `job ${uid}`, at: turn.now + request.millis });
      return undefined;
    case "pull":
      queuePull(turn, uid, request);
      return undefined;
    case "kill":
      return beginKills(turn, uid, request.orders) ? undefined : done;
    case "token":
      requestToken(turn, uid, request);
      return undefined;
    case "config":
      return fetchConfig(turn, uid, request.key);
    case "http":
      turn.effects.push({
        kind: "send",
        to: turn.state.settings.runtime,
        message: { kind: "connect", id: connectId(turn, uid), ip: request.ip, exchange: request.exchange },
      });
      return undefined;
    case "event":
      recordKubeletEvent(turn, request.note);
      return done;
    case "mirror":
    case "delete-mirror":
    case "create-mirror":
      return handleMirrorRequest(turn, uid, request.kind);
    default:
      return handleStateRequest(turn, uid, request) ?? done;
  }
}

/** Reads the mirror Pod immediately. Creating or deleting it waits for the API server's response. */
function handleMirrorRequest(
  turn: KubeletTurn,
  uid: string,
  kind: "mirror" | "delete-mirror" | "create-mirror",
): JobResponse | undefined {
  const mirror = mirrorOf(turn, uid);
  if (kind === "mirror") return { kind: "object", object: mirror ?? null };
  const done: JobResponse = { kind: "done", at: turn.now };
  const requestId = turn.state.nextId;
  if (kind === "create-mirror") createMirror(turn, uid);
  else if (mirror !== undefined) deleteMirror(turn, uid, mirror);
  if (turn.state.nextId === requestId) return done;
  // An API server that is waiting for etcd never responds, and this Pod may be that etcd.
  expireRequestsSoon(turn, [...turn.state.interruptedRequests, requestId]);
  return undefined;
}

function connectId(turn: KubeletTurn, uid: string): number {
  const id = turn.state.nextId;
  turn.state = { ...turn.state, nextId: id + 1, calls: set(turn.state.calls, id, { kind: "job", uid }) };
  return id;
}

type StateRequest = Extract<
  JobRequest,
  {
    readonly kind:
      | "sandbox-ready"
      | "mounted"
      | "mount-failed"
      | "probes"
      | "crash-back-off"
      | "image-back-off"
      | "reason"
      | "now"
      | "remove-all"
      | "actuated";
  }
>;

function handleStateRequest(turn: KubeletTurn, uid: string, request: StateRequest): JobResponse | undefined {
  const worker = get(turn.state.workers, uid);
  if (worker === undefined) return undefined;
  switch (request.kind) {
    case "sandbox-ready":
      reportSandboxReady(turn, worker.pod);
      return undefined;
    case "mounted":
      storeWorker(turn, { ...worker, mounted: request.volumes, mountedAt: turn.now, mountRetry: undefined });
      return undefined;
    case "mount-failed":
      storeWorker(turn, { ...worker, mountRetry: request.retry });
      return undefined;
    case "probes":
      addProbes(turn, worker);
      return undefined;
    case "crash-back-off":
      return crashBackOff(turn, request);
    case "image-back-off":
      return imageBackOff(turn, request, get(turn.state.reasons, `${uid} pull ${request.image}`)?.message);
    case "reason": {
      const key = `${uid} ${request.name}`;
      const reasons =
        request.reason === undefined ? remove(turn.state.reasons, key) : set(turn.state.reasons, key, request.reason);
      turn.state = { ...turn.state, reasons };
      if (request.reason !== undefined && !request.name.includes(" "))
        logPod(turn, "StartContainer", worker.pod, request.name, request.reason.reason, request.reason.message);
      return undefined;
    }
    case "now":
      return undefined;
    case "actuated": {
      const actuated = { ...worker.actuated, [request.name]: worker.allocated[request.name] ?? {} };
      const changed = set(turn.state.changed, uid, get(turn.state.changed, uid) ?? []);
      turn.state = { ...turn.state, changed, workers: set(turn.state.workers, uid, { ...worker, actuated }) };
      return undefined;
    }
    case "remove-all":
      removeAll(turn, worker);
      return undefined;
  }
}

/** Sets PodReadyToStartContainers immediately, before the status has the Pod's IP. Source: OnPodSandboxReady. */
function reportSandboxReady(turn: KubeletTurn, pod: Pod): void {
  const entry = get(turn.state.statuses, pod.metadata.uid);
  if (entry === undefined) return;
  setStatus(turn, pod, withCondition(turn, pod, entry.status, { type: "PodReadyToStartContainers", status: "True" }));
}

/** Removes all containers but keeps their restart counts. Source: KEP-5532, RestartAllContainers. */
function removeAll(turn: KubeletTurn, worker: PodWorker): void {
  const runtime = get(turn.state.actual, worker.uid);
  const removed: Record<string, number> = { ...worker.removed };
  for (const view of (runtime?.containers ?? []).toReversed()) {
    removed[view.name] = view.attempt;
    callRuntime(turn, { kind: "none" }, { call: "RemoveContainer", container: view.id });
  }
  const remaining = { sandboxes: runtime?.sandboxes ?? [], containers: [] };
  const { state } = turn;
  const changed = set(state.changed, worker.uid, Object.keys(removed));
  turn.state = {
    ...state,
    changed,
    actual: set(state.actual, worker.uid, remaining),
    workers: set(state.workers, worker.uid, { ...worker, removed }),
  };
}

function crashBackOff(
  turn: KubeletTurn,
  request: Extract<JobRequest, { readonly kind: "crash-back-off" }>,
): JobResponse {
  const entry = get(turn.state.crashBackOff, request.key);
  if (isBackingOff(entry, request.since, turn.now))
    return { kind: "back-off", millis: entry.millis, until: request.since + entry.millis };
  const next = nextBackOff(entry, request.since, turn.now);
  turn.state = { ...turn.state, crashBackOff: set(turn.state.crashBackOff, request.key, next) };
  return { kind: "back-off", millis: undefined, until: turn.now };
}

function imageBackOff(
  turn: KubeletTurn,
  request: Extract<JobRequest, { readonly kind: "image-back-off" }>,
  lastError: string | undefined,
): JobResponse {
  const entry = get(turn.state.imageBackOff, request.key);
  if (request.isFailure) {
    const next = nextBackOff(entry, turn.now, turn.now);
    turn.state = { ...turn.state, imageBackOff: set(turn.state.imageBackOff, request.key, next) };
    return { kind: "done", at: turn.now };
  }
  if (!isBackingOff(entry, entry?.updatedAt ?? 0, turn.now))
    return { kind: "back-off", millis: undefined, until: turn.now };
  return {
    kind: "back-off",
    millis: entry.millis,
    until: entry.updatedAt + entry.millis,
    ...(lastError === undefined ? {} : { why: lastError }),
  };
}
