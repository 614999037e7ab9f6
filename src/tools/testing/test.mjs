// `npm test`: installs what is missing, runs the main tier of Vitest and of the browser tests, and sums both up in one last line.
// `--rest` runs the other tier instead, and `--all` both. Other arguments go to Vitest, without the browser: `npm test -- engine/node/kubelet`.
import { closeSync, mkdtempSync, openSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { readReport, runBrowserTests } from "./browser-tests.mjs";
import { ensureInstalled } from "../install/install.mjs";
import { findNode, nodeEnv } from "../install/node.mjs";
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
  process.exitCode = total.failed === 0 && total.passed > 0 ? 0 : 1;
  console.log(summarize(total));
});

/**
 * The labs and chapters do not depend on real time, so they run beside the other stages and get the time in which those leave a core idle.
 * @param {string} tier
 */
async function runTier(tier) {
  process.env["TEST_TIER"] = tier;
  const log = join(reports, "content.log");
  const output = openSync(log, "w");
  const content = orFailure(() =>
    timed("labs and chapters, in the background", () => runVitest("content", [], output)),
  );
  const modules = await orFailure(() => timed("modules", () => runVitest("modules", [])));
  const browser = await orFailure(() => timed("site and browser", () => runBrowserTests(reports)));
  console.log("Waiting for the tests of the labs and chapters …");
  const counts = [modules, browser, await content];
  closeSync(output);
  console.log(readFileSync(log, "utf8"));
  return addCounts(counts);
}

/**
 * A stage that cannot start counts as one failed test.
 * @param {() => Promise<Counts>} stage
 * @returns {Promise<Counts>}
 */
function orFailure(stage) {
  return stage().catch((error) => {
    console.error(error instanceof PlainError ? error.message : error);
    return { passed: 0, failed: 1, skipped: 0, failures: [`Failed to start: ${String(error)}`] };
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
