import { expect, test } from "vitest";
import { wrap } from "./fit.ts";

test.each([
  ["POSTGRES_PASSWORD", 2, ["POSTGRES_", "PASSWORD"]],
  ["CrashLoopBackOff", 2, ["CrashLoopBack", "Off"]],
  ["the Pod worker-1", 2, ["the Pod", "worker-1"]],
  ["POSTGRES_PASSWORD", 1, ["POSTGRES_P…"]],
])("%s on %i lines of 100 px", (text, linesMax, lines) => {
  expect(wrap(text, 100, linesMax)).toEqual(lines);
});
