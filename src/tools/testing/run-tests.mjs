// Runs a tier of the tests, and sums Vitest's and Playwright's results up in one last line. `tiers/options.ts` has the options.
// Without the name of a tier, arguments go to Vitest: `npm test -- engine/node/kubelet`.
import { ensureChromium } from "../install/chromium.mjs";
import { isBuilt } from "../site/build.mjs";
import { main, PlainError } from "../run.mjs";
import { buildSite, orFailure, runUnits, runVitest } from "./stages.mjs";
import { summarize } from "./test-counts.mjs";
import { chooseUnits } from "./tiers/choose.ts";
import { readDurations, recordDurations } from "./tiers/durations.ts";
import { describeEnvironment } from "./tiers/environment.ts";
import { listBrowserUnits, listVitestUnits, MAIN_BROWSER_FILES } from "./tiers/inventory.ts";
import { openMemory } from "./tiers/memory.ts";
import { parseOptions } from "./tiers/options.ts";
import { isCheckout, ROOT } from "./tiers/repository.ts";
import { NEED_UNIX_SHELL, unitsUpTo } from "./tiers/tiers.ts";

/** @typedef {import("./test-counts.mjs").Counts} Counts */
/** @typedef {import("./tiers/options.ts").Options} Options */

await main(async () => {
  const args = process.argv.slice(2);
  if (args.length === 0) report(await orFailure(runMainTier));
  else if (args.some((arg) => ["--ci", "--all", "--rest"].includes(arg))) await runLongerTier(readOptions(args));
  else report(await runVitest("files", args));
});

/** @returns {Promise<Counts>} */
async function runMainTier() {
  console.log("Running the main tests, which takes a few minutes. npm run test:all runs all tests.");
  await lookForBrowser();
  // Its browser tests need no translation.
  if (!isBuilt()) process.env["SITE_LANGUAGES"] ??= "en";
  await buildSite();
  const units = unitsUpTo("main", [...listVitestUnits(readDurations()), ...listBrowserUnits(MAIN_BROWSER_FILES)]);
  const skipped = process.platform === "win32" ? NEED_UNIX_SHELL : [];
  for (const file of skipped) console.log(`Skipped, because it needs a Unix shell: ${file}`);
  return runUnits(
    units.filter(({ file }) => !skipped.includes(file)),
    { isQuiet: true },
  );
}

/**
 * @param {Options} options
 * @returns {Promise<void>}
 */
async function runLongerTier(options) {
  if (!isCheckout(ROOT)) throw new PlainError("These tests need Git and a clone that you own. npm test needs neither.");
  if (options.action === "run") await lookForBrowser();
  // Opened first, so that it notices an edit during the build.
  const memory = openMemory(ROOT, describeEnvironment());
  await buildSite();
  const durations = readDurations();
  const all = [...listVitestUnits(durations), ...listBrowserUnits([])];
  if (options.action === "record-times") return recordDurations(unitsUpTo("exhaustive", all), memory.recall);
  const { units, details, summary } = chooseUnits(all, options, durations);
  const outstanding = options.trustsMemory ? units.filter((unit) => memory.recall(unit) === undefined) : units;
  if (options.action === "list") return console.log(outstanding.map(({ id }) => id).join("\n"));
  for (const line of details) console.log(line);
  const counts = await runUnits(outstanding, { isQuiet: false, memory });
  for (const line of summary) console.log(line);
  const remembered = units.length - outstanding.length;
  if (remembered > 0)
    console.log(`${remembered} of ${units.length} units had already passed with these files. --fresh runs them again.`);
  report(counts);
}

/**
 * The browser tests come last, so the reader would otherwise learn of a problem only after minutes.
 * @returns {Promise<void>}
 */
async function lookForBrowser() {
  await ensureChromium().catch((error) => console.error(`${error.message}\nThe other tests run in the meantime.`));
}

/**
 * @param {readonly string[]} args
 * @returns {Options}
 */
function readOptions(args) {
  try {
    return parseOptions(args, process.env);
  } catch (error) {
    throw new PlainError(/** @type {Error} */ (error).message);
  }
}

/** @param {Counts} counts */
function report(counts) {
  process.exitCode = counts.failed === 0 ? 0 : 1;
  console.log(summarize(counts));
}
