// The hidden directory at the root of a course, in which the command keeps cached verdicts and copies of the files that
// it has replaced. A grade skips hidden directories, and a `.gitignore` keeps this one out of Git.
import { join } from "node:path";
import { writeWhole } from "../output/write-whole.ts";
import type { Course } from "./course.ts";

export const HIDDEN_DIRECTORY = ".workbook";

/** `name` is a path inside that directory. */
export function writeHiddenFile({ root }: Course, name: string, content: string | Uint8Array): void {
  writeWhole(join(root, HIDDEN_DIRECTORY, ".gitignore"), "*\n");
  writeWhole(join(root, HIDDEN_DIRECTORY, name), content);
}
