// `--help` for the programs that have no help of their own. pages.json has their usage lines. Where one says
// `[OPTION]...`, the options come from the program's own parser, so they follow the machine and the image.
import { type AcceptedOptions, acceptedOptionsOf, parseLine } from "../../formats/grammar.ts";
import { optionRows, type UsagePage, usageText } from "../../formats/usage-text.ts";
import type { Dialect } from "../tool.ts";
import pages from "./pages.json" with { type: "json" };
import { usage as realUsage } from "./usage.ts";

interface Page extends UsagePage {
  /** The words besides `--help` for which the real program prints its usage. */
  readonly alsoFor?: readonly string[];
  /** A pattern for names that only our parser uses, and the real program lacks. */
  readonly unlisted?: string;
}

export interface HelpHost {
  readonly dialect: Dialect;
  /** Starts a program, and discards all that it does. */
  readonly tryOut: (words: readonly string[]) => unknown;
}

const OPTIONS = "[OPTION]...";

/** Undefined unless the words ask a program with a page for its help. */
export function helpFor([path = "", ...args]: readonly string[], host?: HelpHost): string | undefined {
  const name = path.slice(path.lastIndexOf("/") + 1);
  const [, main] = Object.entries<Page>(pages).find(([names]) => names.split(" ").includes(name)) ?? [];
  const at = args.findIndex((word) => word === "--help" || main?.alsoFor?.includes(word) === true);
  if (main === undefined || at < 0) return undefined;
  const { command, page } = subcommandOf(main, args) ?? { command: [], page: main };
  const hasParser = page.usage.some((form) => form.includes(OPTIONS));
  const accepted = hasParser ? optionsOf([name, ...command], host) : undefined;
  if (!isOptionPosition(args.slice(command.length, at), page, accepted)) return undefined;
  const options = accepted === undefined ? [] : optionRows(accepted, page.unlisted);
  const usage = page.usage.map((form) =>
    [name, ...command, form].join(" ").replace(options.length === 0 ? ` ${OPTIONS}` : "", ""),
  );
  return usageText({ ...page, usage, options });
}

function subcommandOf(
  { subcommands = [] }: Page,
  args: readonly string[],
): { readonly command: readonly string[]; readonly page: Page } | undefined {
  const word = args[args[0] === "help" ? 1 : 0];
  const [name, ...operands] = subcommands.map((form) => form.split(" ")).find(([first]) => first === word) ?? [];
  return name === undefined ? undefined : { command: [name], page: { usage: [[OPTIONS, ...operands].join(" ")] } };
}

function optionsOf(words: readonly string[], host: HelpHost | undefined): AcceptedOptions | undefined {
  const accepted = acceptedOptionsOf((argument) => host?.tryOut([...words, argument]));
  if (accepted === undefined || host?.dialect !== "gnu") return accepted;
  return { ...accepted, grammar: realUsage.withLongNames(words[0] ?? "", accepted.grammar) ?? accepted.grammar };
}

/** Whether the word after these is the program's option, rather than a value or an argument for something that it runs. */
function isOptionPosition(before: readonly string[], { usage }: Page, accepted: AcceptedOptions | undefined): boolean {
  if (accepted === undefined) return before.every((word) => usage.some((form) => form.split(/[ |]/).includes(word)));
  const stopsAtOperand = usage.some((form) => /\b(?:COMMAND|PROGRAM)\b/.test(form));
  const help = accepted.syntax === "words" ? "--help" : "help";
  return parseLine(`${help} ${accepted.grammar}`, [...before, "--help"], { ...accepted, stopsAtOperand }).has(help);
}
