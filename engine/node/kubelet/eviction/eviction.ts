// After kubernetes v1.36 pkg/kubelet/eviction/eviction_manager.go localStorageEviction; signals of the node as a whole are in node-pressure.ts.
import type { Container } from "../../../api/generated/stored.ts";
import type { Pod } from "../pod-type.ts";
import type { Millis } from "../../../foundations/kernel/process.ts";
import { get, set } from "../../../foundations/kernel/sorted-map.ts";
import { EVICTION_MILLIS, VOLUME_STATS_MILLIS } from "../constants.ts";
import {
  addQuantities,
  compareQuantities,
  formatQuantity,
  type Quantity,
  quantityOf,
  wholeValue,
} from "../../../api/quantity.ts";
import type { NodeLoad } from "../../container-runtime/cri.ts";
import { logPod } from "../journal.ts";
import { initContainersOf, isSidecar } from "../pod-spec.ts";
import { isCriticalPod } from "../static-pods/static-pods.ts";
import { candidateOf } from "./order.ts";
import { recordPodEvent } from "../record-event.ts";
import type { KubeletTurn } from "../state.ts";
import { updateWorker } from "../pod-worker/worker.ts";

/** Returns the first tick at or after `at`, for a ticker that started with the kubelet. */
function nextTick(turn: KubeletTurn, at: Millis, step: Millis): Millis {
  const { startedAt } = turn.state;
  return startedAt + Math.ceil((at - startedAt) / step) * step;
}

/** Schedules a check of a Pod's storage limits, for the first eviction round after usage is next measured. */
export function scheduleLimitCheck(turn: KubeletTurn, uid: string, volume: string | undefined): void {
  const worker = get(turn.state.workers, uid);
  if (worker === undefined || worker.stage !== "syncing") return;
  const { namespace, name } = worker.pod.metadata;
  const measured = nextTick(turn, turn.now + 1, volume === undefined ? EVICTION_MILLIS : VOLUME_STATS_MILLIS);
  const recorded = turn.state.settings.recordedEvictions?.[`${namespace}/${name}`];
  const at = recorded !== undefined && recorded > turn.now ? recorded : nextTick(turn, measured + 1, EVICTION_MILLIS);
  turn.effects.push({ kind: "wake", key: `evict ${uid} ${at}`, at });
}

export function enforceLimits(turn: KubeletTurn, uid: string, load: NodeLoad): void {
  const worker = get(turn.state.workers, uid);
  if (worker === undefined || worker.stage !== "syncing") return;
  const { pod } = worker;
  const message = volumeExcess(pod, load) ?? podExcess(pod, load) ?? containerExcess(pod, load);
  if (message !== undefined && !isCriticalPod(pod))
    evictNow(turn, uid, { message, graceSeconds: 0, isDisruption: false });
}

interface Eviction {
  readonly message: string;
  readonly graceSeconds: number;
  readonly isDisruption: boolean;
}

export function evictNow(turn: KubeletTurn, uid: string, { message, graceSeconds, isDisruption }: Eviction): void {
  const worker = get(turn.state.workers, uid);
  if (worker === undefined) return;
  const ending = { reason: "Evicted", message, graceSeconds, isEviction: true, isDisruption };
  recordPodEvent(turn, worker.pod, { type: "Warning", reason: "Evicted", message });
  logPod(turn, "Evicted", worker.pod);
  turn.state = { ...turn.state, workers: set(turn.state.workers, uid, { ...worker, ending }) };
  updateWorker(turn, uid);
}

/** Source of the messages, including their trailing space: test/parity/data/kubelet/40-emptydir-limit-eviction-long. */
function volumeExcess({ metadata, spec }: Pod, load: NodeLoad): string | undefined {
  for (const { name, emptyDir } of spec.volumes ?? []) {
    const limit = emptyDir?.sizeLimit ?? "0";
    const used = load.volumes.find((it) => it.uid === metadata.uid && it.name === name)?.diskBytes ?? 0;
    if (wholeValue(limit) > 0 && used > wholeValue(limit))
      return `Usage of EmptyDir volume "${name}" exceeds the limit "${limit}". `;
  }
  return undefined;
}

function limitOf({ resources }: Container): string | undefined {
  return resources?.limits?.["ephemeral-storage"];
}

/** The Pod's limit is the sum of those that its containers and sidecars set, or the largest of an init container. */
function podExcess(pod: Pod, load: NodeLoad): string | undefined {
  const limits = (containers: readonly Container[]): Quantity[] =>
    containers.flatMap((it) => limitOf(it) ?? []).map(quantityOf);
  const [first, ...rest] = limits([...pod.spec.containers, ...initContainersOf(pod).filter(isSidecar)]);
  const sum = first === undefined ? [] : [rest.reduce(addQuantities, first)];
  const limit = [...sum, ...limits(initContainersOf(pod))].toSorted(compareQuantities).at(-1);
  if (limit === undefined || candidateOf(pod, load, "disk").usedBytes <= wholeValue(formatQuantity(limit)))
    return undefined;
  return `Pod ephemeral local storage usage exceeds the total limit of containers ${formatQuantity(limit)}. `;
}

function containerExcess({ metadata, spec }: Pod, load: NodeLoad): string | undefined {
  for (const container of spec.containers) {
    const { name } = container;
    const limit = limitOf(container) ?? "0";
    const used = load.containers.find((it) => it.uid === metadata.uid && it.name === name)?.diskBytes ?? 0;
    if (wholeValue(limit) > 0 && used > wholeValue(limit))
      return `Container ${name} exceeded its local ephemeral storage limit "${limit}". `;
  }
  return undefined;
}
