import type { HostNames } from "../../api/x509/host-names.ts";
import type { NotSimulated } from "../../foundations/kernel/not-simulated.ts";
import type { SessionState } from "../../foundations/formats/client-session.ts";
import type { ApiRequest, ApiResponse, WatchEvent } from "../../api/wire.ts";
import type { Effect, Millis } from "../../foundations/kernel/process.ts";
import { START_GIT_SERVER } from "../../foundations/formats/git/protocol.ts";
import type { Script } from "../../api-client/conversation.ts";
import type { Note } from "../../foundations/kernel/note.ts";

/**
 * A command that a learner types: a conversation with its terminal, its files, the clock and an API server. kubectl and
 * the shell's tools are commands; the host that runs them (a process in the world, or the `workbook` command outside)
 * answers what they ask.
 */
export type Command = Script<CommandAsk, CommandAnswer, number>;

/** What a client shows to a server that asks for it by TLS, both in PEM. */
export interface ClientCertificate {
  readonly certificate: string;
  readonly key: string;
}

/** A program that prints credentials: the `exec` entry of a user in a kubeconfig. */
export interface CredentialPlugin {
  readonly command: string;
  readonly args: readonly string[];
  readonly environment: Readonly<Record<string, string>>;
  readonly apiVersion: string;
  readonly interactiveMode: string;
  readonly installHint: string;
  /** `provideClusterInfo`, and the extension of the cluster entry that is passed with it. */
  readonly wantsCluster: boolean;
  readonly clusterConfig: unknown;
}

/** How to reach a server over a real network. Commands inside a simulation have none. An empty string means "not set". */
export interface ServerAccess {
  /** The server that the kubeconfig names, which a flag may have replaced. */
  readonly configuredServer: string;
  /** The certificate authorities in PEM; undefined for the default ones. */
  readonly authority: string | undefined;
  readonly serverName: string;
  readonly proxyUrl: string;
  readonly token: string;
  readonly isTokenFromFlag: boolean;
  /** `user:password` */
  readonly basicAuth: string;
  readonly plugin: CredentialPlugin | undefined;
  /** `--request-timeout` */
  readonly timeoutMillis?: Millis | undefined;
  readonly impersonation?: Readonly<Record<string, string>> | undefined;
}

/** The requests that `kubectl proxy` passes on. Each member is a comma-separated list of regular expressions. */
export type ProxyFilter = Readonly<Record<"acceptHosts" | "acceptPaths" | "rejectPaths" | "rejectMethods", string>>;

/** The shell adds `asker` to what takes time: the words of the program that asks. */
export type CommandAsk = Ask & { readonly asker?: readonly string[] };

/** For the read log: how much of a response the program shows its user. The default is everything. */
export type Showing = "nothing" | "names" | "everything" | { readonly isWide: boolean; readonly hasLabels: boolean };

type Ask =
  /**
   * Sends a request; answered by `response`. `to` is the server that the command means, for a host that can reach several. With `trustsAll` it does not matter what
   * the server shows.
   */
  | {
      readonly kind: "request";
      readonly request: ApiRequest;
      /** For the access log: the program means to write, although it may stop after reading. */
      readonly isForWrite?: boolean;
      readonly shows?: Showing;
      /** After this long, the answer is `timeout`. */
      readonly timeoutMillis?: Millis;
      readonly to?: string;
      readonly client?: ClientCertificate;
      readonly trustsAll?: true;
      readonly serverName?: string;
      /** The names in the certificate that the client has seen, if it has dialed. */
      readonly certified?: HostNames;
      readonly access?: ServerAccess;
    }
  /** Reads what stands at a URL of the Internet; answered by `response`, whose header `status` has the whole status line, or `unreachable`. */
  | { readonly kind: "fetch"; readonly url: string }
  /** Opens a watch, a log stream, exec…; answered by `response`; then `next` reads from it. */
  | {
      readonly kind: "open";
      readonly request: ApiRequest;
      readonly shows?: Showing;
      /** After this long, the answer is `timeout`. */
      readonly timeoutMillis?: Millis;
      readonly to?: string;
      readonly client?: ClientCertificate;
      readonly trustsAll?: true;
      readonly serverName?: string;
      /** The names in the certificate that the client has seen, if it has dialed. */
      readonly certified?: HostNames;
      readonly access?: ServerAccess;
    }
  /**
   * Speaks to a server other than the API server: sends it a message of its own protocol; answered by `reply`, `unreachable` or `timeout`. With `isStream`,
   * answered by `done`; then `next` reads what it sends, as `reply`.
   */
  | {
      readonly kind: "call";
      /** `https://192.168.64.201:2379` */
      readonly url: string;
      /** Whether the client shows a certificate of its own. */
      readonly hasCertificate: boolean;
      readonly message: object;
      readonly timeoutMillis?: Millis;
      readonly isStream?: boolean;
      /** Adds `servers` to the message: the servers that this command knows, for the clients that the receiver starts. */
      readonly sharesServers?: true;
      /** Continues the previous call, whose reply may still arrive. */
      readonly isFollowUp?: true;
    }
  /** The next thing on the open stream `stream` (0 for the first opened, 1 …); answered by `event`, `data`, `closed` or `timeout`. */
  | { readonly kind: "next"; readonly stream: number; readonly timeoutMillis?: Millis }
  /** Sends data of the terminal up an open stream; answered by `done`. */
  | { readonly kind: "feed"; readonly stream: number; readonly channel: number; readonly text: string }
  /** Answered by `done`. With `hearsInterrupt`, Ctrl-C is answered by `interrupted` and the command ends itself; else Ctrl-C ends the command. */
  | { readonly kind: "sleep"; readonly millis: Millis; readonly hearsInterrupt?: boolean }
  /** Answered by `now`: the date in milliseconds since 1970. */
  | { readonly kind: "now" }
  /** When what stands at a path was written; answered as `now` is. */
  | { readonly kind: "written"; readonly path: string }
  | { readonly kind: "print"; readonly to: "stdout" | "stderr"; readonly text: string }
  /** Records that the command met a gap in the simulation; answered by `done`. */
  | { readonly kind: "not-simulated"; readonly gap: NotSimulated }
  /** Logs that a program's output is incomplete; answered by `done`. */
  | { readonly kind: "omission"; readonly gap: NotSimulated }
  /** Writes to the trace; answered by `done`. */
  | { readonly kind: "note"; readonly note: Note }
  /** Answered by `file`, `missing` or `denied`. A directory's listing is a file whose `entries` are set. */
  | { readonly kind: "read"; readonly path: string }
  /** Answered by `done` or `denied`. */
  | {
      readonly kind: "write";
      readonly path: string;
      readonly text: string;
      /** `text` is the file's content plus an addition, so the write keeps what other processes append meanwhile. */
      readonly isAppended?: boolean | undefined;
    }
  /** Makes a directory, and those above it; answered by `done`. */
  | { readonly kind: "make-directory"; readonly path: string }
  /** Takes a file away, or a directory with all that is in it; answered by `done`. */
  | { readonly kind: "remove"; readonly path: string }
  /** What the next line of the same shell shall find; answered by `done`. */
  | { readonly kind: "keep"; readonly memory: ShellMemory }
  /** Starts a line as a job beside the prompt; answered by `job`, or by `missing` if this command cannot have jobs. */
  | { readonly kind: "start-job"; readonly number: number; readonly line: string; readonly memory: ShellMemory }
  /** Waits for a job; answered by `reply`, `timeout` or `unreachable`. */
  | { readonly kind: "order-job"; readonly pid: number; readonly order: JobOrder }
  /** The learner sits down in a shell elsewhere: the next lines go there. Heard by the learner's shell alone; answered by `done`. */
  | { readonly kind: "enter"; readonly inside: Inside }
  /** All of standard input, or the next line of it; answered by `file`. */
  | { readonly kind: "stdin"; readonly isLine?: true }
  /**
   * From now on what comes on standard input goes up an open stream, key by key from a terminal; answered by `done`. Asked only where an invocation knows whether
   * it has a terminal.
   */
  | { readonly kind: "type"; readonly stream: number; readonly isTerminal: boolean }
  /** Runs a program of this machine on files that it finds below /tmp; answered by `ended`, `denied`, or `missing` where there is no such program. */
  | {
      readonly kind: "launch";
      readonly words: readonly string[];
      readonly files: readonly (readonly [path: string, text: string])[];
    }
  /** Opens the learner's editor on a text; answered by `file` with what was saved, by `missing` when the editor failed. */
  | { readonly kind: "edit"; readonly path: string; readonly text: string }
  /**
   * Serves the API of `to`, or a tunnel to a Pod, on a port of this machine until the command ends; answered by `listening`, or `missing` where
   * there are no sockets.
   */
  | {
      readonly kind: "proxy";
      readonly port: number;
      /** For a port-forward: its open stream, the path of that stream, and the port of the Pod. */
      readonly tunnel?: {
        readonly stream: number;
        readonly path: string;
        readonly port: number;
      };
      readonly filter?: ProxyFilter;
      readonly to: string;
      readonly client?: ClientCertificate;
      readonly trustsAll?: true;
      readonly serverName?: string;
      readonly access?: ServerAccess;
    };

/** Wait until the job has opened its port; wait until it ends; or press Ctrl-C for it. */
export type JobOrder = "serve" | "end" | "interrupt";

export type CommandAnswer =
  | { readonly kind: "job"; readonly pid: number }
  | { readonly kind: "listening"; readonly port: number }
  | { readonly kind: "response"; readonly response: ApiResponse }
  /** The server could not be reached; `message` as the operating system words it: `connection refused`. */
  /** With `isUntried`, the URL is not that of a known server, and only the network can tell what is there. */
  | { readonly kind: "unreachable"; readonly message: string; readonly isUntried?: true }
  | { readonly kind: "event"; readonly event: WatchEvent }
  | { readonly kind: "data"; readonly channel: number; readonly text: string }
  | { readonly kind: "closed"; readonly status?: unknown }
  | { readonly kind: "timeout" }
  | { readonly kind: "reply"; readonly message: unknown }
  | { readonly kind: "now"; readonly millis: number }
  | { readonly kind: "done" }
  | { readonly kind: "interrupted" }
  | { readonly kind: "ended"; readonly stdout: string; readonly stderr: string; readonly exitCode: number }
  | { readonly kind: "file"; readonly text: string; readonly entries?: readonly string[] }
  | { readonly kind: "missing" }
  /** `message` as Go words it: `open /etc/hosts: permission denied`. */
  | { readonly kind: "denied"; readonly message: string };

/** A shell in a container or on a node, where the lines of the learner go until `exit`. */
export interface Inside {
  /** The words that carry a script there, which is the last one: `kubectl exec web -c nginx -- sh -c`, `ssh worker-1`. */
  readonly words: readonly string[];
  /** Without the directory, which only the shell there knows. */
  readonly prompt: string;
  /** What was typed there and lasts: where it went, what it has set. */
  readonly lines: readonly string[];
  /** A database client that gets the lines instead. `outerPrompt` is absent if no shell is behind it. */
  readonly client?: { readonly command: string; readonly state: SessionState; readonly outerPrompt?: string };
  /** The shell that `exit` returns to, if this one was started in another. */
  readonly outer?: Inside;
  /** The command that runs this shell's scripts within the outer one, such as `ip netns exec blue bash -c`. */
  readonly carrier?: string;
  /** The container's ID. The session ends with that container. */
  readonly containerId?: string;
  /** The line that follows when the learner leaves. */
  readonly after?: string;
  /** What is said then; without it kubectl tells a code that is not zero. */
  readonly farewell?: string;
}

/** A line that runs beside the prompt: `kubectl proxy &`. */
export interface Job {
  readonly number: number;
  readonly line: string;
  /** The number of its command. */
  readonly pid: number;
}

/** What a shell remembers from one line to the next. */
export interface ShellMemory {
  /** Variables whose values are not those of the environment. */
  readonly variables: Readonly<Record<string, string>>;
  readonly exported: readonly string[];
  /** Arrays and variables with attributes; null for a variable of the environment that was unset. */
  readonly others?: readonly (readonly [string, unknown])[];
  readonly positional?: readonly string[];
  readonly options?: string;
  /** The modes that `chmod` has set, by path. */
  readonly modes?: readonly (readonly [string, number])[];
  /** Functions by name; their bodies are the shell's own business. */
  readonly functions: readonly (readonly [string, unknown])[];
  readonly workingDirectory: string;
  /** `$?` */
  readonly status: number;
  readonly inside?: Inside;
  /** After `sudo -i`: the shell that `exit` returns to. */
  readonly outer?: ShellMemory;
  /** Those that have not ended, oldest first. */
  readonly jobs?: readonly Job[];
}

/** What a command is started with. */
export interface Invocation {
  /** The words after quoting: `["kubectl", "get", "pods"]`. */
  readonly argv: readonly string[];
  readonly environment: Readonly<Record<string, string>>;
  readonly workingDirectory: string;
  /** Whether standard input is a terminal, which is what a person sits at; absent: it is. */
  readonly hasTerminal?: boolean;
  /** Whether requests go over a real network, and so need a `ServerAccess`. */
  readonly usesNetwork?: boolean;
  /** Set within a program that another one has launched. */
  readonly isChildProgram?: true;
  /** What the shell's lines before have left. */
  readonly memory?: ShellMemory;
  /** The modes that `chmod` has set on the laptop, by path. */
  readonly modes?: ReadonlyMap<string, number>;
  /** Changes one of those modes. */
  readonly setMode?: (path: string, mode: number) => void;
  /** The lines typed so far, this one too, where it asks for them. */
  readonly history?: readonly string[];
  /** Where the API server is, as the kubeconfig says: `https://127.0.0.1:6443`. */
  readonly server: string;
}

/** A server that a command may `call`. */
export interface CallPlace {
  /** `192.168.64.201:2379` */
  readonly place: string;
  readonly address: string;
  /** It speaks TLS, and only to clients with a certificate. */
  readonly isSecure: boolean;
  /** Starts the server before a call. */
  readonly start?: Effect;
}

/** Where git calls its server, which every world has. No node has this name. */
export const GIT_SERVER_URL = "@git";

/** What a call finds: where it goes, or why it goes nowhere. */
export function placeOfCall(
  places: readonly CallPlace[],
  call: { readonly url: string; readonly hasCertificate: boolean },
): CallPlace | { readonly problem: "connection refused" | "no such host" | "not authenticated" } {
  if (call.url === GIT_SERVER_URL)
    return { place: call.url, address: START_GIT_SERVER.address, isSecure: false, start: START_GIT_SERVER };
  const isSecure = call.url.startsWith("https://");
  const bare = call.url.replace(/^\w+:\/\//, "").replace(/\/.*$/, "");
  const found = places.find((one) => one.place === bare);
  if (found === undefined) return { problem: call.url.startsWith("ssh:") ? "no such host" : "connection refused" };
  if (found.isSecure !== isSecure || (isSecure && !call.hasCertificate)) return { problem: "not authenticated" };
  return found;
}
