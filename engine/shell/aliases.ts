// The first lines of kubectl's quick reference (https://kubernetes.io/docs/reference/kubectl/quick-reference/): completion, and `k` for kubectl.
import { parseBashScript } from "../posix/shell/parser.ts";
import { complain, type Steps } from "./say.ts";
import type { Session } from "./session.ts";

/** The words of an alias, as the body of a function of that name: what stands behind the name goes on to them. */
export function* alias(session: Session, words: readonly string[]): Steps<number> {
  for (const word of words.slice(1)) {
    const equals = word.indexOf("=");
    if (equals <= 0) return yield* complain(`sh: alias: not modelled: ${word}`, 1);
    const [name, text] = [word.slice(0, equals), word.slice(equals + 1)];
    const isItself = text.split(" ")[0] === name;
    const body = parseBashScript(`${isItself ? "command " : ""}${text} "$@"`);
    if ("problem" in body) return yield* complain(`sh: alias: ${body.problem}`, 1);
    session.functions.set(name, body);
  }
  return 0;
}

/** Completion is always on in this terminal: the lines that turn it on elsewhere have nothing left to do. */
export function withoutCompletion(line: string): string {
  return line.replace(/(?:^|(?<=[;&]))\s*(?:source|\.)\s+<\(\s*kubectl\s+completion\s+\w+\s*\)/g, "true");
}
