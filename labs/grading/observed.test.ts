import { expect, test } from "vitest";
import { labOf } from "../catalog/lab-of.ts";
import { grade, prepare } from "./grade.ts";
import { observedAnswers } from "./observed.ts";

const lab = labOf("network-model/nine-proofs");
if (lab === undefined) throw new Error("the lab is missing");

test("the observed answers come from the experiment, and pass", () => {
  const prepared = prepare(lab);
  const answers = observedAnswers({ ...lab, solution: { ...lab.solution, answers: {} } }, prepared.truth);
  expect(grade(lab, { ...lab.solution, answers }, { prepared }).passed).toBe(true);
});

test("each kind of question is written as its answer, unless a part was not measured", () => {
  const predictions = [
    { id: "time", kind: "number", unit: "s" },
    { id: "never", kind: "number", unit: "s" },
    { id: "either", kind: "choice", options: ["a", "b"] },
    { id: "order", kind: "order", steps: ["a", "b"] },
    { id: "half", kind: "classes", items: ["x", "y"], classes: ["a"] },
    { id: "marks", kind: "table", rows: ["x"], columns: [{ id: "a", kind: "mark" }] },
  ] as const;
  const truth = {
    time: 31.26,
    never: Number.NaN,
    either: ["b", "a"],
    order: ["b", "a"],
    half: { x: "a" },
    marks: { x: [] },
  };
  expect(observedAnswers({ ...lab, predictions }, truth)).toEqual({
    time: "31.3 s",
    either: "b",
    order: ["b", "a"],
    marks: { x: [] },
  });
});
