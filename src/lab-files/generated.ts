// Reads the data from which incidents and exam tasks are generated.
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import type { DataDirectory, DataFiles } from "@workbook/labs";

export const DATA_DIRECTORIES: readonly DataDirectory[] = ["incidents", "exams"];

export function pathOfData(directory: DataDirectory): string {
  return join(import.meta.dirname, "../../labs/kinds", directory);
}

const cache = new Map<DataDirectory, DataFiles>();

/** A `DataSource`. */
export function dataFiles(directory: DataDirectory): DataFiles {
  const files = cache.get(directory) ?? { directory, texts: textsIn(pathOfData(directory)) };
  cache.set(directory, files);
  return files;
}

export function textsIn(path: string): DataFiles["texts"] {
  const names = existsSync(path) ? readdirSync(path, { recursive: true, encoding: "utf8" }) : [];
  const files = names
    .map((name) => name.replaceAll("\\", "/"))
    .filter((name) => /(?:^|\/)\w[^/]*\.(?:yaml|md)$/.test(name));
  return Object.fromEntries(files.toSorted().map((name) => [name, readFileSync(join(path, name), "utf8")]));
}
