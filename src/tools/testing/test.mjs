// `npm test`: installs what is missing, runs the main tier of Vitest and of the browser tests, and sums both up in one last line.
// `--rest` runs the other tier instead, and `--all` both. Other arguments go to Vitest, without the browser: `npm test -- engine/node/kubelet`.
import { closeSync, mkdtempSync, openSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { readReport, runBrowserTests } from "./browser-tests.mjs";
import { ensureInstalled } from "../install/install.mjs";
import { findNode, nodeEnv } from "../install/node.mjs";
import { isBuilt } from "../site/build.mjs";
import { main, PlainError, root, run, timed } from "../run.mjs";
import { addCounts, countVitest, summarize } from "./test-counts.mjs";

/** @typedef {import("./test-counts.mjs").Counts} Counts */

const TIERS = new Map([
  ["", "main"],
  ["--rest", "rest"],
  ["--all", "all"],
]);

const reports = mkdtempSync(join(tmpdir(), "workbook-test-"));

await main(async () => {
  const args = process.argv.slice(2);
  const tier = TIERS.get(args.join(" "));
  const total = await orFailure(async () => {
    await ensureInstalled();
    return tier === undefined ? runVitest("both", args) : runTier(tier);
  });
  rmSync(reports, { recursive: true, force: true });
  process.exitCode = total.failed === 0 ? 0 : 1;
  console.log(summarize(total));
});

/**
 * The labs and chapters do not depend on real time, so they run beside the other stages and get the time in which those leave a core idle.
 * @param {string} tier
 */
async function runTier(tier) {
  process.env["TEST_TIER"] = tier;
  if (tier === "main") {
    console.log("Running the main tests, which takes a few minutes. npm run test:rest runs the others.");
    // Its browser tests need no translation.
    if (!isBuilt()) process.env["SITE_LANGUAGES"] ??= "en";
  }
  const runStage = tier === "main" ? quietly : verbosely;
  const content = quietly("labs and chapters", (output) => runVitest("content", [], output));
  const modules = await runStage("modules", (output) => runVitest("modules", [], output));
  const browser = await runStage("site and browser", (output) => runBrowserTests(reports, [], output));
  return addCounts([modules, browser, await content]);
}

/**
 * @param {string} name
 * @param {(output?: number) => Promise<Counts>} stage
 * @returns {Promise<Counts>}
 */
function verbosely(name, stage) {
  return orFailure(() => timed(name, stage));
}

/**
 * Prints a stage's output only if it fails.
 * @param {string} name
 * @param {(output: number) => Promise<Counts>} stage
 * @returns {Promise<Counts>}
 */
async function quietly(name, stage) {
  const log = join(reports, `${name}.log`);
  const output = openSync(log, "w");
  const counts = await verbosely(name, () => stage(output));
  closeSync(output);
  if (counts.failed > 0) console.log(readFileSync(log, "utf8"));
  return counts;
}

/**
 * A stage that cannot start counts as one failed test.
 * @param {() => Promise<Counts>} stage
 * @returns {Promise<Counts>}
 */
function orFailure(stage) {
  return stage().catch((error) => {
    console.error(error instanceof PlainError ? error.message : error);
    return { passed: 0, failed: 1, skipped: 0, flaky: [], failures: [`Failed to start: ${String(error)}`] };
  });
}

/**
 * @param {"content" | "modules" | "both"} part see `vitest.config.mts`
 * @param {readonly string[]} args
 * @param {number} [output]
 * @returns {Promise<Counts>}
 */
async function runVitest(part, args, output) {
  const node = findNode();
  const file = join(reports, `${part}.json`);
  const vitest = join(root, "node_modules/vitest/vitest.mjs");
  const reporters = ["--reporter=default", "--reporter=json", `--outputFile.json=${file}`];
  const code = await run(node, [vitest, "run", ...reporters, ...args], { ...nodeEnv(node), TEST_PART: part }, output);
  return countVitest(readReport(file), code);
}
