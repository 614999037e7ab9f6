import { expect, test } from "vitest";
import type { Outcome, RoundState } from "../../../runtime/storage/work/review-rounds.ts";
import { isOver, marksOf, resumed, turnsOf } from "./round-state.ts";

const after = (...outcomes: readonly Outcome[]): RoundState => ({ ids: ["a", "b", "c"], outcomes, earlier: [] });

test("a missed question returns once, and a skipped one does not", () => {
  const round = after("wrong", "skipped", "wrong", "wrong", "right");
  expect(turnsOf(round)).toEqual(["a", "b", "c", "a", "c"]);
  expect(marksOf(round)).toEqual(["wrong", undefined, "corrected"]);
  expect([isOver(round), isOver(after("right", "right", "wrong"))]).toEqual([true, false]);
});

test.each([
  ["nothing has changed", "bc", "abc", "abc"],
  ["another tab has answered a coming question", "c", "abc", "ac"],
  ["more questions are due", "bcd", "abcd", "abc"],
  ["the book has lost a past question", "bc", "bc", undefined],
  ["the progress was deleted", "", "", undefined],
])("resuming a round after %s", (_, inDeck, answered, ids) => {
  const today = { inDeck: inDeck.split(""), answered: answered.split("") };
  expect(resumed(after("right"), today)?.ids.join("")).toBe(ids);
});
