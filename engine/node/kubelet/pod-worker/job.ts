// A Pod worker's job is a generator. It yields requests to the kubelet and resumes with their responses.
import type { PodStatus, Service } from "../../../api/generated/stored.ts";
import type { Pod } from "../pod-type.ts";
import type { KubernetesObject } from "../../../api/object.ts";
import type { EventNote } from "../../../api-client/event-recorder.ts";
import type { Script } from "../../../api-client/conversation.ts";
import type { Millis } from "../../../foundations/kernel/process.ts";
import type { SortedMap } from "../../../foundations/kernel/sorted-map.ts";
import type { Answer as ExchangeAnswer, Exchange } from "../../../network/stack/exchange.ts";
import type { Credentials } from "../../container-runtime/cri.ts";
import type { CriCall, CriReply, VolumeContent } from "../../container-runtime/cri.ts";
import type { Allocation } from "./resize-rules.ts";
import type { PodRuntime, ProbeResult, ContainerWaitReason } from "../pod-runtime.ts";
import type { KubeletSettings } from "../settings.ts";

export type JobKind = "sync" | "terminate" | "finish";

/** A snapshot of the kubelet's state at the start of a job. */
export interface JobInput {
  readonly pod: Pod;
  readonly runtime: PodRuntime;
  readonly status: PodStatus;
  readonly results: SortedMap<string, ProbeResult>;
  readonly services: SortedMap<string, Service>;
  readonly settings: KubeletSettings;
  readonly graceSeconds: number;
  /** The volumes as they were last set up; undefined before the first time. */
  readonly mounted: readonly VolumeContent[] | undefined;
  readonly mountedAt: Millis;
  readonly mountRetry: MountRetry | undefined;
  readonly networkProblem: string | undefined;
  readonly removed: Readonly<Record<string, number>>;
  readonly actuated: Allocation;
}

/** When a volume that could not be set up is tried again, and how long that wait is. */
export interface MountRetry {
  readonly millis: Millis;
  readonly at: Millis;
}

/** How a job ended. */
export type JobResult =
  | { readonly kind: "done"; readonly hasActed: boolean }
  | { readonly kind: "failed"; readonly backOffUntil: Millis | undefined }
  /** A failure that is retried quickly, such as a network that is not ready. */
  | { readonly kind: "transient" };

/** The kubelet responds immediately, except to requests that wait for the runtime, the API server or a timer. */
export type JobRequest =
  | { readonly kind: "call"; readonly call: CriCall }
  | { readonly kind: "sleep"; readonly millis: Millis }
  | { readonly kind: "pull"; readonly image: string; readonly credentials: readonly Credentials[] }
  /** Stops several containers in parallel, and responds when all have stopped. */
  | { readonly kind: "kill"; readonly orders: readonly KillCommand[] }
  | { readonly kind: "config"; readonly key: string }
  /** A token of the pod's service account, bound to the pod. */
  | { readonly kind: "token"; readonly audience: string; readonly seconds: number }
  | { readonly kind: "http"; readonly ip: string; readonly exchange: Exchange }
  | { readonly kind: "event"; readonly note: EventNote }
  | { readonly kind: "sandbox-ready" }
  | { readonly kind: "wait-mount"; readonly millis: Millis }
  | { readonly kind: "mounted"; readonly volumes: readonly VolumeContent[] }
  | { readonly kind: "mount-failed"; readonly retry: MountRetry }
  | { readonly kind: "probes" }
  | { readonly kind: "crash-back-off"; readonly key: string; readonly since: Millis }
  | { readonly kind: "image-back-off"; readonly key: string; readonly image: string; readonly isFailure: boolean }
  | { readonly kind: "reason"; readonly name: string; readonly reason: ContainerWaitReason | undefined }
  /** Reads, deletes or creates a static Pod's mirror Pod. */
  | { readonly kind: "mirror" | "delete-mirror" | "create-mirror" }
  /** Records that a container's allocated resources have been applied. */
  | { readonly kind: "actuated"; readonly name: string }
  /** Removes all of the Pod's containers, so that they restart. */
  | { readonly kind: "remove-all" }
  | { readonly kind: "now" };

export type JobResponse =
  | { readonly kind: "reply"; readonly reply: CriReply; readonly at: Millis; readonly waitedMillis?: Millis }
  | { readonly kind: "done"; readonly at: Millis }
  | { readonly kind: "object"; readonly object: KubernetesObject | null; readonly isUnsynced?: true }
  | { readonly kind: "exchanged"; readonly answer: ExchangeAnswer }
  /** The active back-off, if any: its length and its end. */
  | {
      readonly kind: "back-off";
      readonly millis: Millis | undefined;
      readonly until: Millis;
      /** The last failure's message. */
      readonly why?: string;
    };

/** One container to stop. */
export interface KillCommand {
  readonly container: string;
  readonly name: string;
  readonly message: string;
  readonly graceSeconds: number;
  /** The names of the containers that must exit before this one is signaled. */
  readonly after: readonly string[];
}

/** The input for stopping one container. */
export interface KillInput {
  readonly pod: Pod;
  readonly order: KillCommand;
  readonly ip: string;
  readonly beganAt: Millis;
}

/** Waits up to `millis` for the named containers to exit. */
export interface WaitForContainers {
  readonly kind: "wait-turn";
  readonly names: readonly string[];
  readonly millis: Millis;
}

export type JobScript = Script<JobRequest, JobResponse, JobResult>;
