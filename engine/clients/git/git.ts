// The everyday commands of Git 2.39, for histories without merges. Their output is compared in test/parity/git/git.test.ts.
import { GIT_HOST } from "../../foundations/formats/git/protocol.ts";
import { entriesOf, type Line, type OptionError, parseLine } from "../../foundations/formats/grammar.ts";
import { absolutePath } from "../../foundations/formats/path.ts";
import type { NotSimulated } from "../../foundations/kernel/not-simulated.ts";
import type { Command, CommandAsk, Invocation } from "../library/command.ts";
import { refuseUnsimulated } from "../library/not-simulated.ts";
import { warnOfVariables } from "../library/unsimulated-variables.ts";
import { COMMANDS, OTHER_COMMANDS, type Subcommand } from "./commands.ts";
import {
  exitError,
  fatal,
  type GitSteps,
  linesText,
  notSimulatedError,
  readNames,
  readText,
  type Run,
  type Setting,
} from "./context.ts";
import { findRepository, saveRepository } from "./repository.ts";
import { globalPathOf, parseSettings, settingOf } from "./settings.ts";
import { similarCommands } from "./similar-commands.ts";
import { warnOfKey } from "./verbs/config.ts";

/** A separate entry point, so that the page loads it only when a learner runs git. */
export const git: { readonly run: (invocation: Invocation) => Command } = { run: runGit };

const GLOBAL_FLAGS = "C= c= P|no-pager v|version h|help";
const UNSIMULATED_VARIABLES = [/^GIT_(?:DIR|WORK_TREE|INDEX_FILE|CONFIG(?:_GLOBAL|_COUNT)?|TRACE)=./];

/** Output is held back until the repositories are saved, so a command that is not simulated has no effect at all. */
function* runGit(invocation: Invocation): Command {
  const output: CommandAsk[] = [];
  const printer =
    (to: "stdout" | "stderr") =>
    (text: string): void => {
      const last = output.at(-1);
      if (last?.kind === "print" && last.to === to) output[output.length - 1] = { ...last, text: last.text + text };
      else if (text !== "") output.push({ kind: "print", to, text });
    };
  try {
    const line = parseLine(GLOBAL_FLAGS, invocation.argv.slice(1), { syntax: "getopt", stopsAtOperand: true });
    const run = {
      ...(yield* settingsOf(invocation, line)),
      invocation,
      line,
      paths: undefined,
      opened: [],
      print: printer("stdout"),
      warn: printer("stderr"),
    };
    const code = yield* exitCodeOf(dispatch(run), run.warn);
    for (const repository of run.opened) yield* saveRepository(run, repository);
    for (const ask of output) yield ask;
    return code;
  } catch (caught) {
    if (!(caught instanceof Error && ("gap" in caught || "code" in caught || "damaged" in caught))) throw caught;
    if ("gap" in caught) {
      const { what, ...advice } = caught.gap as Omit<NotSimulated, "command">;
      return yield* refuseUnsimulated("git", what, advice);
    }
    yield { kind: "print", to: "stderr", text: `${"code" in caught ? "" : "fatal: "}${caught.message}\n` };
    return "code" in caught ? Number(caught.code) : 128;
  }
}

function* exitCodeOf(steps: GitSteps<void>, warn: Run["warn"]): GitSteps<number> {
  try {
    yield* steps;
    return 0;
  } catch (caught) {
    if (!(caught instanceof Error && "code" in caught)) throw caught;
    warn(caught.message && `${caught.message}\n`);
    return Number(caught.code);
  }
}

function* settingsOf(
  invocation: Invocation,
  line: Line,
): GitSteps<Pick<Run, "directory" | "now" | "globalSettings" | "overrides">> {
  if (line.refusal !== undefined) throw notSimulatedError(`git ${line.refusal.word}`);
  yield* warnOfVariables(invocation, UNSIMULATED_VARIABLES);
  let directory = invocation.workingDirectory;
  for (const word of line.values("C")) {
    directory = absolutePath(directory, word);
    if ((yield* readNames(directory)) === undefined)
      throw fatal(`cannot change to '${word}': No such file or directory`);
  }
  const overrides = line
    .values("c")
    .map((pair): Setting => [pair.replace(/=.*/s, ""), /=(.*)/s.exec(pair)?.[1] ?? "true"]);
  for (const [key] of overrides) yield* warnOfKey(key);
  const clock = yield { kind: "now" };
  const path = globalPathOf(invocation);
  const globalSettings = parseSettings((yield* readText(path)) ?? "", path);
  return { directory, now: clock.kind === "now" ? clock.millis : 0, globalSettings, overrides };
}

function* dispatch(run: Run): GitSteps<void> {
  const [name = "help", ...words] = yield* withoutAlias(run);
  if (run.line.has("v") || name === "version") return run.print("git version 2.39.5\n");
  if (name === "help" && words.length === 0) return run.print(overviewHelp());
  const topic = name === "help" ? (words[0] ?? "") : name;
  const command = commandNamed(topic);
  const end = words.includes("--") ? words.indexOf("--") : words.length;
  // `-3` is short for `-n 3`.
  const spelled = words
    .slice(0, end)
    .map((word, at) => (name === "log" && words[at - 1] !== "-n" ? word.replace(/^-(?=\d+$)/, "-n") : word));
  const line = parseLine(`h|help ${command.flags}`, spelled, { syntax: "getopt" });
  if (name === "help" || line.has("h") || run.line.has("h")) return run.print(helpOf(topic, command));
  if (line.refusal !== undefined) throw flagFailure(name, line.refusal);
  yield* command.run({ ...run, line, paths: end < words.length ? words.slice(end + 1) : undefined });
}

function* withoutAlias(run: Run): GitSteps<readonly string[]> {
  const { operands } = run.line;
  const [name = "help", ...words] = operands;
  if (Object.hasOwn(COMMANDS, name) || ["help", "version", ...OTHER_COMMANDS].includes(name)) return operands;
  const alias = settingOf({ ...run, repository: yield* findRepository(run) }, `alias.${name}`);
  if (alias === undefined) return operands;
  if (/^[!-]|["'\\]/.test(alias))
    throw notSimulatedError("an alias with quotes, options for git itself or a shell command");
  return [...alias.trim().split(/\s+/), ...words];
}

function commandNamed(name: string): Subcommand {
  const command = Object.hasOwn(COMMANDS, name) ? COMMANDS[name] : undefined;
  if (command !== undefined) return command;
  if (OTHER_COMMANDS.includes(name)) throw notSimulatedError(`git ${name}`, "see git help");
  const similar = similarCommands(name, [...Object.keys(COMMANDS), ...OTHER_COMMANDS].toSorted());
  const heading = `\n\nThe most similar command${similar.length === 1 ? " is" : "s are"}`;
  const advice = similar.length === 0 ? "" : [heading, ...similar].join("\n\t");
  throw exitError(`git: '${name}' is not a git command. See 'git --help'.${advice}`, 1);
}

function flagFailure(name: string, { kind, word }: OptionError): Error {
  if (kind !== "no-value" || ["log", "show", "diff"].includes(name))
    return notSimulatedError(`git ${name} ${word}`, `see git ${name} -h`);
  return exitError(
    `error: ${word.startsWith("--") ? "option" : "switch"} \`${word.replace(/^--?/, "")}' requires a value`,
    129,
  );
}

/** The help lists what is simulated, and says so, instead of repeating the real one. */
function overviewHelp(): string {
  return linesText([
    "The simulated git has these commands:\n",
    ...Object.entries(COMMANDS).map(([name, { usage }]) => `  git ${name} ${usage}`),
    `\nRepositories are at https://${GIT_HOST}/NAME.git, and a first push creates one.`,
  ]);
}

function helpOf(name: string, { usage, flags }: Subcommand): string {
  const lines = entriesOf(flags).map(({ names, takes }) => {
    const spellings = names.map((one) => (one.length === 1 ? `-${one}` : `--${one}`));
    return `  ${spellings.join(", ")}${takes === "=" ? " VALUE" : ""}`;
  });
  return linesText([`usage: git ${name} ${usage}`, "\nSimulated flags:", ...lines]);
}
