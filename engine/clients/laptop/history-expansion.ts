// bash's history expansion, such as `sudo !!`. It is refused, because a stored line must mean the same after Undo or a
// download has dropped the lines before it. Within a word or in quotes, `!` is plain text, as it is in a script.
import type { Inside } from "../library/command.ts";

const LITERAL = /\\[^]|'[^']*'|"(?:\\[^]|[^"\\])*"|\(\(.*?\)\)|(?:^|\s)#.*/g;
const AS_COMMAND = /^\s*(?:sudo +)?(![\w?-]\S*|\^\S.*\^.*)/;
const AS_WORD = /(?:^|[\s;|&(])(!!|![$^*](?![\w{(]))/;

/** The first reference to the history in a typed line, if the shell at the prompt is bash. */
export function historyReference(line: string, inside: Inside | undefined): string | undefined {
  if (!/[!^]/.test(line) || !isBash(inside)) return undefined;
  const [first] = line.replaceAll(LITERAL, "''").split("\n");
  return (AS_COMMAND.exec(first) ?? AS_WORD.exec(first))?.[1];
}

function isBash(inside: Inside | undefined): boolean {
  if (inside === undefined) return true;
  return inside.client === undefined && /^ssh |bash -c$/.test(inside.carrier ?? inside.words.join(" "));
}
