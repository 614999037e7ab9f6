import type { Inside, Invocation, ShellMemory } from "../client/command.ts";
import type { Syntax } from "../posix/shell/syntax.ts";
import type { Steps } from "./say.ts";
import type { Tools } from "./tool.ts";

/** How deep functions may call each other, and substitutions stand in each other: what calls itself is stopped there. */
export const CALLS_MAX = 100;

/** What a shell knows while a line runs. It lives as long as the line; what the next line shall find is kept at its end. */
export interface Session {
  readonly invocation: Invocation;
  readonly tools: Tools;
  readonly variables: Map<string, string>;
  readonly exported: Set<string>;
  readonly functions: Map<string, Syntax>;
  /** Of `set`: e, u and x. */
  readonly options: Set<string>;
  positional: readonly string[];
  workingDirectory: string;
  /** `$?` */
  status: number;
  /** How the last command substitution of a command ended. */
  lastOutput: number | undefined;
  /** How many conditions we are in. */
  tested: number;
  /** What is left of standard input, where it is not the terminal's; shared by all who read from it. */
  input: { text: string } | undefined;
  /** What stands in the files of `<(command)`, by path; shared by all copies. */
  readonly descriptors: Map<string, string>;
  /** Where the next lines go, if not here; shared by all copies. */
  readonly next: { inside?: Inside };
  /** Set while the commands around are being left. */
  leaving: "exit" | "return" | "break" | "continue" | undefined;
  /** Shared by all copies, so that a loop of subshells ends as well; `streams` are those that programs of the line have opened. */
  readonly count: { commands: number; calls: number; streams: number };
  /** Runs a node: what expansions and commands of the shell itself may need. */
  readonly run: (session: Session, node: Syntax) => Steps<number>;
}

/** The session of a new line: with what the lines before have left. */
export function begun(invocation: Invocation, tools: Tools, run: Session["run"]): Session {
  const { environment, memory } = invocation;
  return {
    invocation,
    tools,
    variables: new Map([...Object.entries(environment), ...Object.entries(memory?.variables ?? {})]),
    exported: new Set([...Object.keys(environment), ...(memory?.exported ?? [])]),
    functions: new Map((memory?.functions as [string, Syntax][] | undefined) ?? []),
    options: new Set(),
    positional: [],
    workingDirectory: memory?.workingDirectory ?? invocation.workingDirectory,
    status: memory?.status ?? 0,
    lastOutput: undefined,
    tested: 0,
    input: undefined,
    descriptors: new Map(),
    next: {},
    leaving: undefined,
    count: { commands: 0, calls: 0, streams: 0 },
    run,
  };
}

/** What programs see. */
export function environmentOf({
  variables,
  exported,
}: Pick<Session, "variables" | "exported">): Readonly<Record<string, string>> {
  return Object.fromEntries(
    [...exported].flatMap((name) => {
      const value = variables.get(name);
      return value === undefined ? [] : [[name, value] as const];
    }),
  );
}

/** Hands on what the next line shall find, where it is not what this one found. */
export function* kept(session: Session, status: number): Steps<void> {
  const { environment, workingDirectory, memory } = session.invocation;
  const changed = [...session.variables].filter(([name, value]) => environment[name] !== value);
  const next: ShellMemory = {
    variables: Object.fromEntries(changed),
    exported: [...session.exported].filter((name) => !Object.hasOwn(environment, name)),
    functions: [...session.functions],
    workingDirectory: session.workingDirectory,
    status,
    ...session.next,
  };
  const before = memory ?? { variables: {}, exported: [], functions: [], workingDirectory, status: 0 };
  if (JSON.stringify(before) !== JSON.stringify(next)) yield { kind: "keep", memory: next };
}
