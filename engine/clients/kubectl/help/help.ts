// Builds help from the command and flag tables and from our own descriptions (texts.json), in the layout that kubectl uses.
import { HELP_PATH } from "../../library/manuals.ts";
import type { CommandSteps } from "../session.ts";
import { GLOBAL_FLAGS } from "../flags/command-table.ts";
import { childrenOf, entryOf, nameOf } from "../flags/command-tree.ts";
import type { Flag } from "../../../foundations/formats/pflag.ts";
import { flagsOf } from "../flags/flag-set.ts";

/** The shape of texts.json. It is large, so the host provides it on demand at `HELP_PATH`. */
export interface HelpTexts {
  readonly commands?: Readonly<Record<string, CommandText>>;
  /** By the flag's name, or by `COMMAND --NAME` where it means something else for one command. */
  readonly flags?: Readonly<Record<string, string>>;
}

interface CommandText {
  readonly summary: string;
  readonly details?: string;
  /** Command lines, by what they do. */
  readonly examples?: Readonly<Record<string, string>>;
}

/** Without the file, help still lists commands, flags and defaults. */
function* readTexts(): CommandSteps<HelpTexts> {
  const reply = yield { kind: "read", path: HELP_PATH };
  return reply.kind === "file" ? (JSON.parse(reply.text) as HelpTexts) : {};
}

/** The help of a command; "" is kubectl itself. */
export function* helpOf(path: string): CommandSteps<string> {
  return helpText(path, yield* readTexts());
}

/** Returns the root help without its introduction, for the error about an unknown topic. */
export function* usageOf(): CommandSteps<string> {
  const text = yield* helpOf("");
  return `\n\n\n${text.slice(text.indexOf("Basic Commands (Beginner):"))}`;
}

/** The groups of the first page, and the names in each. Source: kubectl pkg/cmd/cmd.go. */
const ROOT_GROUPS: readonly (readonly [string, readonly string[]])[] = [
  ["Basic Commands (Beginner):", ["create", "expose", "run", "set"]],
  ["Basic Commands (Intermediate):", ["explain", "get", "edit", "delete"]],
  ["Deploy Commands:", ["rollout", "scale", "autoscale"]],
  ["Cluster Management Commands:", ["certificate", "cluster-info", "top", "cordon", "uncordon", "drain", "taint"]],
  [
    "Troubleshooting and Debugging Commands:",
    ["describe", "logs", "attach", "exec", "port-forward", "proxy", "cp", "auth", "debug", "events"],
  ],
  ["Advanced Commands:", ["diff", "apply", "patch", "replace", "wait", "kustomize"]],
  ["Settings Commands:", ["label", "annotate", "completion"]],
];
const OTHER_COMMANDS = ["api-resources", "api-versions", "config", "kuberc", "plugin", "version"];

const FOOTER = 'Use "kubectl options" for a list of global command-line options (applies to all commands).\n';

export const HELP_OF_HELP: string = `Print the help of a command, as --help does.

Usage:
  kubectl help [command] [flags] [options]

${FOOTER}`;

function listing(paths: readonly string[], width: number, { commands }: HelpTexts): string {
  const row = (path: string): string => `  ${path.split(" ").at(-1).padEnd(width)} ${commands?.[path]?.summary ?? ""}`;
  return paths.map((path) => `${row(path).trimEnd()}\n`).join("");
}

function rootHelp(texts: HelpTexts): string {
  const all = [...ROOT_GROUPS.flatMap(([, names]) => names), ...OTHER_COMMANDS];
  const width = Math.max(...all.map((name) => name.length)) + 2;
  const groups = ROOT_GROUPS.map(([title, names]) => `${title}\n${listing(names, width, texts)}\n`).join("");
  return (
    "kubectl reads and changes the objects of a Kubernetes cluster.\n\n Full reference: https://kubernetes.io/docs/reference/kubectl/\n\n" +
    `${groups}Subcommands provided by plugins:\n\nOther Commands:\n${listing(OTHER_COMMANDS, width, texts)}\n` +
    `Usage:\n  kubectl [flags] [options]\n\nUse "kubectl <command> --help" for more information about a given command.\n${FOOTER}`
  );
}

export function* optionsHelp(): CommandSteps<string> {
  return `The following options can be passed to any command:\n\n${optionsText(flagsOf(GLOBAL_FLAGS), "", yield* readTexts())}`;
}

function optionsText(flags: readonly Flag[], path: string, texts: HelpTexts): string {
  const option = (flag: Flag): string => {
    const shorthand = flag.shorthand === "" ? "" : `-${flag.shorthand}, `;
    const description = texts.flags?.[`${path} --${flag.name}`] ?? texts.flags?.[flag.name];
    return `    ${shorthand}--${flag.name}=${initialText(flag)}:\n${description === undefined ? "" : `\t${description}\n`}\n`;
  };
  return flags.map(option).join("");
}

function initialText(flag: Flag): string {
  switch (flag.type) {
    case "string":
      return `'${flag.initial}'`;
    case "list":
    case "array":
      return `[${flag.initial}]`;
    case "int":
      return flag.initial === "" ? "0" : flag.initial;
    case "duration":
      return flag.initial === "" ? "0s" : flag.initial;
    default:
      return flag.initial;
  }
}

function helpText(path: string, texts: HelpTexts): string {
  const entry = entryOf(path);
  if (entry === undefined) return rootHelp(texts);
  const children = childrenOf(path);
  const width = Math.max(13, ...children.map((child) => nameOf(child).length + 2));
  const { summary, details, examples = {} } = texts.commands?.[path] ?? {};
  const exampleLines = Object.entries(examples).map(([purpose, line]) => `  # ${purpose}\n  ${line}\n`);
  return [
    summary === undefined ? "" : `${summary}.\n\n`,
    details === undefined ? "" : ` ${details}\n\n`,
    entry.aliases === "" ? "" : `Aliases:\n${nameOf(entry)}, ${entry.aliases.split(" ").join(", ")}\n\n`,
    exampleLines.length === 0 ? "" : `Examples:\n${exampleLines.join("  \n")}\n`,
    children.length === 0
      ? ""
      : `Available Commands:\n${listing(
          children.map((child) => child.path),
          width,
          texts,
        )}\n`,
    entry.flags === "" ? "" : `Options:\n${optionsText(flagsOf(entry.flags).toSorted(byName), path, texts)}`,
    `Usage:\n  ${["kubectl", path, entry.usage, "[options]"].filter((word) => word !== "").join(" ")}\n\n`,
    children.length === 0 ? "" : `Use "kubectl ${path} <command> --help" for more information about a given command.\n`,
    FOOTER,
  ].join("");
}

function byName(one: Flag, other: Flag): number {
  return one.name < other.name ? -1 : 1;
}

export interface GroupHelp {
  readonly text: string;
  readonly to: "stdout" | "stderr";
  readonly code: number;
}

/** Returns the output of a command group that is called without a subcommand. */
export function* groupHelp(path: string): CommandSteps<GroupHelp> {
  const text = yield* helpOf(path);
  if (path === "certificate") return { text, to: "stdout", code: 0 };
  return { text, to: path === "rollout" ? "stdout" : "stderr", code: 1 };
}
