// How spf13/cobra finds a subcommand (command.go, Find and stripFlags). Flags may come before it, even its own.

export interface CommandTree {
  /** The path of the subcommand that a word names, if there is one. */
  readonly child: (path: string, word: string) => string | undefined;
  /** Whether this command knows the flag as one without a value. Cobra assumes that any other flag takes the next word. */
  readonly isSwitch: (path: string, name: string) => boolean;
}

/** The path of the subcommand, such as `snapshot restore`, and the other words. */
export function findCommand(
  { child, isSwitch }: CommandTree,
  words: readonly string[],
): { readonly path: string; readonly rest: readonly string[] } {
  let path = "";
  let rest = words;
  for (let at = 0; at < rest.length && rest[at] !== "--"; at++) {
    const word = rest[at] ?? "";
    if (word.startsWith("-")) {
      const name = /^(?:--([^=]+)|-(.))$/.exec(word)?.slice(1).join("");
      if (name !== undefined && !["help", "h"].includes(name) && !isSwitch(path, name)) at += 1;
      continue;
    }
    if (word === "") continue;
    const next = child(path, word);
    if (next === undefined) break;
    path = next;
    rest = rest.toSpliced(at, 1);
    // Scan again from the start, because the subcommand has other flags.
    at = -1;
  }
  return { path, rest };
}

/** `help COMMAND` means `COMMAND --help`. */
export function withHelpAsFlag(args: readonly string[]): readonly string[] {
  return args[0] === "help" ? [...args.slice(1), "--help"] : args;
}
