// Starting a shell: its arguments and its first state.
// cspell:ignore cils
import { set } from "../../kernel/sorted-map.ts";
import { parseIn } from "./parser.ts";
import { type DescriptorTable, type Shell, STANDARD_DESCRIPTORS, type ShellIdentity } from "./state.ts";
import type { SyntaxProblem } from "./syntax.ts";
import { DEFAULT_IFS, SECONDS_ORIGIN } from "./variables.ts";

export interface NewShellOptions {
  readonly script: string;
  readonly pid: number;
  /** `$$`, if the shell sees itself under another PID. */
  readonly leader?: number;
  readonly shellIdentity: ShellIdentity;
  readonly environment: readonly (readonly [string, string])[];
  readonly workingDirectory: string;
  /** Milliseconds since 1970. */
  readonly now: number;
  readonly hostname: string;
  readonly uid: number;
  readonly routes?: DescriptorTable | undefined;
  readonly files?: Shell["files"] | undefined;
  readonly positional?: readonly string[] | undefined;
  readonly options?: string | undefined;
}

export function newShell(setup: NewShellOptions): Shell | SyntaxProblem {
  const { pid, shellIdentity, environment, workingDirectory, routes = STANDARD_DESCRIPTORS, files = null } = setup;
  const node = parseIn(shellIdentity.dialect, setup.script);
  if ("problem" in node) return node;
  let variables: Shell["variables"] = null;
  for (const [name, text] of [...initialVariables(setup), ...environment]) variables = set(variables, name, { text });
  return {
    kind: "shell",
    pid,
    leader: setup.leader ?? pid,
    frames: [{ kind: "enter", node, outputs: [] }],
    variables,
    exported: [...new Set(environment.map(([name]) => name))],
    functions: null,
    traps: null,
    options: setup.options ?? "",
    positional: setup.positional ?? [],
    status: 0,
    workingDirectory,
    routes,
    files,
    shellIdentity,
    child: undefined,
    background: [],
    pending: [],
    links: undefined,
    pipes: undefined,
    isTested: false,
    replacesShell: false,
    spent: 0,
    spentAt: 0,
    busyRounds: 0,
    typed: undefined,
    deadline: undefined,
  };
}

function initialVariables({ shellIdentity, now, hostname, uid }: NewShellOptions): NewShellOptions["environment"] {
  const bashVariables = { HOSTNAME: hostname, UID: String(uid), EUID: String(uid), BASH_VERSION: "5.2.15(1)-release" };
  return Object.entries({
    IFS: DEFAULT_IFS,
    OPTIND: "1",
    ...(shellIdentity.dialect === "bash" ? { ...bashVariables, [SECONDS_ORIGIN]: String(now) } : {}),
  });
}

const LONG_OPTIONS: ReadonlyMap<string, string> = new Map(
  Object.entries({ allexport: "a", errexit: "e", noglob: "f", nounset: "u", xtrace: "x", pipefail: "P" }),
);

export interface Flags {
  readonly options: string;
  readonly operands: readonly string[];
  readonly hasDashes: boolean;
  /** The first option that is not simulated. */
  readonly unknown: string | undefined;
}

/** Parses the options of `set`. `letters` adds those that only the shell's command line accepts. */
export function parseShellFlags(args: readonly string[], before: string, letters = ""): Flags {
  const operands = [...args];
  let options = before;
  while (/^[-+]/.test(operands[0] ?? "")) {
    const arg = operands.shift() ?? "";
    if (arg === "--" || arg === "-") return { options, operands, hasDashes: true, unknown: undefined };
    for (const letter of arg === "--login" ? "l" : arg.slice(1)) {
      const long = letter === "o" ? (operands.shift() ?? "") : undefined;
      const option =
        long === undefined ? [...`aefux${letters}`].find((supported) => supported === letter) : LONG_OPTIONS.get(long);
      if (option === undefined) return { options, operands, hasDashes: false, unknown: `${arg} ${long ?? ""}`.trim() };
      options = options.replace(option, "") + (arg.startsWith("-") ? option : "");
    }
  }
  return { options, operands, hasDashes: false, unknown: undefined };
}

export interface ShellArguments {
  /** Where the script comes from: `-c`, a file or standard input. */
  readonly from: "text" | "file" | "input";
  readonly source: string;
  /** `$0` */
  readonly name: string;
  readonly positional: readonly string[];
  readonly options: string;
}

/** `sh [OPTIONS] [-c TEXT [NAME] | FILE] [ARGUMENTS…]`. There are no profiles, so `-l` and `-i` change nothing. */
export function shellArguments([path = "", ...args]: readonly string[]): ShellArguments | SyntaxProblem {
  const flags = parseShellFlags(args, "", "cils");
  if (flags.unknown !== undefined) return { problem: `not simulated: ${flags.unknown}` };
  const options = flags.options.replace(/[cils]/g, "");
  const [source, ...rest] = flags.operands;
  if (flags.options.includes("c"))
    return source === undefined
      ? { problem: "-c: option requires an argument" }
      : { from: "text", source, name: rest[0] ?? path, positional: rest.slice(1), options };
  if (source === undefined || flags.options.includes("s"))
    return { from: "input", source: "", name: path, positional: flags.operands, options };
  return { from: "file", source, name: source, positional: rest, options };
}
