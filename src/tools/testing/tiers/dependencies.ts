// What a unit depends on. Tests read files and start programs, so their imports do not tell.
// A unit therefore depends on its own file and on every other, except those that are ruled out here.
import { existsSync, readFileSync } from "node:fs";
import { join, posix } from "node:path";
import type { Unit } from "./tiers.ts";

/** Units with the same scope have the same dependencies, apart from their own files. */
export type Scope = "repository" | "product" | "site" | "chapter" | "lab";

const TEST_FILES = /\.(?:test|e2e)\.tsx?$|^test\/durations\.json$/;
const CONTRIBUTOR_DOCS = /^(?:CHANGELOG\.md|CONTRIBUTING\.md|docs\/contributing\/)/;
const PROSE = /^(?:README[^/]*\.md|docs\/guide\/|i18n\/)/;
const CODE_OUTSIDE_PACKAGES = /^(?:src|test)\/.*\.(?:tsx?|mjs|css)$/;

/** What `entry` imports always counts, whatever `ignored` says. */
const SCOPES: Readonly<Record<Scope, { readonly ignored: readonly RegExp[]; readonly entry?: string }>> = {
  repository: { ignored: [] },
  product: { ignored: [TEST_FILES] },
  site: { ignored: [TEST_FILES, CONTRIBUTOR_DOCS] },
  chapter: {
    ignored: [TEST_FILES, CONTRIBUTOR_DOCS, PROSE, CODE_OUTSIDE_PACKAGES],
    entry: "test/book/test-chapter.ts",
  },
  lab: { ignored: [TEST_FILES, CONTRIBUTOR_DOCS, PROSE, CODE_OUTSIDE_PACKAGES], entry: "test/labs/test-lab.ts" },
};

/** Vitest's configuration names the set-up files, and the package `labs` reads its data through `src`. */
const COMMON_ENTRIES = ["vitest.config.mts", "src/lab-files/compiled.mjs"];

export function findScope({ kind, file, tier }: Unit): Scope {
  if (kind === "browser") return file.endsWith("/tiers.e2e.ts") ? "repository" : "site";
  // The other tests that read test files, such as the structure test, are in the main tier.
  if (kind === "module") return tier === "main" ? "repository" : "product";
  return file.startsWith("labs/") ? "lab" : "chapter";
}

export function listDependencies(scope: Scope, root: string, files: readonly string[]): readonly string[] {
  const { ignored, entry } = SCOPES[scope];
  const imported = followImports(root, entry === undefined ? [] : [entry, ...COMMON_ENTRIES]);
  return files.filter((file) => imported.has(file) || !ignored.some((pattern) => pattern.test(file)));
}

/** Any relative path in quotes, which also covers dynamic imports and the files of threads. */
const MODULE_PATH = /(?<=")(?:\.\.?|@site)\/[^"\n]+\.(?:tsx?|mjs|css)(?=")/g;

function followImports(root: string, entries: readonly string[]): ReadonlySet<string> {
  const found = new Set(entries);
  // The loop also visits the files that it adds.
  for (const file of found) {
    if (!existsSync(join(root, file))) continue;
    for (const [path] of readFileSync(join(root, file), "utf8").matchAll(MODULE_PATH))
      found.add(path.startsWith("@site/") ? path.slice("@site/".length) : posix.join(file, "..", path));
  }
  return found;
}
