import { grade, labOf, starterOf, words } from "@workbook/labs";
import { expect, test } from "vitest";
import { benchCard } from "../../cards/lab-cards.ts";
import { advisesStartingOver, firstFailureOf } from "./findings.ts";

test("a mistake that cannot be undone comes before the goals that are still open", () => {
  const lab = labOf("debugging/healthy-and-unreachable")!;
  const card = benchCard(lab, words, 0);
  const report = grade(lab, { ...starterOf(lab), commands: ["kubectl delete pods --all"] }, { count: 1 });
  const first = firstFailureOf(card, report)!;
  const goal = report.findings.find(({ id, passed }) => !passed && !card.guards?.includes(id))!;
  expect(card.guards).toContain(first.id);
  expect([first, goal].map((finding) => advisesStartingOver(card, finding))).toEqual([true, false]);
});
