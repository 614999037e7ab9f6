import * as fc from "fast-check";
import { expect, test } from "vitest";
import { forEachDifference } from "./difference.ts";
import { fromEntries, get, keys, remove, set, type SortedMap } from "./sorted-map.ts";

type Numbers = SortedMap<number, number>;
type Difference = readonly [key: number, before: number | undefined, after: number | undefined];

const edits = fc.array(fc.tuple(fc.boolean(), fc.integer({ min: 0, max: 300 }), fc.integer({ min: 0, max: 2 })), {
  maxLength: 200,
});

function edited(map: Numbers, list: readonly (readonly [boolean, number, number])[]): Numbers {
  return list.reduce(
    (next: Numbers, [isRemoval, key, value]) => (isRemoval ? remove(next, key) : set(next, key, value)),
    map,
  );
}

function differences(before: Numbers, after: Numbers): readonly Difference[] {
  const found: Difference[] = [];
  forEachDifference(before, after, (...difference) => found.push(difference));
  return found;
}

function differencesKeyByKey(before: Numbers, after: Numbers): readonly Difference[] {
  return [...new Set([...keys(before), ...keys(after)])]
    .toSorted((one, other) => one - other)
    .map((key) => [key, get(before, key), get(after, key)] as const)
    .filter(([, old, next]) => old !== next);
}

test("it finds what differs between two versions of a map, and nothing else", async () => {
  await fc.assert(
    fc.property(edits, edits, edits, (common, ones, others) => {
      const map = edited(null, common);
      const one = edited(map, ones);
      const other = edited(map, others);
      expect(differences(one, other)).toEqual(differencesKeyByKey(one, other));
    }),
  );
});

test("what two large maps share is not read", () => {
  const map: Numbers = fromEntries(Array.from({ length: 10_000 }, (_, key) => [key, key] as const));
  let reads = 0;
  const watched = new Proxy(map as object, { get: (node, name) => ((reads += 1), Reflect.get(node, name) as unknown) });
  expect(differences(watched as Numbers, set(map, 5000, 0))).toEqual([[5000, 5000, 0]]);
  expect(reads).toBeLessThan(20);
});
