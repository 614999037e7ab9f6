// After kubernetes v1.36 pkg/kubelet/status/status_manager.go TerminatePod.
import type { ContainerStatus, PodStatus } from "../../../api/generated/stored.ts";
import type { Pod } from "../pod-type.ts";
import { isSidecar } from "../pod-spec.ts";
import { isStaticPod } from "../static-pods/static-pods.ts";

const UNKNOWN_STATE = {
  terminated: {
    exitCode: 137,
    reason: "ContainerStatusUnknown",
    message: "The container could not be located when the pod was terminated",
    startedAt: null,
    finishedAt: null,
  },
} as unknown as NonNullable<ContainerStatus["state"]>;

/** Returns a terminated Pod's final status. Containers with no recorded exit become ContainerStatusUnknown. */
export function terminatedStatus(pod: Pod, status: PodStatus): PodStatus {
  const { initContainerStatuses: init, containerStatuses: main = [] } = status;
  const isFinal = status.phase === "Succeeded" || status.phase === "Failed" || isStaticPod(pod);
  return {
    ...status,
    ...(init === undefined ? {} : { initContainerStatuses: markUnknown(init, countStarted(init)) }),
    containerStatuses: markUnknown(main, hasInitialized(pod) ? main.length : 0),
    ...(isFinal ? {} : { phase: "Failed" }),
  };
}

function markUnknown(statuses: readonly ContainerStatus[], startedCount: number): readonly ContainerStatus[] {
  return statuses.map((it, index) =>
    index >= startedCount || it.state?.terminated !== undefined ? it : { ...it, state: UNKNOWN_STATE },
  );
}

/** Source: hasPodInitialized, which reads the status in the API. */
function hasInitialized({ spec, status }: Pod): boolean {
  if ((spec.initContainers ?? []).length === 0) return true;
  const last = status.initContainerStatuses?.at(-1);
  const sidecar = (spec.initContainers ?? []).find((it) => it.name === last?.name && isSidecar(it));
  const ends = [last?.state?.terminated, last?.lastState?.terminated];
  const isOver = sidecar === undefined ? ends.some((end) => end?.exitCode === 0) : last?.started === true;
  return isOver || (status.containerStatuses ?? []).some(hasStarted);
}

/** Counts the containers up to the last one that started, and at least one. Source: initializedContainers. */
function countStarted(statuses: readonly ContainerStatus[]): number {
  return Math.max(1, statuses.findLastIndex(hasStarted) + 1);
}

function hasStarted({ state, lastState }: ContainerStatus): boolean {
  return state?.waiting === undefined || lastState?.terminated !== undefined;
}
