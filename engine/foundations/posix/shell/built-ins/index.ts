import type { BuiltIn, BuiltInCall, BuiltInOutcome } from "../host.ts";
import { get } from "../../../kernel/sorted-map.ts";
import { optionsOf } from "../../options.ts";
import type { HostSteps } from "../../tool.ts";
import type { Shell } from "../state.ts";
import type { ShellDialect } from "../syntax.ts";
import { failBuiltIn, print, reportNotSimulated } from "../messages.ts";
import { CONTROL } from "./control.ts";
import { DECLARATIONS } from "./declarations.ts";
import { INPUT } from "./input.ts";
import { PROCESSES } from "./processes.ts";
import { UTILITIES } from "./utilities.ts";
import { history } from "./history.ts";
import { helpFor } from "../../usage/help.ts";

const RARE_IN_BASH = "pushd popd dirs shopt compgen complete compopt enable caller fc bind suspend";
const NOT_SIMULATED = `bg fg times ${RARE_IN_BASH}`.split(" ");

const BUILT_INS: Readonly<Record<string, BuiltIn>> = {
  ...CONTROL,
  ...DECLARATIONS,
  ...INPUT,
  ...PROCESSES,
  ...UTILITIES,
  ...Object.fromEntries(
    NOT_SIMULATED.map((name) => [name, (call: BuiltInCall) => reportNotSimulated(call, "this built-in")]),
  ),
  help,
  history,
  command,
  builtin: command,
  type: describe,
};

const ONLY_IN_BASH = `declare typeset mapfile readarray builtin disown ${RARE_IN_BASH}`;

const ABSENT_BY_DIALECT: Readonly<Record<ShellDialect, readonly string[]>> = {
  bash: [],
  ash: ONLY_IN_BASH.split(" "),
  dash: [...ONLY_IN_BASH.split(" "), "let", "source", "help", "history"],
};

export function builtInNamed(name: string, { shellIdentity }: Shell): BuiltIn | undefined {
  return Object.hasOwn(BUILT_INS, name) && !ABSENT_BY_DIALECT[shellIdentity.dialect].includes(name)
    ? BUILT_INS[name]
    : undefined;
}

/** Returns the exit code if the call asks a built-in for its help. A host's other built-ins stand in for programs. */
export function* printBuiltInHelp(call: BuiltInCall): HostSteps<number | undefined> {
  const { shell, machine, name, args } = call;
  const isOfShell = name === "exec" || builtInNamed(name, shell) !== undefined;
  const hasHelp = isOfShell ? shell.shellIdentity.dialect === "bash" : Object.hasOwn(machine.host.builtIns ?? {}, name);
  const text = hasHelp ? helpFor([name, ...args]) : undefined;
  if (text === undefined) return undefined;
  yield* print(call, text);
  return isOfShell ? 2 : 0;
}

/** `help [NAME]`. The laptop has a program of that name, which lists its programs instead of the built-ins. */
function* help(call: BuiltInCall): HostSteps<BuiltInOutcome> {
  const {
    shell,
    machine,
    args: [topic],
  } = call;
  const names = Object.keys(BUILT_INS).filter(
    (name) => builtInNamed(name, shell) !== undefined && !NOT_SIMULATED.includes(name),
  );
  const text = topic !== undefined && names.includes(topic) ? helpFor([topic, "--help"]) : undefined;
  if (text === undefined && machine.host.locate("help") !== undefined) return "declined";
  return yield* print(
    call,
    text ?? `Simulated built-ins: ${names.toSorted().join(" ")}\nFor a program, run NAME --help.\n`,
  );
}

/** `command NAME…` skips functions; `command -v NAME…` says what would run. */
function* command(call: BuiltInCall): HostSteps<BuiltInOutcome> {
  const [first] = call.args;
  if (first?.startsWith("-") === true) return yield* describe(call);
  if (first === undefined) return 0;
  call.shell.frames.push({ kind: "run", words: call.args });
  return "continued";
}

function* describe(call: BuiltInCall): HostSteps<BuiltInOutcome> {
  const { shell, name, args } = call;
  const { has, unknown, operands } = optionsOf([name, ...args], { letters: name === "type" ? "" : "vV" });
  if (unknown !== undefined) return yield* reportNotSimulated(call, unknown);
  let code = 0;
  for (const word of operands) {
    const kind = kindOf(call, word);
    const isBash = shell.shellIdentity.dialect === "bash";
    if (kind === undefined) code = isBash ? 1 : 127;
    if (kind !== undefined && has("v")) yield* print(call, `${kind.startsWith("/") ? kind : word}\n`);
    else if (kind !== undefined) yield* print(call, `${word} is ${kind}\n`);
    else if (!has("v")) yield* isBash ? failBuiltIn(call, `${word}: not found`) : print(call, `${word}: not found\n`);
  }
  return code;
}

function kindOf({ shell, machine: { host } }: BuiltInCall, word: string): string | undefined {
  if (get(shell.functions, word) !== undefined) return "a function";
  const isBuiltIn =
    word === "exec" || builtInNamed(word, shell) !== undefined || Object.hasOwn(host.builtIns ?? {}, word);
  return isBuiltIn ? "a shell builtin" : host.locate(word);
}
