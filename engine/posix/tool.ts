import { explanationOf, gapIn, type NotSimulated } from "../kernel/not-simulated.ts";
import { invariant } from "../kernel/invariant.ts";

/** What a command that takes no time gives. */
export interface Printed {
  readonly code: number;
  readonly stdout: string;
  readonly stderr: string;
  /** Files that it leaves behind, as the caller wrote their paths: `tee`, `sed -i`, `sort -o`. */
  readonly writes?: readonly { readonly path: string; readonly text: string }[];
  /** For a tool that runs other programs, such as `xargs`: a shell script that takes its place and gives the exit code. */
  readonly script?: string;
  /** Set if the real program would have done more. A tool that combines results must keep it. */
  readonly notSimulated?: NotSimulated | undefined;
}

/** Whose words a tool speaks: those of busybox 1.36, as in the images of the catalogue, or of GNU coreutils, grep and sed on the learner's machine. */
export type Dialect = "busybox" | "gnu";

export interface TextCall {
  /** The words of the command, its name first. */
  readonly words: readonly string[];
  readonly dialect: Dialect;
}

/** What a tool finds at a path. */
export type Look =
  | { readonly kind: "file"; readonly text: string }
  | { readonly kind: "directory"; readonly names: readonly string[] }
  | { readonly kind: "missing"; readonly reason?: string | undefined };

/** A path to look at; `-` is standard input. */
export type Path = string;

export type Reading<Result> = Generator<Path, Result, Look>;

/** A tool that reads text and prints text. It asks for the files that it reads; whoever runs it answers. */
export type TextTool = (call: TextCall) => Reading<Printed>;

export function say(stdout: string, code = 0): Printed {
  return { code, stdout, stderr: "" };
}

export function fail(stderr: string, code = 1): Printed {
  return { code, stdout: "", stderr: `${stderr}\n` };
}

/** Refuses an option or a form that the real program has. `instead` names a form that works: `use ipvsadm -Ln`. */
export function notSimulated(
  program: string | { readonly words: readonly string[] },
  what: string,
  { code = 1, ...advice }: { readonly instead?: string; readonly code?: number } = {},
): Printed {
  const gap = { command: typeof program === "string" ? program : (program.words[0] ?? ""), what, ...advice };
  return { ...fail(`${gap.command}: ${explanationOf(gap)}`, code), notSimulated: gap };
}

/** Fails with the problem that a parser has returned, which may be a mistake or a gap. */
export function failWith(problem: string, code = 1): Printed {
  return { ...fail(problem, code), notSimulated: gapIn(problem, "") };
}

/** The lines of a text; a line end at its end makes no line of its own. */
export function linesOf(text: string): readonly string[] {
  if (text === "") return [];
  return (text.endsWith("\n") ? text.slice(0, -1) : text).split("\n");
}

/** Lines with their ends, so that a last one without its end stays so. */
export function wholeLines(text: string): readonly string[] {
  return text.match(/[^\n]*\n|[^\n]+$/g) ?? [];
}

export function joinLines(lines: readonly string[]): string {
  return lines.map((line) => `${line}\n`).join("");
}

/** A command as a line of shell that gives exactly these words. */
export function quotedWords(words: readonly string[]): string {
  return words.map((word) => `'${word.replaceAll("'", "'\\''")}'`).join(" ");
}

/** Work that may have to ask its host something. Only the laptop's host does; it alone knows what is asked and answered. */
export type Steps<Result> = Generator<unknown, Result, never>;

/** Steps whose result is known already. Hosts use this in place of generator methods, which are slow to create for every call. */
export function* known<Result>(result: Result): Steps<Result> {
  return result;
}

/** Runs steps on a host that answers at once. */
export function atOnce<Result>(steps: Steps<Result>): Result {
  const turn = steps.next();
  invariant(turn.done === true, "this host asks nothing");
  return turn.value;
}
