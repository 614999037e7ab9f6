import { expect, test } from "vitest";
import type { AlertPicture } from "../../src/pictures/drawings/monitoring/alert/reader.ts";
import { play, run, specs } from "./play.ts";

const MINUTE = 60_000;

test("a window stretches a spike beyond the pending time, and the alert follows the drawn ratio", () => {
  const { pictures, values } = run("false-or-late");
  const { failures, measured, alerts, threshold } = pictures[0] as AlertPicture;
  expect(failures.map(({ from, to }) => [from / MINUTE, to / MINUTE].map(Math.round))).toEqual([
    [1, 3],
    [10, 21],
  ]);
  for (const { at, value } of measured.slice(0, -1))
    expect(alerts.some(({ from, to }) => from <= at && at < to)).toBe(value > threshold);
  expect(alerts.map(({ from, firedAt = 0 }) => firedAt - from)).toEqual([3 * MINUTE, 3 * MINUTE]);
  expect(values["falsePages"]).toBe(1);
});

test.each([
  [1, 3, "One page"],
  [1, 2, "The spike wakes you"],
  [5, 8, "The page is late"],
])("a window of %i and a pending time of %i minutes: %s", (window, wait, text) => {
  expect(run("false-or-late", { window, wait }).text).toContain(text);
});

test("the drawing says which rule it needs", () => {
  const spec = specs.get("false-or-late")!;
  expect(() => play({ ...spec, setup: [], run: ["sleep 1"] })).toThrow("needs a loaded rule");
});
