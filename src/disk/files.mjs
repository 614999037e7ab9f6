// Writes, copies, moves and removes files and directories. Plain JavaScript, because the installation uses it.
// On Windows, `cpSync` and `rmSync` of several releases of Node.js crash, or silently do nothing, if a path is not ASCII.
// The functions used here are not affected. Sources: https://github.com/nodejs/node/issues/61067 and /65578.
import { randomUUID } from "node:crypto";
import {
  accessSync,
  chmodSync,
  chownSync,
  constants,
  copyFileSync,
  existsSync,
  lstatSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  readlinkSync,
  realpathSync,
  renameSync,
  rmdirSync,
  statSync,
  symlinkSync,
  truncateSync,
  unlinkSync,
  writeFileSync,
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

const RENAME_ATTEMPTS = 40;
const RENAME_PAUSE_MILLIS = 50;

/**
 * Renames a file or a directory. On Windows, a virus scanner or an indexer can hold either name for a moment, so it
 * tries again for two seconds.
 * @param {string} source
 * @param {string} target
 * @returns {void}
 */
export function renamePath(source, target) {
  for (let attempt = 1; ; attempt++) {
    try {
      return renameSync(source, target);
    } catch (error) {
      const isHeld = process.platform === "win32" && ["EACCES", "EBUSY", "EPERM"].includes(codeOf(error));
      if (!isHeld || attempt === RENAME_ATTEMPTS) throw error;
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, RENAME_PAUSE_MILLIS);
    }
  }
}

/** @typedef {{ mode?: number, append?: boolean }} WriteOptions `mode` is that of a file that is new or empty. */

/** The beginning of the name of a file that is still being written. Only a killed process leaves one behind. */
export const DRAFT_PREFIX = ".workbook-draft-";

/**
 * Writes a file whole or not at all, and creates the directories above it. A file is replaced in one step, because another
 * process may be reading it, and keeps its mode, its owner and the symbolic links to it. A pipe or a device is only written to.
 * @param {string} path
 * @param {string | Uint8Array} content
 * @param {WriteOptions} [options]
 * @returns {void}
 */
export function writeAtomically(path, content, { mode, append = false } = {}) {
  if (!existsSync(dirname(path))) mkdirSync(dirname(path), { recursive: true });
  const old = statSync(path, { throwIfNoEntry: false });
  if (old !== undefined && !old.isFile()) return writeFileSync(path, content);
  const file = followLinks(path);
  if (append || isDescriptor(file)) return appendWhole(file, content, old);
  if (old === undefined) return renameDraft(file, content, { mode });
  // A rename would replace even a read-only file.
  accessSync(file, constants.W_OK);
  try {
    renameDraft(file, content, { mode: (old.size === 0 ? mode : undefined) ?? old.mode, old });
  } catch (error) {
    // The file is in a read-only directory, or is mounted into a container on its own.
    const isPinned = process.platform !== "win32" && (isUnwritable(error) || codeOf(error) === "EBUSY");
    if (!isPinned) throw error;
    overwriteInPlace(file, content);
  }
}

/**
 * The file that a symbolic link leads to, whether or not it exists. A loop of links must have been refused before.
 * @param {string} path
 * @returns {string}
 */
function followLinks(path) {
  if (isDescriptor(path) || lstatSync(path, { throwIfNoEntry: false })?.isSymbolicLink() !== true) return path;
  return followLinks(resolve(realpathSync(dirname(path)), readlinkSync(path)));
}

/**
 * Whether the path names a file that the shell has opened for this process, as `3>>log` does.
 * @param {string} path
 * @returns {boolean}
 */
export function isDescriptor(path) {
  return /^\/(?:dev|proc\/\w+)\/fd\/\d+$/.test(path);
}

/**
 * @param {string} file
 * @param {string | Uint8Array} content
 * @param {{ mode: number | undefined, old?: import("node:fs").Stats }} options
 */
function renameDraft(file, content, { mode, old }) {
  const draft = join(dirname(file), DRAFT_PREFIX + randomUUID());
  try {
    // Without the flush, a power failure could lose both the old content and the new.
    writeFileSync(draft, content, { mode, flag: "wx", flush: old !== undefined });
    if (old !== undefined && mode !== undefined) chmodSync(draft, mode);
    if (old !== undefined && process.getuid?.() === 0) chownSync(draft, old.uid, old.gid);
    renamePath(draft, file);
  } finally {
    if (existsSync(draft)) unlinkSync(draft);
  }
}

/**
 * @param {string} file
 * @param {string | Uint8Array} content
 */
function overwriteInPlace(file, content) {
  const before = readFileSync(file);
  try {
    writeFileSync(file, content);
  } catch (error) {
    writeFileSync(file, before);
    throw error;
  }
}

/**
 * @param {string} file
 * @param {string | Uint8Array} content
 * @param {import("node:fs").Stats | undefined} old
 */
function appendWhole(file, content, old) {
  try {
    writeFileSync(file, content, { flag: "a" });
  } catch (error) {
    if (old === undefined) removeFile(file);
    else truncateSync(file, old.size);
    throw error;
  }
}

/**
 * Whether an error says that a place is read-only, which a cache can accept.
 * @param {unknown} error
 * @returns {boolean}
 */
export function isUnwritable(error) {
  return ["EACCES", "EPERM", "EROFS"].includes(codeOf(error));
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
    if (codeOf(error) !== "ENOENT") throw error;
  }
}

/** @param {unknown} error */
function codeOf(error) {
  return error instanceof Error && "code" in error ? String(error.code) : "";
}
