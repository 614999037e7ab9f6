import { expect, test } from "vitest";
import { rowsOf } from "./chart.ts";

const NO_EVENTS = { states: [], flux: [], differences: [], writes: [], overwritten: [], fluxRuns: [] };

test.each([
  ["A B C", "blue violet blue"],
  ["A B C A", "blue violet pink blue"],
])("the values %s are %s", (values, paints) => {
  const periods = values.split(" ").map((value, from) => ({ value, from, to: from + 1 }));
  const delayed = periods.map(({ value, from, to }) => ({ value, from: from + 0.5, to: to + 0.5 }));
  const { git } = rowsOf({ ...NO_EVENTS, git: periods, cluster: delayed }, "image");
  expect(git.bars?.map(({ paint }) => paint).join(" ")).toBe(paints);
});
