// The source of the application that the book's project runs. No grade reads it, so it is not among the stages' files.
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import type { FileTexts } from "@workbook/labs";

/** By their paths in a learner's repository. `root` is the top of the package. */
export function readApplication(root: string): FileTexts {
  const directory = join(root, "labs/project/app");
  const names = readdirSync(directory).toSorted();
  return Object.fromEntries(names.map((name) => [`app/${name}`, readFileSync(join(directory, name), "utf8")]));
}
