import { existsSync } from "node:fs";
import { resolve } from "node:path";
import { LOCK } from "./lock-file.ts";

/** An assignment keeps each lab in `CHAPTER/LAB`. */
const LOCK_DIRECTORIES = [".", "..", "../.."];

/** The lock file of the assignment that this directory is, or is in. */
export function lockNear(path: string): string | undefined {
  return LOCK_DIRECTORIES.map((directory) => resolve(path, directory, LOCK)).find((file) => existsSync(file));
}
