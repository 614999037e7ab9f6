import type { KubeletFileSettings } from "../../api/kubelet-configuration.ts";
import type { Address, Millis } from "../../foundations/kernel/process.ts";

/** The part of a KubeletConfiguration that a world may set; defaults are the kubelet's own. */
export interface KubeletConfiguration {
  /** Hard thresholds in bytes: pods are evicted at once when less is available. `memory.available<100Mi`, `imagefs.available<15%`. */
  readonly evictionHard?: Thresholds;
  /** Soft thresholds: pods are evicted when less is available for `evictionSoftGraceSeconds`. */
  readonly evictionSoft?: Thresholds;
  readonly evictionSoftGraceSeconds?: number;
  /** The same for the disk, where it differs. */
  readonly evictionSoftDiskGraceSeconds?: number;
  readonly evictionMaxPodGraceSeconds?: number;
  /** How much beyond the threshold must be available again before eviction ends. */
  readonly evictionMinimumReclaim?: Thresholds;
  readonly evictionPressureTransitionSeconds?: number;
  /**
   * The total shutdown grace period, and the part reserved for critical Pods. With 0, Pods are not terminated first.
   */
  readonly shutdownGraceSeconds?: number;
  readonly shutdownGraceCriticalSeconds?: number;
  /**
   * Not a real setting. `fixed` removes kubernetes/kubernetes#141155, the bug by which a restarted container counts as started until its startup
   * probe next runs. When absent, the kubelet has the bug, as 1.36 does.
   */
  readonly startedAfterRestart?: "fixed";
}

export interface Thresholds {
  readonly memoryBytes?: number;
  readonly diskBytes?: number;
}

/** One kubelet's settings, from the topology. */
export interface KubeletSettings {
  readonly node: {
    readonly name: string;
    readonly ip: string;
    readonly podCidr: string;
    readonly cpuMilli: number;
    readonly memoryBytes: number;
    readonly podsMax: number;
    /** Resources that Pods cannot use (kube-reserved and system-reserved). */
    readonly cpuReservedMilli?: number;
    readonly memoryReservedBytes?: number;
    /** The release at boot, if that is an older one. */
    readonly version?: string;
    /** Defaults to cgroup v2. */
    readonly cgroupVersion?: 1;
    /** `none`: there is no CNI configuration when the node first starts. */
    readonly cni?: "none";
    /** Runtime handlers other than runc. */
    readonly runtimeHandlers?: readonly string[];
    readonly labels?: Readonly<Record<string, string>>;
    readonly taints?: readonly { readonly key: string; readonly value?: string; readonly effect: string }[];
  };
  readonly configuration?: KubeletConfiguration;
  /** Settings from the node's files at the kubelet's last start, where they differ from kubeadm's. */
  readonly fromFile?: KubeletFileSettings;
  /** The installed release when the kubelet was last started. */
  readonly version?: string;
  /** The cluster has no Pod subnet, so the node registers without a Pod CIDR. */
  readonly lacksPodCidr?: boolean;
  readonly server: Address;
  readonly runtime: Address;
  readonly heartbeats: "every" | "when-noticed" | "once";
  readonly omitsProbeLogs?: true;
  /**
   * `named` uses a name in place of each service account token, which saves a request. By default, tokens are requested
   * and renewed.
   */
  readonly tokens?: "named";
  /** `traced`: Events go to the trace only. Written when absent. */
  readonly events?: "written" | "traced";
  /** The offsets of the PLEG's and the sync loop's one-second tickers. Random by default. */
  readonly relistPhaseMillis?: Millis;
  readonly syncPhaseMillis?: Millis;
  /** The offset of the status manager's ten-second ticker. Defaults to the kubelet's start. */
  readonly statusPhaseMillis?: Millis;
  /** The initial static Pod manifests, by file name. */
  readonly manifests?: Readonly<Record<string, string>>;
  /**
   * For replays: the recorded sync times of each Pod (`namespace/name`). They replace random jitter if they fall within
   * its range.
   */
  readonly recordedSyncs?: Readonly<Record<string, readonly Millis[]>>;
  readonly recordedRelists?: readonly Millis[];
  readonly recordedEvictions?: Readonly<Record<string, Millis>>;
  readonly recordedMounts?: Readonly<Record<string, Millis>>;
}
