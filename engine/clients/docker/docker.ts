// The image commands of Docker 28, with its classic image store, and of Podman 4.3. Containers run only until their command ends.
import type { Command, Invocation } from "../library/command.ts";
import { printProblem, refuseUnsimulated } from "../library/not-simulated.ts";
import { entriesOf, entryFor, type Line, parseLine, type OptionError } from "../../foundations/formats/grammar.ts";
import { exitError, failureOf, messageOf } from "../library/failure.ts";
import { dockerError, type Gap, notSimulatedError, printLines, type DockerSteps } from "./context.ts";
import { COMMANDS, GROUPS, inCluster, OTHER_COMMANDS, type Subcommand } from "./commands.ts";
import { withHelpAsFlag } from "../../foundations/formats/cobra.ts";

/** A separate entry point, so that the page loads it only when a learner runs docker or podman. */
export const docker: { readonly run: (invocation: Invocation) => Command } = { run };

function* run(invocation: Invocation): Command {
  try {
    yield* dispatch(invocation);
    return 0;
  } catch (caught) {
    if (caught instanceof Error && "gap" in caught) {
      const { what, ...advice } = caught.gap as Gap;
      return yield* refuseUnsimulated(invocation.argv[0] ?? "", what, advice);
    }
    const failed = failureOf(caught);
    if (messageOf(failed) !== "") yield* printLines([messageOf(failed)], "stderr");
    return failed.kind === "plain" ? failed.code : 1;
  }
}

function* dispatch(invocation: Invocation): DockerSteps<void> {
  const [program = "", ...typed] = invocation.argv;
  const [first = "help", ...rest] = withHelpAsFlag(typed);
  const isPodman = program === "podman";
  if (/^(?:-v|--version)$/.test(first))
    return yield* printLines([isPodman ? "podman version 4.3.1" : "Docker version 28.5.1, build e180ab8"]);
  if (/^(?:help|-h|--help)$/.test(Object.hasOwn(GROUPS, first) ? (rest[0] ?? "help") : first))
    return yield* printLines(overviewHelp(program));
  const { name, words } = resolveSubcommand(program, first, rest);
  const command = COMMANDS[name];
  if (command === undefined) throw notSimulatedError(`${program} ${name}`);
  const usage = `${program} ${name} ${command.usage}`;
  // pflag accepts `=true` after a boolean flag.
  const args = words.map((word) => word.replace(/^(--[\w-]+)=true$/, "$1"));
  const line = parseLine(
    `help${name === "run" ? "" : "|h"} ${isPodman ? `${command.podman ?? ""} ` : ""}${command.flags}`,
    args,
    {
      syntax: "getopt",
      stopsAtOperand: name === "run",
    },
  );
  if (line.has("help")) return yield* printLines(helpOf(usage, command));
  const footer = `\n\nUsage:  ${usage}\n\nRun 'docker ${name} --help' for more information`;
  if (line.refusal !== undefined) throw flagFailure(line.refusal, { name, command, isPodman, footer });
  checkOperandCount(line.operands.length, { name, command, isPodman, footer });
  yield* warnOfIgnored(name, line);
  const clock = yield { kind: "now" };
  yield* command.run({ invocation, isPodman, line, now: clock.kind === "now" ? clock.millis : 0 });
}

function* warnOfIgnored(command: string, line: Line): DockerSteps<void> {
  if (command === "build" && line.has("pull")) yield* printProblem("Warning: not simulated: --pull has no effect\n");
  if (command === "images" && line.has("a")) yield* printProblem("Warning: not simulated: --all has no effect\n");
}

/** Resolves grouped forms, such as `image ls` to `images`. */
function resolveSubcommand(
  program: string,
  first: string,
  rest: readonly string[],
): { readonly name: string; readonly words: readonly string[] } {
  if (Object.hasOwn(GROUPS, first)) {
    const [second = "", ...words] = rest;
    const name = entryFor(GROUPS[first] ?? "", second)?.name;
    if (name === undefined)
      throw notSimulatedError(
        `${program} ${first} ${second}`.trim(),
        first === "container" ? inCluster(second) : undefined,
      );
    return { name, words };
  }
  const isTopLevel = Object.hasOwn(COMMANDS, first) && first !== "prune";
  if (isTopLevel) return { name: first, words: rest };
  if (first.startsWith("-") || entryFor(OTHER_COMMANDS, first) !== undefined)
    throw notSimulatedError(
      `${program} ${first}`,
      inCluster(first) ?? `see ${program} --help, and use kubectl to run a server`,
    );
  throw dockerError(
    { isPodman: program === "podman" },
    `docker: unknown command: docker ${first}\n\nRun 'docker --help' for more information`,
    `unrecognized command \`podman ${first}\`\nTry 'podman --help' for more information`,
  );
}

interface Call {
  readonly name: string;
  readonly command: Subcommand;
  readonly isPodman: boolean;
  readonly footer: string;
}

/** Only a grammar with a `!` lists all of Docker's flags, so only then is an unknown one a mistake. */
function flagFailure({ kind, word }: OptionError, { name, command, isPodman, footer }: Call): Error {
  const isPartial = isPodman || !command.flags.includes("!");
  if (isPartial || (kind !== "unknown" && kind !== "no-value"))
    return notSimulatedError(`the flag ${word}`, name === "run" ? inCluster(word) : undefined);
  const isLong = word.startsWith("--");
  const flag = isLong ? word.replace(/=.*/, "") : `'${word.slice(1)}' in ${word}`;
  const problem = kind === "no-value" ? "flag needs an argument" : `unknown ${isLong ? "" : "shorthand "}flag`;
  return exitError(`${problem}: ${flag}${footer}`, 125);
}

function checkOperandCount(count: number, context: Call): void {
  const [min, max] = (context.isPodman ? context.command.podmanOperands : undefined) ?? context.command.operands;
  if (count >= min && count <= max) return;
  const bound = count < min ? min : max;
  const side = count < min ? "least" : "most";
  const plural = bound === 1 ? "" : "s";
  const rule = max === 0 ? "accepts no" : `requires ${min === max ? "" : `at ${side} `}${bound}`;
  throw dockerError(
    context,
    `docker: 'docker ${context.name}' ${rule} argument${plural}${context.footer}`,
    context.command.podmanCountProblem ?? cobraCountProblem(count, min, max),
  );
}

function cobraCountProblem(count: number, min: number, max: number): string {
  if (max === Number.POSITIVE_INFINITY) return `requires at least ${min} arg(s), only received ${count}`;
  const range = min === 0 ? "at most " : min === max ? "" : `between ${min} and `;
  return `accepts ${range}${max} arg(s), received ${count}`;
}

/** The help lists what is simulated, and says so, instead of repeating the real one. */
function overviewHelp(program: string): readonly string[] {
  const lines = Object.entries(COMMANDS).map(
    ([name, { usage }]) => `  ${program} ${name === "prune" ? "image " : ""}${name} ${usage}`,
  );
  return [
    `The simulated ${program} has these commands:\n`,
    ...lines,
    "\nUnless a lab has its own registry, push to registry.workbook.example as the user learner with the password secret.",
  ];
}

function helpOf(usage: string, { flags }: Subcommand): readonly string[] {
  const lines = entriesOf(flags)
    .filter(({ isSimulated }) => isSimulated)
    .map(({ names, takes }) => {
      const spellings = names.map((name) => (name.length === 1 ? `-${name}` : `--${name}`));
      return `  ${spellings.join(", ")}${takes === "=" ? " VALUE" : ""}`;
    });
  return [`Usage:  ${usage}`, ...(lines.length === 0 ? [] : ["\nSimulated flags:", ...lines])];
}
