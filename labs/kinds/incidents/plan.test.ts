import { expect, test } from "vitest";
import { dataFiles } from "../../../src/lab-files/generated.ts";
import { encodeLabCode } from "../../templating/code.ts";
import { type DataSource, numberedFiles } from "../../templating/data-files.ts";
import { generate, personalId } from "../../catalog/generate.ts";
import type { Incident } from "./incident.ts";
import { assignedIncident } from "./assigned.ts";
import { AREAS, readCause, readShared } from "./catalog.ts";
import { FIRST_GENERATION } from "./generation.ts";
import { drawIncident, drawPlan, hasPartial, listCauses, seedOfDate } from "./plan.ts";

const SEEDS = Array.from({ length: 12 }, (_, seed) => seed);
const incident = (id: string | undefined, source: DataSource = dataFiles) => generate(id ?? "", source) as Incident;

function withTexts(texts: Record<string, string>): DataSource {
  const files = { directory: "incidents", texts: { ...dataFiles("incidents").texts, ...texts } } as const;
  return () => files;
}

const { texts } = dataFiles("incidents");
const copies = ["causes/008-role-resource-name", "causes/text/en/008-role-resource-name"].flatMap((name) =>
  Array.from({ length: 30 }, (_, index) => 901 + index).map((number) => [
    `${name.replace("008", String(number))}.yaml`,
    texts[`${name}.yaml`] ?? "",
  ]),
);
const grown = withTexts(Object.fromEntries(copies));

test("a stored attempt and an assignment do not change when causes are added", () => {
  const ids = SEEDS.map((seed) => drawIncident(dataFiles, { seed, level: 1 + (seed % 3) }));
  expect(SEEDS.map((seed) => drawIncident(grown, { seed, level: 1 + (seed % 3) }))).not.toEqual(ids);
  for (const id of ids) expect(incident(id, grown).source).toEqual(incident(id).source);
  const assigned = assignedIncident(dataFiles, 2, 1);
  const own = (source: DataSource) => SEEDS.map((seed) => personalId(assigned, seed, source));
  expect(own(grown)).toEqual(own(dataFiles));
  expect(new Set(own(dataFiles)).size).toBe(SEEDS.length);
});

test("a code names its parts by number and version", () => {
  const id = (version: number) => `incident/${encodeLabCode("incident", [1, 7, 1, 1, 8, version])}`;
  expect(incident(id(1)).causes[0]?.text.title).toBe("A Role that names the wrong object");
  expect(generate(id(999), dataFiles)).toEqual({ problem: expect.stringContaining("another release") });
});

test("each level has its causes and distractions, and nothing that the learner is given names a cause", () => {
  for (const seed of SEEDS) {
    const level = 1 + (seed % 3);
    const { causes, plan, words, lab } = incident(drawIncident(dataFiles, { seed, level }));
    expect([causes.length, plan.distractions.length]).toEqual(
      [
        [1, 0],
        [1, 2],
        [2, 1],
      ][level - 1],
    );
    expect(words.task.includes("second fault")).toBe(level === 3);
    const given = JSON.stringify([words.title, words.task, words.hints, words.checks, lab.files]);
    for (const { text } of causes) expect(given).not.toContain(text.title);
    expect([lab.files, lab.setUp.at(-1)]).toEqual([[], "history -c"]);
  }
});

test("an incident can be drawn by chapters, by cause and by date", () => {
  const causesOf = (wanted: object) =>
    SEEDS.flatMap((seed) => incident(drawIncident(dataFiles, { seed, level: 2, ...wanted })).causes);
  expect(new Set(causesOf({ chapters: ["dns", "access"] }).map(({ chapter }) => chapter))).toEqual(
    new Set(["dns", "access"]),
  );
  expect(new Set(causesOf({ cause: 2 }).map(({ number }) => number))).toEqual(new Set([2]));
  expect(drawIncident(dataFiles, { seed: 1, level: 1, chapters: [] })).toBeUndefined();
  expect(drawIncident(dataFiles, { seed: 1, level: 4 })).toBeUndefined();
  expect(seedOfDate("2026-04-22")).not.toBe(seedOfDate("2026-04-23"));
});

test.each([1, 2, 3])(
  "at level %i, at least half of the tickets are about a partial failure, of many causes",
  (level) => {
    const files = dataFiles("incidents");
    const plans = Array.from({ length: 200 }, (_, seed) => drawPlan(files, { seed, level })!);
    expect(plans.filter(({ causes }) => hasPartial(files, causes)).length).toBeGreaterThanOrEqual(100);
    const partial = plans.flatMap(({ causes }) => causes.filter((cause) => hasPartial(files, [cause])));
    const counts = [...Map.groupBy(partial, ({ number }) => number).values()].map(({ length }) => length);
    expect(counts.length).toBeGreaterThanOrEqual(16);
    expect(Math.max(...counts)).toBeLessThan(plans.length / 10);
  },
);

test("one symptom has tickets in several voices, and one starts from an alert", () => {
  const reports = SEEDS.map((seed) => incident(drawIncident(dataFiles, { seed, level: 1, cause: 65 })).words.task);
  expect(new Set(reports.map((task) => task.split(" ")[0]))).toEqual(new Set(["Customers", "From", "You"]));
});

test("the first generation has none of the later causes", () => {
  expect(drawIncident(dataFiles, { seed: 1, level: 1, cause: 56, generation: FIRST_GENERATION })).toBeUndefined();
  const id = `incident/${encodeLabCode("incident", [1, 7, 1, 1, 56, 1])}`;
  expect(generate(id, dataFiles)).toEqual({ problem: expect.stringContaining("another release") });
});

test("every area and every symptom has several causes, and each cause that needs a repair can occur at every level", () => {
  const files = dataFiles("incidents");
  const causes = numberedFiles(files, "causes").map((one) => readCause(files, one));
  const isRare = (name: string) => causes.filter(({ area, symptom }) => name === area || name === symptom).length < 3;
  expect([...AREAS, ...Object.keys(readShared(files).symptoms)].filter(isRare)).toEqual([]);
  // A ticket that needs a report allows no change, so it has no second cause.
  const needsReport = numberedFiles(files, "causes").filter((one) => readCause(files, one).atFault);
  const levelsOf = (cause: number) => [2, 3].filter((level) => drawIncident(dataFiles, { seed: 1, level, cause }));
  const isDrawn = (cause: number) =>
    levelsOf(cause).join() === (needsReport.some(({ number }) => number === cause) ? "2" : "2,3");
  expect(listCauses(dataFiles).filter(({ number }) => !isDrawn(number))).toEqual([]);
  expect(causes.length).toBeGreaterThanOrEqual(50);
});
