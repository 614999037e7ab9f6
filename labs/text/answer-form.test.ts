import { describe, expect, test } from "vitest";
import { complaintAbout } from "./answer-form.ts";
import type { Prediction } from "../model/prediction.ts";

const seconds: Prediction = { id: "it", kind: "number", unit: "s" };
const choice: Prediction = { id: "it", kind: "choice", options: ["yes", "no", "later"] };
const many: Prediction = { id: "it", kind: "many", options: ["a", "b", "c"] };
const order: Prediction = { id: "it", kind: "order", steps: ["a", "b", "c"] };
const classes: Prediction = { id: "it", kind: "classes", items: ["a", "b"], classes: ["x", "y"] };
const table: Prediction = {
  id: "it",
  kind: "table",
  rows: ["1", "2"],
  columns: [
    { id: "n", kind: "number", unit: "count" },
    { id: "ok", kind: "mark" },
  ],
  given: { "1": { ok: "yes" } },
};
const matrix: Prediction = {
  id: "it",
  kind: "table",
  rows: ["r"],
  columns: [
    { id: "a", kind: "mark" },
    { id: "b", kind: "mark" },
  ],
};

describe("an answer that can be read", () => {
  const cases: readonly (readonly [says: string, prediction: Prediction, answer: unknown])[] = [
    ["nothing is read as nothing", order, undefined],
    ["not sure", table, "not-sure"],
    ["a time", seconds, "1m30s"],
    ["YAML's yes", choice, true],
    ["an empty list of marks", matrix, { r: [] }],
    ["several", many, ["c", "a"]],
    ["an order", order, ["c", "a", "b"]],
    ["some of the classes", classes, { a: "x", b: null }],
    ["a table with open cells", table, { "1": { n: 3 }, "2": { n: "not-sure", ok: true } }],
  ];
  test.each(cases)("%s", (_, prediction, answer) => {
    expect(complaintAbout(prediction, answer)).toBeUndefined();
  });
});

describe("an answer that cannot be read says where and what was expected", () => {
  const cases: readonly (readonly [prediction: Prediction, answer: unknown, path: readonly unknown[], says: string])[] =
    [
      [seconds, "soon", [], 'expected a time such as 31 or 31 s, found "soon"'],
      [choice, "maybe", [], 'expected one of yes, no, later, found "maybe"'],
      [many, "a", [], 'expected a list such as [a, b], found "a"'],
      [many, ["a", "z"], [1], 'expected one of a, b, c, found "z"'],
      [many, ["a", "b", "a"], [2], 'expected each id once, found "a"'],
      [order, ["a", "b"], [], 'expected all of a, b, c, found ["a","b"]'],
      [classes, ["x"], [], 'expected a mapping such as `a: …`, found ["x"]'],
      [classes, { z: "x" }, ["z"], 'expected one of a, b, found "z"'],
      [classes, { a: "z" }, ["a"], 'expected one of x, y, found "z"'],
      [table, { "3": {} }, ["3"], 'expected one of 1, 2, found "3"'],
      [table, { "1": { ok: "no" } }, ["1", "ok"], 'expected one of n, found "ok"'],
      [table, { "2": { n: "many" } }, ["2", "n"], 'expected a whole number, found "many"'],
      [table, { "2": 3 }, ["2"], "expected a mapping such as `n: …`, found 3"],
      [matrix, { r: { a: true } }, ["r"], 'expected a list such as [a, b], found {"a":true}'],
      [matrix, { r: ["a", "constructor"] }, ["r", 1], 'expected one of a, b, found "constructor"'],
    ];
  test.each(cases)("%j: %j", (prediction, answer, path, says) => {
    expect(complaintAbout(prediction, answer)).toEqual({ path, message: says });
  });
});
