// What the tests need to know about the repository's files.
import { execFileSync, spawnSync } from "node:child_process";
import { createHash } from "node:crypto";
import { existsSync, globSync, readFileSync, statSync } from "node:fs";
import { join } from "node:path";

export const ROOT: string = join(import.meta.dirname, "../../..");

/** Relative to the repository's root, with forward slashes. */
export function findFiles(globs: readonly string[]): readonly string[] {
  return globSync([...globs], { cwd: ROOT, exclude: ["**/node_modules"] })
    .map((file) => file.replaceAll("\\", "/"))
    .toSorted();
}

export function hasGit(): boolean {
  return spawnSync("git", ["--version"]).status === 0;
}

/** False in an unpacked archive, without Git, and in a clone that Git distrusts because another user owns it. */
export function isCheckout(root: string): boolean {
  return existsSync(join(root, ".git")) && spawnSync("git", ["rev-parse", "HEAD"], { cwd: root }).status === 0;
}

/** The files that Git tracks or would track. */
export function listFiles(root: string): readonly string[] {
  const args = ["ls-files", "-z", "--cached", "--others", "--exclude-standard"];
  return execFileSync("git", args, { cwd: root, encoding: "utf8", maxBuffer: Infinity })
    .split("\0")
    .filter((file) => statSync(join(root, file), { throwIfNoEntry: false })?.isFile())
    .toSorted();
}

/** The variables that change what a test does. */
const SETTINGS = /^(?:WORKBOOK_|SITE_|(?:BASE_URL|E2E_URL|NETWORK_FAULTS|ONLY|PROPERTY_SEED|RECORDINGS|TZ)$)/;

/** Changes with any file, any setting and the version of Node.js. */
export function fingerprint(root: string, env: NodeJS.ProcessEnv): string {
  const hash = createHash("sha256").update(process.version);
  for (const name of Object.keys(env).toSorted()) if (SETTINGS.test(name)) hash.update(`\0${name}=${env[name]}`);
  for (const file of listFiles(root)) hash.update(`\0${file}\0`).update(readFileSync(join(root, file)));
  return hash.digest("hex");
}
