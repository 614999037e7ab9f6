// Lists every unit of the tests.
import { spawnSync } from "node:child_process";
import { existsSync, globSync, readFileSync } from "node:fs";
import { join, posix } from "node:path";
import type { JSONReport, JSONReportSuite } from "@playwright/test/reporter";
import { type Durations, estimateSeconds } from "./durations.ts";
import { ROOT } from "./repository.ts";
import { browserTier, contentTier, type Half, moduleTier, type Unit, unitId } from "./tiers.ts";

export const MODULE_FILES = "{engine,labs,src,test}/**/*.test.{ts,tsx}";

/** Each of these counts as a test file: see `vitest.config.mts`. */
export const CONTENT_FILES: readonly string[] = ["labs/{chapters,retired}/*/*/verdicts.txt", "docs/book/*.mdx"];

export const BROWSER_DIRECTORY = "test/e2e/";

/** Selects the browser tests of `npm test` without loading the other files, which need the site in both languages. */
export const MAIN_BROWSER_FILES: readonly string[] = ["/labs.e2e.ts", "/quiz.e2e.ts"];

export function listVitestUnits(durations: Durations): readonly Unit[] {
  const modules = findFiles([MODULE_FILES]).map((file): Unit => {
    const tier = moduleTier(file, estimateSeconds({ file, kind: "module" }, durations));
    return { id: file, kind: "module", file, tier };
  });
  const content = findFiles(CONTENT_FILES).flatMap((file) =>
    listHalves(file).map((half): Unit => ({
      id: unitId(file, half),
      kind: half,
      file,
      tier: contentTier(chapterName(file), half),
    })),
  );
  const retired = listRetiredDirectories();
  return [...modules, ...content].map((unit) =>
    retired.includes(posix.dirname(unit.file)) ? { ...unit, tier: "exhaustive" } : unit,
  );
}

/** Reads the list itself, because importing the labs would build them all. */
function listRetiredDirectories(): readonly string[] {
  const retired = JSON.parse(readFileSync(join(ROOT, "labs/catalog/retired.json"), "utf8")) as object;
  return Object.keys(retired).map((id) => `labs/retired/${id}`);
}

/** Needs the built site, because some tests are made from its pages. Without `files`, it lists all. */
export function listBrowserUnits(files: readonly string[]): readonly Unit[] {
  const playwright = join(ROOT, "node_modules/@playwright/test/cli.js");
  const args = [playwright, "test", "--config", BROWSER_DIRECTORY, "--list", "--reporter=json", ...files];
  // A caller that is itself a browser test has a file for its report, into which the list must not go.
  const env = { ...process.env, WALK: "whole", PLAYWRIGHT_JSON_OUTPUT_NAME: undefined };
  const { status, stdout, stderr } = spawnSync(process.execPath, args, {
    cwd: ROOT,
    env,
    encoding: "utf8",
    maxBuffer: Infinity,
  });
  if (status !== 0) throw new Error(`Playwright cannot list the browser tests.\n${stdout}${stderr}`);
  return (JSON.parse(stdout) as JSONReport).suites.flatMap((suite) => suiteUnits(suite, []));
}

function suiteUnits({ specs, suites = [] }: JSONReportSuite, titles: readonly string[]): readonly Unit[] {
  const own = specs.map((spec): Unit => {
    const file = BROWSER_DIRECTORY + spec.file;
    return {
      id: unitId(file, ...titles, spec.title),
      kind: "browser",
      file,
      tier: browserTier(file, spec.title, spec.tags),
    };
  });
  return [...own, ...suites.flatMap((suite) => suiteUnits(suite, [...titles, suite.title]))];
}

/** A chapter's known answers are those of its quiz. */
function listHalves(file: string): readonly Half[] {
  const hasAnswers =
    file.startsWith("labs/") || existsSync(join(ROOT, "labs/chapters", chapterName(file), "quiz.yaml"));
  return hasAnswers ? ["basics", "answers"] : ["basics"];
}

/** Takes a path below `labs/chapters` or `docs/book`. */
function chapterName(file: string): string {
  return file.replace(/^(?:labs\/chapters|docs\/book)\/([^/.]+).*/, "$1");
}

export function findFiles(globs: readonly string[]): readonly string[] {
  return globSync([...globs], { cwd: ROOT, exclude: ["**/node_modules"] })
    .map((file) => file.replaceAll("\\", "/"))
    .toSorted();
}
