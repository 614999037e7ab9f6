// Flag defaults and command aliases from the kuberc file. Follows kubectl pkg/kuberc/kuberc.go. Not modeled here:
// credential plugins.
import type { Invocation } from "../../library/command.ts";
import { findCommand } from "../flags/command-tree.ts";
import { exitError } from "../../library/failure.ts";
import type { Flag } from "../../../foundations/formats/pflag.ts";
import { fields, list, rowsAt, text, textAt, type Fields } from "../../library/json.ts";
import { printStderr, type CommandSteps } from "../session.ts";
import { parseDocument } from "../../library/yaml-text.ts";

export interface Preferences {
  readonly defaults: readonly Fields[];
  readonly aliases: readonly Fields[];
}

const NONE: Preferences = { defaults: [], aliases: [] };

interface KubercLocation {
  readonly path: string;
  readonly isExplicit: boolean;
}

/** Returns undefined if kuberc is turned off. */
export function kubercLocation({ environment }: Invocation, words: readonly string[]): KubercLocation | undefined {
  const index = words.findIndex((word) => word === "--kuberc" || word.startsWith("--kuberc="));
  const flag = words[index]?.split("=")[1] ?? words[index + 1];
  if (index >= 0 && flag !== undefined) return { path: flag, isExplicit: true };
  const { KUBERC: variablePath = "", KUBECTL_KUBERC: gate, HOME = "" } = environment;
  if (variablePath === "off" || gate === "false") return undefined;
  return variablePath === ""
    ? { path: `${HOME}/.kube/kuberc`, isExplicit: false }
    : { path: variablePath, isExplicit: true };
}

/** Returns undefined if the file does not exist. */
export function* readPreferences({ path }: KubercLocation): CommandSteps<Preferences | undefined> {
  const file = yield { kind: "read", path };
  if (file.kind !== "file") return undefined;
  const parsed = parseDocument(file.text);
  const preference = parsed.kind === "refused" ? {} : fields(parsed.value);
  if (preference["kind"] === "Preference")
    return { defaults: entriesIn(preference, "defaults"), aliases: entriesIn(preference, "aliases") };
  yield* printStderr(
    `kuberc: no preferences loaded from ${path}: no valid preferences found in ${path}, use --v=5 to see details`,
  );
  return NONE;
}

/** Members of the Go structs, in their order. */
const MEMBERS = ["name", "command", "prependArgs", "appendArgs", "options"];
const OPTION_MEMBERS = ["name", "default"];

function entriesIn(preference: Fields, part: string): readonly Fields[] {
  return rowsAt(preference, part).map((entry) => {
    const ordered = pick(entry, MEMBERS);
    const options = rowsAt(entry, "options").map((option) => pick(option, OPTION_MEMBERS));
    return options.length === 0 ? ordered : { ...ordered, options };
  });
}

function pick(object: Fields, members: readonly string[]): Fields {
  return Object.fromEntries(
    members.flatMap((member) => (object[member] === undefined ? [] : [[member, object[member]]])),
  );
}

export interface PreferredCommandLine {
  readonly words: readonly string[];
  /** Applies the preferred defaults to a command's flags. */
  readonly flags: (path: string, flags: readonly Flag[]) => readonly Flag[];
}

/** Expands an alias in the command line, and provides the flag defaults. */
export function* applyPreferences(invocation: Invocation): CommandSteps<PreferredCommandLine> {
  const words = invocation.argv.slice(1);
  const location = kubercLocation(invocation, words);
  const found = location === undefined ? NONE : yield* readPreferences(location);
  if (found === undefined && location?.isExplicit === true)
    throw preferencesError(`kuberc error kuberc: open ${location.path}: no such file or directory`);
  const { defaults, aliases } = found ?? NONE;
  if (aliases.some(({ name }) => !/^[a-zA-Z]+$/.test(text(name))))
    throw preferencesError("invalid alias name, can only include alphabetical characters");
  for (const { command } of defaults) {
    if (findCommand(text(command).split(" ")).path === "")
      yield* printStderr(`Warning: command "${text(command)}" not found to set kuberc override\n`);
  }
  const alias = findCommand(words).path === "" ? aliases.find(({ name }) => name === words[0]) : undefined;
  if (alias === undefined) return { words, flags: (path, flags) => withDefaults(flags, defaults, path) };
  const command = textAt(alias, "command").split(" ");
  if (findCommand(command).path === "")
    throw preferencesError(
      `command "${command.join(" ")}" not found to set alias "${text(alias["name"])}": [${command.join(" ")}]`,
    );
  const aliasArgs = (part: string): readonly string[] => list(alias[part]).map(text);
  return {
    words: [...command, ...aliasArgs("prependArgs"), ...words.slice(1), ...aliasArgs("appendArgs")],
    flags: (path, flags) => withDefaults(flags, [alias], path),
  };
}

function preferencesError(reason: string): Error {
  return exitError(`error occurred while applying preferences ${reason}`);
}

function withDefaults(flags: readonly Flag[], entries: readonly Fields[], path: string): readonly Flag[] {
  const options = entries
    .filter(({ command }) => path !== "" && findCommand(text(command).split(" ")).path === path)
    .flatMap((entry) => rowsAt(entry, "options"));
  for (const { name } of options) {
    if (!flags.some((flag) => flag.name === name))
      throw preferencesError(`invalid flag ${text(name)} for command ${path.split(" ").at(-1)}`);
  }
  return flags.map((flag) => {
    const option = options.find(({ name }) => name === flag.name);
    return option === undefined ? flag : { ...flag, initial: text(option["default"]) };
  });
}
