import { type Expansion, type Question, type Scope } from "../posix/shell/expand.ts";
import { parseBashScript } from "../posix/shell/parser.ts";
import { descriptorOf } from "./descriptors.ts";
import { directed } from "./direct.ts";
import { CALLS_MAX, type Session } from "./session.ts";
import type { Steps } from "./say.ts";

/** Expands words in the session. A problem such as `x: parameter not set` is said, and ends the line. */
export function* expanded<Result>(session: Session, make: (scope: Scope) => Expansion<Result>): Steps<Result> {
  const scope: Scope = {
    variable: (name) => special(session, name) ?? session.variables.get(name),
    positional: session.positional,
    workingDirectory: session.workingDirectory,
    isStrict: session.options.has("u"),
    hasBraces: true,
    assign: (name, value) => void session.variables.set(name, value),
    problem: undefined,
  };
  const expansion = make(scope);
  let turn = expansion.next();
  while (turn.done !== true) turn = expansion.next(yield* answered(session, turn.value));
  if (scope.problem !== undefined) {
    yield { kind: "print", to: "stderr", text: `sh: ${scope.problem}\n` };
    session.leaving = "exit";
    session.status = 2;
  }
  return turn.value;
}

/** The shell's own number: there is no process table on the learner's machine. */
const PID = "1";

function special(session: Session, name: string): string | undefined {
  if (name === "?") return String(session.status);
  if (name === "$") return PID;
  if (name === "0") return "sh";
  return name === "PWD" ? session.workingDirectory : undefined;
}

function* answered(session: Session, question: Question): Steps<readonly string[]> {
  if (question.kind === "names") {
    const directory = yield { kind: "read", path: question.directory };
    return directory.kind === "file" ? (directory.entries ?? []) : [];
  }
  const script = parseBashScript(question.source);
  if ("problem" in script) {
    yield { kind: "print", to: "stderr", text: `sh: ${script.problem}\n` };
    session.lastOutput = 2;
    return [""];
  }
  if (session.count.calls >= CALLS_MAX) {
    session.lastOutput = 2;
    yield { kind: "print", to: "stderr", text: `sh: stopped: ${CALLS_MAX} substitutions in each other\n` };
    return [""];
  }
  const printed = { text: "" };
  const inner: Session = { ...session, variables: new Map(session.variables), leaving: undefined };
  session.count.calls += 1;
  session.lastOutput = yield* directed(inner, { stdout: printed, stderr: undefined }, session.run(inner, script));
  session.count.calls -= 1;
  return question.kind === "output" ? [printed.text] : [descriptorOf(session, printed.text)];
}
