import { explanationOf, gapIn, type NotSimulated } from "../kernel/not-simulated.ts";
import { invariant } from "../kernel/invariant.ts";

/** The result of a command that completes immediately. */
export interface ToolResult {
  readonly code: number;
  readonly stdout: string;
  readonly stderr: string;
  /** Files that it leaves behind, as the caller wrote their paths: `tee`, `sed -i`, `sort -o`. */
  readonly writes?: readonly {
    readonly path: string;
    readonly text: string;
    readonly isAppended?: boolean;
  }[];
  /** For a tool that runs other programs, such as `xargs`: a shell script that takes its place and gives the exit code. */
  readonly script?: string;
  /** Set if the real program would have done more. A tool that combines results must keep it. */
  readonly notSimulated?: NotSimulated | undefined;
}

/**
 * The implementation to imitate: BusyBox 1.36 in containers, or GNU coreutils, grep and sed on the learner's machine.
 */
export type Dialect = "busybox" | "gnu";

export interface TextCall {
  /** The program's name, followed by its arguments. */
  readonly words: readonly string[];
  readonly dialect: Dialect;
}

/** The result of reading a path. */
export type PathLookup =
  | { readonly kind: "file"; readonly text: string }
  | { readonly kind: "directory"; readonly names: readonly string[] }
  | { readonly kind: "missing"; readonly reason?: string | undefined };

/** A path to read; `-` is standard input. */
export type Path = string;

export type FileReadSteps<Result> = Generator<Path, Result, PathLookup>;

/** A text-processing tool. It yields each path that it needs, and its host resumes it with the content. */
export type TextTool = (call: TextCall) => FileReadSteps<ToolResult>;

export function stdoutResult(stdout: string, code = 0): ToolResult {
  return { code, stdout, stderr: "" };
}

export function fail(stderr: string, code = 1): ToolResult {
  return { code, stdout: "", stderr: `${stderr}\n` };
}

/** Refuses an option or a form that the real program has. `instead` names a form that works: `use ipvsadm -Ln`. */
export function notSimulated(
  program: string | { readonly words: readonly string[] },
  what: string,
  { code = 1, ...advice }: { readonly instead?: string; readonly code?: number } = {},
): ToolResult {
  const gap = { command: typeof program === "string" ? program : (program.words[0] ?? ""), what, ...advice };
  return { ...fail(`${gap.command}: ${explanationOf(gap)}`, code), notSimulated: gap };
}

/** Fails with the problem that a parser has returned, which may be a mistake or a gap. */
export function failWith(problem: string, code = 1): ToolResult {
  return { ...fail(problem, code), notSimulated: gapIn(problem, "") };
}

/** Splits text into lines. A final newline does not add an empty line. */
export function linesOf(text: string): readonly string[] {
  if (text === "") return [];
  return (text.endsWith("\n") ? text.slice(0, -1) : text).split("\n");
}

/** Splits text into lines that keep their newline, if they have one. */
export function wholeLines(text: string): readonly string[] {
  return text.match(/[^\n]*\n|[^\n]+$/g) ?? [];
}

export function joinLines(lines: readonly string[]): string {
  return lines.map((line) => `${line}\n`).join("");
}

/** Quotes arguments for a shell command line. */
export function quotedWords(words: readonly string[]): string {
  return words.map((word) => `'${word.replaceAll("'", "'\\''")}'`).join(" ");
}

/**
 * A computation that may yield requests to its host. Only the laptop's host makes any, so their types are opaque here.
 */
export type HostSteps<Result> = Generator<unknown, Result, never>;

/** Steps whose result is known already. Hosts use this in place of generator methods, which are slow to create for every call. */
export function* completedSteps<Result>(result: Result): HostSteps<Result> {
  return result;
}

/** Runs steps that never yield. */
export function runSynchronously<Result>(steps: HostSteps<Result>): Result {
  const next = steps.next();
  invariant(next.done === true, "this host asks nothing");
  return next.value;
}
