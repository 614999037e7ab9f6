// Computes when the kubelet last probed a Pod. Probes that change nothing are not simulated as steps, so this repeats
// the timing of engine/node/kubelet/probes/manager.ts.
import type { ContainerStatus, Pod } from "../../api/generated/stored.ts";
import type { Millis } from "../../foundations/kernel/process.ts";
import { get, valuesWithPrefix } from "../../foundations/kernel/sorted-map.ts";
import { evaluateProbe, periodOf } from "../../node/kubelet/probes/check.ts";
import { probeOf } from "../../node/kubelet/probes/manager.ts";
import { delayEnd, tickFrom } from "../../node/kubelet/probes/ticks.ts";
import type { KubeletState, ProbeWorker } from "../../node/kubelet/state.ts";
import { kubeletOf } from "../addresses.ts";
import type { World } from "../world.ts";

export interface ProbeView {
  readonly at: Millis;
  readonly isOk: boolean;
}

export interface TypedProbe extends ProbeView {
  readonly type: ProbeWorker["type"];
  /** When it gets its response, or times out. */
  readonly until: Millis;
}

export function latestProbe(world: World, pod: Pod): ProbeView | undefined {
  const [latest] = latestProbes(world, pod);
  return latest && { at: latest.at, isOk: latest.isOk };
}

/** The latest run of each of the Pod's probes, newest first. */
export function latestProbes({ simulation }: World, pod: Pod): readonly TypedProbe[] {
  const resident = get(simulation.residents, kubeletOf(pod.spec.nodeName ?? ""));
  const state = resident?.condition === "running" ? (resident.state as Partial<KubeletState>) : undefined;
  return valuesWithPrefix(state?.probes ?? null, `${pod.metadata.uid} `)
    .flatMap((probe) => lastTick(state as KubeletState, probe, { pod, now: simulation.now }) ?? [])
    .toSorted((one, other) => other.at - one.at);
}

function lastTick(
  { statuses, epochMillis }: KubeletState,
  probe: ProbeWorker,
  { pod, now }: { readonly pod: Pod; readonly now: Millis },
): TypedProbe | undefined {
  const { containerStatuses = [], podIP = "" } = get(statuses, probe.uid)?.status ?? {};
  const status = containerStatuses.find(({ name }) => name === probe.container);
  const container = pod.spec.containers.find(({ name }) => name === probe.container);
  const spec = container && probeOf(container, probe.type);
  if (!container || !spec || !status?.state?.running || !probe.observed || !isActive(probe, status)) return undefined;
  const { result, millis } = evaluateProbe(spec, container, podIP, probe.observed);
  const tick = tickFrom(probe, now + 1, periodOf(spec)) - periodOf(spec);
  const { since: at, until } = probe.running ?? { since: tick, until: tick + millis };
  if (at < Math.max(probe.tickAt, delayEnd(spec, status, epochMillis))) return undefined;
  return { at, until, type: probe.type, isOk: result === "success" };
}

/** A startup probe runs until its container has started, and the others only afterward. */
function isActive({ isOnHold, isStopped, type, containerId }: ProbeWorker, status: ContainerStatus): boolean {
  // A worker learns of a new container only at its next tick.
  if (status.containerID !== `containerd://${containerId}`) return false;
  return !isOnHold && !isStopped && (status.started === true) !== (type === "startup");
}
