import { grade, labOf, starterOf, words } from "@workbook/labs";
import { expect, test } from "vitest";
import { benchCard } from "../../cards/lab-cards.ts";
import { advisesStartingOver, causesIn, firstFailureOf } from "./findings.ts";

test("the before and after lists each cause once, and no blocked check", () => {
  const lab = labOf("services/fix-a-service")!;
  const report = grade(lab, starterOf(lab), { count: 1 });
  expect(report.findings.filter(({ blockedBy }) => blockedBy !== undefined)).toHaveLength(1);
  const twice = { ...report, findings: [...report.findings, ...report.findings] };
  expect(causesIn(benchCard(lab, words, 0), twice).map(({ observed }) => observed)).toEqual(["no endpoints"]);
});

test("a mistake that cannot be undone comes before the goals that are still open", () => {
  const lab = labOf("debugging/healthy-and-unreachable")!;
  const card = benchCard(lab, words, 0);
  const report = grade(lab, { ...starterOf(lab), commands: ["kubectl delete pods --all"] }, { count: 1 });
  const first = firstFailureOf(card, report)!;
  const goal = report.findings.find(({ id, passed }) => !passed && !card.guards?.includes(id))!;
  expect(card.guards).toContain(first.id);
  expect([first, goal].map((finding) => advisesStartingOver(card, finding))).toEqual([true, false]);
});
