// The messages between ssh, a node's runtime, and the kubectl or etcdctl that a node or a container has started. Such a
// *client* is a process of its own, because the runtime cannot import it. It reports its output to the runtime, and asks
// there for its files and its input.
import type { DescriptorTable } from "./shell/state.ts";
import type { ToolResult } from "./tool.ts";

export interface RemoteProgram {
  readonly words: readonly string[];
  readonly environment: readonly (readonly [string, string])[];
  readonly workingDirectory: string;
  readonly routes: DescriptorTable;
}

/** The settings of a client's process. */
export interface ClientLaunch {
  readonly program: RemoteProgram;
  readonly node: string;
  /** The container's ID, or the name of the line on the node. */
  readonly owner: string;
  readonly pid: number;
  readonly startsAt: number;
  /** Another client has started it, through an editor or a diff program. */
  readonly isChildProgram: boolean;
  readonly place: InContainer | OnNode;
}

export interface InContainer {
  readonly kind: "container";
  /** The address of the API server. */
  readonly server: string;
  /** The URLs of the Service `kubernetes`, if the Pod reaches it. */
  readonly urls: readonly string[];
  /** The Pod does not reach the API server's own address either. */
  readonly isCutOff: boolean;
  /** In etcd's Pod: the address of that member, and the hosts and ports at which it listens. */
  readonly etcd?: { readonly address: string; readonly places: readonly string[] };
}

export interface OnNode extends SshSession {
  readonly kind: "node";
  /** The names and addresses of the node at which etcd does not listen. */
  readonly refusedHosts: readonly string[];
}

export interface SshSession {
  /** The address of the learner's command. */
  readonly command: string;
  /** The servers that this command knows. The node only passes them on. */
  readonly servers: unknown;
}

/** What a client needs of the machine that it runs on. Paths are absolute. */
export type MachineRequest =
  | { readonly kind: "stdin" }
  | { readonly kind: "read" | "written" | "make-directory" | "remove"; readonly path: string }
  | { readonly kind: "write"; readonly path: string; readonly text: string }
  /** Opens a TCP connection, to learn whether an API server listens there. */
  | { readonly kind: "dial"; readonly host: string; readonly port: number }
  /** Runs a line of shell in the client's directory and environment. */
  | { readonly kind: "run"; readonly line: string }
  /** A request that only the learner's terminal can answer, such as one for an editor. */
  | { readonly kind: "terminal"; readonly request: unknown };

export type MachineAnswer =
  | { readonly kind: "done" | "missing" }
  | { readonly kind: "file"; readonly text: string; readonly entries?: readonly string[] }
  | { readonly kind: "dialed"; readonly result: unknown }
  | { readonly kind: "denied"; readonly message: string }
  | { readonly kind: "now"; readonly millis: number }
  | { readonly kind: "ended"; readonly stdout: string; readonly stderr: string; readonly exitCode: number };

export interface ClientQuestion {
  readonly client: string;
  readonly id: number;
  readonly request: MachineRequest;
}

/** A client's output since its last report, and what it now waits for. `code` is set in the final report. */
export interface ClientReport extends Pick<ToolResult, "stdout" | "stderr"> {
  readonly kind: "client-report";
  readonly owner: string;
  readonly pid: number;
  readonly number: number;
  readonly code: number | undefined;
  /** The same output in the order in which it was printed, where that is known. */
  readonly printed?: readonly { readonly to: "stdout" | "stderr"; readonly text: string }[];
  readonly question?: ClientQuestion | undefined;
}

/** What a line on a node has printed since its last message. */
export interface LineOutput extends Pick<ToolResult, "stdout" | "stderr" | "code"> {
  /** The length of the part of `stderr` that came before the first output, such as tcpdump's banner. */
  readonly earlyStderrLength?: number;
  /** The line's name, if it is not over. */
  readonly running?: string;
  /** What one of its clients asks of the terminal. */
  readonly question?: ClientQuestion;
  /** Set if the line has rebooted or powered off the machine. */
  readonly endsSession?: true;
  /** The programs that it has left running in the background. */
  readonly jobs?: readonly number[];
}

/** What ssh sends about a line that is not over. */
export type LineOrder =
  /** Opens a stream of the line's further output. Closing that stream ends the line. */
  | { readonly kind: "ssh-follow"; readonly line: string }
  | { readonly kind: "ssh-answer"; readonly question: ClientQuestion; readonly answer: unknown };

/** Each line of a session on a node has a shell of its own. This built-in gives it a background job of an earlier line, by pid. */
export const ADOPT = "workbook-job";

/** ssh asks whether a line is still running. The node confirms that by sending the message back after `waitMillis`. */
export interface SshKeepAlive {
  readonly kind: "ssh-keep-alive";
  readonly waitMillis: number;
}
