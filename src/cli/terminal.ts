import { launcherInvocation } from "./launcher.ts";
import { bytesOf } from "./raw-bytes.ts";

/** A command's output streams and environment. Tests pass their own. */
export interface Terminal {
  readonly out: (text: string) => void;
  readonly error: (text: string) => void;
  readonly environment: Readonly<Record<string, string | undefined>>;
  readonly workingDirectory: string;
  /** The file descriptor of standard input, by default 0. */
  readonly inputDescriptor?: number;
  /** Whether standard error is a terminal. */
  readonly isInteractive?: boolean;
  /** The language, if `--lang` chose it. */
  readonly langOption?: string;
}

/** How to call this program in a suggested command. Outside a clone, a plain `npx` would install an unrelated package. */
export function programInvocation({ environment, workingDirectory, langOption }: Terminal): string {
  const installed = environment["npm_lifecycle_event"] === "npx" ? "npx --no-install workbook" : "workbook";
  const program = launcherInvocation(environment, workingDirectory) ?? installed;
  return langOption === undefined ? program : `${program} --lang ${langOption}`;
}

/** A command of `workbook`: arguments in, exit code out. */
export type CliCommand = (args: readonly string[], terminal: Terminal) => Promise<number> | number;

/** The exit codes of every command; `workbook help` says what they mean. */
export const EXIT = {
  passed: 0,
  answerFails: 1,
  invalid: 2,
  engineFailed: 3,
  runsDiffer: 4,
} as const;

export function processTerminal(): Terminal {
  return {
    out: (text) => void process.stdout.write(bytesOf(text)),
    error: (text) => void process.stderr.write(text),
    environment: process.env,
    workingDirectory: process.cwd(),
    isInteractive: process.stderr.isTTY,
  };
}
