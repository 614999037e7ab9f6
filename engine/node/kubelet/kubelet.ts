// After kubernetes v1.36 pkg/kubelet/kubelet.go syncLoopIteration; not modelled: device plugins, cgroup management, image garbage collection.
import { receiveImages } from "./node/images.ts";
import type { FromServer, ToServer } from "../../api/wire.ts";
import { receive, isFor } from "../../api-client/informer.ts";
import { openRecorder } from "../../api-client/event-recorder.ts";
import { drawBelow } from "../../foundations/kernel/prng.ts";
import type { Birth, Moment, Outcome, Process, Refused, Wake } from "../../foundations/kernel/process.ts";
import { fromEntries, get, values } from "../../foundations/kernel/sorted-map.ts";
import type { FromHost } from "../../network/stack/exchange.ts";
import type { FromRuntime } from "../container-runtime/cri.ts";
import { handleRuntimeReply } from "./runtime-replies.ts";
import { handleApiResponse } from "./api-responses.ts";
import { RELIST_MILLIS, START_UP_MILLIS, STATUS_RETRY_MILLIS, SYNC_TICK_MILLIS } from "./constants.ts";
import { evictionManager } from "./eviction/manager.ts";
import { log } from "./journal.ts";
import { receiveRuntime } from "./node/runtime.ts";
import {
  type ManifestChange,
  type ManifestListing,
  receiveListing,
  readManifests,
  receiveManifest,
} from "./static-pods/manifests.ts";
import { receiveNetwork } from "./node/network.ts";
import { recordSystemOom } from "./node/events.ts";
import { receiveNode, register } from "./node/node.ts";
import { watchLoad } from "./eviction/thresholds.ts";
import { beginShutdown } from "./node/shutdown.ts";
import { forwardToPod } from "./server/port-forward.ts";
import { receivePods } from "./pods.ts";
import { relist, recordContainer, recordSandbox } from "./pleg.ts";
import { scheduleProbes, receiveCheck, showProbes } from "./probes/manager.ts";
import { sendLogLines, sendExecOutput, serve } from "./server/server.ts";
import { callRuntime, expireRequestsSoon } from "./send.ts";
import type { KubeletSettings } from "./settings.ts";
import { HEALTHY, NO_NETWORK, type KubeletState, type KubeletTurn } from "./state.ts";
import { handleWake } from "./wakes.ts";
import { announceTargetPorts } from "./containers/target-ports.ts";
import { FIRST_ID, openWatches } from "./watches.ts";
import { writeStatus } from "./status/manager.ts";
import { resumeWaiting, updateWorker } from "./pod-worker/worker.ts";

type Message =
  | FromServer
  | ToServer
  | FromRuntime
  | FromHost
  | Wake
  | ManifestChange
  | ManifestListing
  | { readonly kind: "shut-down" }
  | Refused;

/**
 * A node's kubelet. It watches the Pods bound to the node, runs them through the container runtime, probes, restarts
 * and kills their containers, and reports their status.
 * Its tickers (relist, sync, probes, resync) are computed: it wakes only at the next tick at which there is work.
 */
export const kubelet: Process<KubeletState, Message> = {
  name: "kubelet",
  start,
  step,
  restart,
  journal: ({ journal }) => journal,
};

function start(birth: Birth): Outcome<KubeletState> {
  const { manifests = {} } = birth.settings as KubeletSettings;
  return initialize(birth, { manifests: fromEntries(Object.entries(manifests)), isRecovering: false, journal: [] });
}

/** A restarted kubelet keeps its static Pod manifests, and lists the running containers from the runtime. */
function restart({ manifests, journal }: KubeletState, birth: Birth): Outcome<KubeletState> {
  return initialize(birth, { manifests, journal, isRecovering: true });
}

function initialize(
  birth: Birth,
  { manifests, isRecovering, journal }: Pick<KubeletState, "journal" | "manifests" | "isRecovering">,
): Outcome<KubeletState> {
  const baseSettings = birth.settings as KubeletSettings;
  const settings =
    baseSettings.fromFile === undefined
      ? baseSettings
      : evictionManager.applyConfigFile(baseSettings, baseSettings.fromFile);
  const relistDraw = drawBelow(birth.prng, RELIST_MILLIS);
  const syncDraw = drawBelow(relistDraw.prng, SYNC_TICK_MILLIS);
  const { pods, services, nodes } = openWatches(settings);
  const state: KubeletState = {
    settings,
    self: birth.self,
    epochMillis: birth.epochMillis,
    startedAt: birth.now,
    prng: syncDraw.prng,
    relistPhaseMillis: settings.relistPhaseMillis ?? relistDraw.value,
    syncPhaseMillis: settings.syncPhaseMillis ?? syncDraw.value,
    statusPhaseMillis: settings.statusPhaseMillis ?? birth.now % STATUS_RETRY_MILLIS,
    pods: pods.informer,
    services: services.informer,
    nodes: nodes.informer,
    nextId: FIRST_ID,
    workers: null,
    actual: null,
    cached: null,
    changed: null,
    statuses: null,
    probes: null,
    results: null,
    crashBackOff: null,
    imageBackOff: null,
    reasons: null,
    recorder: openRecorder("kubelet", settings.node.name),
    requests: null,
    interruptedRequests: [],
    calls: null,
    pulls: [],
    images: [],
    configs: null,
    node: { object: undefined, lease: undefined, isRegistered: false },
    manifests,
    health: settings.node.cni === "none" ? { ...HEALTHY, networkProblem: NO_NETWORK } : HEALTHY,
    pressure: { observed: {}, conditions: {}, met: [] },
    evicted: undefined,
    shutdown: undefined,
    networkNews: undefined,
    staticPods: null,
    mirrors: null,
    visitors: null,
    forwards: null,
    isRecovering,
    journal,
  };
  const turn: KubeletTurn = { state, effects: [], now: birth.now, syncs: [], probeUpdates: [] };
  if (isRecovering) {
    turn.effects.push({ kind: "wake", key: "start-up", at: birth.now + START_UP_MILLIS });
    turn.effects.push(...services.effects, ...nodes.effects);
    return finishTurn(turn);
  }
  callRuntime(turn, { kind: "status" }, { call: "Status" });
  watchLoad(turn);
  readManifests(turn);
  register(turn);
  turn.effects.push(...pods.effects, ...services.effects, ...nodes.effects);
  return finishTurn(turn);
}

function step(state: KubeletState, message: Message, moment: Moment): Outcome<KubeletState> {
  // A machine that is off does nothing.
  if (state.shutdown?.stage === "off") return { state, effects: [] };
  const turn: KubeletTurn = { state, effects: [], now: moment.now, syncs: [], probeUpdates: [] };
  handle(turn, message, moment);
  finishTurn(turn);
  announceTargetPorts(turn, state);
  return { state: turn.state, effects: turn.effects };
}

/** How many rounds of follow-up work one step may have. */
const ROUNDS_MAX = 1000;

/** Runs the Pod syncs and probe scheduling that this step has queued. */
function finishTurn(turn: KubeletTurn): Outcome<KubeletState> {
  for (let round = 0; round < ROUNDS_MAX; round++) {
    const uid = turn.syncs.shift();
    if (uid !== undefined) {
      updateWorker(turn, uid);
      writeStatus(turn, uid);
      continue;
    }
    const update = turn.probeUpdates.shift();
    if (update === undefined) break;
    scheduleProbes(turn, update.uid, update.isManual);
  }
  return { state: turn.state, effects: turn.effects };
}

/** Passes a message to its informer. Returns false if it belongs to none. */
function dispatchToInformers(turn: KubeletTurn, message: Message): boolean {
  if (isFor(turn.state.pods, message)) {
    if (message.kind === "closed" || message.kind === "refused") expireRequestsSoon(turn);
    receivePods(turn, receive(turn.state.pods, message, turn.now));
    return true;
  }
  if (isFor(turn.state.services, message) && message.kind !== "request") {
    const informed = receive(turn.state.services, message, turn.now);
    turn.state = { ...turn.state, services: informed.informer };
    turn.effects.push(...informed.effects);
    return true;
  }
  if (isFor(turn.state.nodes, message) && message.kind !== "request") {
    receiveNode(turn, receive(turn.state.nodes, message, turn.now));
    return true;
  }
  return false;
}

function handle(turn: KubeletTurn, message: Message, moment: Moment): void {
  if (dispatchToInformers(turn, message)) return;
  switch (message.kind) {
    case "wake":
      handleWake(turn, message.key, relistNow);
      return;
    case "response":
      handleApiResponse(turn, message.id, message.response);
      return;
    case "refused":
      receiveRefusal(turn, message);
      return;
    case "cri-reply":
      handleRuntimeReply(turn, message.id, message.reply);
      return;
    case "container-changed":
      recordContainer(turn, message.container);
      return;
    case "sandbox-changed":
      recordSandbox(turn, message.sandbox);
      return;
    case "logged":
      sendLogLines(turn, message);
      return;
    case "printed":
      sendExecOutput(turn, message);
      return;
    case "capturing":
      return showProbes(turn, message.until);
    case "images-changed":
      return receiveImages(turn, message.images);
    case "network-changed":
      return receiveNetwork(turn, message.problem);
    case "runtime-changed":
      receiveRuntime(turn, message.isRunning);
      return;
    case "shut-down":
      beginShutdown(turn);
      return;
    case "system-oom":
      recordSystemOom(turn, message.process);
      return;
    case "load-high":
      evictionManager.scheduleRound(turn);
      return;
    case "over-limit":
      evictionManager.scheduleLimitCheck(turn, message.uid, message.volume);
      return;
    case "manifest":
      receiveManifest(turn, message);
      return;
    case "manifests":
      receiveListing(turn, message);
      return;
    case "checked":
      receiveCheck(turn, message.id, message.result);
      return;
    case "connected":
      handleRuntimeReply(turn, message.id, { kind: "exchanged", answer: message.answer });
      return;
    case "request":
    case "hang-up":
    case "stream":
      if (message.kind === "stream" && turn.state.forwards !== null && forwardToPod(turn, message, moment.from)) return;
      serve(turn, message, moment);
      return;
    case "removed":
    case "observed":
    case "events":
    case "closed":
  }
}

function receiveRefusal(turn: KubeletTurn, { message, isTimeout }: Refused): void {
  const { kind, id } = message as { readonly kind?: unknown; readonly id?: number };
  if (id === undefined) return;
  if (get(turn.state.requests, id)?.kind.startsWith("lease") === true)
    log(turn, isTimeout ? "LeaseTimeout" : "LeaseRefused");
  if (kind === "request") handleApiResponse(turn, id, undefined);
  else if (get(turn.state.calls, id) !== undefined) {
    handleRuntimeReply(turn, id, {
      kind: "error",
      reason: "Unavailable",
      message: "rpc error: code = Unavailable desc = connection error: connection refused",
    });
  }
}

/** Runs a PLEG relist. Resumes the workers that were waiting for it, then triggers a sync for each event. */
function relistNow(turn: KubeletTurn): void {
  if (turn.state.health.runtimeDownAt !== undefined) return;
  const changes = relist(turn);
  for (const worker of values(turn.state.workers)) if (worker.isWaiting) resumeWaiting(turn, worker.uid);
  for (const { uid, events } of changes) for (let event = 0; event < events; event++) updateWorker(turn, uid);
}
