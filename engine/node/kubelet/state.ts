import type { Lease, Node, PodStatus, Service } from "../../api/generated/stored.ts";
import type { Pod } from "./pod-type.ts";
import type { KubernetesObject } from "../../api/object.ts";
import type { Tunneled } from "../../api/wire.ts";
import type { EventRecorder } from "../../api-client/event-recorder.ts";
import type { Informer } from "../../api-client/informer.ts";
import type { Prng } from "../../foundations/kernel/prng.ts";
import type { Address, Effect, JournalEntry, Millis } from "../../foundations/kernel/process.ts";
import type { SortedMap } from "../../foundations/kernel/sorted-map.ts";
import type { AccessEntry, Credentials } from "../container-runtime/cri.ts";
import type { ProbeActionResult, ImageView, VolumeContent } from "../container-runtime/cri.ts";
import type { PodRuntime, ProbeResult, ContainerWaitReason } from "./pod-runtime.ts";
import type { KubeletSettings } from "./settings.ts";
import type { Allocation } from "./pod-worker/resize-rules.ts";
import type { JobResponse, JobRequest, JobInput, JobKind, KillInput, MountRetry } from "./pod-worker/job.ts";

export interface KubeletState {
  readonly settings: KubeletSettings;
  readonly self: Address;
  readonly epochMillis: number;
  readonly startedAt: Millis;
  readonly prng: Prng;
  readonly relistPhaseMillis: Millis;
  readonly syncPhaseMillis: Millis;
  readonly statusPhaseMillis: Millis;
  readonly pods: Informer<Pod>;
  readonly services: Informer<Service>;
  /** The ports that each placeholder has been told to listen on, by container ID. */
  readonly targetPorts?: SortedMap<string, string>;
  /** Watches this Node, whose labels and taints affect admission. */
  readonly nodes: Informer<Node>;
  readonly nextId: number;
  readonly workers: SortedMap<string, PodWorker>;
  /** By Pod UID: `actual` is the runtime's latest report, and `cached` is its copy at the last PLEG relist. */
  readonly actual: SortedMap<string, PodRuntime>;
  readonly cached: SortedMap<string, PodRuntime>;
  /** The IDs of the containers that changed since the last relist, by Pod UID. Empty if only the sandbox changed. */
  readonly changed: SortedMap<string, readonly string[]>;
  readonly statuses: SortedMap<string, StatusEntry>;
  readonly probes: SortedMap<string, ProbeWorker>;
  /** Results of probes by `type containerID`. */
  readonly results: SortedMap<string, ProbeResult>;
  readonly crashBackOff: SortedMap<string, BackOffEntry>;
  readonly imageBackOff: SortedMap<string, BackOffEntry>;
  /** Why containers could not be started, by `uid name`. */
  readonly reasons: SortedMap<string, ContainerWaitReason>;
  readonly recorder: EventRecorder;
  readonly requests: SortedMap<number, ApiRequestPurpose>;
  /** Requests that were open when the connection broke. */
  readonly interruptedRequests: readonly number[];
  /** Pending runtime calls, by ID. */
  readonly calls: SortedMap<number, RuntimeCallPurpose>;
  readonly pulls: readonly QueuedPull[];
  /** The images that the node has. */
  readonly images: readonly ImageView[];
  readonly configs: SortedMap<string, KubernetesObject | null>;
  readonly node: NodeReport;
  readonly health: NodeHealth;
  readonly pressure: PressureState;
  readonly shutdown: Shutdown | undefined;
  /** The pod that was evicted last, until it is gone. */
  readonly evicted: { readonly uid: string; readonly at: Millis } | undefined;
  /** A change in the runtime's network status that the kubelet has not polled yet. */
  readonly networkNews: { readonly problem: string | undefined } | undefined;
  /** The static Pod manifests, by file name. */
  readonly manifests: SortedMap<string, string>;
  /** Static pods by uid: they are not deleted with their mirror. */
  readonly staticPods: SortedMap<string, StaticPod>;
  /** Mirror Pods, by `namespace/name`. */
  readonly mirrors: SortedMap<string, Pod>;
  /** Open exec, attach and log streams on the kubelet's server. */
  readonly visitors: SortedMap<number, ContainerStream>;
  /** By Pod UID: see probes/access-lines.ts. */
  readonly probeSeries?: SortedMap<string, readonly ProbeSeries[]>;
  /** When the last packet capture on the node ends. */
  readonly capturedUntil?: Millis;
  /** Open port-forward streams. */
  readonly forwards: SortedMap<number, PortForwardStream>;
  /** True while a restarted kubelet waits for the runtime's container list. */
  readonly isRecovering: boolean;
  readonly journal: readonly JournalEntry[];
}

/** A static pod and the file it comes from. */
export interface StaticPod {
  readonly file: string;
  readonly pod: Pod;
}

/** A Pod's worker. It runs one job at a time and queues at most one more. */
export interface PodWorker {
  readonly uid: string;
  readonly pod: Pod;
  readonly stage: "syncing" | "terminating" | "terminated" | "finished";
  readonly job: PodWorkerJob | undefined;
  readonly isPending: boolean;
  /** Whether the worker is waiting for the next PLEG relist. */
  readonly isWaiting: boolean;
  readonly lastEndAt: Millis | undefined;
  /** When the PLEG last relisted only this Pod, after a sync changed it. */
  readonly cachedAt: Millis | undefined;
  readonly graceSeconds: number;
  /** Set when the kubelet itself terminates the Pod, as in an eviction. */
  readonly ending:
    | {
        readonly reason: string;
        readonly message: string;
        readonly graceSeconds: number | undefined;
        readonly isEviction: boolean;
        /** Whether to also set the DisruptionTarget condition. */
        readonly isDisruption?: boolean;
      }
    | undefined;
  /** The volumes as they were last set up, and when; undefined before the first time. */
  readonly mounted: readonly VolumeContent[] | undefined;
  readonly mountedAt: Millis;
  readonly mountRetry: MountRetry | undefined;
  /** The resources allocated to each container, and those applied in the runtime. */
  readonly allocated: Allocation;
  readonly actuated: Allocation;
  readonly pendingResize: PendingResize | undefined;
  /** The attempt numbers of containers that were removed in order to restart them all, by name. */
  readonly removed: Readonly<Record<string, number>>;
  /** True when the API no longer has the pod. */
  readonly isRemoved: boolean;
  readonly deadlineAt: Millis | undefined;
  /** Containers that are being stopped for the job. */
  readonly kills: readonly RunningKill[];
}

/** A resize that is not possible now (Deferred) or ever on this node (Infeasible). */
export interface PendingResize {
  readonly reason: "Deferred" | "Infeasible";
  readonly message: string;
}

/** The progress of stopping one container. */
export interface RunningKill {
  readonly input: KillInput;
  readonly answers: readonly JobResponse[];
  readonly isOver: boolean;
  /** Waits until these containers are gone. */
  readonly waitsFor: readonly string[];
}

/** A job in progress: its input, the results of its steps so far (`answers`), and the pending step (`ask`). */
export interface PodWorkerJob {
  readonly kind: JobKind;
  readonly input: JobInput;
  readonly answers: readonly JobResponse[];
  readonly ask: JobRequest | undefined;
}

/** A Pod's latest status, and the progress of writing it to the API server. */
export interface StatusEntry {
  readonly pod: Pod;
  readonly status: PodStatus;
  /** The status that the API has, as far as the kubelet knows. */
  readonly written: PodStatus;
  readonly isDirty: boolean;
  readonly isWriting: boolean;
  /** The worker is done: the object may be deleted. */
  readonly isFinished: boolean;
  readonly isDeleting: boolean;
}

export type ProbeType = "liveness" | "readiness" | "startup";

export interface ProbeWorker {
  readonly uid: string;
  readonly container: string;
  readonly type: ProbeType;
  readonly isInit: boolean;
  readonly containerId: string;
  /** The time of one tick. The others are whole periods away from it. */
  readonly tickAt: Millis;
  readonly isOnHold: boolean;
  readonly isStopped: boolean;
  readonly lastResult: ProbeResult | undefined;
  readonly resultRun: number;
  /** The ID of the probe's watch in the runtime, and its latest result. */
  readonly watch: number | undefined;
  readonly observed: ProbeActionResult | undefined;
  /** Whether the probe runs as soon as a new watch delivers its first result. */
  readonly isArmed: boolean;
  /** Up to when ticks have been accounted for, and how many probes ran. */
  readonly countedUntil: Millis;
  readonly executions: number;
  /** The last result was a success with a warning. */
  readonly hasWarned?: boolean;
  /** The probe in progress, whose result applies at `until`. */
  readonly running: { readonly since: Millis; readonly until: Millis } | undefined;
}

export interface BackOffEntry {
  readonly millis: Millis;
  readonly updatedAt: Millis;
}

/** Identifies the handler for an API response. */
export type ApiRequestPurpose =
  | { readonly kind: "event" }
  | { readonly kind: "status"; readonly uid: string }
  | { readonly kind: "delete"; readonly uid: string }
  | { readonly kind: "config"; readonly key: string; readonly uid: string }
  | { readonly kind: "refresh"; readonly key: string }
  | { readonly kind: "node" | "node-create" | "node-status" | "node-get" }
  | { readonly kind: "lease" | "lease-create" | "lease-get" }
  | { readonly kind: "mirror"; readonly uid: string };

/** Identifies the handler for a runtime reply. `branch` is an index into the worker's `kills`. */
export type RuntimeCallPurpose =
  | { readonly kind: "job"; readonly uid: string; readonly branch?: number }
  | { readonly kind: "visitor"; readonly visitor: number }
  | {
      readonly kind: "forward";
      readonly forward: number;
      readonly port: number;
      readonly tunneled?: Tunneled;
    }
  | { readonly kind: "list" }
  | { readonly kind: "limits"; readonly uid: string }
  | { readonly kind: "status" | "load" | "load-after-collection" }
  | { readonly kind: "summary"; readonly client: Address; readonly id: number }
  | { readonly kind: "none" };

export interface QueuedPull {
  readonly uid: string;
  readonly image: string;
  readonly credentials: readonly Credentials[];
  readonly since: Millis;
  readonly startedAt: Millis | undefined;
}

export interface NodeReport {
  readonly object: Node | undefined;
  readonly lease: Lease | undefined;
  readonly isRegistered: boolean;
}

/** Ticks of one probe, each of which left the same entries in an access log. */
export interface ProbeSeries extends Pick<ProbeWorker, "type" | "containerId"> {
  readonly first: Millis;
  readonly last: Millis;
  readonly period: Millis;
  readonly logged: readonly AccessEntry[];
}

export interface PortForwardStream {
  readonly client: Address;
  readonly id: number;
  readonly uid: string;
  readonly sandbox: string;
  readonly ip: string;
}

/** An exec, attach or log stream. */
export interface ContainerStream {
  readonly client: Address;
  readonly id: number;
  readonly container: string;
  readonly uid: string;
  readonly kind: "exec" | "logs";
  /** For a followed log: the lines of earlier probes have been sent. */
  readonly probedUntil?: Millis;
  readonly query: Readonly<Record<string, string>>;
  /** When the client attached. It receives output from that time on. */
  readonly attachedAt?: Millis;
  /** Standard input that arrived before the command started. */
  readonly input?: string;
  readonly command?: readonly string[];
  /** Where input goes: the exec call with this ID, or the container's main process. */
  readonly typedFor?: number | "program";
  /** For a followed log: whether the existing lines have been sent. */
  readonly hasBegun: boolean;
}

/**
 * The mutable context of one step. Handlers replace `state` and append to `effects`, which become the step's outcome.
 */
export interface KubeletTurn {
  state: KubeletState;
  readonly effects: Effect[];
  readonly now: Millis;
  /** Pod syncs and probe updates to run at the end of the step. */
  readonly syncs: string[];
  readonly probeUpdates: { readonly uid: string; readonly isManual: boolean }[];
}

/** The progress of a node shutdown: regular Pods terminate, then critical Pods, then the node is off. */
export interface Shutdown {
  readonly stage: "regular" | "critical" | "off";
  readonly until: Millis;
  readonly criticalUntil: Millis;
}

/** What the eviction manager remembers from round to round. */
export interface PressureState {
  /** Since when each threshold has been met, by its key. */
  readonly observed: Readonly<Record<string, Millis>>;
  /** When each condition was last seen. */
  readonly conditions: Readonly<Partial<Record<Pressure, Millis>>>;
  /** Thresholds that were acted upon: they hold until the minimum is reclaimed. */
  readonly met: readonly string[];
}

/** Problems that affect the whole node. */
export interface NodeHealth {
  /** The runtime's message while the Pod network is not ready. */
  readonly networkProblem: string | undefined;
  readonly pressures: readonly Pressure[];
  readonly isShuttingDown: boolean;
  /** Since when the container runtime has been stopped. */
  readonly runtimeDownAt?: Millis | undefined;
}

export type Pressure = "MemoryPressure" | "DiskPressure" | "PIDPressure";

/**
 * The runtime's message on a node without CNI configuration. Source:
 * test/parity/data/kubelet-kubectl/00-node-without-cni.
 */
export const NO_NETWORK =
  "NetworkReady=false reason:NetworkPluginNotReady message:Network plugin returns error: cni plugin not initialized";

export const HEALTHY: NodeHealth = { networkProblem: undefined, pressures: [], isShuttingDown: false };
