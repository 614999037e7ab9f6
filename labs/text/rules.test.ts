import { expect, test } from "vitest";
import { labOf, requirementsOf, words } from "../index.ts";

test.each([
  ["probes/slow-starter", /image/],
  ["capstone/harden-it", /image/],
  ["access/harden-a-pod", /command/],
])("%s states its kept field once", (id, field) => {
  expect(requirementsOf(labOf(id)!, words.labs[id]).filter((rule) => field.test(rule))).toHaveLength(1);
});
