// After etcd v3.6 pkg/cobrautl/help.go, and Go's text/tabwriter as it is set there: columns end at multiples of eight.
import { CLUSTER_VERSION, ETCD_VERSION } from "../../control-plane/etcd/status.ts";
import type { DocumentedFlag } from "./flags.ts";
import { globalFlags, type Group, groups, type Verb, verbs } from "./verbs.ts";

/** The help of one command. */
export function verbHelp(verb: Verb): string {
  const use = verb.use === undefined ? verb.words : `${verb.words} ${verb.use}`;
  const shared = groups.find(({ word }) => verb.words.startsWith(`${word} `))?.flags ?? [];
  return [
    section("NAME", `\t${verb.words} - ${verb.summary}\n`),
    section("USAGE", `\tetcdctl ${use} [flags]\n`),
    ...(verb.description === undefined ? [] : [section("DESCRIPTION", verb.description.map(indented).join(""))]),
    section("OPTIONS", flagLines(lastWord(verb.words), verb.flags ?? [])),
    section("GLOBAL OPTIONS", flagLines(undefined, [...globalFlags, ...shared])),
  ].join("");
}

/** The help of commands that share their first word. */
export function groupHelp(group: Group): string {
  const members = verbs.filter(({ words }) => words.startsWith(`${group.word} `));
  const rows = members.map(({ words, summary }): Row => [lastWord(words), summary]);
  return [
    section("NAME", `\t${group.word} - ${group.summary}\n`),
    section("USAGE", `\tetcdctl ${group.word} <subcommand> [flags]\n`),
    section("API VERSION", `\t${CLUSTER_VERSION}\n\n`),
    section("COMMANDS", commandLines(rows)),
    section("OPTIONS", flagLines(group.word, group.flags ?? [])),
    section("GLOBAL OPTIONS", flagLines(undefined, globalFlags)),
  ].join("");
}

/** The help of etcdctl. */
export function rootHelp(): string {
  const rows = [...verbs, { words: "help", summary: "Explain a command" }].map(({ words, summary }): Row => [
    words,
    summary,
  ]);
  return [
    section("NAME", "\tetcdctl - Read, write and administer an etcd cluster\n"),
    section("USAGE", "\tetcdctl [flags]\n"),
    section("VERSION", `\t${ETCD_VERSION}\n`),
    section("API VERSION", `\t${CLUSTER_VERSION}\n\n`),
    section("COMMANDS", commandLines(rows)),
    section("OPTIONS", flagLines("etcdctl", globalFlags)),
  ].join("");
}

function lastWord(words: string): string {
  return words.split(" ").at(-1);
}

function section(title: string, body: string): string {
  return `${title}:\n${body}\n`;
}

function indented(line: string): string {
  return `\t${line}\n`;
}

/** A name and its description. */
type Row = readonly [string, string];

function commandLines(rows: readonly Row[]): string {
  const sorted = rows.toSorted(([one], [other]) => (one < other ? -1 : 1));
  return alignRows(sorted)
    .map((line) => `\t${line}\n`)
    .join("");
}

/** Formats the flags in name order. Adds --help if `commandName` is set. */
function flagLines(commandName: string | undefined, flags: readonly DocumentedFlag[]): string {
  const help: DocumentedFlag = { name: "help", short: "h", kind: "bool", usage: `help for ${commandName}` };
  const all = commandName === undefined ? flags : [...flags, help];
  const sorted = all.toSorted((one, other) => (one.name < other.name ? -1 : 1));
  return alignRows(sorted.map((flag): Row => [flagSignature(flag), flag.usage]))
    .map((line) => `${line}\n`)
    .join("");
}

function flagSignature({ name, short, kind, default: value, shownDefault }: DocumentedFlag): string {
  const names = short === undefined ? `      --${name}` : `  -${short}, --${name}`;
  if (shownDefault !== undefined) return `${names}=${shownDefault}`;
  if (kind === "bool") return `${names}[=${value ?? "false"}]`;
  return kind === "string" ? `${names}="${value ?? ""}"` : `${names}=${value ?? "0"}`;
}

const TAB_WIDTH = 8;

/** Rows of two cells; tabs bring each second cell to the same column. */
function alignRows(rows: readonly Row[]): readonly string[] {
  const tabsTo = (width: number): number => Math.floor(width / TAB_WIDTH);
  const column = tabsTo(Math.max(...rows.map(([left]) => left.length))) + 1;
  return rows.map(([left, right]) => `${left}${"\t".repeat(column - tabsTo(left.length))}${right}`);
}
