import { grade, labOf, prepare } from "@workbook/labs";
import { expect, test } from "vitest";
import { phraseText } from "../../src/pictures/text/sketch.ts";
import { drawReport } from "../labs/drawn-report.ts";
import type { Chart, Sketch } from "../../src/pictures/drawings/sketch/model.ts";
import { run } from "./play.ts";

const barsOf = ({ rows }: Chart): readonly string[] =>
  rows.map(({ bars = [] }) => bars.map(({ text }) => phraseText(text)).join(", "));

test.each([
  [{ how: "kubectl" }, ["tea-shop:1.0", "", "tea-shop:1.0, tea-shop:2.0, tea-shop:1.0", "none, drift, none"]],
  [{ how: "push" }, ["tea-shop:1.0, tea-shop:2.0", "", "tea-shop:1.0, tea-shop:2.0", "none, not applied yet, none"]],
  [
    { how: "push", suspended: true },
    ["tea-shop:1.0, tea-shop:2.0", "suspended", "tea-shop:1.0", "none, not applied yet"],
  ],
])("Git, Flux, the cluster and their difference with %j", (settings, rows) => {
  expect(barsOf((run("git-and-cluster", settings).pictures[0] as Sketch).charts![0]!)).toEqual(rows);
});

test("a failed check shows a version that ran only while the learner was typing", () => {
  const lab = labOf("delivery/resume-safely")!;
  const [fetch, resume] = lab.solution.commands.slice(-2);
  const submission = { ...lab.solution, commands: [...lab.solution.commands.slice(0, -2), resume!, fetch!] };
  const prepared = prepare(lab);
  const report = grade(lab, submission, { prepared, count: 1 });
  const result = drawReport(lab, prepared, submission, report);
  const { charts } = (result?.kind === "failed" ? result.drawing.snapshot.pictures[0] : {}) as Sketch;
  expect(barsOf(charts![0]!)[2]).toBe("catalog:1.4, catalog:1.5, catalog:1.4");
});
