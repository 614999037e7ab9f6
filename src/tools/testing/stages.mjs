// Starts Vitest and Playwright.
import { closeSync, openSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { ensureChromium } from "../install/chromium.mjs";
import { root, run, timed } from "../run.mjs";
import { completeStage, failure } from "./results.ts";

/** @typedef {import("./results.ts").Result} Result */

/**
 * @typedef {object} Stage
 * @property {string} name
 * @property {string} directory gets its journal
 * @property {readonly string[]} [files] without them, the runner chooses by `args`
 * @property {readonly string[]} [args] for the runner
 * @property {boolean} [isQuiet] prints the runner's output only if it fails
 */

/**
 * @param {Stage} stage
 * @returns {Promise<readonly Result[]>}
 */
export async function inVitest(stage) {
  const { name, directory, files, args = [] } = stage;
  const results = await runStage(stage, (outstanding, env, output) => {
    // The names would exceed the length of a command line on Windows, so `vitest.config.mts` reads them.
    const list = join(directory, `${name}.files`);
    writeFileSync(list, outstanding.join("\n"));
    const reporters = ["--reporter=default", `--reporter=${join(import.meta.dirname, "vitest-reporter.ts")}`];
    const vitest = [join(root, "node_modules/vitest/vitest.mjs"), "run", ...reporters, ...args];
    return run(process.execPath, vitest, files === undefined ? env : { ...env, TEST_FILES: list }, output);
  });
  // Vitest silently ignores a name that matches no file.
  const missing = files?.filter((file) => !results.some((result) => result.file === file)) ?? [];
  return missing.length === 0
    ? results
    : [...results, failure(name, `These files did not run:\n${missing.join("\n")}`)];
}

/**
 * @param {Stage} stage
 * @returns {Promise<readonly Result[]>}
 */
export function inPlaywright(stage) {
  return runStage(stage, async (outstanding, env, output) => {
    const reporters = `--reporter=list,${join(import.meta.dirname, "playwright-reporter.ts")}`;
    // A continued run may be left with files that have only weekly tests.
    const options = ["--config", "test/e2e", "--pass-with-no-tests", reporters, ...(stage.args ?? [])];
    const playwright = [join(root, "node_modules/@playwright/test/cli.js"), "test", ...options, ...outstanding];
    return run(process.execPath, playwright, { ...env, CHROMIUM: await ensureChromium() }, output);
  });
}

/**
 * @param {Stage} stage
 * @param {(outstanding: readonly string[], env: Record<string, string>, output?: number) => Promise<number>} runner
 * @returns {Promise<readonly Result[]>}
 */
async function runStage({ name, directory, files, isQuiet }, runner) {
  const journal = join(directory, `${name}.jsonl`);
  const log = join(directory, `${name}.log`);
  const output = isQuiet ? openSync(log, "w") : undefined;
  /** @param {readonly string[]} outstanding */
  const start = (outstanding) => runner(outstanding, { TEST_JOURNAL: journal }, output);
  const results = await timed(name, () => completeStage({ name, journal, files, start })).catch((error) => [
    failure(name, error.message),
  ]);
  if (output !== undefined) closeSync(output);
  if (isQuiet && results.some(({ failed }) => failed.length > 0)) console.log(readFileSync(log, "utf8"));
  return results;
}
