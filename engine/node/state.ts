// The state of a node's container runtime.
import type { AttachedLine } from "../foundations/formats/session-state.ts";
import type { NodeSystem } from "./os/system/system.ts";
import type { NotSimulated } from "../foundations/kernel/not-simulated.ts";
import type { KubeletService } from "./os/system/kubelet-unit.ts";
import type { Prng } from "../foundations/kernel/prng.ts";
import type { Address, Effect, Millis } from "../foundations/kernel/process.ts";
import { forEach, get, remove, set, type SortedMap } from "../foundations/kernel/sorted-map.ts";
import type { FabricChanges } from "../network/stack/changes.ts";
import type { Answer, Endpoint, Exchange } from "../network/stack/exchange.ts";
import type { PacketFilter } from "../network/stack/packet-filter.ts";
import type { LeftRules } from "../network/stack/resolve.ts";
import type { ResponseCounts } from "../network/stack/response-counts.ts";
import type { AgentState } from "./applications/network-agents/agent-state.ts";
import type {
  ProbeAction,
  ProbeActionResult,
  ContainerConfig,
  ContainerView,
  ImageView,
  LogLine,
  SandboxConfig,
  SandboxView,
} from "./container-runtime/cri.ts";
import type { ClientReport } from "../foundations/posix/remote.ts";
import type { DetachedProcess } from "./os/processes/detached.ts";
import type { Files, Volume } from "./os/files/file-system.ts";
import type { OomKill } from "./os/system/kernel-log.ts";
import type { Image } from "./applications/images/image.ts";
import type { NodeLine, ServerProgram, Task } from "./os/processes/task.ts";
import type { KnownRoute, RecentPath } from "./os/connections/connection.ts";
import type { LongCapture, UntracedRequest } from "./os/connections/network-state.ts";
import type { RuntimeSettings } from "./runtime-settings.ts";

/** Everything that one node's containerd holds. */
export interface RuntimeState {
  /** Unsimulated features that containers hit in this step, and the subjects of recent ones. */
  readonly gaps?: readonly NotSimulated[];
  readonly recentGaps?: readonly string[];
  readonly settings: RuntimeSettings;
  readonly prng: Prng;
  readonly epochMillis: number;
  readonly sandboxes: SortedMap<string, Sandbox>;
  readonly containers: SortedMap<string, Container>;
  /** Images by the full name. */
  readonly images: SortedMap<string, ImageView>;
  /** The next host number of the pod range. */
  readonly nextHost: number;
  /** The pod range has been gone through once. */
  readonly hasWrapped: boolean;
  /** The bridge plugin has created the default bridge, which stays until the node reboots. */
  readonly hasBridge?: boolean;
  readonly watches: SortedMap<number, ProbeWatch>;
  /** Subscriptions to a Pod's response to a request, keyed by `address id`. */
  readonly observers: SortedMap<string, Observer>;
  /** Log subscriptions, by request ID. */
  readonly followers: SortedMap<number, LogFollower>;
  /** Observations of dependencies under way, by number. */
  readonly links: SortedMap<number, DependencyLink>;
  readonly nextLink: number;
  /** Files of the node below host paths. */
  readonly hostVolumes: SortedMap<string, Volume>;
  /** The certificate that the API server loaded, if its file has since been removed. */
  readonly served?: string;
  /** When etcd on this node last started from a restored snapshot. */
  readonly etcdRestoredAt?: Millis;
  /** What systemd knows about the kubelet; absent while all is as kubeadm left it. */
  readonly kubelet?: KubeletService;
  /** The containerd daemon. While it is stopped, this process goes on as the machine and its shims. */
  readonly containerd?: { readonly isStopped?: boolean; readonly isDisabled?: boolean };
  /** The unit of a member of an external etcd. */
  readonly etcd?: { readonly isDisabled?: boolean };
  /** The latest processes that the kernel has killed for lack of memory. */
  readonly oomKills?: readonly OomKill[];
  /** When the machine last booted again. */
  readonly bootedAt?: Millis;
  /** Absent while the machine is a prepared node of the current version. */
  readonly system?: NodeSystem;
  /** What the kernel was started with, once the machine has booted again. */
  readonly kernelArguments?: string;
  /** What the kernel does with addresses of Services while no kube-proxy runs. */
  readonly leftRules: LeftRules | null;
  /** The NetworkPolicy rules. Absent if the network plugin ignores policies. */
  readonly filter?: PacketFilter;
  /** Background programs left running on the node, if any. */
  readonly detached?: readonly DetachedProcess[];
  /** The lines of ssh that are not over, and their background jobs. */
  readonly lines?: readonly NodeLine[];
  /** What commands and packets have changed in the node's network tables. */
  readonly networks?: FabricChanges;
  /** What the agent of a network plugin has set up. */
  readonly agent?: AgentState;
  /** A command has changed the network tables of some node. Until then the paths of probes and of the control plane are known to be open. */
  readonly isEdited?: true;
  /** Set by `poweroff`, until the next boot. */
  readonly isPoweredOff?: true;
  /** Where recent connections of background loops led. */
  readonly recentPaths?: readonly RecentPath[];
  /** See applications/tea-shop/known-routes.ts. Absent on a node that has had nothing to do with that shop. */
  readonly knownRoutes?: readonly KnownRoute[];
  /** Captures that wait for packets; absent while there are none. */
  readonly captures?: readonly LongCapture[];
  /** Network effects to emit when the current step ends. */
  readonly networkCommands?: readonly Effect[];
  /** What the node uses beside its containers. */
  readonly systemLoad: { readonly memoryBytes: number; readonly diskBytes: number };
  /** The thresholds at which to notify the kubelet, once. */
  readonly loadWatch: LoadWatch | undefined;
  /** How often each image was pulled. */
  readonly pulls: SortedMap<string, number>;
  /** Pull failures injected by faults, by full image name. */
  readonly brokenImages: SortedMap<string, string>;
  /** Replies to the queries of the step that is being replayed. Empty between steps. */
  readonly known: readonly RecordedReply[];
  /** Suspended steps, by the ID of the query that each waits for. */
  readonly held: SortedMap<number, SuspendedStep>;
  readonly nextHeld: number;
}

/** A query, as JSON, and its reply. */
export interface RecordedReply {
  readonly question: string;
  readonly answer: QueryReply;
}

/**
 * The message is `refused` if no process listens, and `silent` after a timeout. `chance` is a random number that stays
 * fixed across replays.
 */
export interface QueryReply {
  readonly at: Millis;
  readonly message: { readonly kind: string };
  readonly chance: number;
}

/** A step that waits for a reply: its triggering message, the replies so far, and the pending query. */
export interface SuspendedStep {
  readonly message: unknown;
  readonly from: Address;
  readonly known: readonly RecordedReply[];
  readonly question: string;
  /** What a starting container had printed when it asked. */
  readonly printed?: readonly LogLine[];
}

export interface LoadWatch {
  readonly memoryBytes: number;
  readonly diskBytes: number;
}

export interface Sandbox {
  readonly view: SandboxView;
  readonly config: SandboxConfig;
  readonly volumes: SortedMap<string, Volume>;
  /** Ids of the containers in it, in the order in which they were made. */
  readonly containers: readonly string[];
  /** The network configuration by which it was set up, where that was not a plain one. */
  readonly conflist?: string;
  /** The indexes of the node's interfaces that it uses, by name. They must survive when the network is derived again. */
  readonly indexes?: Readonly<Record<string, number>> | undefined;
}

export interface Container {
  readonly view: ContainerView;
  readonly config: ContainerConfig;
  readonly image: Image;
  readonly servers: Readonly<Record<string, ServerProgram>>;
  readonly root: Files;
  /** PID 1 while it runs. */
  readonly main: Task | undefined;
  /** Commands that run beside it: exec, by the number of the call. */
  readonly commands: readonly ExecCommand[];
  readonly log: readonly LogLine[];
  /** How many lines it ever wrote: old ones are dropped. */
  readonly logCount: number;
  /** The state of the container's random number generator. */
  readonly chance: number;
  readonly nextPid: number;
  /** In a shared process namespace: how many containers were created in it before this one. Its PIDs follow from that. */
  readonly place?: number;
  /** Whether the OOM killer has killed one of its processes. */
  readonly hadOomKill: boolean;
  /** The CPU time spent on requests, if any. */
  readonly work?: RequestCpuUsage;
  /** In a monitored cluster: its responses to single requests, and the CPU time that they took, and when its queue is empty. */
  readonly meter?: { readonly responses: ResponseCounts; readonly workMillis: Millis; readonly busyUntil?: Millis };
  /** A sample of its latest untraced connections, oldest first. */
  readonly requests?: readonly UntracedRequest[];
  /** Set during the step in which its kubectl has reported. */
  readonly remoteResult?: ClientReport;
  /** The interactive shells that `chroot` has opened on the node, by the PID that waits for each. */
  readonly chrootShells?: SortedMap<
    number,
    { readonly task: Task; readonly reports: number; readonly busyUntil: Millis; readonly enters?: readonly string[] }
  >;
  /** Set while it is being stopped. */
  readonly stopping: { readonly killAt: Millis; readonly calls: readonly number[] } | undefined;
}

/** The CPU time that requests took in the current time window (`span`) and in the previous one. */
export interface RequestCpuUsage {
  readonly span: number;
  readonly millis: Millis;
  readonly millisBefore: Millis;
  /** Since the container started: the periods in which a request used up the CPU limit, and how long it then had to wait. */
  readonly throttled: { readonly periods: number; readonly micros: number };
  /** The periods that the kernel has counted only because of requests, and when the last request's work ends. */
  readonly counted: { readonly periods: number; readonly until: Millis };
}

/** A command that exec has started in a container. */
export interface ExecCommand {
  readonly call: number;
  readonly caller: Address;
  readonly task: Task;
  readonly log: readonly LogLine[];
  readonly until: Millis | undefined;
  /** Set for an interactive command, whose output is streamed. A terminal merges stdout and stderr. */
  readonly typing?: "terminal" | "pipe";
  /** The output is streamed, but the command takes no input. */
  readonly streamsOutput?: true;
  /** What has just been typed. */
  readonly typed?: { readonly text: string; readonly isEnd: boolean } | undefined;
  /** The caller has stopped waiting, but the command keeps running. */
  readonly isLeft?: boolean;
  /** Explains the latest limit of the simulation that it met. */
  readonly gap?: string;
  /** It is a lifecycle hook. */
  readonly isHook?: true;
  /** It runs a line of a session that is attached to the main process. */
  readonly attached?: AttachedLine;
}

export interface ProbeWatch {
  readonly id: number;
  readonly container: string;
  readonly ip: string;
  readonly check: ProbeAction;
  readonly last: ProbeActionResult | undefined;
  /** What the probe gets instead of a response, while the network blocks its path. */
  readonly blocked?: Answer | undefined;
}

export interface Observer {
  readonly client: Address;
  readonly id: number;
  readonly ip: string;
  readonly exchange: Exchange;
  readonly last: string;
  /** A connection that was let through once stays open, whatever policies come later. */
  readonly isEstablished?: true;
  /** The address that its connections come from, and the Service address that they are made to. */
  readonly source: string;
  readonly service?: Endpoint;
  /** What it gets instead of a response, while the network blocks its path. */
  readonly blocked?: Answer | undefined;
}

export interface LogFollower {
  readonly id: number;
  readonly container: string;
  /** How many lines have been sent. */
  readonly sentLineCount: number;
}

/** A dependency of a program, `host:port`, that the runtime observes on its behalf. */
export interface DependencyLink {
  readonly container: string;
  readonly name: string;
  /** What the host last reported, and what the program gets instead while the path is blocked. */
  readonly answer?: Answer;
  readonly blocked?: Answer | undefined;
}

/** How many lines of a container's log are kept. Source: the kubelet rotates at 10 MiB; a bound of this model. */
export const LOG_LINES_MAX = 1000;

/** Whether the pod has a kernel of its own: the handler `kata`, or one of its kinds. */
export function isVirtualMachine({ config }: Sandbox): boolean {
  return config.runtimeHandler?.startsWith("kata") === true;
}

export function withContainer(state: RuntimeState, container: Container): RuntimeState {
  return { ...state, containers: set(state.containers, container.view.id, container) };
}

export function withoutContainer(state: RuntimeState, id: string): RuntimeState {
  const sandbox = get(state.sandboxes, get(state.containers, id)?.view.sandbox ?? "");
  const containers = remove(state.containers, id);
  if (sandbox === undefined) return { ...state, containers };
  const updated = { ...sandbox, containers: sandbox.containers.filter((other) => other !== id) };
  return { ...state, containers, sandboxes: set(state.sandboxes, sandbox.view.id, updated) };
}

/** Removes a sandbox and its containers. */
export function withoutSandbox(state: RuntimeState, id: string): RuntimeState {
  const ids = get(state.sandboxes, id)?.containers ?? [];
  const containers = ids.reduce((remaining, container) => remove(remaining, container), state.containers);
  return { ...state, containers, sandboxes: remove(state.sandboxes, id) };
}

/** The containers of a sandbox, in the order in which they were made. */
export function containersIn(state: RuntimeState, sandbox: Sandbox | undefined): readonly Container[] {
  return (sandbox?.containers ?? []).flatMap((id) => get(state.containers, id) ?? []);
}

/** The sandboxes that have an address: one, or all those of the node's own network. */
export function sandboxesAt(state: RuntimeState, ip: string): readonly Sandbox[] {
  const found: Sandbox[] = [];
  forEach(state.sandboxes, (sandbox) => {
    if (sandbox.view.ip === ip) found.push(sandbox);
  });
  return found;
}

export function sandboxOf(state: RuntimeState, container: Container): Sandbox | undefined {
  return get(state.sandboxes, container.view.sandbox);
}

export function withLog(container: Container, lines: readonly LogLine[]): Container {
  if (lines.length === 0) return container;
  const log = [...container.log, ...lines].slice(-LOG_LINES_MAX);
  return { ...container, log, logCount: container.logCount + lines.length };
}
