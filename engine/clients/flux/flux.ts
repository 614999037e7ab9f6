// The commands of Flux 2.8 for GitRepositories and Kustomizations. Their output is compared in test/parity/flux/flux.test.ts.
import { FLUX_VERSION } from "../../addons/flux/kinds.ts";
import { parseDuration } from "../../foundations/formats/duration.ts";
import { entriesOf, type Line, parseLine } from "../../foundations/formats/grammar.ts";
import type { NotSimulated } from "../../foundations/kernel/not-simulated.ts";
import { resolveConfig } from "../kubectl/config/kubeconfig.ts";
import { flagsFor } from "../kubectl/flags/command-tree.ts";
import { parseFlags } from "../kubectl/flags/flag-set.ts";
import { type CommandSteps, offlineSession, print } from "../kubectl/session.ts";
import type { Command, Invocation } from "../library/command.ts";
import { commandError, failureOf, messageOf } from "../library/failure.ts";
import { printProblem, refuseUnsimulated } from "../library/not-simulated.ts";
import { COMMANDS, CONNECTION_FLAGS, GLOBAL_FLAGS, nameOf, type Subcommand } from "./commands.ts";
import { namespaceOf, notSimulatedError } from "./context.ts";

/** A separate entry point, so that the page loads it only when a learner runs flux. */
export const flux: { readonly run: (invocation: Invocation) => Command } = { run };

/** Source: `flux --help`. */
const REAL_COMMANDS =
  "bootstrap build check completion create debug delete diff envsubst events export get install list logs migrate pull push reconcile resume stats suspend tag trace tree uninstall version";

function* run(invocation: Invocation): Command {
  try {
    yield* dispatch(invocation);
    return 0;
  } catch (caught) {
    if (caught instanceof Error && "gap" in caught) {
      const { what, ...advice } = caught.gap as Omit<NotSimulated, "command">;
      return yield* refuseUnsimulated("flux", what, advice);
    }
    const failure = failureOf(caught);
    const message = messageOf(failure);
    if (message !== "") yield* printProblem(`${failure.kind === "plain" ? "" : "✗ "}${message}\n`);
    return failure.kind === "plain" ? failure.code : 1;
  }
}

function* dispatch(invocation: Invocation): CommandSteps<void> {
  const words = invocation.argv.slice(1);
  if (["-v", "--version"].includes(words[0] ?? "")) return yield* print(`flux version ${FLUX_VERSION}\n`);
  const loose = parseLine(GLOBAL_FLAGS, words, { syntax: "getopt" });
  const command = COMMANDS.find(({ path }) =>
    path.split(" ").every((word, at) => word.split("|").includes(loose.operands[at] ?? "")),
  );
  if (command === undefined) return yield* printOverview(loose);
  const parsed = parseLine(`${GLOBAL_FLAGS} ${command.flags}`, words, { syntax: "getopt" });
  if (parsed.has("h")) return yield* print(helpOf(command));
  checkFlags(parsed);
  const line = { ...parsed, operands: parsed.operands.slice(command.path.split(" ").length) };
  const connection = parseFlags(
    flagsFor("version"),
    CONNECTION_FLAGS.flatMap((name) => line.values(name).map((value) => `--${name}=${value}`)),
  );
  const session = {
    ...offlineSession(invocation, "", connection),
    config: yield* resolveConfig(invocation, connection.flags),
  };
  yield* command.run({ session, line, served: new Set(), namespace: namespaceOf(line, invocation.environment) });
}

function checkFlags({ refusal, given }: Line): void {
  if (refusal?.kind === "no-value") throw commandError(`flag needs an argument: ${refusal.word}`);
  if (refusal !== undefined) throw notSimulatedError(`the flag ${refusal.word}`, "add -h to list the flags");
  const [flag, value] =
    given.find(([name, text]) => /(?:timeout|interval)$/.test(name) && parseDuration(text).kind !== "duration") ?? [];
  if (flag !== undefined) {
    const problem = /^\d+$/.test(value ?? "") ? "missing unit in duration" : "invalid duration";
    throw commandError(`invalid argument "${value ?? ""}" for "--${flag}" flag: time: ${problem} "${value ?? ""}"`);
  }
}

/** The help lists what is simulated, and says so, instead of repeating the real one. */
function* printOverview({ operands, has }: Line): CommandSteps<void> {
  const [first = "help"] = operands;
  if (first !== "help" && !REAL_COMMANDS.split(" ").includes(first))
    throw commandError(`unknown command "${first}" for "flux"`);
  if (first !== "help" && !has("h"))
    throw notSimulatedError(`flux ${operands.slice(0, 3).join(" ")}`, "see flux --help");
  const lines = COMMANDS.map((command) => `${`  flux ${nameOf(command)} ${command.usage}`.trimEnd()}\n`);
  yield* print(`The simulated flux has these commands:\n\n${lines.join("")}`);
}

function helpOf(command: Subcommand): string {
  const lines = entriesOf(`${command.flags} ${GLOBAL_FLAGS}`).map(({ names, takes }) => {
    const spellings = names.map((name) => (name.length === 1 ? `-${name}` : `--${name}`));
    return `  ${spellings.join(", ")}${takes === "=" ? " VALUE" : ""}\n`;
  });
  return `Usage:\n  flux ${nameOf(command)} ${command.usage}\n\nSimulated flags:\n${lines.join("")}`;
}
