import { expandedBy, type Expansion, joined, type Scope } from "../../posix/shell/expand.ts";
import { parseScript } from "../../posix/shell/parser.ts";
import type { Syntax, Word } from "../../posix/shell/syntax.ts";
import { get, set } from "../../kernel/sorted-map.ts";
import { namesIn } from "../files/file-system.ts";
import { STANDARD_ROUTES } from "../processes/output.ts";
import { type Context, type ShellTask, type Task, within } from "../processes/task.ts";

/** What an expansion gives, and the shell after it: `${x:=word}` sets variables. */
export interface Expanded<Result> {
  readonly value: Result;
  readonly shell: ShellTask;
  /** How the last command substitution ended, if there was any. */
  readonly code: number | undefined;
  /** Why the shell cannot go on: `x: parameter not set`. */
  readonly problem: string | undefined;
}

/** Expands words of a script in the shell's own surroundings. */
export function expanded<Result>(
  shell: ShellTask,
  context: Context,
  make: (scope: Scope) => Expansion<Result>,
): Expanded<Result> {
  let { variables } = shell;
  let code: number | undefined;
  const scope: Scope = {
    variable: (name) => special(shell, name) ?? get(variables, name),
    positional: shell.positional,
    workingDirectory: shell.workingDirectory,
    isStrict: hasOption(shell, "u"),
    hasBraces: shell.voice.dialect === "bash",
    assign: (name, value) => {
      variables = set(variables, name, value);
    },
    problem: undefined,
  };
  const value = expandedBy(make(scope), (question) => {
    if (question.kind === "names") return namesIn(context.disk, question.directory);
    const captured = capture({ ...shell, variables }, question.source, context);
    code = captured.code;
    if (captured.unfinished !== undefined) scope.problem ??= "not simulated: a command that waits inside $(...)";
    return [captured.stdout];
  });
  return { value, shell: { ...shell, variables }, code, problem: scope.problem };
}

/** The text of one word, where it is not split. */
export function joinedIn(shell: ShellTask, context: Context, word: Word): string {
  return expanded(shell, context, (scope) => joined(word, scope)).value;
}

function special(shell: ShellTask, name: string): string | undefined {
  if (name === "$") return String(shell.pid);
  if (name === "?") return String(shell.status);
  if (name === "0") return shell.voice.name;
  return name === "PWD" ? shell.workingDirectory : undefined;
}

/** Whether `set` has turned an option on; `$-` holds their letters. */
export function hasOption(shell: ShellTask, letter: string): boolean {
  return (get(shell.variables, "-") ?? "").includes(letter);
}

export interface Captured {
  readonly code: number;
  readonly stdout: string;
  /** The command, if it is still running. */
  readonly unfinished?: Task;
}

function capture(shell: ShellTask, source: string, context: Context): Captured {
  const script = parseScript(source);
  if (!("problem" in script)) return captureNode(shell, script, context);
  context.log.push({ at: context.now, stream: "stderr", text: `sh: ${script.problem}` });
  return { code: 2, stdout: "" };
}

/** Runs a command in a copy of the shell and keeps what it prints, until it ends or has to wait. */
export function captureNode(shell: ShellTask, node: Syntax, context: Context): Captured {
  const { routes } = shell;
  const stderr = routes.stderr === "stdout" ? "stderr" : routes.stderr;
  return captureTask({ ...copyOf(shell, node), routes: { ...STANDARD_ROUTES, stderr } }, context);
}

/** Advances a task and keeps what it prints. */
export function captureTask(start: Task, context: Context): Captured {
  const { pipe } = context;
  context.pipe = "";
  const task = within(context, {}, (quiet) => quiet.tools.advance(start, quiet));
  const stdout = context.pipe;
  if (pipe === undefined) delete context.pipe;
  else context.pipe = pipe;
  return { code: task.kind === "exited" ? task.code : 0, stdout, ...(isUnfinished(task) ? { unfinished: task } : {}) };
}

/** Network tools such as tcpdump have printed all that they will, although they keep running. */
function isUnfinished(task: Task): boolean {
  if (task.kind === "shell") return task.child !== undefined && isUnfinished(task.child);
  return task.kind !== "exited" && !(task.kind === "wait" && task.isAttached === true);
}

/** A copy of the shell that runs one command: what it sets stays in it, and traps are not handed on. Source: POSIX.1-2024, 2.13. */
export function copyOf(shell: ShellTask, node: Syntax): ShellTask {
  return {
    ...shell,
    frames: [{ kind: "sequence", items: [node], index: 0 }],
    child: undefined,
    background: [],
    waiting: undefined,
    pending: [],
    traps: null,
    givesWay: false,
    typed: undefined,
    ...(shell.piped === undefined ? {} : { piped: undefined }),
  };
}
