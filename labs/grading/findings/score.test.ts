import { expect, test } from "vitest";
import { grade, type Lab, labOf, starterOf } from "../../index.ts";
import { scoreFindings } from "./score.ts";

const checks = [
  { id: "goal", kind: "always", points: 8 },
  { id: "other-goal", kind: "always", points: 16 },
  { id: "guard", kind: "always", points: 1, isInvariant: true },
  { id: "scope", kind: "always", points: 2, isScope: true },
  { id: "prediction", kind: "number", points: 4 },
];

test.each([
  ["guard scope", 0, 3],
  ["guard scope prediction", 4, 3],
  ["guard goal", 9, undefined],
  ["goal other-goal guard scope prediction", 31, undefined],
])("passing %s earns %i points", (passing, points, withheldPoints) => {
  const results = checks.map(({ id, points: maxPoints }) => {
    const passed = passing.split(" ").includes(id);
    return { id, passed, points: passed ? maxPoints : 0, maxPoints };
  });
  const score = scoreFindings({ checks } as unknown as Lab, results);
  expect([score.points, score.withheldPoints, score.maxPoints]).toEqual([points, withheldPoints, 31]);
  expect(score.findings.reduce((sum, finding) => sum + finding.points, 0)).toBe(points);
});

test.each(["termination/save-the-requests", "first-steps/run-a-pod"])("the untouched %s earns nothing", (id) => {
  const lab = labOf(id)!;
  expect(grade(lab, starterOf(lab), { count: 1 })).toMatchObject({ points: 0, withheldPoints: 1 });
});
