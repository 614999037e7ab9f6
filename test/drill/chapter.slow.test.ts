// The chapter "Your own service" draws what the drill finds in its manifests on three days.
import { DRILL_IDS, planDrills, runDrill } from "@workbook/labs";
import { expect, test } from "vitest";
import { parse, parseAllDocuments } from "yaml";
import { readPages } from "../../src/tools/site-data/book.ts";
import { blocksOf } from "../../src/tools/site-data/chapter-blocks.ts";
import { top } from "../structure/tree.ts";

const { text } = readPages(top).find(({ id }) => id === "capstone")!;
const COLUMNS = {
  Release: "rollout",
  "Bad release": "bad-release",
  "Slow start": "slow-start",
  Drain: "drain",
  "Node loss": "node-loss",
};
const figure = parse(blocksOf(text).find((block) => block.text.startsWith("kind: fields"))!.text) as {
  rows: { fields: { label: keyof typeof COLUMNS; note: string; tone: string }[] }[];
};

function filesBefore(heading: string): Record<string, string> {
  const blocks = blocksOf(text.slice(0, text.indexOf(`{/* #${heading} */}`))).filter(
    ({ title }) => title !== undefined,
  );
  return Object.fromEntries(blocks.map((one) => [one.title, one.changed ?? one.text]));
}

function planBefore(heading: string) {
  const plan = planDrills({ files: filesBefore(heading) });
  if (plan.kind === "refused") throw new Error(JSON.stringify(plan.problems));
  return plan;
}

test.each([
  ["Monday", 0, "first-release"],
  ["Tuesday", 1, "let-it-grow"],
  ["Friday", 2, "drill"],
])("the figure has the drill's verdicts on the manifests of %s", (_, row, nextHeading) => {
  const plan = planBefore(nextHeading);
  const drawn = figure.rows[row].fields.map(({ label, note, tone }) => [COLUMNS[label], `${note} ${tone}`]);
  const found = DRILL_IDS.map((id) => [
    id,
    runDrill(plan, "deployment/ferry", id).passed ? "passes good" : "fails bad",
  ]);
  expect(Object.fromEntries(drawn)).toEqual(Object.fromEntries(found));
});

test("Friday's manifests agree with each other, and their autoscaler covers the storm", () => {
  const { overview } = planBefore("drill");
  expect(overview).toMatchObject({ contradictions: [], warnings: [], untried: [] });
  // The chapter's storm of 4 requests a second, which gets four Pods, lies in this range.
  expect(overview.workloads[0]?.autoscaling).toMatchObject([{ facts: { minRate: 2.4, maxRate: 7.2 } }]);
});

test("the complete manifest has exactly Friday's objects", () => {
  const objectsIn = (file: string) => parseAllDocuments(file).map((document) => document.toJS());
  const { "complete.yaml": complete, ...built } = filesBefore("troubleshooting");
  expect(objectsIn(complete)).toEqual(Object.values(built).flatMap(objectsIn));
});
