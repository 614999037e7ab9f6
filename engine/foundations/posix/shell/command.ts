// Simple commands. Source: POSIX.1-2024, 2.9.1.
import { get } from "../../kernel/sorted-map.ts";
import { quotedWords, type HostSteps } from "../tool.ts";
import { builtInNamed, printBuiltInHelp } from "./built-ins/index.ts";
import { expandAssignment, expandFields } from "./expand.ts";
import { pushCommand, finishCommand, unwind } from "./frames.ts";
import type { BuiltInCall, Machine, BuiltInOutcome } from "./host.ts";
import type { Expansion } from "./pieces.ts";
import { write } from "./pipes.ts";
import { launchOf, runProgram, type FrameOutcome } from "./program.ts";
import { type ExpandedRedirects, expandRedirects, redirect } from "./redirect.ts";
import { type ExpandedAssignment, type MutableShell, exited, type RunFrame, type Variable } from "./state.ts";
import { type EnteredCommand, runExpansion } from "./substitute.ts";
import type { Simple, Syntax } from "./syntax.ts";
import { assign, exportName, type Scope } from "./variables.ts";
import { failBuiltIn, report } from "./messages.ts";
import { mayAskForHelp } from "../usage/help-request.ts";

interface ExpandedCommand {
  readonly words: readonly string[];
  readonly redirects: ExpandedRedirects;
  readonly declared: readonly ExpandedAssignment[];
  readonly assigned: readonly ExpandedAssignment[];
  /** The variables as they were before the assignments. */
  readonly saved: readonly (readonly [string, Variable | undefined])[];
}

function* expandCommand(node: Simple, scope: Scope): Expansion<ExpandedCommand> {
  const words = yield* expandFields(node.words, scope);
  const redirects = node.redirects.length === 0 ? [] : yield* expandRedirects(node.redirects, scope);
  const declared: ExpandedAssignment[] = [];
  const assigned: ExpandedAssignment[] = [];
  const saved: ExpandedCommand["saved"][number][] = [];
  for (const assignment of node.declared ?? []) declared.push(yield* expandAssignment(assignment, scope));
  for (const assignment of node.assignments) {
    const value = yield* expandAssignment(assignment, scope);
    assigned.push(value);
    if (words.length > 0) saved.push([assignment.name, get(scope.shell.variables, assignment.name)]);
    assign(scope, value);
  }
  return { words, redirects, declared, assigned, saved };
}

export function* enterSimple(entry: EnteredCommand, node: Simple): HostSteps<void> {
  const { shell, machine } = entry;
  const { routes, files, exported } = shell;
  const command = yield* runExpansion(entry, (scope) => expandCommand(node, scope));
  if (command === undefined) return;
  const { words, redirects, declared, saved } = command;
  if (shell.options.includes("x"))
    yield* write(machine, routes.stderr, traceOf(command, shell.shellIdentity.dialect === "bash"));
  const pipes: number[] = [];
  // The redirections of a bare `exec` are permanent.
  const isBareExec = words.length === 1 && words[0] === "exec";
  if (!isBareExec && (redirects.length > 0 || saved.length > 0 || shell.files !== files))
    shell.frames.push({ kind: "restore", routes, files, pipes, saved, ...(saved.length > 0 ? { exported } : {}) });
  for (const [name] of saved) exportName(shell, name);
  if (redirects.length > 0 && !(yield* redirect(shell, machine, redirects, pipes)))
    finishCommand(shell, machine, shell.shellIdentity.dialect === "dash" ? 2 : 1);
  else if (words.length === 0 || isBareExec) finishCommand(shell, machine, entry.frame.code ?? 0);
  else yield* dispatch(shell, machine, { kind: "run", words, declared });
}

/** Functions take precedence over built-ins, and built-ins over programs. */
function* dispatch(shell: MutableShell, machine: Machine, frame: RunFrame): HostSteps<void> {
  const body = get(shell.functions, frame.words[0] ?? "");
  if (body === undefined) shell.frames.push(frame);
  else yield* callFunction(shell, machine, body, frame.words);
}

/** Formats a command for `set -x`. */
function traceOf({ words, assigned, declared }: ExpandedCommand, isBash: boolean): string {
  const quote = (word: string): string =>
    isBash && /^$|^[#~]|[\s'"\\|&;()<>!{}*[?\]^$`]/.test(word) ? quotedWords([word]) : word;
  const formatAssignment = ({ name, value }: ExpandedAssignment): string =>
    `${name}=${typeof value === "string" ? value && quote(value) : `(${value.map(([, text]) => text).join(" ")})`}`;
  return `+ ${[...assigned.map(formatAssignment), ...words.map(quote), ...declared.map(formatAssignment)].join(" ")}\n`;
}

/** How deep functions may call each other: a limit of the simulation. */
const CALLS_MAX = 100;

function* callFunction(
  shell: MutableShell,
  machine: Machine,
  body: Syntax,
  [name, ...args]: readonly string[],
): HostSteps<void> {
  if (shell.frames.filter(({ kind }) => kind === "call").length >= CALLS_MAX) {
    yield* report(shell, machine, `${name}: maximum function nesting level exceeded (${CALLS_MAX})`);
    unwind(shell, 0, machine.session);
    shell.status = 1;
    return;
  }
  shell.frames.push({ kind: "check" }, { kind: "call", name, positional: shell.positional, saved: [] });
  shell.positional = args;
  pushCommand(shell, body);
}

/** Runs a built-in or a program. */
export function* runCommand(shell: MutableShell, machine: Machine, frame: RunFrame): HostSteps<FrameOutcome> {
  const [name = "", ...args] = frame.words;
  const call: BuiltInCall = { shell, machine, name, args, declared: frame.declared ?? [] };
  const help = mayAskForHelp(frame.words) ? yield* printBuiltInHelp(call) : undefined;
  if (help !== undefined) {
    finishCommand(shell, machine, help);
    return undefined;
  }
  if (name === "exec") return yield* runExec(call);
  let outcome: BuiltInOutcome = "declined";
  const { builtIns = {} } = machine.host;
  for (const builtIn of [Object.hasOwn(builtIns, name) ? builtIns[name] : undefined, builtInNamed(name, shell)])
    if (outcome === "declined" && builtIn !== undefined) outcome = yield* builtIn(call);
  if (outcome === "declined") return yield* runProgram(shell, machine, frame);
  if (typeof outcome === "number") finishCommand(shell, machine, outcome);
  return outcome === "blocked" ? outcome : undefined;
}

/** `exec PROGRAM…`: the program takes the shell's place and its pid. */
function* runExec(call: BuiltInCall): HostSteps<FrameOutcome> {
  const { shell, machine, args } = call;
  const started = yield* machine.host.start({ ...launchOf(shell, args), pid: shell.pid, isExec: true });
  if (started === "blocked" || !("problem" in started)) return started;
  return exited(shell.pid, yield* failBuiltIn(call, `${args[0] ?? ""}: ${started.problem}`, started.code));
}
