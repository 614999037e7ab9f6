import { expect, test } from "vitest";
import { formatQuantity, levelsFor, ticksBetween } from "./scales.ts";

test.each([
  [[0.012, 0.3], "ratio", ["0%", "10%", "20%", "30%"]],
  [[76 * 1024 * 1024], "bytes", ["0 MiB", "20 MiB", "40 MiB", "60 MiB", "80 MiB"]],
  [[0.048], "seconds", ["0 ms", "20 ms", "40 ms", "60 ms"]],
  [[1, 2], "count", ["0", "1", "2"]],
  [[-3, 9], "count", ["-5", "0", "5", "10"]],
  [[0], "perSecond", ["0/s", "1/s"]],
] as const)("the axis for %j in %s", (values, unit, labels) => {
  const levels = levelsFor(values, unit);
  expect(levels.map((level) => formatQuantity(level, unit, levels.at(-1)))).toEqual(labels);
});

test("times are marked at round minutes", () => {
  expect(ticksBetween(100_000, 1_000_000)).toEqual([300_000, 600_000, 900_000]);
});
