import { spawnSync } from "node:child_process";
import { join } from "node:path";
import { labs } from "@workbook/labs";
import { expect, test } from "vitest";
import { extremeAnswers } from "./extreme-answers.ts";

const SEED = 1;

/** The process also holds the sources of the engine and the drawings. */
const HEAP_MIB_MAX = 512;

test("extreme numbers and ranges get a verdict and a drawing in the levels about addresses", () => {
  const levels = labs.filter(({ id, level }) => level !== undefined && id.startsWith("ip-classes/"));
  const program = join(import.meta.dirname, "try-extremes.ts");
  const args = [`--max-old-space-size=${HEAP_MIB_MAX}`, program, String(SEED), ...levels.map(({ id }) => id)];
  const { status, stdout, stderr } = spawnSync(process.execPath, args, { encoding: "utf8" });
  const lines = stdout.trimEnd().split("\n");
  expect(lines.filter((line) => !/→ [\d.]+\/\d+ in [\d.]+ s$/.test(line))).toEqual([]);
  expect(status, stderr).toBe(0);
  expect(lines).toHaveLength(levels.flatMap((lab) => extremeAnswers(lab, SEED)).length);
});
