import { expect, test } from "vitest";
import { chooseNextLines } from "./next-lines.ts";

const level = { starter: "a: 0\nb: 0\nc: 0\n", reference: "a: 1\nb: 0\nc: 1\n", firstLine: 3, goalsMet: 1 };

test.each([
  ["moves to the other place, also upward", { present: "a: 0\nb: 0\nc: 1\n" }, [1]],
  ["moves on from another right value", { present: "a: 0\nb: 0\nc: 2\n" }, [1]],
  ["stays on a wrong value", { present: "a: 5\nb: 0\nc: 2\n" }, [1]],
  ["returns to a place that a later goal needs", { present: "a: 1\nb: 0\nc: 2\n", goalsMet: 2 }, [3]],
  [
    "leaves when only new lines are missing",
    { reference: "a: 0\nb: 0\nc: 1\nd: 1\n", present: "a: 0\nb: 0\nc: 1\n" },
    [],
  ],
  ["does not guess once lines have moved", { present: "# note\na: 0\nb: 0\nc: 1\n" }, undefined],
])("the mark %s", (_, work, lines) => {
  expect(chooseNextLines({ ...level, ...work })).toEqual(lines);
});
