import { runPipeline } from "./pipeline.ts";
import { fieldsOf, joined } from "../../posix/shell/expand.ts";
import type { Syntax } from "../../posix/shell/syntax.ts";
import { get, set } from "../../kernel/sorted-map.ts";
import { appletAt } from "../applets/applets.ts";
import { endless, waitingFor } from "./latency.ts";
import { deliver, emit } from "../processes/output.ts";
import type { Call } from "../processes/printed.ts";
import { type Argued, builtInNamed, EXPORTED, exported } from "./built-ins.ts";
import { expanded, hasOption } from "./expand.ts";
import { type Redirected, redirect } from "./redirect.ts";
import { notReplaced, notStarted } from "./voice.ts";
import {
  type Context,
  exited,
  type Frame,
  type LaunchProblem,
  type Program,
  type ShellTask,
  type Task,
  within,
} from "../processes/task.ts";
import { inputOf } from "../processes/unfed.ts";

type Simple = Extract<Syntax, { readonly kind: "simple" }>;

/** Runs a simple command or a pipeline. What takes time becomes the shell's child. */
export function runSimple(
  shell: ShellTask,
  node: Simple | Extract<Syntax, { readonly kind: "pipeline" }>,
  context: Context,
): Task {
  if (node.kind === "pipeline") return runPipeline(shell, node.commands, context);
  const {
    value: words,
    shell: after,
    problem,
    code,
  } = expanded(shell, context, (scope) => fieldsOf(node.words, scope));
  if (problem !== undefined) return stopped(after, context, problem);
  const opened = redirect(after, node.redirects, context);
  if ("problem" in opened) return { ...after, status: 1 };
  if (words.length === 0) return assign({ ...after, status: code ?? 0 }, node, context);
  if (hasOption(after, "x")) emit(context, "stderr", `+ ${words.join(" ")}\n`);
  return command(after, { words, node, opened }, context);
}

/** An expansion error ends the shell with 2. Source: POSIX.1-2024, 2.8.1 Consequences of Shell Errors; the number is busybox ash's. */
export function stopped(shell: ShellTask, context: Context, problem: string): ShellTask {
  emit(context, "stderr", `sh: ${problem}\n`);
  return { ...shell, frames: [], status: 2 };
}

interface Prepared {
  readonly words: readonly string[];
  readonly node: Simple;
  readonly opened: Redirected;
}

/** A function comes before a command of the shell itself, that before a program. Source: POSIX.1-2024, 2.9.1.4. */
function command(shell: ShellTask, { words, node, opened }: Prepared, context: Context): Task {
  const [name = "", ...args] = words;
  const called = get(shell.functions, name);
  if (called !== undefined) return call(shell, { body: called, args, opened });
  const argued: Argued = { words, opened };
  if (name === "exec")
    return args.length === 0 ? { ...shell, ...kept(shell, opened) } : replaced(outward(shell, opened), args, context);
  const run = builtInNamed(name);
  if (run !== undefined) return run(shell, argued, context);
  const assigned = exported(
    assign(shell, node, context),
    node.assignments.map((it) => it.name),
  );
  const ran = external(node.assignments.length === 0 ? shell : assigned, argued, context);
  // A shell that has taken the place of this one has variables of its own.
  return ran.kind === "shell" && ran.frames === shell.frames ? { ...ran, variables: shell.variables } : ran;
}

function kept(shell: ShellTask, { routes, input }: Redirected): Partial<ShellTask> {
  return { routes, input: input ?? shell.input, status: 0 };
}

interface Called {
  readonly body: Syntax;
  readonly args: readonly string[];
  readonly opened: Redirected;
}

function call(shell: ShellTask, { body, args, opened }: Called): ShellTask {
  const frames: readonly Frame[] = [
    ...shell.frames,
    { kind: "restore", routes: shell.routes, input: shell.input },
    { kind: "call", positional: shell.positional },
    { kind: "sequence", items: [body], index: 0 },
  ];
  return { ...shell, frames, positional: args, routes: opened.routes, input: opened.input ?? shell.input };
}

/** Assignments without a command stay; `$?` is that of the last command substitution. */
function assign(shell: ShellTask, node: Simple, context: Context): ShellTask {
  let current = shell;
  for (const { name, value } of node.assignments) {
    if (name === "IFS") return stopped(current, context, "not modelled: IFS");
    const text = expanded(current, context, (scope) => joined(value, scope));
    if (text.problem !== undefined) return stopped(current, context, text.problem);
    const variables = set(text.shell.variables, name, text.value);
    current = { ...text.shell, variables, status: text.code ?? current.status };
  }
  return current;
}

/** `exec`: the program takes the shell's place and its pid. */
function replaced(shell: ShellTask, words: readonly string[], context: Context): Task {
  const launched = started(shell, words, shell.pid, context);
  if (!("problem" in launched)) return launched;
  emit(context, "stderr", notReplaced(shell, words[0] ?? ""));
  return exited(shell.pid, 127);
}

function external(shell: ShellTask, { words, opened }: Argued, context: Context): Task {
  const [word = ""] = words;
  const applet = appletAt(word, context);
  if (applet !== undefined && !takesTime(words)) return applied(shell, { words, opened, applet }, context);
  const isLast = isReplaceable(shell);
  const pid = isLast ? shell.pid : context.nextPid++;
  const launched = started(outward(shell, opened), words, pid, context);
  if (isLast && !("problem" in launched)) return launched;
  if (!("problem" in launched))
    return launched.kind === "exited" ? { ...shell, status: launched.code } : { ...shell, child: launched };
  deliver(context, opened.routes.stderr, notStarted(shell, words[0] ?? "", launched.problem));
  return { ...shell, status: launched.code };
}

/** Runs a program that ends at once, or has only to wait for what it asked. */
function applied(
  shell: ShellTask,
  { words, opened, applet }: Argued & { readonly applet: Program },
  context: Context,
): ShellTask {
  const printed = applet(callOf(shell, { words, opened }, context), context);
  deliver(context, opened.routes.stdout, printed.stdout);
  deliver(context, opened.routes.stderr, printed.stderr);
  printed.goesOn?.((text, stream = "stdout") => deliver(context, opened.routes[stream], text));
  const input = opened.input === undefined && shell.input !== undefined ? { input: "" } : {};
  const after = { ...shell, ...(readsInput(words) ? input : {}), status: printed.code };
  if (printed.goesOn !== undefined) return { ...after, child: endless(words, context.nextPid++, context) };
  const child = waitingFor(context, { words, exitCode: printed.code, newPid: () => context.nextPid++ });
  return child === undefined ? after : { ...after, child };
}

/** Nothing is left for the shell to do after this command. Source: busybox ash.c evalcommand, may_have_traps. */
function isReplaceable({ givesWay, frames, traps, background }: ShellTask): boolean {
  return givesWay === true && frames.length === 0 && traps === null && background.length === 0;
}

/** Programs that take all of their input, so that none is left for the next command of a loop. */
function readsInput(words: readonly string[]): boolean {
  return ["cat", "grep", "sed", "awk", "sort", "wc", "tee", "xargs", "head", "tail"].includes(baseName(words[0] ?? ""));
}

/** Whether the words of a `tail` say that it goes on: `-f`, `-F`, `-fn1`. */
export function isFollowing(words: readonly string[]): boolean {
  return words.some((word) => /^-\w*[fF]/.test(word) || word === "--follow");
}

/** Whether nothing in the words of a `ping` ends it. */
export function isEndlessPing(words: readonly string[]): boolean {
  return words.length > 0 && !words.some((word) => /^-\w*[cwq]/.test(word));
}

/** `tail -f` and `ping` go on, `tail /dev/zero` eats memory: launch.ts knows them. */
function takesTime(words: readonly string[]): boolean {
  if (words[0] === "nc") return words.some((word) => /^-[a-z]*l/.test(word));
  if (words[0] === "ping") return isEndlessPing(words.slice(1));
  return baseName(words[0] ?? "") === "tail" && (isFollowing(words) || words.includes("/dev/zero"));
}

function baseName(path: string): string {
  return path.slice(path.lastIndexOf("/") + 1);
}

function callOf(shell: ShellTask, { words, opened }: Argued, context: Context): Call {
  const { workingDirectory } = shell;
  const given = opened.input ?? shell.input;
  return {
    words,
    get stdin() {
      return given ?? inputOf(context);
    },
    workingDirectory,
    environment: environmentOf(shell, context),
  };
}

/** The shell as a program sees it that is started with redirections. */
function outward(shell: ShellTask, { routes, input }: Redirected): ShellTask {
  return { ...shell, routes, input: input ?? shell.input };
}

function started(shell: ShellTask, words: readonly string[], pid: number, context: Context): Task | LaunchProblem {
  const environment = environmentOf(shell, context);
  const { workingDirectory, input, routes } = shell;
  const changes = { workingDirectory, environment, routes, ...(input === undefined ? {} : { stdin: input }) };
  return within(context, changes, (inner) => inner.tools.launch(words, pid, inner));
}

/** What the container was started with, as the shell has changed it, and what it has exported besides. */
function environmentOf(shell: ShellTask, context: Context): Context["environment"] {
  const given = context.environment.map(([key, value]) => [key, get(shell.variables, key) ?? value] as const);
  const names = new Set(given.map(([key]) => key));
  const exported = (get(shell.variables, EXPORTED) ?? "").split(" ").filter((name) => name !== "" && !names.has(name));
  return [...given, ...exported.map((name) => [name, get(shell.variables, name) ?? ""] as const)];
}
