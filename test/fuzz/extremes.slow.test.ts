import { spawnSync } from "node:child_process";
import { join } from "node:path";
import { labs } from "@workbook/labs";
import { expect, test } from "vitest";
import { listCoreLabs } from "../labs/core-labs.ts";
import { extremeAnswers } from "./extreme-answers.ts";

const SEED = 1;

/** The process also holds the sources of the engine and the drawings. */
const HEAP_MIB_MAX = 512;

const tried = new Set([...labs.filter(({ level }) => level !== undefined), ...listCoreLabs()]);

test.each([...Map.groupBy(tried, ({ id }) => id.split("/")[0])])(
  "extreme numbers and ranges get a verdict and a drawing in the levels and core labs of %s",
  (_, own) => {
    const program = join(import.meta.dirname, "try-extremes.ts");
    const args = [`--max-old-space-size=${HEAP_MIB_MAX}`, program, String(SEED), ...own.map(({ id }) => id)];
    const { status, stdout, stderr } = spawnSync(process.execPath, args, { encoding: "utf8", timeout: 20 * 60_000 });
    const lines = stdout.trimEnd().split("\n");
    expect(lines.filter((line) => !/→ [\d.]+\/\d+ in [\d.]+ s$/.test(line))).toEqual([]);
    expect(status, stderr).toBe(0);
    expect(lines).toHaveLength(own.flatMap((lab) => extremeAnswers(lab, SEED)).length);
  },
);
