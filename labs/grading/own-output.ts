import type { RanLine, Submission } from "../model/lab.ts";

/** One shell word, with its quotes. */
const WORD = /(?:'[^']*'|"[^"]*"|\\.|[^\s;&|<>()'"\\])+/g;
const PRINTS = new RegExp(`\\b(?:echo|printf)((?:[ \\t]+${WORD.source})+)`, "g");

/** Checks that ask what the learner has seen must not count text that the learner wrote: with `echo` or `printf`, or in a file that `cat` prints. */
export function withoutOwnOutput(ran: readonly RanLine[], { files }: Submission): readonly RanLine[] {
  const written = Object.values(files).flatMap((text) => text.split("\n"));
  return ran.map((one) => {
    const printed = printedBy(one.line);
    written.push(...printed, ...(one.line.includes("<<") ? one.line.split("\n") : []));
    const own = /^cat\b[^;&|\n]*(?:\n|$)/.test(one.line) ? written : printed;
    return own.length === 0 ? one : { ...one, stdout: without(one.stdout, own), stderr: without(one.stderr, own) };
  });
}

/** The lines that the `echo` and `printf` commands of a command line can print. */
function printedBy(line: string): readonly string[] {
  return [...line.matchAll(PRINTS)].flatMap(([, rest = ""]) => {
    const words = (rest.match(WORD) ?? []).filter((word) => !/^-[neE]+$/.test(word)).map(unquoted);
    return [words.join(" "), ...(words.length > 1 ? words : [])].flatMap((text) => text.split(/\n|\\n/));
  });
}

function unquoted(word: string): string {
  return word.replace(
    /'([^']*)'|"([^"]*)"|\\(.)/g,
    (_, single?: string, double?: string, escaped?: string) => single ?? double ?? escaped ?? "",
  );
}

/** Each own line is removed once, because a real command may print the same text. */
function without(output: string, own: readonly string[]): string {
  const left = new Map<string, number>();
  for (const line of own) left.set(line.trim(), (left.get(line.trim()) ?? 0) + 1);
  const isOwn = (line: string): boolean => {
    const count = left.get(line.trim()) ?? 0;
    left.set(line.trim(), count - 1);
    return count > 0 && line.trim() !== "";
  };
  return output
    .split("\n")
    .filter((line) => !isOwn(line))
    .join("\n");
}
