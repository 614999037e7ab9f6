// The command `helm`, after Helm 4.2. test/parity/helm compares it with the real one.
import { goQuote } from "../../api/go/quote.ts";
import type { Command, Invocation } from "../library/command.ts";
import { refuseUnsimulated } from "../library/not-simulated.ts";
import { parseCommandLine } from "../../foundations/formats/pflag.ts";
import { failureOf, messageOf, commandError } from "../library/failure.ts";
import { flagsOf, parseFlags, textFlag } from "../kubectl/flags/flag-set.ts";
import { printStderr, print, type CommandSteps } from "../kubectl/session.ts";
import { type Gap, notSimulatedError } from "./context.ts";
import { REPOSITORY_URL } from "./charts/repository.ts";
import { COMMANDS, GLOBAL_FLAGS, type HelmCommand, REFUSED_COMMANDS, REFUSED_GLOBAL_FLAGS } from "./commands.ts";
import { withEnvironment } from "./environment.ts";

/** An entry point of its own, so that the page loads Helm only when a learner runs it. */
export const helm: { readonly run: (invocation: Invocation) => Command } = { run };

function* run(invocation: Invocation): Command {
  try {
    yield* dispatch(invocation);
    return 0;
  } catch (caught) {
    if (caught instanceof Error && "gap" in caught) {
      const { what, ...advice } = caught.gap as Gap;
      return yield* refuseUnsimulated("helm", what, advice);
    }
    const failure = failureOf(caught);
    yield* printStderr(
      `Error: ${failure.kind === "unreachable" ? "kubernetes cluster unreachable: " : ""}${messageOf(failure)}\n`,
    );
    return 1;
  }
}

function nameOf({ path }: HelmCommand): string {
  return path.replaceAll(/\|\S+/g, "");
}

function* dispatch(invocation: Invocation): CommandSteps<void> {
  const words = invocation.argv.slice(1);
  const positions = positionalIndexes(words);
  const positionals = positions.map((index) => words[index] ?? "");
  const isHelp = positionals[0] === "help";
  const commandWords = positionals.slice(isHelp ? 1 : 0);
  const refused = REFUSED_COMMANDS.find((path) => `${commandWords.join(" ")} `.startsWith(`${path} `));
  if (refused !== undefined) throw notSimulatedError(`helm ${refused}`);
  const matchesAlias = (word: string, index: number): boolean => word.split("|").includes(commandWords[index] ?? "");
  const command = COMMANDS.find(({ path }) => path.split(" ").every(matchesAlias));
  if (command === undefined)
    return yield* print(
      overview(
        COMMANDS.filter(({ path }) => commandWords.length === 0 || matchesAlias(path.split(" ")[0], 0)),
        commandWords[0],
      ),
    );
  const commandIndexes = positions.slice(0, command.path.split(" ").length);
  const simulatedFlags = flagsOf(`${command.flags} ${GLOBAL_FLAGS}`);
  const refusedGlobals = flagsOf(REFUSED_GLOBAL_FLAGS).filter(
    ({ name }) => !simulatedFlags.some((flag) => flag.name === name),
  );
  const refusedFlags = [...flagsOf(command.refused), ...refusedGlobals];
  const { flags, args } = parseFlags(
    [...simulatedFlags, ...refusedFlags],
    words.filter((_, index) => !commandIndexes.includes(index)),
  );
  if (isHelp || flags.given.has("help")) return yield* print(helpOf(command));
  const unsimulated = refusedFlags.find(({ name }) => flags.given.has(name));
  if (unsimulated !== undefined) throw notSimulatedError(`the flag --${unsimulated.name}`, "leave it out");
  const format = flags.defined.has("output") ? textFlag(flags, "output") : "table";
  if (!["table", "json", "yaml"].includes(format))
    throw commandError(`invalid argument ${goQuote(format)} for "-o, --output" flag: invalid format type`);
  checkArgumentCount(command, args.length);
  if (flags.given.has("atomic"))
    yield* printStderr("Flag --atomic has been deprecated, use --rollback-on-failure instead\n");
  return yield* command.run({ invocation, flags: yield* withEnvironment(invocation, flags), args });
}

/**
 * Returns the indexes of the words that are neither flags nor flag values. As in cobra, an unknown flag takes a value.
 */
function positionalIndexes(words: readonly string[]): readonly number[] {
  const switches = flagsOf(`${GLOBAL_FLAGS} ${REFUSED_GLOBAL_FLAGS}`).filter(({ type }) => type === "bool");
  const takesValue = (word = ""): boolean =>
    /^(?:--[^=]+|-\w)$/.test(word) && typeof parseCommandLine(switches, [word]) === "string";
  return words.flatMap((word, index) => (word.startsWith("-") || takesValue(words[index - 1]) ? [] : [index]));
}

function usageOf(command: HelmCommand): string {
  return ["helm", nameOf(command), command.usage, "[flags]"].filter(Boolean).join(" ");
}

function checkArgumentCount(command: HelmCommand, count: number): void {
  const [min, max] = command.args;
  if (count >= min && count <= max) return;
  const amount = (number: number): string => `${number} argument${number === 1 ? "" : "s"}`;
  const bound = count < min ? `at least ${amount(min)}` : `at most ${amount(max)}`;
  const rule = max === 0 ? "accepts no arguments" : `requires ${min === max ? amount(min) : bound}`;
  throw commandError(`"helm ${nameOf(command)}" ${rule}\n\nUsage:  ${usageOf(command)}`);
}

/** The help lists what is simulated, and says so, instead of repeating Helm's. */
function overview(commands: readonly HelmCommand[], first = ""): string {
  if (commands.length > 0)
    return `The simulated Helm has these commands:\n\n${commands.map((command) => `  ${usageOf(command)}\n`).join("")}\nIt reaches one chart repository: ${REPOSITORY_URL}\n`;
  const names = new Set(COMMANDS.map((command) => nameOf(command).split(" ")[0]));
  const similar = [...names]
    .filter((name) => name.startsWith(first))
    .map((name) => `\t${name}\n`)
    .join("");
  throw commandError(
    `unknown command ${goQuote(first)} for "helm"\n${similar && `\nDid you mean this?\n${similar}\n`}Run 'helm --help' for usage.`,
  );
}

function helpOf(command: HelmCommand): string {
  const lines = flagsOf(command.flags).map(
    ({ shorthand, name, type }) =>
      `  ${shorthand ? `-${shorthand},` : "   "} --${name}${type === "bool" ? "" : " VALUE"}\n`,
  );
  const page = `https://helm.sh/docs/helm/helm_${nameOf(command).replace(" ", "_")}/`;
  return `Usage:\n  ${usageOf(command)}\n\n${lines.length === 0 ? "" : `Simulated flags:\n${lines.join("")}\n`}Reference: ${page}\n`;
}
