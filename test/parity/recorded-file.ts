// A large recording is stored as NAME.gz, which `gzip -dc` prints. Code and evidence name it without that suffix.
import { existsSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { gunzipSync, gzipSync } from "node:zlib";

export function isRecorded(path: string): boolean {
  return existsSync(path) || existsSync(`${path}.gz`);
}

/** A plain file takes precedence over a compressed one. */
export function readRecorded(path: string): string {
  if (existsSync(path) || !existsSync(`${path}.gz`)) return readFileSync(path, "utf8");
  try {
    return gunzipSync(readFileSync(`${path}.gz`)).toString();
  } catch (error) {
    throw new Error(`${path}.gz: ${(error as Error).message}`, { cause: error });
  }
}

export function readJsonLines(path: string): readonly unknown[] {
  return readRecorded(path)
    .split("\n")
    .filter((line) => line !== "")
    .map((line): unknown => JSON.parse(line));
}

/** Writes the compressed form, and removes a plain one, which would hide it. */
export function writeJsonLines(path: string, values: readonly unknown[]): void {
  writeFileSync(`${path}.gz`, gzipSync(values.map((value) => `${JSON.stringify(value)}\n`).join(""), { level: 9 }));
  rmSync(path, { force: true });
}
