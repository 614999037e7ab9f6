// Locks that the operating system releases when their process ends, however it ends. A process id in a file cannot do
// that, because another process may get the id. Node.js reaches the system's file locks only through SQLite, for which
// an empty file is a database.
import { lstatSync } from "node:fs";

const SQLITE_BUSY = 5;

/** Creates the file if necessary. Returns the function that unlocks it, or undefined if another holder has it. */
export function tryLock(file: string): (() => void) | undefined {
  return openWith(file, { readOnly: false }, "PRAGMA journal_mode = OFF; BEGIN EXCLUSIVE");
}

/** The file may come with a learner's work, so only an empty one is opened. */
export function isLocked(file: string): boolean {
  const entry = lstatSync(file, { throwIfNoEntry: false });
  if (entry?.isFile() !== true || entry.size > 0) return false;
  const close = openWith(file, { readOnly: true }, "PRAGMA schema_version");
  close?.();
  return close === undefined;
}

/** On a file system without locks, every attempt succeeds. */
function openWith(file: string, options: { readonly readOnly: boolean }, statement: string): (() => void) | undefined {
  // Most commands never need it.
  const { DatabaseSync } = process.getBuiltinModule("node:sqlite");
  const database = new DatabaseSync(file, { ...options, open: false });
  const close = (): void => database[Symbol.dispose]();
  try {
    database.open();
    database.exec(statement);
  } catch (error) {
    close();
    if ((error as { readonly errcode?: number }).errcode === SQLITE_BUSY) return undefined;
  }
  return close;
}
