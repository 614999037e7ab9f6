import { expect, test } from "vitest";
import { labOf } from "../../catalog/lab-of.ts";
import type { Lab } from "../../model/lab.ts";
import { grade } from "../grade.ts";
import { starterOf } from "../stage.ts";
import { bonusChecksOf, isSolvedBy } from "./solved.ts";

const lab = labOf("probes/four-mechanisms") as Lab;
const rule = { bonusChecks: bonusChecksOf(lab) };
const unanswered = grade(lab, { ...lab.solution, answers: {} }, { count: 1 });

test("a working repair is solved without its prediction, and keeps its lower score", () => {
  expect(rule.bonusChecks).toEqual(["redirect"]);
  expect(unanswered.points).toBeLessThan(unanswered.maxPoints);
  expect(isSolvedBy(rule, unanswered)).toBe(true);
});

test("a broken repair and a stopped grade solve nothing", () => {
  expect(isSolvedBy(rule, grade(lab, starterOf(lab), { count: 1 }))).toBe(false);
  expect(isSolvedBy(rule, { ...unanswered, limit: "CpuSecondsMax 6" })).toBe(false);
});

test.each<[string, Partial<Lab>]>([
  ["a lab without goals", { checks: lab.checks.map((check) => ({ ...check, isInvariant: true })) }],
  ["a lab of questions", { files: [] }],
  ["a calculation", { kind: "calculation" }],
])("%s needs its answers", (_, change) => {
  expect(isSolvedBy({ bonusChecks: bonusChecksOf({ ...lab, ...change }) }, unanswered)).toBe(false);
});
