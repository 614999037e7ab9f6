import { expect, test } from "vitest";
import type { ListedLevel } from "../../../../runtime/protocol/card.ts";
import { findOnward } from "./onward.ts";

function levelsOf(ids: string): readonly ListedLevel[] {
  return ids.split("").map((id) => ({ id, version: 1, title: id, isFinale: ids.endsWith(id) }));
}

const level = { series: "any", number: 1, levels: levelsOf("abc") };

test.for([
  ["a", "", "b", false],
  ["a", "b", "c", false],
  ["a", "abc", "b", false],
  ["b", "c", "a", false],
  ["b", "ac", undefined, true],
  ["c", "", "a", true],
  ["c", "a", "b", true],
  ["c", "ab", undefined, true],
] as const)("a win of %s after %j leads to %s", ([won, solved, id, ends]) => {
  const hasSolved = (other: string): boolean => solved.includes(other);
  const { next, isEnding } = findOnward(level, { won, isReplay: hasSolved(won), hasSolved });
  expect([next?.id, isEnding]).toEqual([id, ends]);
});
