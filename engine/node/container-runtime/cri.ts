// The messages between the kubelet and the container runtime.
// Follows k8s.io/cri-api runtime/v1 api.proto. Not modeled: attach and port-forward by the runtime, checkpoints, image
// filesystems.
import type { PortMapping } from "../../network/cni/call.ts";
import type { ImageProfile } from "../../api/image-profile.ts";
import type { CapabilityChanges } from "../os/processes/capabilities.ts";
import type { BuiltImage } from "./registry/image-format.ts";
import type { Millis } from "../../foundations/kernel/process.ts";
import type { Answer, Exchange } from "../../network/stack/exchange.ts";

/** What a client gets while containerd is stopped. */
export const RUNTIME_UNAVAILABLE =
  'rpc error: code = Unavailable desc = connection error: desc = "transport: Error while dialing: dial unix /run/containerd/containerd.sock: connect: no such file or directory"';

/** The same, as the first call of a new client. */
export const RUNTIME_UNREACHABLE: string = `validate service connection: validate CRI v1 runtime API for endpoint "unix:///run/containerd/containerd.sock": ${RUNTIME_UNAVAILABLE}`;

/** A CRI request. The runtime sends one reply with the same `id`. */
export interface ToRuntime {
  readonly kind: "cri";
  readonly id: number;
  readonly call: CriCall;
}

export type CriCall =
  | { readonly call: "RunPodSandbox"; readonly config: SandboxConfig }
  | { readonly call: "StopPodSandbox"; readonly sandbox: string }
  | { readonly call: "RemovePodSandbox"; readonly sandbox: string }
  /** `credentials` are those of the Pod's pull secrets for the image's registry. */
  | { readonly call: "PullImage"; readonly image: string; readonly credentials?: readonly Credentials[] }
  /** `profile` is what the Pod's annotations say about the image. */
  | { readonly call: "ImageStatus"; readonly image: string; readonly profile?: ImageProfile }
  /** crictl and ctr send these two calls, and do not wait for a reply. */
  | { readonly call: "ImportImage"; readonly view: ImageView }
  | { readonly call: "RemoveImages"; readonly ids: readonly string[] }
  | { readonly call: "CreateContainer"; readonly sandbox: string; readonly config: ContainerConfig }
  | { readonly call: "StartContainer"; readonly container: string }
  /** TERM (or the image's stop signal), then KILL after the grace; answered when the container has stopped. */
  | { readonly call: "StopContainer"; readonly container: string; readonly graceMillis: Millis }
  | { readonly call: "RemoveContainer"; readonly container: string }
  | {
      readonly call: "ExecSync";
      readonly container: string;
      readonly command: readonly string[];
      readonly timeoutMillis?: Millis;
      /** The command's entire standard input. */
      readonly stdin?: string;
      /** Streams the output in `printed` messages while the command runs. */
      readonly streamsOutput?: true;
      readonly isHook?: true;
    }
  /** An interactive command. Its input arrives in `typed` messages, and its output leaves in `printed` messages. */
  | {
      readonly call: "Exec";
      readonly container: string;
      readonly command: readonly string[];
      readonly hasTerminal: boolean;
    }
  | {
      readonly call: "UpdateContainerResources";
      readonly container: string;
      readonly memoryLimitBytes: number | undefined;
      readonly cpuLimitMilli: number | undefined;
    }
  /** New contents of a volume that the kubelet keeps up to date: configMap, secret, downward API, projected. */
  | { readonly call: "UpdateVolume"; readonly sandbox: string; readonly volume: VolumeContent }
  | { readonly call: "ReadLogs"; readonly container: string }
  /** What the node's memory and disk are used for. */
  | { readonly call: "NodeLoad" }
  /** Frees disk space. */
  | { readonly call: "RemoveUnusedImages" }
  /** Whether there is a network for pods, and which images there are. */
  | { readonly call: "Status" }
  /**
   * Returns the type of a host path, which `makes` creates if it is missing. A real kubelet does this itself, but here
   * the runtime owns the node's disk.
   */
  | {
      readonly call: "LookAtPath";
      readonly path: string;
      readonly makes?: "directory" | "file";
      /** The control plane starts without the files of the node, which are generated on demand. */
      readonly isControlPlane?: true;
    }
  /** Lists all sandboxes and containers, for a kubelet that has restarted. */
  | { readonly call: "List" };

export type HostPathKind = "directory" | "file" | "socket" | "character-device" | "block-device" | "nothing";

export interface SandboxConfig {
  readonly uid: string;
  readonly name: string;
  readonly namespace: string;
  readonly attempt: number;
  /** The Pod's labels when the sandbox was created. */
  readonly labels?: Readonly<Record<string, string>>;
  readonly hostname: string;
  /** The part of the Pod's FQDN after its hostname: `web.default.svc.cluster.local`. */
  readonly domain?: string;
  /** The bandwidth limits from the Pod's annotations, in bits per second. */
  readonly bandwidth?: Readonly<Record<string, number>>;
  readonly portMappings?: readonly PortMapping[];
  /** The handler of the pod's RuntimeClass; absent for the default, runc. */
  readonly runtimeHandler?: string;
  /** The limit for all containers together. Absent if any of them is unlimited. */
  readonly memoryLimitBytes?: number;
  readonly isHostNetwork: boolean;
  readonly isProcessNamespaceShared: boolean;
  /** The node's own namespaces in the place of the pod's. */
  readonly isHostPid?: boolean;
  readonly isHostIpc?: boolean;
  /** False: a user namespace of its own (hostUsers: false). */
  readonly isHostUser?: boolean;
  /** The group that its volumes belong to: fsGroup. */
  readonly volumeGroup?: number;
  readonly volumes: readonly VolumeContent[];
  readonly resolvConf: string;
  readonly hostAliases: readonly string[];
}

/** A volume of the pod and what is in it at first. */
export interface VolumeContent {
  readonly name: string;
  /** Contents by path below the mount; absent for a volume that keeps what it has. */
  readonly files: Readonly<Record<string, string>>;
  /** Non-default file modes, by the same paths. */
  readonly modes?: Readonly<Record<string, number>>;
  readonly sizeLimitBytes?: number;
  readonly isInMemory?: boolean;
  /** An update replaces the contents atomically, so a subPath mount keeps the old ones. */
  readonly isReplaced?: boolean;
  /** When the token in it was issued. */
  readonly issuedAt?: Millis;
  /** The kubelet's volume plugin, as it appears in the path on the node: `configmap`, `empty-dir`. */
  readonly plugin?: string;
  /** The image whose files it has. */
  readonly image?: string;
  /** A directory of the node, shared by every pod that mounts it. */
  readonly hostPath?: string;
  /** That directory gets the Pod's `fsGroup`. */
  readonly hasGroup?: true;
}

export interface ContainerConfig {
  /** Set for a placeholder image: what the Pod expects of the container. */
  readonly placeholder?: {
    readonly ports: readonly number[];
    /** The ports that its probes and hooks use, and that no container declares. */
    readonly probedPorts: readonly number[];
    readonly runsToCompletion: boolean;
    readonly profile?: ImageProfile;
  };
  readonly name: string;
  readonly attempt: number;
  readonly image: string;
  readonly command: readonly string[];
  readonly args: readonly string[];
  readonly environment: readonly (readonly [string, string])[];
  readonly workingDirectory: string;
  readonly mounts: readonly Mount[];
  readonly memoryLimitBytes?: number;
  readonly cpuLimitMilli?: number;
  /** The CPU weight under contention, derived from the request. */
  readonly cpuShares?: number;
  readonly oomScoreAdjust?: number;
  readonly storageLimitBytes?: number;
  readonly terminationMessagePath: string;
  readonly isFallbackToLogs: boolean;
  /** Changes to the default capabilities. A privileged container has all. */
  readonly capabilities?: CapabilityChanges;
  readonly isPrivileged?: true;
  /** The path of a Localhost seccomp profile on the node. */
  readonly seccompProfile?: string;
  /** The runtime's default profile, or the filter that it has made from `seccompProfile`. */
  readonly seccomp?: "default" | SeccompFilter;
  /** allowPrivilegeEscalation: false. */
  readonly isEscalationBarred?: boolean;
  /** It has the capability NET_ADMIN. */
  readonly isNetworkAdmin?: boolean;
  /** Who the first process runs as; root where this is absent. */
  readonly user?: User;
  /** readOnlyRootFilesystem: only volumes can be written. */
  readonly isRootReadOnly?: boolean;
  /** Both `stdin` and `tty` are set, so a shell waits for input. */
  readonly hasTerminal?: boolean;
  /** `stdin` is set without `tty`, so an attached client provides the input. */
  readonly hasInput?: boolean;
  readonly stopSignal?: string;
  /** The container whose process namespace it joins: `kubectl debug --target`. */
  readonly target?: string;
}

/** A number is the errno with which the call fails. */
export type SeccompVerdict = "allow" | "log" | "kill" | number;

export interface SeccompFilter {
  readonly rules: Readonly<Record<string, SeccompVerdict>>;
  readonly otherwise: SeccompVerdict;
  /** Why no program can start under it. */
  readonly problem?: string;
  /** The parts of the profile that have no effect. */
  readonly notices: readonly string[];
}

/** A name and a password, as a pull secret carries them. */
export interface Credentials {
  readonly username: string;
  readonly password: string;
  /** The Secret that they come from, as `namespace/name`. */
  readonly secret?: string;
}

/** The IDs of a user, its primary group and all its groups, which the kernel keeps sorted. */
export interface User {
  readonly uid: number;
  readonly gid: number;
  readonly groups: readonly number[];
}

export interface Mount {
  readonly path: string;
  readonly volume: string;
  readonly subPath: string;
  /** `volume` is a path in the node's file system, which the disk has as `node`. */
  readonly isOnNode?: true;
  readonly isReadOnly: boolean;
}

export type FromRuntime =
  | { readonly kind: "cri-reply"; readonly id: number; readonly reply: CriReply }
  /** Pushed at every change; the kubelet looks at it when its PLEG relists. */
  | { readonly kind: "sandbox-changed"; readonly sandbox: SandboxView }
  | { readonly kind: "container-changed"; readonly container: ContainerView }
  /** Memory or disk usage has reached the threshold set by `watch-load`. */
  | { readonly kind: "load-high" }
  /** The node itself ran out of memory, and the kernel killed a process. */
  | { readonly kind: "system-oom"; readonly process: string }
  | { readonly kind: "images-changed"; readonly images: readonly ImageView[] }
  /** The network of the node came or went. */
  | { readonly kind: "network-changed"; readonly problem: string | undefined }
  /** A packet capture runs on the node. */
  | { readonly kind: "capturing"; readonly until: Millis }
  | { readonly kind: "removed"; readonly id: string; readonly uid: string }
  /** containerd was stopped or started. */
  | { readonly kind: "runtime-changed"; readonly isRunning: boolean }
  /** A Pod may exceed a limit on its storage; `volume` names the volume that has grown. */
  | { readonly kind: "over-limit"; readonly uid: string; readonly volume: string | undefined }
  /** New lines of a log that is followed. */
  | { readonly kind: "logged"; readonly id: number; readonly lines: readonly LogLine[]; readonly isOver: boolean }
  /** What a command of `Exec` has printed since the last time. */
  | { readonly kind: "printed"; readonly id: number; readonly stdout: string; readonly stderr: string }
  /** The result that a watched check gives from now on. */
  | { readonly kind: "checked"; readonly id: number; readonly result: ProbeActionResult };

export type CriReply =
  | { readonly kind: "ok" }
  | { readonly kind: "sandbox"; readonly sandbox: SandboxView }
  /** `hasCutCommand`: stopping the container also ended an exec command whose caller had stopped waiting. */
  | { readonly kind: "container"; readonly container: ContainerView; readonly hasCutCommand?: boolean }
  | { readonly kind: "image"; readonly image: ImageView | undefined; readonly isDescribable?: true }
  | { readonly kind: "pulled"; readonly image: ImageView; readonly pullMillis: Millis }
  /** `gap` explains a limit of the simulation that the command met. */
  | {
      readonly kind: "executed";
      readonly exitCode: number;
      readonly stdout: string;
      readonly stderr: string;
      readonly gap?: string;
    }
  | { readonly kind: "load"; readonly load: NodeLoad }
  | { readonly kind: "status"; readonly networkProblem: string | undefined; readonly images: readonly ImageView[] }
  | { readonly kind: "logs"; readonly lines: readonly LogLine[] }
  | { readonly kind: "path"; readonly found: HostPathKind }
  | { readonly kind: "list"; readonly sandboxes: readonly SandboxView[]; readonly containers: readonly ContainerView[] }
  | { readonly kind: "error"; readonly reason: string; readonly message: string };

/** What the node's memory and disk are used for, in bytes. */
export interface NodeLoad {
  readonly memoryBytes: number;
  readonly diskBytes: number;
  readonly containers: readonly ContainerLoad[];
  /** What each volume of a Pod holds on the disk. */
  readonly volumes: readonly { readonly uid: string; readonly name: string; readonly diskBytes: number }[];
}

export interface ContainerLoad {
  readonly uid: string;
  readonly name: string;
  readonly startedAt: Millis;
  /** Current CPU usage in millicores. */
  readonly cpuMilli: number;
  readonly memoryBytes: number;
  readonly diskBytes: number;
}

export interface SandboxView {
  readonly id: string;
  readonly uid: string;
  readonly name: string;
  readonly namespace: string;
  readonly attempt: number;
  readonly ip: string;
  readonly state: "ready" | "notready";
  /** It has stopped, but CNI DEL failed, so it still has its address and interfaces. */
  readonly isStillAttached?: true;
  readonly createdAt: Millis;
}

export interface ContainerView {
  readonly id: string;
  readonly sandbox: string;
  readonly uid: string;
  readonly name: string;
  readonly attempt: number;
  readonly image: string;
  /** The image as the pod asked for it when the container was made. */
  readonly requestedImage: string;
  readonly imageId: string;
  /** Set for a built image, which may name a user. */
  readonly user?: User | undefined;
  readonly state: "created" | "running" | "exited";
  readonly createdAt: Millis;
  readonly startedAt: Millis | undefined;
  readonly finishedAt: Millis | undefined;
  readonly exitCode: number;
  /** `Completed`, `Error`, `OOMKilled`, `StartError`. */
  readonly reason: string;
  readonly message: string;
  /** Explains the latest limit of the simulation that its main process met. */
  readonly gap?: string;
  /** It runs a placeholder that has no known ports, and so follows the Services that select its Pod. */
  readonly takesTargetPorts?: true;
  readonly memoryLimitBytes: number | undefined;
  readonly cpuLimitMilli: number | undefined;
}

export interface ImageView {
  /** The image is not simulated, and a generic server runs instead. */
  readonly isPlaceholder?: true;
  /** How that server behaves, if the image is described. */
  readonly profile?: ImageProfile;
  /** The name it was asked for by. */
  readonly name: string;
  /** The full name of its first tag, as the runtime reports it. */
  readonly reference: string;
  readonly id: string;
  readonly sizeBytes: number;
  readonly stopSignal: string;
  /** The user that the image names; 0 is root. */
  readonly uid: number;
  readonly gid?: number;
  /** Set if the image names its user by a name instead of a number. */
  readonly userName?: string;
  /** For a private image: the credentials with which the kubelet has pulled it. */
  readonly pulledWith?: readonly Credentials[];
  /** Set unless it is an image of the catalogue. */
  readonly built?: BuiltImage;
}

export interface LogLine {
  readonly at: Millis;
  readonly stream: "stdout" | "stderr";
  readonly text: string;
  /** The text does not end with a newline. */
  readonly isOpen?: boolean;
  /** It was written to the output of PID 1, so it belongs in the container's log even if another process wrote it. */
  readonly isMain?: true;
  /** It is typed input, which a client with a terminal has already shown. */
  readonly isEcho?: true;
}

/** The action of a probe, without its schedule. The runtime performs it for the kubelet. */
export type ProbeAction =
  | { readonly kind: "exec"; readonly command: readonly string[]; readonly timeoutMillis: Millis }
  | { readonly kind: "exchange"; readonly exchange: Exchange };

export type ProbeActionResult =
  | {
      readonly kind: "executed";
      /** The command changes files, so it must run at every tick. */
      readonly hasWritten?: true;
      readonly exitCode: number;
      readonly output: string;
      /** Explains a limit of the simulation that the command met. */
      readonly gap?: string;
      readonly durationMillis: Millis;
      /** True when the command read the clock: the result holds for this moment only. */
      readonly isMomentary: boolean;
    }
  | { readonly kind: "timed-out"; readonly isMomentary: boolean; readonly gap?: string }
  | {
      readonly kind: "answered";
      readonly answer: Answer;
      readonly isMomentary?: true;
      /** The last redirect on the probe's host. `isOneTooMany` means that the kubelet did not follow it. */
      readonly redirect?: {
        readonly url: string;
        readonly address: string;
        readonly isOneTooMany: boolean;
      };
      /** What each such probe adds to access logs. */
      readonly logged?: readonly AccessEntry[];
    }
  /** The container has no such program. */
  | { readonly kind: "unstartable"; readonly problem: string }
  /** The container does not run. */
  | { readonly kind: "gone" };

/** A line of an access log, without its time. */
export interface AccessEntry {
  readonly container: string;
  readonly style: "nginx" | "apache" | "busybox";
  readonly client: string;
  readonly exchange: Extract<Exchange, { readonly kind: "http" }>;
  readonly status: number;
  readonly bytes: number;
}

/** Asks for the result of a check now and again whenever it changes, until `unwatch`. */
export type ToWatch =
  | {
      readonly kind: "watch";
      readonly id: number;
      readonly container: string;
      readonly ip: string;
      readonly check: ProbeAction;
      /** The probe is due now, so what its command writes is kept. */
      readonly isRun?: true;
      /** The check counts only after another one has passed on the same network path, which therefore needs no test now. */
      readonly isPathTested?: true;
    }
  | { readonly kind: "unwatch"; readonly id: number }
  /** The ports at which Services or a port-forward expect a placeholder. This is not part of Kubernetes. */
  | {
      readonly kind: "target-ports";
      readonly container: string;
      readonly ports: readonly number[];
      readonly isForwarded?: true;
    }
  /** Input for the command of an `Exec` with that number, or for the container's own program. */
  | {
      readonly kind: "typed";
      readonly id: number | undefined;
      readonly container: string;
      readonly text: string;
      readonly isEnd: boolean;
    }
  /** Requests one `load-high` message when the node's usage reaches either threshold. */
  | { readonly kind: "watch-load"; readonly memoryBytes: number; readonly diskBytes: number }
  /** Streams a container's log until it exits or `unfollow` arrives. */
  | { readonly kind: "follow"; readonly id: number; readonly container: string }
  | { readonly kind: "unfollow"; readonly id: number };

/** Whether StopPodSandbox still has a network to tear down. */
export function holdsNetwork({ state, isStillAttached }: SandboxView): boolean {
  return state === "ready" || isStillAttached === true;
}
