import { parseCidr } from "@workbook/engine";
import { expect, test } from "vitest";
import { placeRanges } from "./plan.ts";

const OFFICE = { name: "office", text: "10.0.0.0/16" };

test.each([
  ["10.1.0.0/16", "10.0.0.0/8", "10.0.0.0/14", undefined],
  ["10.0.4.7/24", "10.0.0.0/8", "10.0.0.0/14", "office"],
  ["10.64.0.0/12", "10.0.0.0/8", "10.0.0.0/9", undefined],
  ["10.0.0.0/7", undefined, "0.0.0.0/0", "office"],
  ["8.8.8.8/32", undefined, "0.0.0.0/0", undefined],
])("%s lies in %s, on a ruler of %s, and overlaps %s", (text, name, shown, clash) => {
  const block = placeRanges(["10.0.0.0/8"], [{ name: "pods", text }, OFFICE]).at(-1)!;
  expect([block.name, block.shown, block.ranges[0]!.clash]).toEqual([name, parseCidr(shown), clash]);
});

test.each(["", "10.1.", "10.1.0.0/", "10.1.0.0/33"])("%j is not drawn yet", (text) => {
  expect(placeRanges(["10.0.0.0/8"], [{ name: "pods", text }]).flatMap(({ ranges }) => ranges)).toEqual([]);
});
