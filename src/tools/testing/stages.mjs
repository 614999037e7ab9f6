// Gives the units of a run to Vitest and Playwright, in three stages.
import { closeSync, mkdtempSync, openSync, readFileSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { removePath } from "../../disk/files.mjs";
import { ensureBuilt } from "../site/build.mjs";
import { PlainError, root, run, timed } from "../run.mjs";
import { readReport, runBrowserTests } from "./browser-tests.mjs";
import { addCounts, countVitest } from "./test-counts.mjs";
import { BROWSER_DIRECTORY } from "./tiers/inventory.ts";
import { readPasses, writePlan } from "./tiers/plan.ts";

/** @typedef {import("./test-counts.mjs").Counts} Counts */
/** @typedef {import("./tiers/tiers.ts").Unit} Unit */
/** @typedef {{ isQuiet: boolean, memory?: import("./tiers/memory.ts").Memory }} StageOptions A quiet stage prints its output only if it fails. */
/** @typedef {{ name: string, units: readonly Unit[], plan: string, output?: number }} Stage */

/** An interruption loses the passes of at most this long. */
const SAVE_MILLIS = 30_000;

const reports = mkdtempSync(join(tmpdir(), "workbook-test-"));
process.on("exit", () => removePath(reports));

/** @returns {Promise<void>} */
export function buildSite() {
  return timed("site", ensureBuilt);
}

/**
 * The labs and chapters do not depend on real time, so they run beside the other stages and get the time in which those leave a core idle.
 * @param {readonly Unit[]} units
 * @param {StageOptions} options
 * @returns {Promise<Counts>}
 */
export async function runUnits(units, options) {
  /** @param {readonly Unit["kind"][]} kinds */
  const only = (...kinds) => units.filter(({ kind }) => kinds.includes(kind));
  const content = runStage("labs and chapters", only("basics", "answers"), inVitest, { ...options, isQuiet: true });
  const modules = await runStage("modules", only("module"), inVitest, options);
  const browser = await runStage("browser", only("browser"), inPlaywright, options);
  return addCounts([modules, browser, await content]);
}

/**
 * @param {string} name
 * @param {readonly Unit[]} units
 * @param {(stage: Stage) => Promise<Counts>} runner
 * @param {StageOptions} options
 * @returns {Promise<Counts>}
 */
async function runStage(name, units, runner, { isQuiet, memory }) {
  if (units.length === 0) return addCounts([]);
  const plan = join(reports, `${name}.plan`);
  const log = join(reports, `${name}.log`);
  writePlan(plan, units);
  for (const unit of units) memory?.forget(unit);
  const save = () => memory?.remember(readPasses(plan));
  const saving = setInterval(save, SAVE_MILLIS);
  const output = isQuiet ? openSync(log, "w") : undefined;
  const counts = await orFailure(() => timed(name, () => runner({ name, units, plan, output })));
  clearInterval(saving);
  save();
  // All units passed, so the error was outside the tests, and any of them may have caused it.
  if (counts.failed > 0 && readPasses(plan).length === units.length) for (const unit of units) memory?.forget(unit);
  if (output !== undefined) closeSync(output);
  if (isQuiet && counts.failed > 0) console.log(readFileSync(log, "utf8"));
  return counts;
}

/**
 * @param {Stage} stage
 * @returns {Promise<Counts>}
 */
async function inVitest({ name, units, plan, output }) {
  const reporter = `--reporter=${join(import.meta.dirname, "tiers/vitest-reporter.ts")}`;
  const counts = await runVitest(name, [reporter], { TEST_PLAN: plan }, output);
  const isClean = counts.failed + counts.flaky.length === 0;
  return isClean ? requireAll(units, readPasses(plan).length, counts) : counts;
}

/**
 * @param {Stage} stage
 * @returns {Promise<Counts>}
 */
async function inPlaywright({ units, plan, output }) {
  const list = join(reports, "browser.list");
  writeFileSync(list, units.map(({ id }) => id.slice(BROWSER_DIRECTORY.length)).join("\n"));
  const counts = await runBrowserTests(reports, ["--test-list", list], { TEST_PLAN: plan, WALK: "whole" }, output);
  return requireAll(units, counts.passed + counts.failed + counts.skipped + counts.flaky.length, counts);
}

/**
 * Both runners silently ignore a name that matches no test.
 * @param {readonly Unit[]} units
 * @param {number} finished
 * @param {Counts} counts
 * @returns {Counts}
 */
function requireAll(units, finished, counts) {
  return finished >= units.length
    ? counts
    : addCounts([counts, failure(`Failed: only ${finished} of ${units.length} planned units ran.`)]);
}

/**
 * @param {string} name
 * @param {readonly string[]} args
 * @param {Readonly<Record<string, string>>} [env]
 * @param {number} [output]
 * @returns {Promise<Counts>}
 */
export async function runVitest(name, args, env, output) {
  const file = join(reports, `${name}.json`);
  const vitest = join(root, "node_modules/vitest/vitest.mjs");
  const reporters = ["--reporter=default", "--reporter=json", `--outputFile.json=${file}`];
  const code = await run(process.execPath, [vitest, "run", ...reporters, ...args], env, output);
  return countVitest(readReport(file), code);
}

/**
 * A stage that cannot start counts as one failed test.
 * @param {() => Promise<Counts>} stage
 * @returns {Promise<Counts>}
 */
export function orFailure(stage) {
  return stage().catch((error) => {
    console.error(error instanceof PlainError ? error.message : error);
    return failure(`Failed to start: ${String(error)}`);
  });
}

/**
 * @param {string} message
 * @returns {Counts}
 */
function failure(message) {
  return { passed: 0, failed: 1, skipped: 0, flaky: [], failures: [message] };
}
