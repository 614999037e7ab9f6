// The state of a running shell. It is plain data, so a world can be stored and forked while a script waits.
import type { SortedMap } from "../../kernel/sorted-map.ts";
import type { Loop, NodeOf, ShellDialect, Syntax } from "./syntax.ts";

/** A shell, an exited process, or a program that only the host understands. */
export interface Process {
  readonly kind: string;
  readonly pid: number;
}

export interface ExitedProcess {
  readonly kind: "exited";
  readonly pid: number;
  readonly code: number;
  /** The kernel killed it for lack of memory. */
  readonly wasOomKilled: boolean;
  /** Background processes that outlive it. */
  readonly orphans?: readonly Process[];
  /** The exit codes of the stages, if it was a pipeline. */
  readonly codes?: readonly number[];
}

export interface Shell<Child extends Process = Process> {
  readonly kind: "shell";
  readonly pid: number;
  /** `$$`, which a subshell inherits. */
  readonly leader: number;
  /** What is left to do, innermost last. */
  readonly frames: readonly ShellFrame[];
  readonly variables: SortedMap<string, Variable>;
  /** The names of the variables that programs see, in order. */
  readonly exported: readonly string[];
  readonly functions: SortedMap<string, Syntax>;
  /** The commands that a signal runs; an empty text ignores the signal. */
  readonly traps: SortedMap<string, string>;
  /** The letters of `set`, with `P` for `pipefail`. */
  readonly options: string;
  readonly positional: readonly string[];
  /** `$?` */
  readonly status: number;
  readonly workingDirectory: string;
  /** Its file descriptors. */
  readonly routes: DescriptorTable;
  /** The outputs of `<(command)`, by path. */
  readonly files: SortedMap<string, string>;
  /** Its name and dialect. */
  readonly shellIdentity: ShellIdentity;
  /** The foreground process: the shell continues when it has exited. */
  readonly child: Child | undefined;
  readonly background: readonly Child[];
  /** Caught signals that wait for the foreground process to exit. One without a trap ends the shell. */
  readonly pending: readonly string[];
  /** It has begun its EXIT trap. */
  readonly isExiting?: boolean | undefined;
  /** The exit code that a signal has decided, whatever the EXIT trap does. */
  readonly fatalCode?: number | undefined;
  /** Set if this is a pipeline: the pipes between its stages, which are in `background`. */
  readonly links?: readonly number[] | undefined;
  /** All open pipes, which the outermost shell keeps between two steps of the world. */
  readonly pipes?: readonly (readonly [number, Pipe])[] | undefined;
  /** It runs inside a condition of its parent, so `set -e` does not apply. */
  readonly isTested: boolean;
  /** The last command replaces the shell and takes its pid, as with `sh -c`. */
  readonly replacesShell: boolean;
  /** How many steps it has taken since `spentAt`, without time passing. */
  readonly spent: number;
  readonly spentAt: number;
  /** How often in a row it has used up its steps. */
  readonly busyRounds: number;
  /** Set if commands arrive while it runs. */
  readonly typed?: TypedInput | undefined;
  /** When `timeout` ends it, and with which exit code. */
  readonly deadline?: { readonly at: number; readonly code: number } | undefined;
}

/** A private copy of a shell, which changes in place while it runs. */
export type MutableShell = { -readonly [Key in keyof Shell as Exclude<Key, "frames">]: Shell[Key] } & {
  frames: ShellFrame[];
};

export interface Variable {
  /** Undefined for an array, and for a name that is only declared. */
  readonly text?: string;
  /** The keys of an indexed array are numbers, in ascending order. */
  readonly elements?: readonly (readonly [key: string, value: string])[];
  /** The letters of `declare`: `A`, `i` and `r`. */
  readonly flags?: string;
}

/** An assignment after expansion. */
export interface ExpandedAssignment {
  readonly name: string;
  readonly subscript?: string | undefined;
  readonly isAppended?: boolean | undefined;
  readonly value: string | readonly (readonly [subscript: string | undefined, value: string])[];
}

/** What a descriptor leads to: a stream of the host, a file by its absolute path, or a pipe. */
export type DescriptorTarget = "stdin" | "stdout" | "stderr" | { readonly path: string } | { readonly pipe: number };

/** The descriptors 0, 1 and 2 have names, and the others their numbers. */
export interface DescriptorTable {
  readonly stdin: DescriptorTarget;
  readonly stdout: DescriptorTarget;
  readonly stderr: DescriptorTarget;
  readonly [descriptor: string]: DescriptorTarget | undefined;
}

/** Text that has been written and not read yet. Redirected input is a pipe that is closed from the start. */
export interface Pipe {
  readonly text: string;
  readonly isClosed: boolean;
  /** The reader has exited; `signalled` once the writer has written again. */
  readonly broken?: "unnoticed" | "signalled";
  /** The text is only a sample from an endless device, or a filter's output for such a sample. */
  readonly endless?: "zero" | "random" | "filtered" | undefined;
  /** The size of a write that was too large to store. */
  readonly bulkBytes?: number;
}

type Saved = readonly (readonly [name: string, variable: Variable | undefined])[];

export interface RunFrame {
  readonly kind: "run";
  readonly words: readonly string[];
  readonly declared?: readonly ExpandedAssignment[];
  /** Set for a line filter that has already run on part of its input: its exit code so far. */
  readonly filtered?: number;
}

export interface EnterFrame {
  readonly kind: "enter";
  readonly node: Syntax;
  /** The outputs of the command substitutions that have finished, and the exit code of the last. */
  readonly outputs: readonly string[];
  readonly code?: number;
}

export type ShellFrame =
  | EnterFrame
  /** A command whose words are expanded. It stays on top while it waits for input. */
  | RunFrame
  | { readonly kind: "sequence"; readonly items: readonly Syntax[]; readonly index: number }
  /** After a command substitution: its output goes to the `enter` frame below. */
  | { readonly kind: "collect"; readonly pipe: number; readonly status: number }
  | { readonly kind: "if"; readonly node: NodeOf<"if">; readonly branch: number }
  | { readonly kind: "loop"; readonly node: Loop; readonly after: "condition" | "body"; readonly status: number }
  | { readonly kind: "for"; readonly node: NodeOf<"for">; readonly values: readonly string[]; readonly index: number }
  | { readonly kind: "and" | "or"; readonly right: Syntax }
  /** `check` applies `set -e`; `source` is where `return` leaves a sourced file. */
  | { readonly kind: "not" | "check" | "source" }
  | { readonly kind: "timed"; readonly since: number }
  /** After the commands of a trap, `$?` is what it was before. */
  | { readonly kind: "trap"; readonly status: number }
  /** After a function: the caller's arguments, and the variables that `local` has hidden. */
  | {
      readonly kind: "call";
      readonly name?: string | undefined;
      readonly positional: readonly string[];
      readonly saved: Saved;
    }
  /** After a command with redirections or assignments of its own. */
  | {
      readonly kind: "restore";
      readonly routes: DescriptorTable;
      readonly files: Shell["files"];
      readonly pipes: readonly number[];
      readonly saved: Saved;
      readonly exported?: readonly string[];
    };

/** A shell's name and dialect, which determine its syntax and error messages. */
export interface ShellIdentity {
  /** `$0` */
  readonly name: string;
  readonly dialect: ShellDialect;
  /** Its messages have no line numbers, as at a terminal. */
  readonly isTerse?: true;
}

/** Input that arrives while the shell runs. */
export interface TypedInput {
  /** What has arrived and has not been read yet. */
  readonly text: string;
  readonly isOver: boolean;
  /** The shell whose prompt is shown; absent if the input is a pipe. */
  readonly shell?: ShellDialect;
  /** How many lines it has read. */
  readonly count: number;
  readonly isWaiting: boolean;
}

export const STANDARD_DESCRIPTORS: DescriptorTable = { stdin: "stdin", stdout: "stdout", stderr: "stderr" };

export const DEV_NULL: DescriptorTarget = { path: "/dev/null" };

export function isShell(process: Process): process is Shell {
  return process.kind === "shell";
}

export function isExited(process: Process): process is ExitedProcess {
  return process.kind === "exited";
}

export function exited(pid: number, code: number, wasOomKilled = false): ExitedProcess {
  return { kind: "exited", pid, code, wasOomKilled };
}

/** A subshell that runs one command. It inherits neither traps nor jobs. Source: POSIX.1-2024, 2.13. */
export function subshellOf(shell: Shell, node: Syntax, routes: DescriptorTable = shell.routes): Shell {
  return {
    ...shell,
    frames: [{ kind: "enter", node, outputs: [] }],
    routes,
    isTested: isTested(shell),
    child: undefined,
    background: [],
    pending: [],
    traps: null,
    isExiting: undefined,
    fatalCode: undefined,
    replacesShell: false,
    spent: 0,
    busyRounds: 0,
    typed: undefined,
    deadline: undefined,
  };
}

/** Whether the current command is part of a condition. Source: POSIX.1-2024, set -e. */
export function isTested(shell: Shell): boolean {
  return (
    shell.isTested ||
    shell.frames.some((frame) =>
      frame.kind === "loop" ? frame.after === "condition" : ["if", "and", "or", "not"].includes(frame.kind),
    )
  );
}
