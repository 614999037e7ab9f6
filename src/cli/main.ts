import { chooseLanguage } from "./choose-language.ts";
import { closestMatch } from "./input/closest-match.ts";
import { InvalidInput } from "./invalid.ts";
import { launcherInvocation, NOT_CARRIED } from "./launcher.ts";
import { printable } from "./output/printable.ts";
import { reportError } from "./output/report-error.ts";
import { cliText, repositoryText } from "./text.ts";
import { poolOf } from "./threads/start-thread.ts";
import { type CliCommand, EXIT, type Terminal } from "./terminal.ts";

/** Each command is loaded when it is called, so that `workbook list` does not wait for what `serve` needs. */
const commands: Readonly<Record<string, () => Promise<CliCommand>>> = {
  play: async () => (await import("./commands/play.ts")).play,
  list: async () => (await import("./commands/list.ts")).list,
  read: async () => (await import("./commands/read.ts")).read,
  new: async () => (await import("./commands/new.ts")).newLab,
  start: async () => (await import("./commands/start.ts")).start,
  assign: async () => (await import("./commands/assign.ts")).assign,
  next: async () => (await import("./commands/next.ts")).next,
  hint: async () => (await import("./commands/hint.ts")).hint,
  checkpoint: async () => (await import("./commands/checkpoint.ts")).checkpoint,
  exam: async () => (await import("./commands/exam.ts")).exam,
  ci: async () => (await import("./commands/ci.ts")).ci,
  grade: async () => (await import("./commands/grade.ts")).grade,
  incident: async () => (await import("./commands/incident.ts")).incident,
  drill: async () => (await import("./commands/drill.ts")).drill,
  lock: async () => (await import("./commands/lock.ts")).lock,
  compare: async () => (await import("./commands/compare.ts")).compare,
  verify: async () => (await import("./commands/verify.ts")).verify,
  serve: async () => (await import("./commands/serve.ts")).serve,
  kubectl: async () => (await import("./commands/kubectl.ts")).kubectl,
  shell: async () => (await import("./commands/shell.ts")).shell,
  why: async () => (await import("./commands/why.ts")).why,
  replay: async () => (await import("./commands/replay.ts")).replay,
  version: async () => (await import("./version.ts")).version,
};

/** These need a thread at once, which loads the engine while the command itself loads. */
const START_A_THREAD: ReadonlySet<string> = new Set(["play", "grade"]);

/** Conventional flags that are aliases of commands. */
const shortcuts: ReadonlyMap<string, string> = new Map([
  ["--help", "help"],
  ["-h", "help"],
  ["--version", "version"],
  ["-v", "version"],
]);

/** Runs one command line and gives its exit code; never throws. */
export async function run(argv: readonly string[], terminal: Terminal): Promise<number> {
  try {
    const { rest, langOption } = chooseLanguage(argv, terminal);
    return await runCommand(rest, langOption === undefined ? terminal : { ...terminal, langOption });
  } catch (error) {
    return reportError(error, terminal);
  }
}

async function runCommand([first = "", ...args]: readonly string[], terminal: Terminal): Promise<number> {
  const name = shortcuts.get(first) ?? first;
  const topic = name === "help" ? args.find((word) => !word.startsWith("-")) : name;
  if (topic === undefined || topic === "") {
    terminal.out((await import("./help.ts")).overview());
    return name === "" ? EXIT.invalid : EXIT.passed;
  }
  const load = Object.hasOwn(commands, topic) ? commands[topic] : undefined;
  if (load === undefined) return refuseCommand(topic, terminal);
  const usage = name === "help" || asksForHelp(name, args) ? (await import("./help.ts")).usageOf(topic) : undefined;
  if (usage !== undefined) {
    terminal.out(usage);
    return EXIT.passed;
  }
  if (NOT_CARRIED.includes(name) && launcherInvocation(terminal.environment, terminal.workingDirectory) !== undefined)
    throw new InvalidInput(repositoryText.notCarried({ name }));
  if (START_A_THREAD.has(name)) poolOf(terminal).startEarly();
  const command = await load();
  return await command(args, terminal);
}

function refuseCommand(name: string, terminal: Terminal): number {
  const meant = closestMatch(name, Object.keys(commands));
  const facts = { name: printable(name), meant: meant ?? "" };
  terminal.error(`${meant === undefined ? cliText.unknownCommand(facts) : cliText.misspeltCommand(facts)}\n`);
  return EXIT.invalid;
}

/** After the first argument of `workbook kubectl`, `--help` belongs to kubectl. */
function asksForHelp(name: string, args: readonly string[]): boolean {
  const workbookArgs = name === "kubectl" ? args.slice(0, 1) : args;
  return workbookArgs.some((word) => word === "--help" || word === "-h");
}
