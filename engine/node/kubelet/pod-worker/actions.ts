// After kubernetes v1.36 pkg/kubelet/kuberuntime/kuberuntime_manager.go computePodActions; not modelled: pod-level resources.
import type { Container } from "../../../api/generated/stored.ts";
import type { Pod } from "../pod-type.ts";
import { get, type SortedMap } from "../../../foundations/kernel/sorted-map.ts";
import type { ContainerView, SandboxView } from "../../container-runtime/cri.ts";
import { initContainersOf, isSidecar, mayRestart, restartsAfter, restartActionFor } from "../pod-spec.ts";
import { isEqual } from "../../../api/semantic-equal.ts";
import { type Allocation, needsRestart } from "./resize-rules.ts";
import type { PodRuntime, ProbeResult } from "../pod-runtime.ts";

/** The actions that bring the runtime in line with the Pod's spec. */
export interface PodActions {
  readonly killsPod: boolean;
  /** The attempt of a new sandbox. */
  readonly newSandbox: number | undefined;
  readonly sandbox: SandboxView | undefined;
  readonly kills: readonly ContainerToKill[];
  readonly initStarts: readonly Container[];
  readonly starts: readonly Container[];
  readonly ephemeralStarts: readonly Container[];
  /** Containers whose resources change while they run. */
  readonly updates: readonly Container[];
  /** Whether a RestartAllContainers rule matched. */
  readonly restartsAll: boolean;
}

export interface ContainerToKill {
  readonly view: ContainerView;
  readonly container: Container;
  readonly message: string;
  readonly cause: "definition" | "liveness" | "startup" | "resize";
}

const IDLE: Omit<PodActions, "sandbox"> = {
  killsPod: false,
  newSandbox: undefined,
  kills: [],
  initStarts: [],
  starts: [],
  ephemeralStarts: [],
  updates: [],
  restartsAll: false,
};

/** The newest container of that name. */
export function latestContainer(runtime: PodRuntime, name: string): ContainerView | undefined {
  return runtime.containers.find((view) => view.name === name);
}

export interface PodSyncState {
  readonly pod: Pod;
  readonly runtime: PodRuntime;
  readonly results: SortedMap<string, ProbeResult>;
  readonly actuated: Allocation;
}

export function computeActions({ pod, runtime, results, actuated }: PodSyncState): PodActions {
  const ready = runtime.sandboxes.find((sandbox) => sandbox.state === "ready");
  if (ready === undefined) return withoutSandbox(pod, runtime);
  const idle: PodActions = { ...IDLE, sandbox: ready };
  const ephemeralStarts = (pod.spec.ephemeralContainers ?? []).filter(
    (it) => latestContainer(runtime, it.name) === undefined,
  ) as readonly Container[];
  const init = initActions(pod, runtime, results);
  if (init.killsPod || !init.isInitialized) return { ...idle, ephemeralStarts, ...init };
  const main = mainActions({ pod, runtime, results, actuated });
  const kills = [...init.kills, ...main.kills];
  if (main.kept === 0 && main.starts.length === 0) return { ...idle, killsPod: true, ephemeralStarts, kills };
  return {
    ...idle,
    ephemeralStarts,
    kills,
    initStarts: init.initStarts,
    starts: main.starts,
    updates: main.updates,
    restartsAll: main.restartsAll,
  };
}

/** Recreates the sandbox, unless the Pod has finished. Source: computePodActions, createPodSandbox. */
function withoutSandbox(pod: Pod, runtime: PodRuntime): PodActions {
  const [previous] = runtime.sandboxes;
  const attempt = previous === undefined ? 0 : previous.attempt + 1;
  const killed: PodActions = { ...IDLE, sandbox: previous, killsPod: true };
  const neverRestarts = pod.spec.containers.every((container) => !mayRestart(pod, container));
  if (neverRestarts && attempt > 0 && runtime.containers.length > 0) return killed;
  const starts = pod.spec.containers.filter((container) => {
    const view = latestContainer(runtime, container.name);
    return !(pod.spec.restartPolicy === "OnFailure" && view?.state === "exited" && view.exitCode === 0);
  });
  if (starts.length === 0) return killed;
  const [first] = initContainersOf(pod);
  const recreated = { ...killed, newSandbox: attempt };
  return first === undefined ? { ...recreated, starts } : { ...recreated, initStarts: [first] };
}

interface InitActions {
  readonly killsPod: boolean;
  readonly isInitialized: boolean;
  readonly kills: readonly ContainerToKill[];
  readonly initStarts: readonly Container[];
}

/** Source: computeInitContainerActions. */
function initActions(pod: Pod, runtime: PodRuntime, results: SortedMap<string, ProbeResult>): InitActions {
  const wasInitialized = pod.spec.containers.some(
    (container) => latestContainer(runtime, container.name) !== undefined,
  );
  const kills: ContainerToKill[] = [];
  const initStarts: Container[] = [];
  const outcome = (isInitialized: boolean, killsPod = false): InitActions => ({
    killsPod,
    isInitialized,
    kills,
    initStarts,
  });
  for (const container of initContainersOf(pod)) {
    const view = latestContainer(runtime, container.name);
    if (isSidecar(container)) {
      const sidecar = sidecarActions(pod, container, { view, results });
      if (sidecar.kill !== undefined) kills.push(sidecar.kill);
      if (sidecar.isStarting) initStarts.push(container);
      if (!wasInitialized && !sidecar.isUp) return outcome(false);
      continue;
    }
    if (wasInitialized) continue;
    if (view === undefined) {
      initStarts.push(container);
      return outcome(false);
    }
    if (view.state !== "exited") return outcome(false);
    if (view.exitCode === 0) continue;
    if (!restartsAfter(pod, container, view.exitCode)) return outcome(false, true);
    initStarts.push(container);
    return outcome(false);
  }
  return outcome(true);
}

interface SidecarActions {
  /** The sidecar has started, so the next init container may start. */
  readonly isUp: boolean;
  readonly isStarting: boolean;
  readonly kill: ContainerToKill | undefined;
}

function sidecarActions(
  pod: Pod,
  container: Container,
  observed: { readonly view: ContainerView | undefined; readonly results: SortedMap<string, ProbeResult> },
): SidecarActions {
  const { view, results } = observed;
  const isDeleting = pod.metadata.deletionTimestamp !== undefined;
  if (view === undefined || view.state === "exited") return { isUp: false, isStarting: !isDeleting, kill: undefined };
  const changed = changedDefinition(container, view, "Init container");
  if (changed !== undefined)
    return {
      isUp: false,
      isStarting: true,
      kill: { ...changed, message: changed.message.replace(", will be restarted", "") },
    };
  const startup = container.startupProbe === undefined ? "success" : get(results, `startup ${view.id}`);
  const liveness = get(results, `liveness ${view.id}`);
  const failed = startup === "failure" ? "startup" : liveness === "failure" ? "liveness" : undefined;
  if (failed === undefined) return { isUp: startup === "success", isStarting: false, kill: undefined };
  const message = `Init container ${container.name} failed ${failed} probe`;
  return { isUp: false, isStarting: true, kill: { view, container, message, cause: failed } };
}

interface MainActions {
  readonly kept: number;
  readonly kills: readonly ContainerToKill[];
  readonly starts: readonly Container[];
  readonly updates: readonly Container[];
  readonly restartsAll: boolean;
}

/** Kills a container whose resize policy requires a restart for the pending change. */
function resizeKill(container: Container, view: ContainerView, actuated: Allocation): ContainerToKill | undefined {
  const actual = actuated[container.name];
  if (actual === undefined || isEqual(actual, container.resources ?? {}) || !needsRestart(container, actual))
    return undefined;
  return { view, container, message: `Container ${container.name} resize requires restart`, cause: "resize" };
}

function mainActions({ pod, runtime, results, actuated }: PodSyncState): MainActions {
  const updates: Container[] = [];
  const kills: ContainerToKill[] = [];
  const starts: Container[] = [];
  let kept = 0;
  let restartsAll = false;
  for (const container of pod.spec.containers) {
    const view = latestContainer(runtime, container.name);
    if (view === undefined || view.state !== "running") {
      if (view?.state === "exited" && restartActionFor(container, view.exitCode) === "RestartAllContainers")
        restartsAll = true;
      if (view === undefined || view.state === "created" || restartsAfter(pod, container, view.exitCode))
        starts.push(container);
      continue;
    }
    const kill = findKillReason({ pod, runtime, results, actuated }, container, view);
    if (kill === undefined) {
      const actual = actuated[container.name];
      if (actual !== undefined && !isEqual(actual, container.resources ?? {})) updates.push(container);
      kept += 1;
      continue;
    }
    kills.push(kill);
    if (kill.cause === "definition" || mayRestart(pod, container)) starts.push(container);
  }
  return { kept, kills, starts, updates, restartsAll };
}

/** Why a running container has to be stopped, if it has. */
function findKillReason(
  { pod, results, actuated }: PodSyncState,
  container: Container,
  view: ContainerView,
): ContainerToKill | undefined {
  return (
    changedDefinition(container, view, "Container") ??
    failedProbe(pod, container, view, results) ??
    resizeKill(container, view, actuated)
  );
}

/**
 * Kills a container whose image in the spec has changed. Source: kuberuntime containerChanged; the hash covers name and
 * image.
 */
function changedDefinition(container: Container, view: ContainerView, label: string): ContainerToKill | undefined {
  if (view.requestedImage === (container.image ?? "")) return undefined;
  const message = `${label} ${container.name} definition changed, will be restarted`;
  return { view, container, message, cause: "definition" };
}

function failedProbe(
  pod: Pod,
  container: Container,
  view: ContainerView,
  results: SortedMap<string, ProbeResult>,
): ContainerToKill | undefined {
  const failedLiveness = get(results, `liveness ${view.id}`) === "failure";
  const failedStartup = get(results, `startup ${view.id}`) === "failure";
  if (!failedLiveness && !failedStartup) return undefined;
  const cause = failedLiveness ? "liveness" : "startup";
  const suffix = mayRestart(pod, container) ? ", will be restarted" : "";
  return { view, container, message: `Container ${container.name} failed ${cause} probe${suffix}`, cause };
}
