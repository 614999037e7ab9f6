// Which test runs when. The path decides for a Vitest file, and the tag for a browser test.
import { readFileSync } from "node:fs";
import { join, matchesGlob } from "node:path";
import { findFiles, ROOT } from "./repository.ts";

/** `npm test`, `.ci/run` and `npm run test:all`. Each includes the tiers before it. */
export const TIERS = ["main", "ci", "all"] as const;
export type Tier = (typeof TIERS)[number];

const CENTRAL_CHAPTERS = "{components,etcd,pods,cni,ip-classes,load-balancing,probes,termination,packet}";

/** The first glob that matches a file gives its tier. A file that matches none is in the main tier. */
export const PATHS: readonly (readonly [string, Tier])[] = [
  ["**/*.slow.test.{ts,tsx}", "all"],
  [`labs/chapters/${CENTRAL_CHAPTERS}/**`, "main"],
  ["src/tools/worker/size-budget.test.ts", "ci"],
  ["{docs/book,labs/chapters,src/cli/serve,src/cli/threads,test}/**", "ci"],
];

/** Playwright's `--grep`. Its configuration leaves out `@walk`, which runs weekly. */
export const TAGS: Readonly<Record<Tier, string>> = { main: "@main", ci: "@main|@ci", all: "." };

export const MODULE_FILES = "{engine,labs,src,test}/**/*.test.{ts,tsx}";

/** Each lab and each chapter counts as a test file: see `vitest.config.mts`. */
export const CONTENT_FILES: readonly string[] = ["labs/chapters/*/*/verdicts.txt", "docs/book/*.mdx"];

/** The files of `npm test` that are skipped on Windows. */
export const NEED_UNIX_SHELL: readonly string[] = [
  "src/cli/drill/repositories.test.ts",
  "src/cli/kubectl/plugins.test.ts",
  "src/cli/kubectl/standard-input.test.ts",
  "test/structure/workflows.test.ts",
];

export interface TestFiles {
  readonly content: readonly string[];
  readonly modules: readonly string[];
  readonly browser: readonly string[];
}

/** `--shard 2/6` has the number 2 and the count 6. */
export interface Shard {
  readonly number: number;
  readonly count: number;
}

export function listTestFiles(tier: Tier, { number, count }: Shard = { number: 1, count: 1 }): TestFiles {
  const isInTier = (file: string): boolean => TIERS.indexOf(tierOf(file)) <= TIERS.indexOf(tier);
  // Playwright loads each file that it gets, and most need the built site, which `npm test` does not make.
  const hasTag = (file: string): boolean => new RegExp(TAGS[tier]).test(readFileSync(join(ROOT, file), "utf8"));
  const isInShard = (_: string, index: number): boolean => index % count === number - 1;
  return {
    content: findFiles(CONTENT_FILES).filter(isInTier).filter(isInShard),
    modules: findFiles([MODULE_FILES]).filter(isInTier).filter(isInShard),
    browser: findFiles(["test/e2e/*.e2e.ts"]).filter(hasTag).filter(isInShard),
  };
}

export function tierOf(file: string): Tier {
  return PATHS.find(([glob]) => matchesGlob(file, glob))?.[1] ?? "main";
}

/** The main tier grades only a lab's reference and starter, and no answer to a quiz. */
export function gradesKnownAnswers(): boolean {
  return currentTier() !== "main";
}

/** The last tier also grades the recorded answers through the API alone, as on a real cluster. */
export function gradesOnApi(): boolean {
  return (currentTier() ?? "all") === "all";
}

/** They stand for the labs outside the series: commands, files, predictions, experiments, questions, a repair and a stage. */
export const PLAYED_LABS: readonly string[] = [
  "first-steps/run-a-pod",
  "first-steps/fix-two-pods",
  "probes/slow-starter",
  "controllers-tour/relabel-a-pod",
  "glossary/grand-trace",
  "maintenance/stuck-drain",
  "project/open",
];

/** Whether to play a lab as the page does, with its pictures and replays. The last tier plays the levels and a sample. */
export function playsLab(lab: { readonly id: string; readonly level?: unknown }): boolean {
  const tier = currentTier();
  return tier === undefined || (tier === "all" && (lab.level !== undefined || PLAYED_LABS.includes(lab.id)));
}

/** A run of chosen paths has no tier, and does everything. */
function currentTier(): string | undefined {
  return process.env["TEST_TIER"];
}
