// The layout of the simulation's own help, which lists only what is simulated, and says so.
import { type AcceptedOptions, entriesOf } from "./grammar.ts";

export interface UsagePage {
  /** The forms of the command line. */
  readonly usage: readonly string[];
  readonly about?: string;
  readonly subcommands?: readonly string[] | undefined;
  readonly options?: readonly string[];
}

export function usageText({ usage, about, subcommands = [], options = [] }: UsagePage): string {
  const section = (title: string, rows: readonly string[]): readonly string[] =>
    rows.length === 0 ? [] : ["", title, ...rows.map((row) => `  ${row}`)];
  return [
    ...usage.map((form, at) => `${at === 0 ? "Usage:" : "      "} ${form}`.trimEnd()),
    ...(about === undefined ? [] : [about]),
    ...section("Simulated subcommands, each with its own --help:", subcommands),
    ...section("Simulated options:", options),
    "\nThis is the simulation's help. The real program may do more.\n",
  ].join("\n");
}

/** A row for each simulated option, such as `-o, --output VALUE`. A control character stands in for a missing letter. */
export function optionRows({ grammar, syntax }: AcceptedOptions, unlisted = ""): readonly string[] {
  const dashed = (name: string): string =>
    syntax === "words" ? name.replace("*", "") : `${name.length === 1 ? "-" : "--"}${name}`;
  const rows = new Map<string, string>();
  for (const { name, names, takes, isSimulated } of entriesOf(grammar)) {
    if (!isSimulated) continue;
    const spellings = [...new Set(names)]
      .filter((spelling) => /^[!-~]/.test(spelling))
      .map(dashed)
      .filter((spelling) => !new RegExp(`^(?:${unlisted})$`).test(spelling));
    // A later entry adds long names, or joins two letters that mean the same.
    for (const other of names) if (other !== name) rows.delete(other);
    if (spellings.length > 0) rows.set(name, spellings.join(", ") + (["=", "..."].includes(takes) ? " VALUE" : ""));
  }
  return [...rows.values()];
}
