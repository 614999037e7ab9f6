import { expect, test } from "vitest";
import { describeSpan } from "./replaced-history.tsx";

test.each([
  [45_020, ["45.0 s"]],
  [50_000, ["45.0 s", "50.0 s"]],
])("a history from 45 s to %i ms is named by %j", (to, times) => {
  expect(describeSpan({ from: 45_000, to }).sentence.match(/\d+\.\d\ss/g)).toEqual(times);
});
