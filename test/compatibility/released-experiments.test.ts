import { readFileSync } from "node:fs";
import { experiments } from "@workbook/labs";
import { expect, test } from "vitest";

test("the export `experiments` has every key of every release", () => {
  const released = readFileSync(new URL("../released/experiments.txt", import.meta.url), "utf8");
  expect(released.split("\n").filter((name) => name !== "" && !(name in experiments))).toEqual([]);
});

test.each([
  ["dns-headless", {}, "pods"],
  ["tour-claims-after-deletion", {}, "stays"],
  ["pods-scaled", { replicas: 2 }, 2],
])("%s gives its released result", (name, facts, result) => {
  expect(experiments[name]?.(facts)).toEqual(result);
});
