// Runs a tier of the tests, and sums Vitest's and Playwright's results up in one last line. `options.ts` has the options.
// After `--walk`, arguments go to Playwright. Without the name of a tier, they go to Vitest: `npm test -- engine/node/kubelet`.
import { existsSync, mkdirSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { ensureChromium } from "../install/chromium.ts";
import { ensureBuilt, isBuilt } from "../site/build.ts";
import { main, PlainError, root, timed } from "../run.ts";
import { type Options, parseOptions } from "./options.ts";
import { showProgress } from "./progress.ts";
import { fingerprint, isCheckout } from "./repository.ts";
import { describeTimes, failure, type TestFileResult, summarize } from "./results.ts";
import { inPlaywright, inVitest, journalOf, type Stage } from "./stages.ts";
import { serveOnDemand } from "./test-site.ts";
import { listTestFiles, NEED_UNIX_SHELL, TAGS } from "./tiers.ts";

const temporary = mkdtempSync(join(tmpdir(), "workbook-test-"));
process.on("exit", () => rmSync(temporary, { recursive: true, force: true }));

await main(async () => {
  const args = process.argv.slice(2);
  if (args[0] === "--walk") return report(runWalk(args.slice(1)));
  if (args.length > 0 && !args.some((arg) => ["--ci", "--all", "--list"].includes(arg)))
    return report(inVitest({ name: "files", directory: temporary, args }));
  const options = readOptions(args);
  if (!options.isList) return report(runTier(options));
  console.log(Object.values(listTestFiles(options.tier, options.shard)).flat().join("\n"));
});

async function runTier({ tier, shard, isFresh }: Options): Promise<readonly TestFileResult[]> {
  const isQuiet = tier === "main";
  if (isQuiet) console.log("Running the main tests, which takes a few minutes. npm run test:all runs all tests.");
  else if (!isCheckout(root))
    throw new PlainError("These tests need Git and a clone that you own. npm test needs neither.");
  const directory = tier === "all" ? openJournals(isFresh) : temporary;
  // The browser tests come last, so the reader would otherwise learn of a problem only after minutes.
  const chromium = ensureChromium().catch((error: Error) =>
    console.error(`${error.message}\nThe other tests run in the meantime.`),
  );
  // In the longer tiers, some tests of modules read the built site too.
  if (tier !== "main") await timed("site", ensureBuilt);

  process.env["TEST_TIER"] = tier;
  const { content, modules, browser } = listTestFiles(tier, shard);
  const skipped = process.platform === "win32" ? NEED_UNIX_SHELL : [];
  for (const file of skipped) console.log(`Skipped, because it needs a Unix shell: ${file}`);
  const runnable = modules.filter((file) => !skipped.includes(file));
  const planned = Object.entries({ modules: runnable, labs: content, browser });
  using _progress = isQuiet
    ? showProgress(planned.map(([name, files]) => ({ name, files, journal: journalOf(directory, name) })))
    : undefined;
  // The labs and chapters do not depend on real time, so they get the time in which the other stages leave a core idle.
  const background = inVitest({ name: "labs", directory, files: content, isQuiet: true });
  const ofModules = await inVitest({ name: "modules", directory, files: runnable, isQuiet });
  await chromium;
  const inBrowser = { name: "browser", directory, files: browser, isQuiet, args: ["--grep", TAGS[tier]] };
  const stages = {
    modules: ofModules,
    browser: await (tier !== "main" || isBuilt() ? inPlaywright(inBrowser) : withoutBuild(inBrowser)),
    labs: await background,
  };
  if (!isQuiet) for (const [name, results] of Object.entries(stages)) console.log(describeTimes(name, results));
  return Object.values(stages).flat();
}

async function withoutBuild(stage: Stage): Promise<readonly TestFileResult[]> {
  try {
    using site = await timed("pages", () => serveOnDemand(temporary));
    return await inPlaywright(stage, { E2E_URL: site.url });
  } catch (error) {
    return [failure(stage.name, (error as Error).message)];
  }
}

/** @returns the directory with the journals of the current sources */
function openJournals(isFresh: boolean): string {
  const directory = join(root, ".cache/test-journals", fingerprint(root, process.env));
  if (isFresh) rmSync(directory, { recursive: true, force: true });
  if (existsSync(directory)) console.log("Continuing an earlier run. --fresh also repeats the files that have passed.");
  mkdirSync(directory, { recursive: true });
  return directory;
}

async function runWalk(args: readonly string[]): Promise<readonly TestFileResult[]> {
  await ensureBuilt();
  process.env["WALK"] = "1";
  return inPlaywright({ name: "browser", directory: temporary, args: ["--grep", "@walk", ...args] });
}

function readOptions(args: readonly string[]): Options {
  try {
    return parseOptions(args);
  } catch (error) {
    throw new PlainError((error as Error).message);
  }
}

/** A run that cannot start counts as one failed test. */
async function report(running: Promise<readonly TestFileResult[]>): Promise<void> {
  const results = await running.catch((error: Error) => [
    failure("The tests did not start.", error instanceof PlainError ? error.message : String(error.stack)),
  ]);
  process.exitCode = results.some(({ failed }) => failed.length > 0) ? 1 : 0;
  console.log(summarize(results));
}
