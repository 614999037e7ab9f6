import { mkdtempSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { isRecorded, readJsonLines, writeJsonLines } from "./recorded-file.ts";

test("a plain recording is read, a new one replaces it in compressed form, and a damaged one is named", () => {
  const directory = mkdtempSync(join(tmpdir(), "recording-"));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const path = join(directory, "watch.jsonl");
  expect(isRecorded(path)).toBe(false);
  writeFileSync(path, '{"t":1}\n');
  expect([isRecorded(path), readJsonLines(path)]).toEqual([true, [{ t: 1 }]]);
  writeJsonLines(path, [{ t: 2 }, { t: 3 }]);
  expect(readdirSync(directory)).toEqual(["watch.jsonl.gz"]);
  expect([isRecorded(path), readJsonLines(path)]).toEqual([true, [{ t: 2 }, { t: 3 }]]);
  writeFileSync(`${path}.gz`, "damaged");
  expect(() => readJsonLines(path)).toThrow("watch.jsonl.gz: ");
});
