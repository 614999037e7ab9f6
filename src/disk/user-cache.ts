// Where the command keeps what makes its next run faster. A cache holds code and clusters, so whoever can write to it could
// change a grade. `bin.mjs` loads this module before any other, so it imports only Node.js's own.
import { globSync, mkdirSync, realpathSync, rmSync, statSync } from "node:fs";
import Module from "node:module";
import { homedir } from "node:os";
import { dirname, isAbsolute, join } from "node:path";

/** The names of the entries begin so. Nothing else in the directory is ever deleted, apart from Node.js's bytecode. */
export const ENTRY_PREFIX = "workbook-";
const COMPILE_CACHE = "node-compile-cache";

/** Enough for the clusters of all labs, and Node.js's bytecode of several releases. */
const CACHE_BYTES_MAX = 200 * 1024 * 1024;

/** Creates the user's cache directory. Undefined if it is turned off, cannot be created, or is not theirs alone. */
export function openUserCache(): string | undefined {
  if (process.env["WORKBOOK_CACHE"] === "off") return undefined;
  try {
    const directory = join(usualPlace(), "kube-workbook");
    mkdirSync(directory, { recursive: true, mode: 0o700 });
    const real = realpathSync(directory);
    return isPrivate(real) ? real : undefined;
  } catch {
    return undefined; // In a container, a user may have no home, or a read-only one.
  }
}

/** Node.js would choose a predictable path in the temporary directory, which another user can create first. */
export function enableCompileCache(): void {
  const directory = openUserCache();
  if (directory !== undefined) Module.enableCompileCache(join(directory, COMPILE_CACHE));
}

/** Deletes the oldest files until the rest fit. */
export function trimCache(directory: string, bytesMax: number = CACHE_BYTES_MAX): void {
  const files = globSync([`${ENTRY_PREFIX}*`, `${COMPILE_CACHE}/*/*`], { cwd: directory }).flatMap((name) => {
    const path = join(directory, name);
    // Another command may be removing the same files.
    const stats = statSync(path, { throwIfNoEntry: false });
    return stats === undefined ? [] : [{ path, stats }];
  });
  let bytes = 0;
  for (const { path, stats } of files.toSorted((a, b) => b.stats.mtimeMs - a.stats.mtimeMs)) {
    bytes += stats.size;
    if (bytes > bytesMax) rmSync(path, { force: true });
  }
}

/** A relative path is ignored, because it could lead into a learner's work. Source: XDG Base Directory Specification. */
function usualPlace(): string {
  const { XDG_CACHE_HOME = "", LOCALAPPDATA = "" } = process.env;
  if (isAbsolute(XDG_CACHE_HOME)) return XDG_CACHE_HOME;
  if (process.platform === "win32" && isAbsolute(LOCALAPPDATA)) return LOCALAPPDATA;
  if (!isAbsolute(homedir())) throw new Error("the user has no home directory");
  return join(homedir(), process.platform === "darwin" ? "Library/Caches" : ".cache");
}

const STICKY = 0o1000;

/** Whether no other user can enter the directory or exchange it. On Windows, it inherits the protection of the user's profile. */
function isPrivate(directory: string): boolean {
  const user = process.getuid?.();
  if (user === undefined) return true;
  const own = statSync(directory);
  if (own.uid !== user || (own.mode & 0o077) !== 0) return false;
  for (let path = directory; path !== dirname(path); path = dirname(path)) {
    const { uid, mode } = statSync(dirname(path));
    const isOpenToAll = (mode & 0o002) !== 0 && (mode & STICKY) === 0;
    if (isOpenToAll || (uid !== user && uid !== 0)) return false;
  }
  return true;
}
