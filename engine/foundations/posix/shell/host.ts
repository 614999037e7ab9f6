// What the interpreter needs from the machine that it runs on: the laptop, a container or a node.
import type { NotSimulated } from "../../kernel/not-simulated.ts";
import type { SortedMap } from "../../kernel/sorted-map.ts";
import type { Files } from "../files/files.ts";
import type { HostSteps } from "../tool.ts";
import type { ExpandedAssignment, MutableShell, Pipe, Process, DescriptorTable, DescriptorTarget } from "./state.ts";
import type { Loop, NodeOf } from "./syntax.ts";

export interface Host {
  readonly files: Files;
  /** Prints to a stream of the host, or appends to a file. */
  readonly print: (target: Exclude<DescriptorTarget, { readonly pipe: number }>, text: string) => HostSteps<void>;
  /** Records the use of a feature that is not simulated, regardless of redirections. */
  readonly reportGap: (gap: NotSimulated | undefined) => HostSteps<void>;
  /** Creates or truncates a file for a redirection. The problem is worded as by BusyBox ash. */
  readonly open: (path: string, isAppended: boolean) => HostSteps<string | undefined>;
  /** The host's own standard input; undefined if the shell cannot read it. */
  readonly input: () => HostSteps<string | undefined>;
  /** Where a program is, if there is one of that name. */
  readonly locate: (name: string) => string | undefined;
  /** Starts a program. `blocked` means that it needs input that has not arrived, so it must be started again later. */
  readonly start: (launch: ProgramLaunch) => HostSteps<Process | NotStarted | "blocked">;
  /** Runs one of the host's programs until it has to wait. */
  readonly advance: (program: Process) => HostSteps<Process>;
  readonly signal: (process: Process, name: string) => Process;
  /** In a shared process namespace, a pid that the shell uses for itself may name another container's process. */
  readonly isForeign?: (pid: number) => boolean;
  readonly newPid: () => number;
  /** A number that changes whenever time has passed. */
  readonly moment: () => number;
  /** A seed for `$RANDOM`. */
  readonly seed: number;
  /** Runs `command &`. `begin` runs it as a subshell; the result is undefined if the host runs it as a job of its own. */
  readonly detach: (
    shell: MutableShell,
    node: NodeOf<"background">,
    begin: () => HostSteps<Process>,
  ) => HostSteps<Process | undefined>;
  /** A process that stands for all iterations of a loop, if the host can skip them. */
  readonly skip?: (loop: Loop, shell: MutableShell) => Process | undefined;
  /** How many steps the shell may take without waiting, and what happens then. */
  readonly stepsMax: (shell: MutableShell) => number;
  /** The longest wait that does not count as one, so that `sleep 0` leaves a loop busy. */
  readonly negligibleMillis?: number;
  readonly exhausted: (shell: MutableShell) => HostSteps<void>;
  /** Called when the shell has nothing left to do. The host may add frames; true means that the shell waits for more. */
  readonly drained: (shell: MutableShell) => HostSteps<boolean>;
  /** Built-ins that only this host has, or that it handles first. */
  readonly builtIns?: Readonly<Record<string, BuiltIn>>;
}

export interface ProgramLaunch {
  readonly words: readonly string[];
  readonly environment: readonly (readonly [string, string])[];
  readonly workingDirectory: string;
  readonly routes: DescriptorTable;
  readonly files: SortedMap<string, string>;
  /** The shell's pid, if the program may replace the shell. It does so by taking this pid. */
  readonly pid?: number | undefined;
  /** Set by `exec`: the program must replace the shell. */
  readonly isExec?: true;
}

export interface NotStarted {
  readonly problem: string;
  readonly code: number;
}

/** What all shells of one process tree share while they run. */
export interface Session {
  readonly pipes: Map<number, Pipe>;
  steps: number;
  /** When `steps` reaches this, the running stage of a pipeline yields to the next. */
  yieldAt: number;
  /** How many shells are running inside each other. */
  depth: number;
  /** The running command could not write its output, so it fails. */
  hasFailedWrite?: boolean;
  /** Set when a limit of the simulation has been reached: every shell exits with this code. */
  halted?: number;
}

export interface Machine {
  readonly host: Host;
  readonly session: Session;
  /** Runs any process until it has to wait. */
  readonly advance: (process: Process) => HostSteps<Process>;
}

/** What a built-in is called with. */
export interface BuiltInCall {
  readonly shell: MutableShell;
  readonly machine: Machine;
  readonly name: string;
  readonly args: readonly string[];
  readonly declared: readonly ExpandedAssignment[];
}

/**
 * The result is the exit code; or `blocked`, to be called again later; or `continued`, if frames that it has added give the exit code; or `declined`,
 * to leave the command to the next built-in or program of that name.
 */
export type BuiltInOutcome = number | "blocked" | "continued" | "declined";

export type BuiltIn = (call: BuiltInCall) => HostSteps<BuiltInOutcome>;
