// Copies and removes files and directories. Plain JavaScript, because the installation uses it.
// On Windows, `cpSync` and `rmSync` of several releases of Node.js crash, or silently do nothing, if a path is not ASCII.
// The functions used here are not affected. Sources: https://github.com/nodejs/node/issues/61067 and /65578.
import {
  copyFileSync,
  lstatSync,
  mkdirSync,
  readdirSync,
  readlinkSync,
  rmdirSync,
  symlinkSync,
  unlinkSync,
} from "node:fs";
import { dirname, join, resolve } from "node:path";

/**
 * Copies a file or a whole directory, and creates the directories above it. A copied link keeps its destination.
 * @param {string} source
 * @param {string} target
 * @param {{ existing: "replace" | "keep" }} [options] what happens to a file that the target already has
 * @returns {void}
 */
export function copyPath(source, target, options = { existing: "replace" }) {
  const stats = lstatSync(source);
  if (stats.isDirectory()) {
    mkdirSync(target, { recursive: true });
    for (const name of readdirSync(source)) copyPath(join(source, name), join(target, name), options);
    return;
  }
  if (lstatSync(target, { throwIfNoEntry: false }) !== undefined) {
    if (options.existing === "keep") return;
    unlinkSync(target);
  }
  mkdirSync(dirname(target), { recursive: true });
  if (stats.isSymbolicLink()) symlinkSync(resolve(dirname(source), readlinkSync(source)), target);
  // Reading a named pipe would wait forever.
  else if (stats.isFile()) copyFileSync(source, target);
}

/**
 * Removes a file or a whole directory, if it exists. It follows no link.
 * @param {string} path
 * @returns {void}
 */
export function removePath(path) {
  unlessMissing(() => {
    if (!lstatSync(path).isDirectory()) return unlinkSync(path);
    for (const name of readdirSync(path)) removePath(join(path, name));
    rmdirSync(path);
  });
}

/**
 * Removes a file, if it exists. It throws for a directory.
 * @param {string} path
 * @returns {void}
 */
export function removeFile(path) {
  unlessMissing(() => unlinkSync(path));
}

/** @param {() => void} remove */
function unlessMissing(remove) {
  try {
    remove();
  } catch (error) {
    if (/** @type {NodeJS.ErrnoException} */ (error).code !== "ENOENT") throw error;
  }
}
