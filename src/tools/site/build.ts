// Builds the site into build/, unless the same sources have been built already.
import { createHash } from "node:crypto";
import { existsSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { ensureInstalled } from "../install/install.ts";
import { NODE_FLAGS, nodeEnv } from "../install/node-settings.ts";
import { precompress } from "./precompress.ts";
import { siteOutput } from "./site-output.ts";
import { main, type Observer, PlainError, root, runWithLines } from "../run.ts";

const sources = [
  "NOTICE",
  "docs",
  "engine",
  "i18n",
  "labs",
  "src",
  "static",
  "docusaurus.config.ts",
  "sidebars.ts",
  "package-lock.json",
];
const NOT_IN_SITE = /^docs\/contributing$|\.test\.tsx?$/;
const settings = ["BASE_URL", "SITE_LANGUAGES", "SITE_REPOSITORY", "SITE_URL"];
const stamp = join(siteOutput(root), ".stamp");

/** Most of what a simulation allocates is garbage a step later, so a larger young generation saves collections. */
const HEAP_FLAGS = ["--min-semi-space-size=64", "--max-semi-space-size=64"];

/**
 * Leaves a build/ that matches the sources.
 * @param readersDirectory the directory of the language to finish first
 */
export async function ensureBuilt(
  observer: Observer = { onLine: console.log },
  readersDirectory?: string,
): Promise<void> {
  const digest = digestOfSources();
  if (isBuilt(digest)) return;
  observer.onLine("Building the site …");
  rmSync(stamp, { force: true });
  const { args, env } = siteProcess("src/tools/site/build-site.ts", readersDirectory);
  // The bundler's cache keeps the addresses in a style sheet, whichever base they have.
  const cache = (process.env["BASE_URL"] ?? "/") === "/" ? {} : { DOCUSAURUS_NO_PERSISTENT_CACHE: "true" };
  const code = await runWithLines(process.execPath, args, observer, { ...env, ...cache });
  if (code !== 0) throw new PlainError(`The site's build failed with exit code ${code}: see its lines above.`);
  await precompress(siteOutput(root));
  writeFileSync(stamp, digest);
}

/** How to start a program that bundles the site. */
export function siteProcess(
  program: string,
  argument?: string,
): { readonly args: readonly string[]; readonly env: Record<string, string> } {
  // Node.js has a `localStorage` too, and would warn when a page that is rendered asks for it.
  const args = [...NODE_FLAGS, ...HEAP_FLAGS, "--no-webstorage", program];
  return { args: argument === undefined ? args : [...args, argument], env: { ...nodeEnv(), NODE_ENV: "production" } };
}

/** Whether build/ matches the sources and the settings. */
export function isBuilt(digest: string = digestOfSources()): boolean {
  return existsSync(stamp) && readFileSync(stamp, "utf8") === digest;
}

function digestOfSources(): string {
  const hash = createHash("sha256").update(JSON.stringify(settings.map((name) => process.env[name] ?? "")));
  for (const source of sources) hashPath(source);
  return hash.digest("hex");

  function hashPath(path: string): void {
    const full = join(root, path);
    if (!existsSync(full) || NOT_IN_SITE.test(path)) return;
    const names = listDirectory(full);
    if (names === undefined) hash.update(path).update("\0").update(readFileSync(full)).update("\0");
    else for (const name of names) hashPath(`${path}/${name}`);
  }
}

function listDirectory(path: string): readonly string[] | undefined {
  try {
    return readdirSync(path).toSorted();
  } catch {
    return undefined; // Not a directory.
  }
}

if (import.meta.main) {
  await main(async () => {
    await ensureInstalled("reader");
    await ensureBuilt();
  });
}
