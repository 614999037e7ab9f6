import { readFileSync, statSync } from "node:fs";
import { delimiter, join } from "node:path";
import { findChromium } from "../../install/chromium.mjs";
import { ROOT } from "./repository.ts";

/** The variables that change what a test does. */
const SETTINGS = /^(?:WORKBOOK_|SITE_|(?:BASE_URL|E2E_URL|NETWORK_FAULTS|ONLY|PROPERTY_SEED|RECORDINGS|TZ)$)/;

/** What a test's result depends on outside the repository. A test that was skipped for a missing program runs again once that is installed. */
export function describeEnvironment(): string {
  const needed = readFileSync(join(ROOT, ".ci/check-programs"), "utf8").match(/(?<=^need )\S+/gm) ?? [];
  const directories = process.env["PATH"]?.split(delimiter) ?? [];
  const programs = [...needed, "bash", "git"].map((name) =>
    directories.map((directory) => fileSize(join(directory, name))).find((size) => size !== undefined),
  );
  const chromium = findChromium();
  const settings = Object.keys(process.env)
    .filter((name) => SETTINGS.test(name))
    .toSorted()
    .map((name) => [name, process.env[name]]);
  return JSON.stringify([
    process.version,
    process.platform,
    process.arch,
    programs,
    chromium && fileSize(chromium),
    settings,
  ]);
}

/** Tells versions of a program apart without starting it. */
function fileSize(path: string): number | undefined {
  return statSync(path, { throwIfNoEntry: false })?.size;
}
