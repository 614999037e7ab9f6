import { expect, test } from "vitest";
import type { ListedLevel } from "../../../runtime/protocol/card.ts";
import { findOnward, withoutNextProblem } from "./onward.ts";

function levelsOf(ids: string): readonly ListedLevel[] {
  return ids.split("").map((id) => ({ id, version: 1, title: id, isFinale: ids.endsWith(id) }));
}

const otherSeries = ["mn", "xy"].map((ids) => ({ chapter: { path: ids, title: ids }, levels: levelsOf(ids) }));
const level = { series: "any", number: 1, levels: levelsOf("abc"), otherSeries };

test.for([
  ["a", "", "b", false],
  ["a", "b", "c", false],
  ["a", "abc", "b", false],
  ["b", "c", "a", false],
  ["b", "ac", "m", true],
  ["c", "m", "n", true],
  ["c", "abmn", "x", true],
  ["c", "amnxy", "b", true],
  ["c", "abmnxy", undefined, true],
] as const)("a win of %s after %j leads to %s", ([won, solved, id, ends]) => {
  const hasSolved = (other: string): boolean => solved.includes(other);
  const { next, isEnding } = findOnward(level, { won, isReplay: hasSolved(won), hasSolved });
  expect([next?.id, isEnding]).toEqual([id, ends]);
});

test.for(["It took 1.5 s.", "It took 1.5 s. One job is left."])("an ending poses no problem: %s", (learned) => {
  expect(withoutNextProblem(learned)).toBe("It took 1.5 s.");
});
