// Installs what the lock file names and node_modules lacks, so that `npm start` and `npm test` work on a fresh clone.
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { main, PlainError, root, run } from "../run.mjs";
import { findLibc } from "./libc.mjs";
import { ensureNode, findNode, nodeEnv } from "./node.mjs";

/**
 * A package in a lock file.
 * @typedef {object} Locked
 * @property {string} [version]
 * @property {string} [integrity]
 * @property {boolean} [link]
 * @property {boolean} [dev] whether only contributors need it
 * @property {boolean} [optional]
 * @property {readonly string[]} [os]
 * @property {readonly string[]} [cpu]
 * @property {readonly string[]} [libc]
 */

/** No tool needs its install script, because binaries come as optional packages. */
const NPM_FLAGS = ["--ignore-scripts", "--include=optional", "--no-audit", "--no-fund", "--loglevel=error"];

/**
 * Does nothing, quickly, when everything is there. A reader needs only the packages that reader/package.json lists.
 * @param {"reader" | "contributor"} [audience]
 */
export async function ensureInstalled(audience = "contributor") {
  await ensureNode();
  const missing = findMissing(audience);
  if (missing.length === 0) return;
  const fresh = !existsSync(join(root, "node_modules"));
  console.log(fresh ? "Installing dependencies …" : `Installing ${missing.length} missing or changed dependencies …`);
  // `npm ci` on a fresh clone; otherwise only the difference, without touching package.json or the lock file.
  const args = fresh ? ["ci"] : ["install", "--no-save"];
  // npm would remove the contributors' tools that are there already.
  const scope = audience === "reader" && !hasTools() ? "--omit=dev" : "--include=dev";
  // Under an old Node.js, npm would silently leave out the binaries that require a newer one.
  const code = await run("npm", [...args, scope, ...NPM_FLAGS], nodeEnv(findNode()));
  if (code !== 0) throw new PlainError(`npm ${args[0]} failed with exit code ${code}: see its lines above.`);
  // npm also ignores an optional package whose download fails. This command may not need it, so it goes on.
  const leftOut = findMissing(audience);
  if (leftOut.length > 0) console.error(`npm left out ${leftOut.join(", ")}. The next run tries again.`);
}

/** @returns {boolean} */
function hasTools() {
  return Object.values(readInstalled()).some(({ dev }) => dev);
}

/**
 * @param {"reader" | "contributor"} audience
 * @returns {string[]} the packages that this system needs, and that node_modules lacks or has in another version
 */
function findMissing(audience) {
  const installed = readInstalled();
  const libc = findLibc();
  return Object.entries(readPackages("package-lock.json"))
    .filter(([, { dev }]) => audience === "contributor" || !dev)
    .filter(([path, wanted]) => path.startsWith("node_modules/") && isNeeded(wanted, installed[path], libc))
    .filter(([path, wanted]) => !isSame(wanted, installed[path]) || !existsSync(join(root, path, "package.json")))
    .map(([path]) => path.replace(/.*node_modules\//, ""));
}

/**
 * An optional package that names no system may be absent, because only another system's binary may depend on it.
 * @param {Locked} wanted
 * @param {Locked | undefined} installed
 * @param {string | undefined} libc
 * @returns {boolean}
 */
function isNeeded(wanted, installed, libc) {
  if (!wanted.optional) return true;
  if (wanted.os === undefined) return installed !== undefined && !isSame(wanted, installed);
  const { os, cpu = [process.arch], libc: libraries = [libc] } = wanted;
  return os.includes(process.platform) && cpu.includes(process.arch) && libraries.includes(libc);
}

/**
 * @param {Locked} wanted
 * @param {Locked | undefined} installed
 * @returns {boolean}
 */
function isSame(wanted, installed) {
  if (installed === undefined) return false;
  return wanted.link === true || (wanted.version === installed.version && wanted.integrity === installed.integrity);
}

/** @returns {Record<string, Locked>} */
function readInstalled() {
  try {
    return readPackages("node_modules/.package-lock.json");
  } catch {
    return {}; // npm was interrupted while it wrote the file.
  }
}

/**
 * @param {string} file
 * @returns {Record<string, Locked>}
 */
function readPackages(file) {
  const path = join(root, file);
  return existsSync(path) ? JSON.parse(readFileSync(path, "utf8")).packages : {};
}

if (process.argv[1] !== undefined && import.meta.url === pathToFileURL(process.argv[1]).href)
  await main(() => ensureInstalled(process.argv[2] === "--reader" ? "reader" : "contributor"));
