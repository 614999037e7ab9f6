// Compares node_modules with the lock file, for the packages that one audience needs.
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { root } from "../run.mjs";

/**
 * A package in a lock file, which lists it under its path.
 * @typedef {object} Locked
 * @property {string} [version]
 * @property {string} [integrity]
 * @property {boolean} [link]
 * @property {string} [resolved] the directory to which a link leads
 * @property {boolean} [dev] whether only contributors need it
 * @property {boolean} [optional]
 * @property {readonly string[]} [os]
 * @property {readonly string[]} [cpu]
 * @property {readonly string[]} [libc]
 * @property {Readonly<Record<string, string>>} [dependencies]
 * @property {Readonly<Record<string, string>>} [optionalDependencies]
 */

/**
 * Who installs. Each has all packages of the one before it: `workbook` needs those of command/package.json, `npm start`
 * also those of reader/package.json, and a contributor all.
 * @typedef {"command" | "reader" | "contributor"} Audience
 */

export const COMMAND_WORKSPACE = "src/tools/install/command";

/**
 * @param {Audience} audience
 * @returns {string[]} the packages that this system needs, and that node_modules lacks or has in another version
 */
export function findMissing(audience) {
  const locked = readPackages("package-lock.json");
  const installed = readInstalled();
  const libc = findLibc();
  return pathsFor(audience, locked)
    .filter((path) => path.startsWith("node_modules/") && !isList(locked[path]))
    .filter((path) => isNeeded(locked[path], installed[path], libc))
    .filter((path) => !isSame(locked[path], installed[path]) || !existsSync(join(root, path, "package.json")))
    .map((path) => path.replace(/.*node_modules\//, ""));
}

/**
 * npm removes what an installation does not include, so a smaller audience must keep what a larger one has installed.
 * @param {Audience} audience
 * @returns {Audience}
 */
export function includingInstalled(audience) {
  const installed = readInstalled();
  if (Object.values(installed).some(({ dev }) => dev)) return "contributor";
  return audience === "command" && "node_modules/@workbook/reader" in installed ? "reader" : audience;
}

/**
 * @param {Audience} audience
 * @param {Record<string, Locked>} locked
 * @returns {string[]}
 */
function pathsFor(audience, locked) {
  if (audience !== "command") return Object.keys(locked).filter((path) => audience !== "reader" || !locked[path].dev);
  const reached = new Set([COMMAND_WORKSPACE]);
  // The loop also visits the paths that it adds.
  for (const path of reached) {
    const { link, resolved = "", dependencies, optionalDependencies } = locked[path];
    if (link) reached.add(resolved);
    for (const name of Object.keys({ ...dependencies, ...optionalDependencies })) {
      const found = placesOf(name, path).find((place) => place in locked);
      if (found !== undefined) reached.add(found);
    }
  }
  return [...reached];
}

/**
 * @param {string} name
 * @param {string} directory
 * @returns {string[]} where Node.js looks for a package that this directory imports, nearest first
 */
function placesOf(name, directory) {
  if (directory === "") return [`node_modules/${name}`];
  return [`${directory}/node_modules/${name}`, ...placesOf(name, directory.replace(/\/?[^/]*$/, ""))];
}

/**
 * The workspaces in this directory only list packages, so nothing imports their links.
 * @param {Locked} wanted
 * @returns {boolean}
 */
function isList({ link = false, resolved = "" }) {
  return link && resolved.startsWith("src/tools/install/");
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

/** @returns {"glibc" | "musl" | undefined} the C library that a binary for Linux must be built for. Alpine has musl. */
function findLibc() {
  if (process.platform !== "linux") return undefined;
  // The report would otherwise look up a host name for every open socket.
  process.report.excludeNetwork = true;
  const { header } = /** @type {{ header: { glibcVersionRuntime?: string } }} */ (process.report.getReport());
  return header.glibcVersionRuntime === undefined ? "musl" : "glibc";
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
