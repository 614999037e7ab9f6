import { grade, labOf, type Lab, starterOf } from "@workbook/labs";
import { expect, test } from "vitest";
import type { BenchCard } from "../../../../runtime/protocol/card.ts";
import { isSolvedBy } from "./is-solved.ts";

const lab = labOf("probes/four-mechanisms") as Lab;
const unanswered = grade(lab, { ...lab.solution, answers: {} }, { count: 1 });
const [question = ""] = lab.predictions.map(({ id }) => id);
const questionOf = Object.fromEntries(
  unanswered.findings.filter(({ passed }) => !passed).map(({ id }) => [id, question]),
);
const card = {
  kind: lab.kind,
  files: lab.files,
  takesCommands: false,
  checks: lab.checks.map(({ id }) => id),
  questionOf,
} as unknown as BenchCard;

test("a working repair is solved without its prediction, and keeps its lower score", () => {
  expect(Object.keys(questionOf)).toHaveLength(1);
  expect(unanswered.points).toBeLessThan(unanswered.maxPoints);
  expect(isSolvedBy(card, unanswered)).toBe(true);
  expect(isSolvedBy({ ...card, observations: [question] }, unanswered)).toBe(true);
});

test("a broken repair, a lab without goals and a lab of questions are not solved that way", () => {
  expect(isSolvedBy(card, grade(lab, starterOf(lab), { count: 1 }))).toBe(false);
  expect(isSolvedBy({ ...card, guards: card.checks }, unanswered)).toBe(false);
  expect(isSolvedBy({ ...card, files: [] }, unanswered)).toBe(false);
});
