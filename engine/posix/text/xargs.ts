// After POSIX.1-2024 xargs, GNU findutils and busybox 1.36; not modelled: -P, -L, -s, -p. The shell runs the commands; here is only which they are.
import { optionsOf } from "../options.ts";
import type { Syntax } from "../shell/syntax.ts";

/** The commands that xargs runs one after another for what it reads, as a list of the shell; or its complaint. */
export function xargsCommands(words: readonly string[], stdin: string): Syntax | { readonly problem: string } {
  const end = commandAt(words);
  const options = optionsOf(words.slice(0, end), { letters: "n:I:r0t", long: { "no-run-if-empty": "r", null: "0" } });
  if (options.unknown !== undefined) return { problem: `xargs: not modelled: ${options.unknown}` };
  const given = words.slice(end);
  const command = given.length === 0 ? ["echo"] : given;
  const replaced = options.value("I");
  const items = itemsOf(stdin, options.has("0") ? "\0" : replaced === undefined ? undefined : "\n");
  if (replaced !== undefined)
    return commandsOf(items.map((item) => command.map((word) => word.replaceAll(replaced, item.trim()))));
  const size = Number(options.value("n") ?? Math.max(items.length, 1));
  const groups: string[][] = [];
  for (let at = 0; at < items.length; at += size) groups.push([...command, ...items.slice(at, at + size)]);
  // Without -r the command runs once even for nothing, in GNU's and busybox' xargs.
  return commandsOf(groups.length === 0 && !options.has("r") ? [[...command]] : groups);
}

/** Where the command begins: after xargs' own options. */
function commandAt(words: readonly string[]): number {
  let at = 1;
  while (at < words.length && /^-./.test(words[at] ?? "")) at += /^-[nI]$/.test(words[at] ?? "") ? 2 : 1;
  return Math.min(at, words.length);
}

/** Words, where quotes and backslashes keep blanks together; or whole pieces between separators. */
function itemsOf(stdin: string, separator: string | undefined): readonly string[] {
  if (separator !== undefined) return stdin.split(separator).filter((item) => item !== "");
  const found = stdin.match(/(?:'[^'\n]*'|"[^"\n]*"|\\.|[^\s'"\\])+/g) ?? [];
  return found.map((item) =>
    item.replace(
      /'([^']*)'|"([^"]*)"|\\(.)/g,
      (_, ...quoted: readonly (string | undefined)[]) => quoted[0] ?? quoted[1] ?? quoted[2] ?? "",
    ),
  );
}

/** Commands one after another, from words that are taken as they are. */
export function commandsOf(commands: readonly (readonly string[])[]): Syntax {
  const items = commands.map((words): Syntax => ({
    kind: "simple",
    assignments: [],
    words: words.map((text) => [{ kind: "text", text, isQuoted: true }]),
    redirects: [],
  }));
  return { kind: "list", items };
}
