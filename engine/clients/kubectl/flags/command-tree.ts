// After github.com/spf13/cobra v1 command.go (Find, legacyArgs, SuggestionsFor).
import { editDistance } from "../../../foundations/formats/edit-distance.ts";
import { COMMANDS, GLOBAL_FLAGS, type CommandEntry } from "./command-table.ts";
import type { Flag } from "../../../foundations/formats/pflag.ts";
import { memoizeByText } from "../../../foundations/kernel/memoize.ts";
import { flagsOf } from "./flag-set.ts";

/** The words of a line resolved to a command. */
export interface ResolvedCommand {
  readonly path: string;
  readonly entry: CommandEntry | undefined;
  /** The remaining arguments and flags, in order. */
  readonly words: readonly string[];
}

export function entryOf(path: string): CommandEntry | undefined {
  return COMMANDS.find((entry) => entry.path === path);
}

/** The commands directly below a path. */
export const childrenOf: (path: string) => readonly CommandEntry[] = memoizeByText((path) =>
  COMMANDS.filter((entry) => entry.path.split(" ").slice(0, -1).join(" ") === path),
);

export function nameOf(entry: CommandEntry): string {
  return entry.path.split(" ").at(-1);
}

const flagsByPath = new Map<string, readonly Flag[]>();

/** Returns a command's flags, including the global ones. The result is cached. */
export function flagsFor(path: string): readonly Flag[] {
  const cached = flagsByPath.get(path) ?? readFlags(path);
  flagsByPath.set(path, cached);
  return cached;
}

function readFlags(path: string): readonly Flag[] {
  const commandFlags = flagsOf(`${entryOf(path)?.flags ?? ""} ${HIDDEN_FLAGS[path] ?? ""}`);
  const ownNames = new Set(commandFlags.map((flag) => flag.name));
  const ownLetters = new Set(commandFlags.map((flag) => flag.shorthand));
  const global = flagsOf(GLOBAL_FLAGS).filter((flag) => !ownNames.has(flag.name));
  return [
    ...commandFlags,
    ...global.map((flag) => (ownLetters.has(flag.shorthand) ? { ...flag, shorthand: "" } : flag)),
  ];
}

/** Deprecated flags, which work but do not appear in the help. */
const HIDDEN_FLAGS: Readonly<Record<string, string>> = {
  ...Object.fromEntries(
    [
      "annotate",
      "apply",
      "autoscale",
      "create",
      "edit",
      "expose",
      "label",
      "patch",
      "replace",
      "run",
      "scale",
      "set env",
      "set image",
      "set resources",
      "set selector",
      "set serviceaccount",
    ].map((path) => [path, "record"]),
  ),
  autoscale: "record cpu-percent:int=-1",
};

/** The warning for each deprecated flag. Source: kubectl pkg/cmd, MarkDeprecated. */
export const DEPRECATIONS: Readonly<Record<string, string>> = {
  record: "Flag --record has been deprecated, --record will be removed in the future",
  "cpu-percent":
    "Flag --cpu-percent has been deprecated, Use --cpu with percentage or resource quantity format (e.g., '70%' for utilization or '500m' for milliCPU).",
};

export function findCommand(words: readonly string[]): ResolvedCommand {
  let path = "";
  let rest = words;
  for (;;) {
    const index = firstArgument(rest, flagsFor(path));
    const child = index < 0 ? undefined : childNamed(path, rest[index] ?? "");
    if (child === undefined) return { path, entry: entryOf(path), words: rest };
    rest = [...rest.slice(0, index), ...rest.slice(index + 1)];
    path = child.path;
  }
}

/** Whether any positional argument remains. */
export function hasArgument({ path, words }: ResolvedCommand): boolean {
  return firstArgument(words, flagsFor(path)) >= 0;
}

function childNamed(path: string, word: string): CommandEntry | undefined {
  return childrenOf(path).find((entry) => nameOf(entry) === word || entry.aliases.split(" ").includes(word));
}

/** Returns the index of the first positional argument, or -1. */
function firstArgument(words: readonly string[], flags: readonly Flag[]): number {
  for (let index = 0; index < words.length; index++) {
    const word = words[index] ?? "";
    if (word === "--") return -1;
    if (word === "") continue;
    if (!word.startsWith("-") || word === "-") return index;
    if (takesNext(word, flags)) index++;
  }
  return -1;
}

function takesNext(word: string, flags: readonly Flag[]): boolean {
  if (word.includes("=")) return false;
  if (word.startsWith("--")) return (flags.find((flag) => flag.name === word.slice(2))?.bare ?? "") === "";
  return word.length === 2 && (flags.find((flag) => flag.shorthand === word[1])?.bare ?? "") === "";
}

/** Words that suggest a command although they are not like its name. Source: SuggestFor in kubectl pkg/cmd. */
const SUGGEST_FOR: Readonly<Record<string, readonly string[]>> = {
  get: ["list", "ls"],
  delete: ["rm", "remove"],
  describe: ["inspect"],
  top: ["stats"],
};

/** Source: cobra, SuggestionsMinimumDistance. */
const DISTANCE_MAX = 2;

export function suggestionsFor(word: string): readonly string[] {
  const lower = word.toLowerCase();
  return childrenOf("")
    .map(nameOf)
    .filter(
      (name) =>
        editDistance(lower, name) <= DISTANCE_MAX ||
        name.startsWith(lower) ||
        SUGGEST_FOR[name]?.includes(lower) === true,
    );
}
