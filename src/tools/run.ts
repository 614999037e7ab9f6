// Child processes and one-line errors for the programs in this directory. It runs before `npm ci`.
import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { join } from "node:path";
import { createInterface } from "node:readline";

/** The repository's root directory. */
export const root: string = join(import.meta.dirname, "../..");

/**
 * Runs a program with inherited output and no input. Resolves to its exit code, 128 + n for a signal, 127 if it cannot start.
 * @param output an open file that gets its output instead
 */
export function run(
  command: string,
  args: readonly string[],
  env: Readonly<Record<string, string>> = {},
  output: number | "inherit" = "inherit",
): Promise<number> {
  return new Promise((resolve) => {
    // On Windows npm is a batch file, which only a shell can start. Its arguments here are fixed words that need no quotes.
    const shell = process.platform === "win32" && command === "npm";
    const child = spawn(shell ? [command, ...args].join(" ") : command, shell ? [] : args, {
      shell,
      cwd: root,
      stdio: ["ignore", output, output],
      env: { ...inheritedVariables(), ...env },
    });
    child.on("error", (error) => {
      console.error(`${command}: ${error.message}`);
      resolve(127);
    });
    child.on("exit", (code, signal) => resolve(code ?? (signal === "SIGINT" ? 130 : 143)));
  });
}

/**
 * npm passes a user's `allow-scripts` on to scripts as a variable, but an npm that a script starts refuses that
 * variable, even with `--ignore-scripts`. Source: https://github.com/npm/cli/issues/9912.
 */
function inheritedVariables(): NodeJS.ProcessEnv {
  return Object.fromEntries(
    Object.entries(process.env).filter(([name]) => !/^npm_config_allow[_-]scripts$/i.test(name)),
  );
}

export interface Observer {
  readonly onLine: (line: string) => void;
  /** Can exchange messages with the program. */
  readonly onStart?: (child: ChildProcess) => void;
}

/** Runs a Node.js program without input, and passes on each line of its output and errors. Resolves to its exit code, or 1 for a signal. */
export async function runWithLines(
  command: string,
  args: readonly string[],
  { onLine, onStart }: Observer,
  env: Readonly<Record<string, string>> = {},
): Promise<number> {
  const child = spawn(command, args, {
    cwd: root,
    stdio: ["ignore", "pipe", "pipe", "ipc"],
    env: { ...process.env, ...env },
  });
  onStart?.(child);
  for (const input of [child.stdout, child.stderr]) if (input !== null) createInterface({ input }).on("line", onLine);
  const [code] = (await once(child, "close")) as [number | null];
  return code ?? 1;
}

/** Prints how long a stage took. */
export async function timed<Result>(name: string, stage: () => Promise<Result>): Promise<Result> {
  const start = performance.now();
  const result = await stage();
  console.log(`== ${name}: ${Math.round((performance.now() - start) / 1000)} s`);
  return result;
}

/** A failure that the reader can act on: printed as one line, without a stack. */
export class PlainError extends Error {}

/** Runs a program's body. Prints a `PlainError` as one line and any other error with its stack, and sets the exit code to 1. */
export async function main(body: () => Promise<void>): Promise<void> {
  try {
    await body();
  } catch (error) {
    console.error(error instanceof PlainError ? error.message : error);
    process.exitCode = 1;
  }
}
