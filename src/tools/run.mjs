// Child processes and one-line errors for the programs in this directory. It runs before `npm ci`.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { requireNode } from "../platform/require-node.mjs";

// Every npm script loads this file before it does anything.
requireNode({ needsTypeScript: true });

/** The repository's root directory. */
export const root = join(import.meta.dirname, "../..");

/**
 * Runs a program with inherited output and no input. Resolves to its exit code, 128 + n for a signal, 127 if it cannot start.
 * @param {string} command
 * @param {readonly string[]} args
 * @param {Readonly<Record<string, string>>} [env]
 * @param {number | "inherit"} [output] an open file that gets its output instead
 * @returns {Promise<number>}
 */
export function run(command, args, env = {}, output = "inherit") {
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
function inheritedVariables() {
  return Object.fromEntries(
    Object.entries(process.env).filter(([name]) => !/^npm_config_allow[_-]scripts$/i.test(name)),
  );
}

/**
 * @typedef {object} Observer
 * @property {(line: string) => void} onLine
 * @property {(child: import("node:child_process").ChildProcess) => void} [onStart] can exchange messages with the program
 */

/**
 * Runs a Node.js program without input, and passes on each line of its output and errors. Resolves to its exit code, or 1 for a signal.
 * @param {string} command
 * @param {readonly string[]} args
 * @param {Observer} observer
 * @param {Readonly<Record<string, string>>} [env]
 * @returns {Promise<number>}
 */
export async function runWithLines(command, args, { onLine, onStart }, env = {}) {
  const child = spawn(command, args, {
    cwd: root,
    stdio: ["ignore", "pipe", "pipe", "ipc"],
    env: { ...process.env, ...env },
  });
  onStart?.(child);
  for (const input of [child.stdout, child.stderr]) createInterface({ input }).on("line", onLine);
  const [code] = await once(child, "close");
  return code ?? 1;
}

/**
 * Prints how long a stage took.
 * @template Result
 * @param {string} name
 * @param {() => Promise<Result>} stage
 */
export async function timed(name, stage) {
  const start = performance.now();
  const result = await stage();
  console.log(`== ${name}: ${Math.round((performance.now() - start) / 1000)} s`);
  return result;
}

/** A failure that the reader can act on: printed as one line, without a stack. */
export class PlainError extends Error {}

/**
 * Runs a program's body. Prints a `PlainError` as one line and any other error with its stack, and sets the exit code to 1.
 * @param {() => Promise<void>} body
 */
export async function main(body) {
  try {
    await body();
  } catch (error) {
    console.error(error instanceof PlainError ? error.message : error);
    process.exitCode = 1;
  }
}
