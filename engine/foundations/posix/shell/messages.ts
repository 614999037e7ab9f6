// The error messages of the three shells. Source: test/parity/data/kubelet-kubectl/15 for BusyBox ash; dash 0.5.12 and bash 5.2 of Debian 12.
// Not simulated: the line number in a script of several lines.
import { gapIn } from "../../kernel/not-simulated.ts";
import type { HostSteps } from "../tool.ts";
import type { BuiltInCall, Machine } from "./host.ts";
import { write } from "./pipes.ts";
import type { Shell } from "./state.ts";

/** Prefixes an error with the shell's name and line number. */
function formatError({ shellIdentity, typed }: Shell, problem: string, builtIn?: string): string {
  const { name, dialect, isTerse } = shellIdentity;
  const prefix = builtIn === undefined ? "" : `${builtIn}: `;
  const isInteractive = typed?.shell !== undefined;
  if (isTerse === true) return `${name}: ${prefix}${problem}\n`;
  if (dialect === "dash") return `${name}: ${typed?.count ?? 1}: ${prefix}${problem}\n`;
  if (dialect === "ash") return `${name}: ${prefix}${isInteractive ? "" : "line 0: "}${problem}\n`;
  return isInteractive ? `bash: ${prefix}${problem}\n` : `${name}: line ${typed?.count ?? 1}: ${prefix}${problem}\n`;
}

export function* report(shell: Shell, machine: Machine, problem: string): HostSteps<void> {
  yield* write(machine, shell.routes.stderr, formatError(shell, problem));
  yield* machine.host.reportGap(gapIn(problem, problem.split(": ")[0]));
}

export function* print({ shell, machine }: BuiltInCall, text: string): HostSteps<number> {
  yield* write(machine, shell.routes.stdout, text);
  return 0;
}

/** Prints a built-in's error and returns its exit code, which defaults to 1 in bash and 2 elsewhere. */
export function* failBuiltIn({ shell, machine, name }: BuiltInCall, problem: string, code?: number): HostSteps<number> {
  yield* write(machine, shell.routes.stderr, formatError(shell, problem, name));
  yield* machine.host.reportGap(gapIn(problem, name));
  return code ?? defaultFailureCode(shell);
}

export function* reportNotSimulated({ shell, machine, name }: BuiltInCall, what: string): HostSteps<number> {
  yield* write(machine, shell.routes.stderr, `sh: ${name}: not simulated: ${what}\n`);
  yield* machine.host.reportGap({ command: name, what });
  return 2;
}

export function defaultFailureCode({ shellIdentity }: Shell): number {
  return shellIdentity.dialect === "bash" ? 1 : 2;
}

export function startErrorMessage(shell: Shell, word: string, problem: string): string {
  if (problem !== "not found" || shell.shellIdentity.dialect !== "bash") return `${word}: ${problem}`;
  return `${word}: ${word.includes("/") ? "No such file or directory" : "command not found"}`;
}

/** dash's wording for BusyBox's messages. */
const DASH_REASONS: Readonly<Record<string, string>> = {
  "no such file": "No such file",
  "nonexistent directory": "Directory nonexistent",
};

/** @param reason as BusyBox words it */
export function openErrorMessage(
  { shellIdentity }: Shell,
  verb: "open" | "create",
  path: string,
  reason: string,
): string {
  if (shellIdentity.dialect === "ash") return `can't ${verb} ${path}: ${reason}`;
  if (shellIdentity.dialect === "dash") return `cannot ${verb} ${path}: ${DASH_REASONS[reason] ?? reason}`;
  return `${path}: ${reason in DASH_REASONS ? "No such file or directory" : reason}`;
}
