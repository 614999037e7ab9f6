// Runs the browser tests against the built site, which it builds when it is not there or old.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { ensureChromium } from "../install/chromium.mjs";
import { findNode, nodeEnv } from "../install/node.mjs";
import { PlainError, root, run } from "../run.mjs";
import { countPlaywright } from "./test-counts.mjs";

/** @typedef {import("./test-counts.mjs").Counts} Counts */

/**
 * @param {string} folder where Playwright's report goes
 * @param {readonly string[]} args more arguments for Playwright
 * @param {Readonly<Record<string, string>>} [variables]
 * @param {number} [output] an open file that gets the output of the build and the tests
 * @returns {Promise<Counts>}
 */
export async function runBrowserTests(folder, args = [], variables = {}, output) {
  const chromium = await ensureChromium();
  const node = findNode();
  if ((await run(node, ["src/tools/site/build.mjs"], {}, output)) !== 0)
    throw new PlainError("The browser tests need the site, whose build failed.");
  const file = join(folder, "playwright.json");
  const playwright = join(root, "node_modules/@playwright/test/cli.js");
  const env = { ...nodeEnv(node), ...variables, CHROMIUM: chromium, PLAYWRIGHT_JSON_OUTPUT_NAME: file };
  const passReporter = join(root, "src/tools/testing/tiers/playwright-reporter.ts");
  const options = ["--config", "test/e2e", `--reporter=list,json,${passReporter}`, ...args];
  const code = await run(node, [playwright, "test", ...options], env, output);
  return countPlaywright(readReport(file), code);
}

/**
 * @param {string} file
 * @returns {unknown} undefined when the runner died before it wrote its report
 */
export function readReport(file) {
  try {
    return JSON.parse(readFileSync(file, "utf8"));
  } catch {
    return undefined;
  }
}
