import type { Command, CommandAnswer, CommandAsk, Invocation } from "../client/command.ts";
import { absolutePath } from "../client/absolute-path.ts";
import { fieldsOf, joined, patternOf } from "../posix/shell/expand.ts";
import { parseBashScript } from "../posix/shell/parser.ts";
import { matches } from "../formats/glob.ts";
import type { Assignment, Syntax } from "../posix/shell/syntax.ts";
import { withoutCompletion } from "./aliases.ts";
import { builtInNamed } from "./built-ins.ts";
import { expanded } from "./expand.ts";
import { closeAbove } from "./descriptors.ts";
import { directed, PRINTED_MAX } from "./direct.ts";
import { routed } from "./routes.ts";
import { begun, CALLS_MAX, environmentOf, kept, type Session } from "./session.ts";
import { typedInside } from "./inside.ts";
import type { Steps } from "./say.ts";
import { withOwnStreams } from "./streams.ts";
import type { Tools } from "./tool.ts";

/** What a shell returns for a word that is no command. Source: POSIX.1-2024, 2.8.2 Exit Status for Commands. */
const NOT_FOUND_EXIT_CODE = 127;

/** How many commands one line may run: a loop that never ends is stopped there. */
const COMMANDS_MAX = 5000;

/** A line of shell input, or a whole script, as one command: it runs it with the given tools. */
export function* shell(line: string, invocation: Invocation, tools: Tools): Command {
  const { memory } = invocation;
  if (memory?.inside !== undefined) {
    const { inside, ...outside } = memory;
    return yield* typedInside(line, { memory, inside }, (carried) =>
      shell(carried, { ...invocation, memory: outside }, tools),
    );
  }
  const parsed = parseBashScript(withoutCompletion(line));
  if ("problem" in parsed) {
    yield { kind: "print", to: "stderr", text: `sh: ${parsed.problem}\n` };
    return 2;
  }
  const session = begun(invocation, tools, run);
  const code = yield* printing(run(session, parsed));
  yield* kept(session, code);
  return code;
}

/** Ends the line when it has printed too much. */
function* printing(running: Steps<number>): Steps<number> {
  let printed = 0;
  let turn = running.next();
  while (turn.done !== true) {
    const ask = turn.value;
    if (ask.kind === "print") printed += ask.text.length;
    if (printed > PRINTED_MAX) {
      const text = `sh: stopped: more than ${PRINTED_MAX} characters printed by one line\n`;
      yield { kind: "print", to: "stderr", text };
      return 1;
    }
    turn = running.next(yield ask);
  }
  return turn.value;
}

/** Runs one node of a script; the result is its exit code. */
function* run(session: Session, node: Syntax): Steps<number> {
  if (session.leaving !== undefined) return session.status;
  const open = session.descriptors.size;
  session.status = yield* runNode(session, node);
  closeAbove(session, open);
  const isFatal = session.options.has("e") && session.status !== 0 && session.tested === 0 && isPlain(node);
  if (isFatal) session.leaving ??= "exit";
  return session.status;
}

function isPlain(node: Syntax): boolean {
  return node.kind === "simple" || node.kind === "pipeline" || node.kind === "subshell";
}

function* runNode(session: Session, node: Syntax): Steps<number> {
  switch (node.kind) {
    case "simple":
      return yield* runSimple(session, node);
    case "pipeline":
      return yield* runPipeline(session, node.commands);
    case "list": {
      for (const item of node.items) yield* run(session, item);
      return session.status;
    }
    case "not":
      return (yield* tested(session, node.body)) === 0 ? 1 : 0;
    case "and":
      return (yield* tested(session, node.left)) === 0 ? yield* run(session, node.right) : session.status;
    case "or":
      return (yield* tested(session, node.left)) === 0 ? 0 : yield* run(session, node.right);
    case "subshell":
      return yield* run(copyOf(session), node.body);
    case "background":
      return yield* complain(session, "not modelled: & within a line", 2);
    case "function":
      session.functions.set(node.name, node.body);
      return 0;
    case "redirected": {
      const routes = yield* routed(session, node.redirects);
      return routes === undefined ? 1 : yield* directed(session, routes, run(session, node.body));
    }
    default:
      return yield* runCompound(session, node);
  }
}

type Compound = Extract<Syntax, { readonly kind: "if" | "loop" | "for" | "case" }>;

function* runCompound(session: Session, node: Compound): Steps<number> {
  switch (node.kind) {
    case "if": {
      for (const { condition, body } of node.branches)
        if ((yield* tested(session, condition)) === 0) return yield* run(session, body);
      return node.otherwise === undefined ? 0 : yield* run(session, node.otherwise);
    }
    case "loop": {
      let code = 0;
      while (((yield* tested(session, node.condition)) === 0) !== node.isUntil && session.leaving === undefined) {
        code = yield* run(session, node.body);
        if (isLeft(session)) break;
      }
      return code;
    }
    case "for": {
      let code = 0;
      for (const value of yield* expanded(session, (scope) => fieldsOf(node.words, scope))) {
        session.variables.set(node.name, value);
        code = yield* run(session, node.body);
        if (isLeft(session)) break;
      }
      return code;
    }
    case "case":
      return yield* runCase(session, node);
  }
}

/** Whether a loop is over because of `break` or of something that leaves more than the loop. */
function isLeft(session: Session): boolean {
  const { leaving } = session;
  if (leaving === "break" || leaving === "continue") session.leaving = undefined;
  return leaving !== undefined && leaving !== "continue";
}

function* runCase(session: Session, node: Extract<Compound, { readonly kind: "case" }>): Steps<number> {
  const text = yield* expanded(session, (scope) => joined(node.word, scope));
  for (const { patterns, body } of node.arms)
    for (const pattern of patterns)
      if (matches(yield* expanded(session, (scope) => patternOf(pattern, scope)), text))
        return yield* run(session, body);
  return 0;
}

/** A condition: what fails in it does not end the shell. */
function* tested(session: Session, node: Syntax): Steps<number> {
  session.tested += 1;
  const code = yield* run(session, node);
  session.tested -= 1;
  return code;
}

function copyOf(session: Session): Session {
  return {
    ...session,
    variables: new Map(session.variables),
    exported: new Set(session.exported),
    functions: new Map(session.functions),
    options: new Set(session.options),
  };
}

function* complain(session: Session, text: string, code: number): Steps<number> {
  yield { kind: "print", to: "stderr", text: `sh: ${text}\n` };
  session.status = code;
  return code;
}

/** Each command of a pipeline runs to its end and the next one reads what it printed. */
function* runPipeline(session: Session, commands: readonly Syntax[]): Steps<number> {
  let { input } = session;
  let failure = 0;
  for (const [index, node] of commands.entries()) {
    const stage: Session = { ...copyOf(session), input };
    const isLast = index === commands.length - 1;
    const printed = { text: "" };
    const running = run(stage, node);
    const code = yield* isLast ? running : directed(stage, { stdout: printed, stderr: undefined }, running);
    if (isLast) return code === 0 && session.options.has("pipefail") ? failure : code;
    if (code !== 0) failure = code;
    input = { text: printed.text };
  }
  return 0;
}

function* runSimple(session: Session, node: Extract<Syntax, { readonly kind: "simple" }>): Steps<number> {
  session.count.commands += 1;
  if (session.count.commands > COMMANDS_MAX) {
    session.leaving = "exit";
    return yield* complain(session, `stopped: ${COMMANDS_MAX} commands in one line`, 1);
  }
  session.lastOutput = undefined;
  const words = yield* expanded(session, (scope) => fieldsOf(node.words, scope));
  if (session.leaving !== undefined) return session.status;
  const routes = yield* routed(session, node.redirects);
  if (routes === undefined) return 1;
  if (words.length === 0) return yield* assign(session, node.assignments);
  if (session.options.has("x")) yield { kind: "print", to: "stderr", text: `+ ${words.join(" ")}\n` };
  return yield* directed(session, routes, command(session, words, node.assignments));
}

/** Assignments without a command stay; the result is that of the last command substitution. */
function* assign(session: Session, assignments: readonly Assignment[]): Steps<number> {
  for (const { name, value } of assignments) {
    if (name === "IFS") return yield* complain(session, "not modelled: IFS", 2);
    const text = yield* expanded(session, (scope) => joined(value, scope));
    if (session.leaving !== undefined) return session.status;
    session.variables.set(name, text);
  }
  return session.lastOutput ?? 0;
}

/** A function comes before a command of the shell itself, that before a program. Source: POSIX.1-2024, 2.9.1.4. */
function* command(session: Session, words: readonly string[], assignments: readonly Assignment[]): Steps<number> {
  const [name = ""] = words;
  const body = session.functions.get(name);
  if (body !== undefined) return yield* call(session, body, words);
  const builtIn = builtInNamed(name);
  if (builtIn !== undefined) return yield* builtIn(session, words);
  const tool = session.tools.get(name);
  if (tool === undefined && name.startsWith("./")) return yield* command(session, ["sh", ...words], assignments);
  if (tool === undefined) return yield* complain(session, `${name}: command not found`, NOT_FOUND_EXIT_CODE);
  const own = copyOf(session);
  if ((yield* assign(own, assignments)) === 2) return 2;
  const exported = new Set([...session.exported, ...assignments.map((it) => it.name)]);
  const environment = environmentOf({ ...own, exported });
  const invocation: Invocation = {
    ...session.invocation,
    environment,
    workingDirectory: session.workingDirectory,
    argv: words,
  };
  return yield* inDirectory(session, withOwnStreams(session, tool(invocation, session.tools)));
}

function* call(session: Session, body: Syntax, [name, ...args]: readonly string[]): Steps<number> {
  if (session.count.calls >= CALLS_MAX) {
    session.leaving = "exit";
    return yield* complain(session, `${name}: maximum function nesting level exceeded (${CALLS_MAX})`, 1);
  }
  const before = session.positional;
  session.positional = args;
  session.count.calls += 1;
  const code = yield* run(session, body);
  session.count.calls -= 1;
  session.positional = before;
  if (session.leaving === "return") session.leaving = undefined;
  return code;
}

/** Paths are those of the directory that the shell is in now, and input is what the shell was given. */
function* inDirectory(session: Session, running: Command): Steps<number> {
  let turn = running.next();
  while (turn.done !== true) turn = running.next(yield* passed(session, turn.value));
  return turn.value;
}

function* passed(session: Session, ask: CommandAsk): Steps<CommandAnswer> {
  if (ask.kind === "stdin" && session.input !== undefined) {
    const { text } = session.input;
    session.input.text = "";
    return { kind: "file", text };
  }
  if (ask.kind === "enter") {
    session.next.inside = ask.inside;
    return { kind: "done" };
  }
  const held = ask.kind === "read" ? session.descriptors.get(ask.path) : undefined;
  if (held !== undefined) return { kind: "file", text: held };
  const isFile = ["read", "write", "remove", "make-directory"].includes(ask.kind);
  if (!isFile || !("path" in ask) || session.workingDirectory === session.invocation.workingDirectory) return yield ask;
  return yield { ...ask, path: absolutePath(session.workingDirectory, ask.path) };
}
