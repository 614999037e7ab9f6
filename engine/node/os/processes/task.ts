// The types for a container's processes (tasks), and the context in which they run.
import type { ServerAccess } from "../../../api/server-access.ts";
import type { Notices } from "../../../foundations/kernel/not-simulated.ts";
import type { Read } from "../../../foundations/kernel/read-log.ts";
import type { Address, Effect, Millis } from "../../../foundations/kernel/process.ts";
import type { ServerFiles } from "../../../api/server-files.ts";
import type { SortedMap } from "../../../foundations/kernel/sorted-map.ts";
import type { Answer, DatabaseView, Exchange } from "../../../network/stack/exchange.ts";
import type { ContainerConfig, LogLine, User } from "../../container-runtime/cri.ts";
import type { OpenSession } from "../../../foundations/formats/client-session.ts";
import type { ConnectionHandling, ServerBehavior, HttpPath, Range, SignalAction } from "./server-program.ts";
import type { DetachedProcess } from "./detached.ts";
import type { Disk, IpcTable } from "../files/file-system.ts";
import type { Frontend } from "../../applications/haproxy/configure.ts";
import type { CachedName, PeerState } from "../../applications/reverse-proxy/pool.ts";
import type { NginxSite } from "../../applications/nginx/respond.ts";
import type { ShopState } from "../../applications/tea-shop/state.ts";
import type { MachineView } from "./machine-view.ts";
import type { AppletCall, AppletResult } from "./applet-call.ts";
import type {
  ClientQuestion,
  ClientReport,
  LineOutput,
  RemoteProgram,
  SshSession,
} from "../../../foundations/posix/remote.ts";
import type { ProgramLaunch, Session } from "../../../foundations/posix/shell/host.ts";
import type { DescriptorTable, Pipe, Shell } from "../../../foundations/posix/shell/state.ts";
import type { NetworkAccess, TimedCapture } from "../connections/network-state.ts";
import type { ContainerNetwork } from "./container-network.ts";

/** A process of a container, as data. It changes only at the times that `nextAt` names, and when a signal arrives. */
export type Task = ShellTask | ServerTask | WaitTask | HogTask | ExitedTask;

/** A shell that works through a script. */
export interface ShellTask extends Shell<Task> {}

export interface NewShell extends ListedProcess {
  /** It runs a typed line, and stands for the session's interactive shell. */
  readonly isSession: boolean;
}

/** A server. The times of its state changes are chosen when it starts. */
export interface ProgressLine {
  readonly at: Millis;
  readonly text: string;
}

export interface ServerTask {
  readonly kind: "server";
  readonly pid: number;
  readonly program: ServerProgram;
  readonly startedAt: Millis;
  /** When it begins to listen. */
  readonly listensAt: Millis;
  /** Before this time, it responds with 503 or NOT_SERVING. */
  readonly readyAt: Millis;
  /** The lines about its start that it has yet to log, oldest first. */
  readonly progress?: readonly ProgressLine[];
  /** From this time on, it accepts connections but never responds. */
  readonly hangsAt: Millis | undefined;
  /** When it exits by itself, and how. */
  readonly exitsAt: Millis | undefined;
  readonly exitCode: number;
  /** When it is OOM-killed, because its memory reaches the container's limit. */
  readonly oomKillDueAt: Millis | undefined;
  /** A control plane component that runs but does nothing, because it cannot connect or authenticate. */
  readonly isLockedOut?: true;
  /** Settings from a control plane component's flags and files, for the world's processes that implement it. */
  readonly daemon?: {
    /** Processes that it does not start. */
    readonly disabled?: readonly string[];
    /** The API server's certificate, if it is not the one at kubeadm's path. */
    readonly certificate?: string;
    readonly access?: ServerAccess;
    /** The text of kube-proxy's configuration file. */
    readonly configuration?: string;
    /** What `etcdutl snapshot restore` has put into etcd's data directory. */
    readonly restored?: unknown;
    /** The API server's settings for encryption at rest and auditing. */
    readonly files?: ServerFiles;
  };
  /** The PIDs of nginx's workers, once it has replaced one. */
  readonly workers?: readonly number[];
  /** Set by a fault. */
  readonly condition: ServerCondition;
  /** Extra latency for each response, from a fault or the CPU limit. */
  readonly slownessMillis: Millis;
  /** The factor by which the CPU limit slows a request's work: 2 for a limit of half a core. */
  readonly workSlowdown: number;
  /** The latest response of each dependency, by `host:port`. */
  readonly dependencies: SortedMap<string, Answer>;
  /** When it exits after a stop signal. */
  readonly drainsUntil: Millis | undefined;
  /** Set by that signal. */
  readonly connections?: ConnectionHandling;
  readonly nextBeatAt: Millis | undefined;
  /** For `nc -l`: where its output goes, and what it has received but not yet written there. */
  readonly output?: { readonly target: DescriptorTable["stdout"]; readonly text: string };
  /** What a reverse proxy knows about its servers, by the name of their pool. */
  readonly pools?: Readonly<Record<string, readonly PeerState[]>>;
  readonly names?: readonly CachedName[];
  /** The memory that each busy client makes it use. */
  readonly loads?: readonly { readonly source: string; readonly bytes: number; readonly until: Millis }[];
  readonly shop?: ShopState;
  /** The state of the storefront's periodic work. */
  readonly round?: {
    readonly dueAt: Millis;
    readonly retriedUntil: Millis;
    readonly cachedUntil: Millis;
    readonly status: string;
  };
}

/**
 * `well` is healthy, `broken` returns errors, `hung` accepts connections but never responds, and `closed` refuses them.
 */
export type ServerCondition = "well" | "hung" | "broken" | "closed";

/** A server's behavior, as data. The image defines it, and the container's environment and arguments may change it. */
export interface ServerProgram extends ServerBehavior {
  readonly name: string;
  readonly ports: readonly ListenedPort[];
  readonly paths: Readonly<Record<string, HttpPath>>;
  /** The body of a 200 response to every request, over HTTP or HTTPS; gRPC health checks pass as well. */
  readonly onlyResponse?: string;
  /** It follows an image profile: its environment changes nothing, and its requests in flight are lost if it ends. */
  readonly isDescribed?: true;
  /** For `nc -l`: its standard input, which it sends to a client. */
  readonly reply?: string;
  /** Every path gets the response of `/`. */
  readonly isAnyPath?: true;
  /** What the clients of a database see of it. */
  readonly database?: Omit<DatabaseView, "text">;
  /** Served files: a path that is not in `paths` is looked up below it; 404 when it is not there. */
  readonly documentRoot: string | undefined;
  /** The server blocks of an nginx configuration, which replace `paths` and `documentRoot`. */
  readonly sites?: readonly NginxSite[];
  readonly frontends?: readonly Frontend[];
  /** Status of a path that is neither in `paths` nor a file. */
  readonly otherStatus: number;
  readonly latencyMillis: Millis;
  /** The CPU time that a request for any path uses. It is a part of `latencyMillis`. */
  readonly workMillis?: Millis;
  /** The time until it listens. The server picks a random duration from each range when it starts. */
  readonly listenMillis: Range;
  /** The further time until it is ready. */
  readonly readyMillis: Range;
  /** When it stops responding, although it still accepts connections. */
  readonly hangAfterMillis: Range | undefined;
  readonly exitAfterMillis: Range | undefined;
  readonly exitCode: number;
  /** At the container's limit, it is OOMKilled. */
  readonly memoryBytes: number;
  readonly leakBytesPerSecond: number;
  /** The CPU that it wants. A lower limit slows its start and its responses. */
  readonly cpuMilli: number;
  /** `host:port` of the servers outside the cluster that it needs. */
  readonly dependencies: readonly string[];
  /** What a signal does: absent means the default action, which PID 1 ignores. */
  readonly signals: Readonly<Record<string, SignalAction>>;
  /** The signal that `-s WORD` sends to the running server, by word. */
  readonly orders?: Readonly<Record<string, string>>;
  /** The text that the program prints to stderr instead of starting, by first argument. */
  readonly answers?: Readonly<Record<string, string>>;
  /** A file that it touches periodically while it is healthy. */
  readonly heartbeat: { readonly path: string; readonly everyMillis: Millis } | undefined;
  /** How many records it loads before it listens. With them, it logs the progress of its start. */
  readonly records?: number;
  /** What it logs when it starts. A line may contain `{port}`, `{version}`, `{hostname}` and the time, as in `{%F %T}`. */
  readonly logLines: readonly string[];
  /** For a database only: without one of these variables, it refuses to initialize an empty data directory and exits with 1. */
  readonly needs?: { readonly variables: readonly string[]; readonly refusal: string };
  /** Selects the style of its responses and its access log. */
  readonly software?: WebServer;
  /** `1.27.5`, where that matters. */
  readonly version?: string;
  readonly isGrpcHealthServed: boolean;
}

export interface ListenedPort {
  readonly port: number;
  readonly protocol: "http" | "tcp" | "udp" | "grpc";
  /** It is bound to 127.0.0.1, so only its own Pod can connect. */
  readonly isLoopback?: true;
  /** It is bound to this one address, which is not a loopback address. */
  readonly address?: string;
  /** It accepts TLS. Its certificate is not modeled. */
  readonly hasTls?: true;
  /** A Kubernetes component's secure port: see secure-port.ts. */
  readonly isSecurePort?: true;
  /** The process of the world that answers requests in the program's place. */
  readonly handler?: Address;
}

/** `sleep`, `tail -f`: nothing happens until it is over. */
export interface WaitTask {
  readonly kind: "wait";
  readonly pid: number;
  readonly until: Millis | undefined;
  readonly exitCode: number;
  /** The command line, as `ps` shows it. */
  readonly command?: string;
  /** For a loop that only sleeps, the length of an iteration. Traps run between iterations. */
  readonly periodMillis: Millis | undefined;
  readonly since: Millis;
  /** It uses a whole CPU core. */
  readonly isBusy?: true;
  /** It ends with the line that has started it. */
  readonly isAttached?: true;
  /** A database client at its prompt, with the unfinished line that has been typed. */
  readonly session?: OpenSession & { readonly words: readonly string[]; readonly text: string };
  /** It runs outside the runtime: see shell/remote.ts. */
  readonly remote?: RemoteProgram;
  readonly client?: ClientState;
  /** It stands for a job of an earlier line on the node, and ends with that job. */
  readonly isJob?: true;
  /** It is tcpdump, and prints to these routes when its time is up. */
  readonly capture?: TimedCapture & { readonly routes: DescriptorTable };
  /** It waits for a shell that `chroot` has opened on the node, and passes its input on. */
  readonly isChrootShell?: true;
  /** For a program that starts once its input is complete, the input so far. */
  readonly unfed?: { readonly words: readonly string[]; readonly text: string };
}

export interface ClientState {
  /** The pid that it started with, which `&` changes. */
  readonly pid: number;
  readonly address?: Address | undefined;
  /** The number of its last report. */
  readonly reported: number;
  /** Its standard input, unless that is an open pipe of its shell. */
  readonly input?: Pipe | undefined;
  /** The files of its process substitutions. */
  readonly files?: ProgramLaunch["files"] | undefined;
  readonly question?: ClientQuestion | undefined;
  /** The editor or diff program that it has started, with its output so far. */
  readonly child?: { readonly task: Task; readonly log: readonly LogLine[] } | undefined;
}

/** A line of ssh, or a background job of one, between two steps: see system/lines.ts. */
export interface NodeLine {
  readonly name: string;
  /** The name of the line that ssh has sent. */
  readonly owner: string;
  readonly session: SshSession;
  readonly task: Task;
  readonly nextPid: number;
  readonly isJob?: true;
  /** The ID of the stream on which ssh reads its output. Without one, the output collects in `unsent`. */
  readonly stream?: number;
  readonly unsent: readonly LineOutput[];
}

/** A process that takes memory until the kernel kills it. */
export interface HogTask {
  readonly kind: "hog";
  readonly pid: number;
  readonly since: Millis;
  readonly killedAt: Millis | undefined;
}

export interface ExitedTask {
  readonly kind: "exited";
  readonly pid: number;
  readonly code: number;
  /** Whether it was OOM-killed. */
  readonly wasOomKilled: boolean;
  /** Background processes that outlive it. */
  readonly orphans?: readonly Task[];
}

/** The environment that a task reads and changes while it runs. It lasts for one step. */
export interface TaskContext extends Notices {
  /** What its programs have answered and which files were read. Absent where no command of the learner can be running. */
  readonly reads?: Read[] | undefined;
  readonly now: Millis;
  readonly epochMillis: number;
  disk: Disk;
  /** Makes what a nested program has written visible to the servers that it is about to ask. */
  readonly publish?: (disk: Disk) => void;
  /** The total latency of the program's requests. */
  waitedMillis?: Millis;
  /** Requests to servers of the same node, for their logs. */
  readonly visits?: LoggedRequest[];
  /** The standard input of an `exec` command. */
  stdin?: string;
  /** The container's main process has a terminal. */
  readonly hasTerminal?: boolean;
  /** Set where input comes while the program runs: from a terminal, or from a pipe that stays open. */
  readonly typing?: "terminal" | "pipe";
  readonly log: LogLine[];
  /** The redirections of a program that a shell has started. */
  readonly routes?: DescriptorTable | undefined;
  /** The pipes of the shells that are running at this moment. */
  session?: Session | undefined;
  /** What the remote program with this pid has printed. */
  readonly remoteResult?: ClientReport | undefined;
  /** The program runs for a kubectl, as its editor does. */
  readonly isChildProgram?: boolean;
  /** On a node: the line of ssh that is running. Absent where nothing can wait for a later step. */
  readonly line?:
    | (Pick<NodeLine, "owner" | "session"> & {
        readonly node: string;
        readonly orders: Effect[];
        /** False for a job, which has no terminal. */
        readonly askTerminal: (question: ClientQuestion) => boolean;
        /** Returns a job, whose unsent output the caller must print. */
        readonly takeJob: (pid: number) => NodeLine | undefined;
      })
    | undefined;
  /** The addresses that a container needs to start kubectl, and the effects that start it. Absent in a probe. */
  readonly client?: {
    readonly node: string;
    readonly container: string;
    readonly server: Address;
    readonly orders: Effect[];
  };
  readonly environment: readonly (readonly [string, string])[];
  readonly workingDirectory: string;
  readonly hostname: string;
  /** The namespace of its Pod. */
  readonly namespace?: string | undefined;
  /** The System V objects, if the IPC namespace is not that of its /dev/mqueue. Those of another process cannot be changed. */
  readonly ipc?: { table: IpcTable; readonly isBorrowed: boolean };
  /** The release of its kernel, where that is not the machine's. */
  readonly kernel?: string;
  /** The uid and groups. Absent outside a container, which means root. */
  readonly user?: User | undefined;
  readonly capabilities?: ContainerConfig["capabilities"];
  readonly seccomp?: ContainerConfig["seccomp"];
  /** While a program runs under a seccomp filter: the error of the system call that changes a file in that way. */
  readonly refuseChange?: (change: string) => string | undefined;
  /** Whether a component of the node has the port, but not on the address that is dialed. */
  readonly isBoundElsewhere?: (port: number, address: string) => boolean;
  readonly memoryLimitBytes: number | undefined;
  readonly cpuLimitMilli?: number | undefined;
  /** Whether it may change its network: the capability NET_ADMIN. */
  readonly isNetworkAdmin?: boolean;
  /** The capability KILL was dropped, so even root can signal only its own processes. */
  readonly lacksKill?: () => boolean;
  /** The node's network tables. Absent if there is no node. */
  readonly networks?: NetworkAccess;
  /** The image's entrypoint script has started the program. */
  readonly isEntered?: true;
  /** The command was called as `busybox NAME`, so no package's program replaces it. */
  readonly isBusyBoxCall?: boolean;
  /** The command runs in the background: the shell does not wait for it. */
  isBehind?: boolean;
  /** When `timeout` ends the command, and the exit code that it has then. */
  readonly limit?: { readonly millis: Millis; readonly code: number };
  /** The program that a background tool has executed, and its network namespace. */
  became?: Omit<DetachedProcess, "pid" | "startedAt">;
  /** Collects programs that outlive their command line. Absent if none may. */
  readonly detached?: DetachedProcess[];
  /** Set by a tool that executes another program, to collect the output callbacks of programs that keep running. */
  readonly lasting?: NonNullable<AppletResult["continueInBackground"]>[];
  /** The container's network, if it has one. */
  readonly inside?: ContainerNetwork | undefined;
  /** The seed of the container's random stream. */
  readonly chance: number;
  /** Servers of the same network namespace that listen. */
  readonly listeners?: () => readonly {
    readonly port: number;
    readonly pid: number;
    readonly name: string;
    readonly isUdp: boolean;
    readonly address?: string;
  }[];
  /** The ports of the database servers whose Unix socket this container sees at a path. */
  readonly socketPorts?: (server: "mysqld" | "postgres", path: string) => readonly number[];
  /** Ports in use by other processes than `pid` in the same network namespace. */
  readonly takenPorts: (pid: number) => readonly number[];
  /** Ports to which a flow keeps a pool of connections. */
  readonly pooledPorts?: () => readonly number[];
  /** The servers that the image knows by command name. */
  readonly servers: Readonly<Record<string, ServerProgram>>;
  /** The tools of a node, in addition to the image's programs. */
  readonly programs?: Readonly<Record<string, Program>>;
  /** Whether the package of one of those is missing now. */
  readonly isUninstalled?: (name: string) => boolean;
  /** Programs that the image has beside those of its base system, or in their place. */
  readonly formerPrograms?: Readonly<Record<string, Program>> | undefined;
  /** The processes of the container, for `ps` and `kill`. */
  readonly processes: () => readonly ListedProcess[];
  /** The PID of the container's main process, which is not 1 in a shared namespace. */
  readonly mainPid?: () => number;
  /** The enclosing shells that have not waited yet, and so are missing from `processes`. */
  newShells?: readonly NewShell[];
  /** The manifest that kubeadm wrote for a control plane component; undefined for other programs, and until the node has its files. */
  readonly kubeadmManifest?: (component: string) => string | undefined;
  /** Whether it runs from one of kubeadm's manifests, whose flags cannot have changed before the node has its files. */
  readonly isFromKubeadm?: (component: string) => boolean;
  readonly apiServerIp?: string | undefined;
  readonly etcdRestoredAt?: Millis | undefined;
  /** The node's resource totals. Absent if there is no node. */
  readonly machine?: () => MachineView;
  nextPid: number;
  /** Set when something read the clock. */
  hasReadClock: boolean;
  /** Set when the kernel OOM-kills a process. */
  hadOomKill: boolean;
  /** Signals that processes sent to others, by pid. */
  readonly sent: SentSignal[];
  /** Set while one of those is delivered. */
  delivery?: SentSignal["delivery"];
  /** Passed in because the shell cannot import these functions without a cycle. */
  readonly tools: TaskOperations;
}

export interface SentSignal {
  readonly pid: number;
  readonly signal: string;
  readonly host?: ListedProcess["host"];
  /** The sender's PID, and the worker of the receiving server that the signal is for. */
  readonly delivery?: { readonly sender: number; readonly worker?: number } | undefined;
}

/** A single request and its response, for the access log. */
export interface LoggedRequest {
  readonly ip: string;
  /** The address that it came from. */
  readonly client: string;
  readonly exchange: Exchange;
  readonly answer: Answer;
  readonly at: Millis;
}

export type WebServer = "nginx" | "apache" | "busybox";

/** A process as `ps` and `top` show it. */
export interface ListedProcess {
  readonly pid: number;
  readonly command: string;
  readonly parent?: number;
  readonly startedAt?: Millis;
  /** It is part of its parent's task. */
  readonly isWorker?: boolean;
  /** What `ps` shows instead of the command. */
  readonly title?: string;
  /** With hostPID: its name on the node, and its container with its PID there. A daemon has no container. */
  readonly host?: { readonly name: string; readonly container: string | undefined; readonly ownPid: number };
  /** Root when absent. */
  readonly uid?: number;
  readonly memoryBytes?: number;
  readonly cpuMilli?: number;
}

/** A program that ends at once. */
export type Program = (call: AppletCall, context: TaskContext) => AppletResult;

export interface TaskOperations {
  readonly nextAt: (task: Task, now: Millis) => Millis | undefined;
  readonly advance: (task: Task, context: TaskContext) => Task;
  readonly signal: (task: Task, name: string, context: TaskContext, isInit: boolean) => Task;
  readonly launch: (words: readonly string[], pid: number, context: TaskContext) => Task | LaunchProblem;
}

/** Why a program does not start, and the exit code that a shell gives for it. */
export interface LaunchProblem {
  readonly problem: string;
  readonly code: number;
  /** The path is a directory, for which the kernel and the shells report different errors. */
  readonly isDirectory?: true;
}

/** Calls `run` with a modified copy of the context, and copies its side effects back. */
export function withContext<Result>(
  context: TaskContext,
  changes: Partial<TaskContext>,
  run: (inner: TaskContext) => Result,
): Result {
  const inner: TaskContext = { ...context, ...changes };
  const result = run(inner);
  context.disk = inner.disk;
  context.nextPid = inner.nextPid;
  context.hasReadClock = context.hasReadClock || inner.hasReadClock;
  context.hadOomKill = context.hadOomKill || inner.hadOomKill;
  return result;
}

export function exited(pid: number, code: number, wasOomKilled = false): ExitedTask {
  return { kind: "exited", pid, code, wasOomKilled };
}
