import { absolutePath } from "../client/absolute-path.ts";
import { parseBashScript } from "../posix/shell/parser.ts";
import { lookAt } from "./file-tree.ts";
import { complain, type Steps } from "./say.ts";
import type { Session } from "./session.ts";

/** `eval WORDS…`: the words are a line of this shell. */
export function* evaluate(session: Session, words: readonly string[]): Steps<number> {
  return yield* runText(session, words.slice(1).join(" "), "eval");
}

/** `. FILE [WORDS…]`, `source FILE`: the lines of a file as if they were typed here. */
export function* source(session: Session, words: readonly string[]): Steps<number> {
  const [name = "", path, ...positional] = words;
  if (path === undefined) return yield* complain(`sh: ${name}: filename argument required`, 2);
  const text = yield* scriptAt(session, path);
  if (text === undefined) return yield* complain(`sh: ${path}: No such file or directory`);
  if (positional.length > 0) session.positional = positional;
  return yield* runText(session, text, path);
}

/** `sh FILE [WORDS…]` and `sh -c TEXT [NAME WORDS…]`: a shell of its own, which leaves nothing behind but files. */
export function* inner(session: Session, words: readonly string[]): Steps<number> {
  const [name = "", first, second, ...others] = words;
  if (first === undefined) return yield* complain(`${name}: not modelled: a shell in the shell`, 2);
  if (first.startsWith("-") && first !== "-c") return yield* complain(`${name}: not modelled: ${first}`, 2);
  const isText = first === "-c";
  const text = isText ? second : yield* scriptAt(session, first);
  if (text === undefined)
    return yield* complain(
      isText ? `${name}: -c: option requires an argument` : `${name}: ${first}: No such file or directory`,
      isText ? 2 : 127,
    );
  const positional = isText ? others.slice(1) : words.slice(2);
  const own: Session = {
    ...session,
    variables: new Map([...session.variables].filter(([variable]) => session.exported.has(variable))),
    exported: new Set(session.exported),
    functions: new Map(),
    options: new Set(),
    positional,
  };
  return yield* runText(own, text, isText ? "-c" : first);
}

function* scriptAt({ workingDirectory }: Session, path: string): Steps<string | undefined> {
  const found = yield* lookAt(absolutePath(workingDirectory, path));
  return found.kind === "file" ? found.text : undefined;
}

function* runText(session: Session, text: string, place: string): Steps<number> {
  const parsed = parseBashScript(text);
  return "problem" in parsed ? yield* complain(`${place}: ${parsed.problem}`, 2) : yield* session.run(session, parsed);
}
