// The messages with which a node's shell hands a program to ssh, and ssh hands back the result.
import type { SortedMap } from "../kernel/sorted-map.ts";
import type { DescriptorTable } from "./shell/state.ts";
import type { ToolResult } from "./tool.ts";

export interface RemoteProgram {
  readonly words: readonly string[];
  readonly environment: readonly (readonly [string, string])[];
  readonly workingDirectory: string;
  readonly stdin: string;
  readonly routes: DescriptorTable;
  /** The names and addresses of the node at which etcd does not listen. */
  readonly refusedHosts?: readonly string[];
}

/** A line that waits for such a program. `task` and `nextPid` are the node's own, and come back unchanged. */
export interface SuspendedLine {
  readonly program: RemoteProgram;
  readonly pid: number;
  readonly task: unknown;
  readonly nextPid: number;
}

export interface ResumedLine extends SuspendedLine {
  readonly result: ToolResult;
}

/** How a container's kubectl or etcdctl is started. */
export interface PodCommand {
  readonly program: RemoteProgram;
  readonly container: string;
  readonly pid: number;
  readonly files: SortedMap<string, string>;
  /** The addresses of the API server and of the container runtime. */
  readonly server: string;
  readonly runtime: string;
  /** The URLs of the Service `kubernetes`, if the Pod reaches it. */
  readonly urls: readonly string[];
  /** The Pod does not reach the API server's own address either. */
  readonly isCutOff: boolean;
  /** In etcd's Pod: the address of that member, and the hosts and ports at which it listens. */
  readonly etcd?: { readonly address: string; readonly places: readonly string[] };
}

/** The output of a container's kubectl since its last report. `code` is set in the final report. */
export interface PodOutput extends Required<Pick<ToolResult, "stdout" | "stderr" | "writes">> {
  readonly kind: "pod-output";
  readonly container: string;
  readonly pid: number;
  readonly number: number;
  readonly code: number | undefined;
}

/** This program lets what a line has done so far take effect, and waits for a number of seconds. */
export const PAUSE = "workbook-pause";

/** Each line of a session on a node has a shell of its own. This built-in gives it a background job of an earlier line, by pid. */
export const ADOPT = "workbook-job";

/** ssh asks whether a line is still running. The node confirms that by sending the message back after `waitMillis`. */
export interface SshKeepAlive {
  readonly kind: "ssh-keep-alive";
  readonly waitMillis: number;
}
