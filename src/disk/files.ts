// Writes files whole or not at all. It imports no packages, because the installation uses it.
import { randomUUID } from "node:crypto";
import {
  accessSync,
  chmodSync,
  chownSync,
  constants,
  existsSync,
  lstatSync,
  mkdirSync,
  readFileSync,
  readlinkSync,
  realpathSync,
  renameSync,
  rmSync,
  type Stats,
  statSync,
  truncateSync,
  writeFileSync,
} from "node:fs";
import { dirname, join, resolve } from "node:path";

const RENAME_ATTEMPTS = 40;
const RENAME_PAUSE_MILLIS = 50;

/**
 * Renames a file or a directory. On Windows, a virus scanner or an indexer can hold either name for a moment, so it
 * tries again for two seconds.
 */
export function renamePath(source: string, target: string): void {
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

export interface WriteOptions {
  /** The mode of a file that is new or empty. */
  readonly mode?: number;
  readonly append?: boolean;
}

/** The beginning of the name of a file that is still being written. Only a killed process leaves one behind. */
export const DRAFT_PREFIX = ".workbook-draft-";

/**
 * Writes a file whole or not at all, and creates the directories above it. A file is replaced in one step, because another
 * process may be reading it, and keeps its mode, its owner and the symbolic links to it. A pipe or a device is only written to.
 */
export function writeAtomically(
  path: string,
  content: string | Uint8Array,
  { mode, append = false }: WriteOptions = {},
): void {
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

/** The file that a symbolic link leads to, whether or not it exists. A loop of links must have been refused before. */
function followLinks(path: string): string {
  if (isDescriptor(path) || lstatSync(path, { throwIfNoEntry: false })?.isSymbolicLink() !== true) return path;
  return followLinks(resolve(realpathSync(dirname(path)), readlinkSync(path)));
}

/** Whether the path names a file that the shell has opened for this process, as `3>>log` does. */
export function isDescriptor(path: string): boolean {
  return /^\/(?:dev|proc\/\w+)\/fd\/\d+$/.test(path);
}

function renameDraft(
  file: string,
  content: string | Uint8Array,
  { mode, old }: { readonly mode: number | undefined; readonly old?: Stats },
): void {
  const draft = join(dirname(file), DRAFT_PREFIX + randomUUID());
  try {
    // Without the flush, a power failure could lose both the old content and the new.
    writeFileSync(draft, content, { mode, flag: "wx", flush: old !== undefined });
    if (old !== undefined && mode !== undefined) chmodSync(draft, mode);
    if (old !== undefined && process.getuid?.() === 0) chownSync(draft, old.uid, old.gid);
    renamePath(draft, file);
  } finally {
    rmSync(draft, { force: true });
  }
}

function overwriteInPlace(file: string, content: string | Uint8Array): void {
  const before = readFileSync(file);
  try {
    writeFileSync(file, content);
  } catch (error) {
    writeFileSync(file, before);
    throw error;
  }
}

function appendWhole(file: string, content: string | Uint8Array, old: Stats | undefined): void {
  try {
    writeFileSync(file, content, { flag: "a" });
  } catch (error) {
    if (old === undefined) rmSync(file, { force: true });
    else truncateSync(file, old.size);
    throw error;
  }
}

/** Whether an error says that a place is read-only, which a cache can accept. */
export function isUnwritable(error: unknown): boolean {
  return ["EACCES", "EPERM", "EROFS"].includes(codeOf(error));
}

function codeOf(error: unknown): string {
  return error instanceof Error && "code" in error ? String(error.code) : "";
}
