// After kubernetes v1.36 pkg/kubelet/kubelet_pods.go generateAPIPodStatus; not modelled: node declared features, resource claims.
import type { Container, ContainerStatus, PodCondition, PodStatus } from "../../../api/generated/types.ts";
import { isEqual } from "../../../api/semantic-equal.ts";
import { rfc3339 } from "../../../foundations/formats/time.ts";
import { get } from "../../../foundations/kernel/sorted-map.ts";
import { conditionsOf, KUBELET_CONDITION_TYPES, withTransitionTimes } from "./conditions.ts";
import { containerStatuses, type ContainerStatusInput } from "./container-status.ts";
import { phaseOf } from "./phase.ts";
import { podResources } from "../containers/pod-resources.ts";
import { initContainersOf } from "../pod-spec.ts";
import { EMPTY_POD_RUNTIME, type PodRuntime, type ContainerWaitReason } from "../pod-runtime.ts";
import type { KubeletTurn, PodWorker } from "../state.ts";

/** Computes a Pod's current status. `isOver` means that none of its containers will run again. */
export function generateStatus(
  turn: KubeletTurn,
  worker: PodWorker,
  options: { readonly runtime?: PodRuntime; readonly isOver: boolean },
): PodStatus {
  const { state, now } = turn;
  const { pod, uid } = worker;
  const runtime = options.runtime ?? get(state.cached, uid) ?? EMPTY_POD_RUNTIME;
  const previous = get(state.statuses, uid)?.status ?? pod.status;
  const statuses = allStatuses(turn, worker, { runtime, previous });
  const flat = [...statuses.init, ...statuses.main];
  const computed = phaseOf(pod, flat, options.isOver);
  const phase = effectivePhase(worker, { previous, computed });
  const others = withDisruption(turn, worker, externalConditions(pod.status.conditions ?? []));
  const hasReadySandbox = runtime.sandboxes.some((sandbox) => sandbox.state === "ready");
  const date = rfc3339(state.epochMillis + now);
  const { pendingResize } = worker;
  const conditions = conditionsOf({
    pod,
    statuses: flat,
    phase,
    hasReadySandbox,
    others,
    pendingResize,
    isResizing: isResizing(worker, flat),
  });
  const { generation } = pod.metadata;
  const reportedPhase = worker.ending === undefined ? phase : "Failed";
  return {
    ...generationOf(generation),
    phase: reportedPhase,
    conditions: [...others, ...withTransitionTimes(conditions, previous.conditions ?? [], { date, generation })],
    ...reasonOf(previous, { phase: reportedPhase, ending: worker.ending }),
    ...addressesOf(turn, worker, { runtime, previous }),
    startTime: previous.startTime ?? date,
    ...podResources(pod, worker, { previous: previous.resources, unlimited: unlimitedMemoryValue(state) }),
    ...containerStatusFields(pod, statuses),
  };
}

/** The value that cgroup v1 reports for unlimited memory. Source: test/parity/data/README.md. */
function unlimitedMemoryValue({ settings }: KubeletTurn["state"]): string | undefined {
  return settings.node.cgroupVersion === 1 ? "9007199254740988Ki" : undefined;
}

/** Adds DisruptionTarget if the kubelet itself terminates the Pod. Source: KEP-3329, PodReasonTerminationByKubelet. */
function withDisruption(
  turn: KubeletTurn,
  { pod, ending }: PodWorker,
  others: readonly PodCondition[],
): readonly PodCondition[] {
  if (ending?.isDisruption !== true) return others;
  const condition = {
    type: "DisruptionTarget",
    status: "True",
    reason: "TerminationByKubelet",
    message: ending.message,
  } as const;
  const date = rfc3339(turn.state.epochMillis + turn.now);
  const previous = get(turn.state.statuses, pod.metadata.uid)?.status.conditions ?? [];
  const rest = others.filter((it) => it.type !== condition.type);
  return [...withTransitionTimes([condition], previous, { date, generation: pod.metadata.generation }), ...rest];
}

function generationOf(generation: number | undefined): Pick<PodStatus, "observedGeneration"> {
  return generation === undefined ? {} : { observedGeneration: generation };
}

/** A phase that is final stays; a deadline makes it Failed at once, an eviction only when the containers are gone. */
function effectivePhase(
  worker: PodWorker,
  { previous, computed }: { readonly previous: PodStatus; readonly computed: NonNullable<PodStatus["phase"]> },
): NonNullable<PodStatus["phase"]> {
  if (worker.ending !== undefined && !worker.ending.isEviction) return "Failed";
  return previous.phase === "Succeeded" || previous.phase === "Failed" ? previous.phase : computed;
}

function containerStatusFields(pod: PodWorker["pod"], statuses: Statuses): Partial<PodStatus> {
  return {
    ...(initContainersOf(pod).length === 0 ? {} : { initContainerStatuses: statuses.init }),
    containerStatuses: statuses.main,
    ...((pod.spec.ephemeralContainers ?? []).length === 0 ? {} : { ephemeralContainerStatuses: statuses.ephemeral }),
  };
}

/** Whether a running container's resources differ from its allocation. */
function isResizing(worker: PodWorker, statuses: readonly ContainerStatus[]): boolean {
  return Object.entries(worker.actuated).some(([name, actual]) => {
    const isRunning = statuses.some((it) => it.name === name && it.state?.running !== undefined);
    return isRunning && !isEqual(actual, worker.allocated[name] ?? {});
  });
}

export function externalConditions(conditions: readonly PodCondition[]): readonly PodCondition[] {
  return conditions.filter((condition) => !KUBELET_CONDITION_TYPES.includes(condition.type));
}

function reasonOf(
  previous: PodStatus,
  now: { readonly phase: string; readonly ending: ContainerWaitReason | undefined },
): Pick<PodStatus, "reason" | "message"> {
  if (now.ending !== undefined) return { reason: now.ending.reason, message: now.ending.message };
  if (previous.phase !== now.phase) return {};
  return {
    ...(previous.reason === undefined ? {} : { reason: previous.reason }),
    ...(previous.message === undefined ? {} : { message: previous.message }),
  };
}

interface StatusSources {
  readonly runtime: PodRuntime;
  readonly previous: PodStatus;
}

interface Statuses {
  readonly init: readonly ContainerStatus[];
  readonly main: readonly ContainerStatus[];
  readonly ephemeral: readonly ContainerStatus[];
}

function allStatuses(turn: KubeletTurn, worker: PodWorker, { runtime, previous }: StatusSources): Statuses {
  const { state } = turn;
  const { pod, uid } = worker;
  const statusesOf = (
    kind: ContainerStatusInput["kind"],
    containers: readonly Container[],
    previousStatuses: readonly ContainerStatus[] | undefined,
  ): readonly ContainerStatus[] => {
    const input: ContainerStatusInput = {
      pod,
      runtime,
      results: state.results,
      reasonOf: (name) => get(state.reasons, `${uid} ${name}`),
      hasProbe: (name, type) => get(state.probes, `${uid} ${name} ${type}`) !== undefined,
      inheritsStarted: state.settings.configuration?.startedAfterRestart !== "fixed",
      epochMillis: state.epochMillis,
      removed: worker.removed,
      actuated: worker.actuated,
      allocated: worker.allocated,
      previous: previousStatuses ?? [],
      kind,
    };
    return containerStatuses(input, containers);
  };
  const ephemerals = (pod.spec.ephemeralContainers ?? []) as readonly Container[];
  return {
    init: statusesOf("init", initContainersOf(pod), previous.initContainerStatuses),
    main: statusesOf("main", pod.spec.containers, previous.containerStatuses),
    ephemeral: statusesOf("ephemeral", ephemerals, previous.ephemeralContainerStatuses),
  };
}

/** Returns the host IP, and the Pod IP once a sandbox has one. A hostNetwork Pod has it immediately. */
function addressesOf(turn: KubeletTurn, worker: PodWorker, { runtime, previous }: StatusSources): Partial<PodStatus> {
  const hostIP = turn.state.settings.node.ip;
  const ready = runtime.sandboxes.find((sandbox) => sandbox.state === "ready") ?? runtime.sandboxes[0];
  const podIP = worker.pod.spec.hostNetwork === true ? hostIP : (ready?.ip ?? previous.podIP);
  return { hostIP, hostIPs: [{ ip: hostIP }], ...(podIP === undefined ? {} : { podIP, podIPs: [{ ip: podIP }] }) };
}
