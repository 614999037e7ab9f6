// After kubernetes v1.36 pkg/kubelet/eviction/eviction_manager.go synchronize; its round of 10 s is left out while the node is far from every threshold.
import type { Pod } from "../pod-type.ts";
import { isEqual } from "../../../api/semantic-equal.ts";
import { get, values } from "../../../foundations/kernel/sorted-map.ts";
import type { NodeLoad } from "../../container-runtime/cri.ts";
import {
  EVICTION_MILLIS,
  POD_CLEANUP_MILLIS,
  POD_CLEANUP_POLL_MILLIS,
  PRESSURE_TRANSITION_SECONDS,
} from "../constants.ts";
import { candidateOf, evictionMessage, rankForEviction, RESOURCE_NAMES } from "./order.ts";
import { evictNow } from "./eviction.ts";
import { evaluatePressure } from "./signals.ts";
import { availableOf, type Threshold, watchLoad } from "./thresholds.ts";
import { log } from "../journal.ts";
import { scheduleNodeStatus } from "../node/node.ts";
import { recordNodeEvent } from "../node/events.ts";
import { isCriticalPod } from "../static-pods/static-pods.ts";
import { callRuntime } from "../send.ts";
import type { Pressure, KubeletTurn } from "../state.ts";

/** Schedules the eviction manager's next round. */
export function scheduleRound(turn: KubeletTurn): void {
  const { startedAt } = turn.state;
  const rounds = Math.floor((turn.now - startedAt) / EVICTION_MILLIS) + 1;
  turn.effects.push({ kind: "wake", key: "pressure", at: startedAt + rounds * EVICTION_MILLIS });
}

/** Starts a round by requesting the node's usage. After an eviction, first waits for that Pod to be cleaned up. */
export function beginRound(turn: KubeletTurn): void {
  const { evicted } = turn.state;
  const isBusy = evicted !== undefined && get(turn.state.workers, evicted.uid)?.stage !== "finished";
  if (isBusy && get(turn.state.workers, evicted.uid) !== undefined && turn.now - evicted.at < POD_CLEANUP_MILLIS) {
    turn.effects.push({ kind: "wake", key: "pressure", at: turn.now + POD_CLEANUP_POLL_MILLIS });
    return;
  }
  turn.state = { ...turn.state, evicted: undefined };
  callRuntime(turn, { kind: "load" }, { call: "NodeLoad" });
}

export function receiveLoad(turn: KubeletTurn, load: NodeLoad, isAfterCollection: boolean): void {
  const { settings, pressure } = turn.state;
  const finding = evaluatePressure(settings, pressure, { load, now: turn.now });
  turn.state = { ...turn.state, pressure: finding.pressure };
  setConditions(turn, finding.conditions);
  const { urgent } = finding;
  if (urgent !== undefined) return reclaim(turn, { urgent, load, isAfterCollection });
  if (isAfterCollection) log(turn, "Reclaimed", RESOURCE_NAMES.disk);
  if (Object.keys(finding.pressure.observed).length > 0) return scheduleRound(turn);
  watchLoad(turn);
  schedulePressureEnd(turn);
}

/** Schedules the round that clears a pressure condition once its transition period has passed. */
function schedulePressureEnd(turn: KubeletTurn): void {
  const { pressure, settings, startedAt } = turn.state;
  const seconds = settings.configuration?.evictionPressureTransitionSeconds ?? PRESSURE_TRANSITION_SECONDS;
  const ends = Object.values(pressure.conditions).map((at) => at + seconds * 1000);
  if (ends.length === 0) return;
  const rounds = Math.ceil((Math.min(...ends) - startedAt) / EVICTION_MILLIS);
  turn.effects.push({ kind: "wake", key: "pressure", at: startedAt + rounds * EVICTION_MILLIS });
}

function setConditions(turn: KubeletTurn, pressures: readonly Pressure[]): void {
  const { health } = turn.state;
  if (isEqual(health.pressures, pressures)) return;
  const changed = [...health.pressures, ...pressures].filter(
    (it, index, all) => all.indexOf(it) === index && health.pressures.includes(it) !== pressures.includes(it),
  );
  turn.state = { ...turn.state, health: { ...health, pressures } };
  for (const type of changed)
    recordNodeEvent(turn, pressures.includes(type) ? PRESSURE_STARTED_REASONS[type] : PRESSURE_ENDED_REASONS[type]);
  scheduleNodeStatus(turn);
}

/** Source: kubelet_node_status.go recordNodeStatusEvent by way of setters.go. */
const PRESSURE_STARTED_REASONS: Readonly<Record<Pressure, string>> = {
  MemoryPressure: "NodeHasInsufficientMemory",
  DiskPressure: "NodeHasDiskPressure",
  PIDPressure: "NodeHasInsufficientPID",
};
const PRESSURE_ENDED_REASONS: Readonly<Record<Pressure, string>> = {
  MemoryPressure: "NodeHasSufficientMemory",
  DiskPressure: "NodeHasNoDiskPressure",
  PIDPressure: "NodeHasSufficientPID",
};

interface Shortage {
  readonly urgent: Threshold;
  readonly load: NodeLoad;
  readonly isAfterCollection: boolean;
}

/** Evicts one Pod. Under disk pressure, first tries removing unused images. */
function reclaim(turn: KubeletTurn, { urgent, load, isAfterCollection }: Shortage): void {
  if (!isAfterCollection) {
    const message = `Attempting to reclaim ${RESOURCE_NAMES[urgent.signal]}`;
    recordNodeEvent(turn, "EvictionThresholdMet", { type: "Warning", message });
    log(turn, "Reclaiming", RESOURCE_NAMES[urgent.signal]);
    if (urgent.signal === "disk") {
      log(turn, "Collecting");
      callRuntime(turn, { kind: "load-after-collection" }, { call: "RemoveUnusedImages" });
      return;
    }
  }
  const pods = values(turn.state.workers)
    .filter((worker) => worker.stage === "syncing")
    .map((worker) => candidateOf(worker.pod, load, urgent.signal));
  const order = rankForEviction(pods).map(({ pod }) => pod);
  const names = order.map(({ metadata }) => `${metadata.namespace}/${metadata.name}`);
  const first = order.find((pod) => !isCriticalPod(pod));
  const spared = first === undefined ? order.length : order.indexOf(first);
  log(turn, "Ranked", RESOURCE_NAMES[urgent.signal], String(spared), ...names);
  if (first === undefined) return scheduleRound(turn);
  evictPod(turn, first, { urgent, load });
}

function evictPod(turn: KubeletTurn, pod: Pod, { urgent, load }: Pick<Shortage, "urgent" | "load">): void {
  const { settings } = turn.state;
  const { signal, bytes, graceSeconds } = urgent;
  const availableBytes = availableOf(settings, load, signal);
  const message = evictionMessage(pod, { signal, thresholdBytes: bytes, availableBytes }, load);
  const maxGrace = settings.configuration?.evictionMaxPodGraceSeconds ?? 0;
  // A hard threshold gives a pod 1 s: eviction_manager.go immediateEvictionGracePeriodSeconds.
  const grace = graceSeconds === 0 ? 1 : Math.min(maxGrace, pod.spec.terminationGracePeriodSeconds ?? maxGrace);
  const { uid } = pod.metadata;
  evictNow(turn, uid, { message, graceSeconds: grace, isDisruption: true });
  turn.state = { ...turn.state, evicted: { uid, at: turn.now } };
  turn.effects.push({ kind: "wake", key: "pressure", at: turn.now + POD_CLEANUP_POLL_MILLIS });
}
