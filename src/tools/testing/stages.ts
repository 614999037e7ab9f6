// Starts Vitest and Playwright.
import { closeSync, openSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { ensureChromium } from "../install/chromium.ts";
import { root, run, timed } from "../run.ts";
import { completeStage, failure, type TestFileResult } from "./results.ts";

export interface Stage {
  readonly name: string;
  /** Gets its journal. */
  readonly directory: string;
  /** Without them, the runner chooses by `args`. */
  readonly files?: readonly string[];
  /** For the runner. */
  readonly args?: readonly string[];
  /** Prints the runner's output only if it fails. */
  readonly isQuiet?: boolean;
}

export async function inVitest(stage: Stage): Promise<readonly TestFileResult[]> {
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

/** `env` is for the tests. */
export function inPlaywright(
  stage: Stage,
  env: Readonly<Record<string, string>> = {},
): Promise<readonly TestFileResult[]> {
  return runStage(stage, async (outstanding, stageEnv, output) => {
    const reporters = `--reporter=list,${join(import.meta.dirname, "playwright-reporter.ts")}`;
    // A continued run may be left with files that have only weekly tests.
    const options = ["--config", "test/e2e", "--pass-with-no-tests", reporters, ...(stage.args ?? [])];
    const playwright = [join(root, "node_modules/@playwright/test/cli.js"), "test", ...options, ...outstanding];
    return run(process.execPath, playwright, { ...env, ...stageEnv, CHROMIUM: await ensureChromium() }, output);
  });
}

export function journalOf(directory: string, stage: string): string {
  return join(directory, `${stage}.jsonl`);
}

async function runStage(
  { name, directory, files, isQuiet }: Stage,
  runner: (outstanding: readonly string[], env: Record<string, string>, output?: number) => Promise<number>,
): Promise<readonly TestFileResult[]> {
  const journal = journalOf(directory, name);
  const log = join(directory, `${name}.log`);
  const output = isQuiet ? openSync(log, "w") : undefined;
  const start = (outstanding: readonly string[]): Promise<number> =>
    runner(outstanding, { TEST_JOURNAL: journal }, output);
  const results = await timed(name, () => completeStage({ name, journal, files, start })).catch((error: Error) => [
    failure(name, error.message),
  ]);
  if (output !== undefined) closeSync(output);
  if (isQuiet && results.some(({ failed }) => failed.length > 0)) console.log(readFileSync(log, "utf8"));
  return results;
}
