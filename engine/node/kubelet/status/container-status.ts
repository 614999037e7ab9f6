// After kubernetes v1.36 pkg/kubelet/kubelet_pods.go convertToAPIContainerStatuses; not modelled: statuses of removed containers.
import type {
  Container,
  ContainerState,
  ContainerStatus,
  ResourceRequirements,
} from "../../../api/generated/stored.ts";
import type { Pod } from "../pod-type.ts";
import { isEqual } from "../../../api/semantic-equal.ts";
import { rfc3339 } from "../../../foundations/formats/time.ts";
import type { Millis } from "../../../foundations/kernel/process.ts";
import { get, type SortedMap } from "../../../foundations/kernel/sorted-map.ts";
import type { ContainerView } from "../../container-runtime/cri.ts";
import { userOf } from "../containers/security-context.ts";
import { isSidecar, restartsAfter } from "../pod-spec.ts";
import type { Allocation } from "../pod-worker/resize-rules.ts";
import type { PodRuntime, ProbeResult, ContainerWaitReason } from "../pod-runtime.ts";

export interface ContainerStatusInput {
  readonly pod: Pod;
  readonly runtime: PodRuntime;
  readonly previous: readonly ContainerStatus[];
  readonly results: SortedMap<string, ProbeResult>;
  /** Why containers could not be started, by name. */
  readonly reasonOf: (name: string) => ContainerWaitReason | undefined;
  /** Whether a probe worker of that type exists for the container. */
  readonly hasProbe: (name: string, type: "readiness" | "startup") => boolean;
  /** Whether a new container takes over `started` from the one that it replaces. */
  readonly inheritsStarted: boolean;
  readonly epochMillis: number;
  readonly kind: "init" | "main" | "ephemeral";
  /** The attempt numbers of containers that were removed in order to restart them all. */
  readonly removed: Readonly<Record<string, number>>;
  readonly actuated: Allocation;
  readonly allocated: Allocation;
}

export function containerStatuses(
  input: ContainerStatusInput,
  containers: readonly Container[],
): readonly ContainerStatus[] {
  return containers.map((container) => {
    const previous = input.previous.find((status) => status.name === container.name);
    const next = withHealth(
      input,
      container,
      withReason(input, container, rawStatus(input, container, previous)),
      previous,
    );
    return previous !== undefined && isEqual(previous, next) ? previous : next;
  });
}

function rawStatus(
  input: ContainerStatusInput,
  container: Container,
  previous: ContainerStatus | undefined,
): ContainerStatus {
  const [newest, ...older] = input.runtime.containers.filter(
    (view) => view.name === container.name && view.state !== "created",
  );
  const removed = input.removed[container.name];
  if (newest === undefined)
    return removed === undefined ? waitingStatus(input, container) : removedStatus(container, removed, previous);
  const lastExited = older.find((view) => view.state === "exited");
  const last = removed === undefined ? lastKnown(newest, previous) : REMOVED_STATE;
  const status = {
    name: container.name,
    state: stateOf(newest, input.epochMillis),
    lastState: lastExited === undefined ? last : stateOf(lastExited, input.epochMillis),
    ready: false,
    restartCount: newest.attempt,
    image: newest.image,
    imageID: newest.imageId,
    containerID: `containerd://${newest.id}`,
    started: false,
    ...allocatedOf(input, container),
    resources: resourcesOf(input.actuated[container.name] ?? container.resources ?? {}),
    ...mountsOf(container),
    user: linuxUserOf(input.pod, container, newest),
  };
  return status;
}

/**
 * Keeps `lastState` after the exited container has been removed. Source: test/parity/data/kubelet/03 and 05, where its
 * log is gone.
 */
function lastKnown({ id }: ContainerView, previous: ContainerStatus | undefined): ContainerState {
  return previous?.containerID === `containerd://${id}` ? (previous.lastState ?? {}) : {};
}

/** The status of a container that has never run. */
function waitingStatus(input: ContainerStatusInput, container: Container): ContainerStatus {
  const needsNoInit =
    input.kind === "ephemeral" || (input.kind === "main" && (input.pod.spec.initContainers ?? []).length === 0);
  return {
    name: container.name,
    state: { waiting: { reason: needsNoInit ? "ContainerCreating" : "PodInitializing" } },
    lastState: {},
    ready: false,
    restartCount: 0,
    image: container.image ?? "",
    imageID: "",
    started: false,
    ...mountsOf(container),
  };
}

/** The user of the container's first process. Images default to root. */
function linuxUserOf(pod: Pod, container: Container, { user }: ContainerView): NonNullable<ContainerStatus["user"]> {
  const { uid, gid, groups } = user ?? userOf(pod, container, { uid: 0 });
  return { linux: { uid, gid, supplementalGroups: groups } };
}

/** Source of the texts: test/parity/data/kubelet/31-container-restart-rules. */
const REMOVED_MESSAGE = "The container is removed because RestartAllContainers in place";
const REMOVED_STATE = {
  terminated: {
    exitCode: 137,
    reason: "RestartingAllContainers",
    message: REMOVED_MESSAGE,
    startedAt: null,
    finishedAt: null,
  },
} as unknown as ContainerState;

/** The status of a removed container. If it had already terminated, it keeps its other fields. */
function removedStatus(container: Container, attempt: number, previous: ContainerStatus | undefined): ContainerStatus {
  const known = previous?.state?.terminated === undefined ? {} : previous;
  return {
    image: container.image ?? "",
    imageID: "",
    ...mountsOf(container),
    ...known,
    name: container.name,
    state: { waiting: { reason: "RestartingAllContainers", message: REMOVED_MESSAGE } },
    lastState: REMOVED_STATE,
    ready: false,
    restartCount: attempt + 1,
    started: false,
  };
}

function mountsOf(container: Container): Pick<ContainerStatus, "volumeMounts"> {
  const mounts = container.volumeMounts ?? [];
  if (mounts.length === 0) return {};
  const volumeMounts = mounts.map((mount) => ({
    name: mount.name,
    mountPath: mount.mountPath,
    ...(mount.readOnly === true ? { readOnly: true, recursiveReadOnly: "Disabled" } : {}),
  }));
  return { volumeMounts };
}

/** Source: test/parity/data/kubelet/27-in-place-resize. */
function resourcesOf({ limits, requests }: ResourceRequirements): ResourceRequirements {
  return { ...(limits === undefined ? {} : { limits }), ...(requests === undefined ? {} : { requests }) };
}

function allocatedOf(input: ContainerStatusInput, container: Container): Pick<ContainerStatus, "allocatedResources"> {
  const requests = (input.allocated[container.name] ?? container.resources)?.requests;
  return requests === undefined ? {} : { allocatedResources: requests };
}

/** The timestamp of a container that never started. */
const NEVER = "1970-01-01T00:00:00Z";

export function stateOf(view: ContainerView, epochMillis: number): ContainerState {
  const date = (at: Millis | undefined): string => (at === undefined ? NEVER : rfc3339(epochMillis + at));
  if (view.state === "running") return { running: { startedAt: date(view.startedAt) } };
  return {
    terminated: {
      exitCode: view.exitCode,
      reason: view.reason,
      ...(view.message === "" ? {} : { message: view.message }),
      startedAt: date(view.startedAt),
      finishedAt: date(view.finishedAt),
      containerID: `containerd://${view.id}`,
    },
  };
}

/** Marks a container that should run but failed to start as waiting, with the reason. */
function withReason(input: ContainerStatusInput, container: Container, status: ContainerStatus): ContainerStatus {
  const { terminated, running } = status.state ?? {};
  if (running !== undefined) return status;
  if (input.kind === "init" && terminated?.exitCode === 0) return status;
  if (
    terminated !== undefined &&
    (input.kind === "ephemeral" || !restartsAfter(input.pod, container, terminated.exitCode))
  )
    return status;
  const reason = input.reasonOf(container.name);
  if (reason === undefined || input.pod.metadata.deletionTimestamp !== undefined) return status;
  const waiting = { reason: reason.reason, message: reason.message };
  return { ...status, state: { waiting }, ...(terminated === undefined ? {} : { lastState: { terminated } }) };
}

/** Source: pkg/kubelet/prober/prober_manager.go UpdatePodStatus. */
function withHealth(
  input: ContainerStatusInput,
  container: Container,
  status: ContainerStatus,
  previous: ContainerStatus | undefined,
): ContainerStatus {
  const { state } = status;
  if (input.kind === "ephemeral") {
    const { started, ...rest } = status;
    void started;
    return rest;
  }
  if (input.kind === "init" && !isSidecar(container)) {
    return { ...status, ready: state?.terminated?.exitCode === 0, started: state?.running !== undefined };
  }
  const id = status.containerID?.slice("containerd://".length) ?? "";
  const started = state?.running !== undefined && isStarted(input, container, { id, previous });
  return { ...status, started, ready: started && isReady(input, container, { id, previous }) };
}

/**
 * Until its startup probe has a result, a container inherits `started` from the previous status. Source:
 * test/parity/data/kubelet/14.
 */
function isStarted(
  input: ContainerStatusInput,
  container: Container,
  current: { readonly id: string; readonly previous: ContainerStatus | undefined },
): boolean {
  const result = get(input.results, `startup ${current.id}`);
  if (result !== undefined) return result === "success";
  if (!input.hasProbe(container.name, "startup")) return true;
  if (!input.inheritsStarted && current.previous?.containerID !== `containerd://${current.id}`) return false;
  return current.previous?.started === true && current.previous.state?.waiting === undefined;
}

/**
 * Keeps the previous readiness while a probe has no worker, which happens just after a kubelet restart. Source:
 * KEP-4781.
 */
function isReady(
  input: ContainerStatusInput,
  container: Container,
  current: { readonly id: string; readonly previous: ContainerStatus | undefined },
): boolean {
  if (get(input.results, `readiness ${current.id}`) === "success") return true;
  if (input.hasProbe(container.name, "readiness")) return false;
  if (container.readinessProbe === undefined) return true;
  return current.previous?.ready === true && current.previous.containerID === `containerd://${current.id}`;
}
