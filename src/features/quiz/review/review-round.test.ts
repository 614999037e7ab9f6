import { expect, test } from "vitest";
import { type Candidate, chooseRound } from "./review-round.ts";

test("mistakes come first, and then recall before recognition", () => {
  const round = chooseRound([
    { id: "choice", kind: "single", last: "right" },
    { id: "typed", kind: "command", last: "right" },
    { id: "new", kind: "single", last: undefined },
    { id: "missed", kind: "fix", last: "wrong" },
    { id: "missed choice", kind: "single", last: "wrong" },
  ]);
  expect(round).toEqual(["missed", "missed choice", "new", "typed", "choice"]);
});

test.each([
  ["single", 12],
  ["command", 6],
  ["interview", 10],
] as const)("five minutes of %s questions are %i", (kind, count) => {
  const due = Array.from({ length: 40 }, (_, index): Candidate => ({ id: String(index), kind, last: "right" }));
  expect(chooseRound(due)).toHaveLength(count);
});
