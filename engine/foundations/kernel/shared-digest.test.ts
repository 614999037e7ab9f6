import * as fc from "fast-check";
import { expect, test } from "vitest";
import { sharedDigestOf } from "./shared-digest.ts";
import { fromEntries } from "./sorted-map.ts";

const trees = fc.array(fc.tuple(fc.integer({ min: 0, max: 30 }), fc.jsonValue()), { maxLength: 30 });

test("a copy has the digest of its original, however much the original shares", async () => {
  await fc.assert(
    fc.property(fc.jsonValue(), (value) => {
      const sharing = { one: value, other: [value, { again: value }] };
      expect(sharedDigestOf(structuredClone(sharing))).toBe(sharedDigestOf(sharing));
      expect(sharedDigestOf(JSON.parse(JSON.stringify(sharing)))).toBe(sharedDigestOf(sharing));
    }),
  );
});

test("a sorted map has the digest of its entries, whatever its shape", async () => {
  await fc.assert(
    fc.property(trees, (entries) => {
      const last = [...new Map(entries)];
      expect(sharedDigestOf(fromEntries(last.toReversed()))).toBe(sharedDigestOf(fromEntries(entries)));
    }),
  );
});

test.each<readonly [string, unknown, unknown]>([
  ["another value", { a: 1 }, { a: 2 }],
  ["another key", { a: 1 }, { b: 1 }],
  ["values that changed places", { a: 1, b: 2 }, { a: 2, b: 1 }],
  ["items that changed places", [1, 2], [2, 1]],
  ["one item more", [1], [1, 1]],
  ["a number that became a text", [1], ["1"]],
  ["a list that became a record", ["x"], { 0: "x" }],
  ["an empty list that became a record", [], {}],
  ["a part that moved to its neighbour", [[1, 2], [3]], [[1], [2, 3]]],
  [
    "entries of a map that changed values",
    fromEntries([
      ["a", 1],
      ["b", 2],
    ]),
    fromEntries([
      ["a", 2],
      ["b", 1],
    ]),
  ],
  ["a line of a trace", { line: 1, before: { line: 2, before: null } }, { line: 2, before: { line: 1, before: null } }],
])("it tells %s", (_, one, other) => {
  expect(sharedDigestOf(one)).not.toBe(sharedDigestOf(other));
});
