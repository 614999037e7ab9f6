import { expect, test } from "vitest";
import { dataFiles } from "../../../src/lab-files/generated.ts";
import { encodeLabCode } from "../../templating/code.ts";
import { numberedFiles } from "../../templating/data-files.ts";
import { generate } from "../../catalog/generate.ts";
import { readApplication } from "./application.ts";
import { readCause, readCauseText } from "./catalog.ts";
import { latestGeneration } from "./generation.ts";
import { drawPlan } from "./plan.ts";
import { FIRST_SHAPE, shapeNameOf } from "./shape.ts";

const files = dataFiles("incidents");
const SEEDS = Array.from({ length: 60 }, (_, seed) => seed);
const causeNumbered = (number: number) => numberedFiles(files, "causes").find((file) => file.number === number)!;

function shapesDrawnIn(number: number): readonly string[] {
  const generation = { ...latestGeneration(files), number };
  return SEEDS.map((seed) => {
    const { application, causes } = drawPlan(files, { seed, level: 1 + (seed % 3), generation })!;
    const shapes = [readApplication(files, application), ...causes.map((file) => readCause(files, file))];
    return [...new Set(shapes.map(shapeNameOf))].join();
  });
}

test("every shape is drawn often, each with its own causes, and only from the third generation on", () => {
  const all = new Set(numberedFiles(files, "applications").map((file) => shapeNameOf(readApplication(files, file))));
  const drawn = Map.groupBy(shapesDrawnIn(3), (shape) => shape);
  expect(new Set(drawn.keys())).toEqual(all);
  for (const { length } of drawn.values()) expect(length).toBeGreaterThan(SEEDS.length / 10);
  expect(new Set(shapesDrawnIn(2))).toEqual(new Set([FIRST_SHAPE]));
});

test.each([
  ["a cause of another shape", [15, 3, 0, 1, 7, 5, 1, 8, 1]],
  ["an application of another shape", [15, 3, 0, 1, 7, 1, 1, 71, 1]],
  ["a shape of a later generation", [15, 2, 0, 1, 7, 5, 1, 71, 1]],
])("a code with %s is refused", (_, numbers) => {
  expect(generate(`incident/${encodeLabCode("incident", numbers)}`, dataFiles)).toHaveProperty("problem");
});

test("a cause takes what it leaves out from the one that it is based on", () => {
  const [original, variant] = [35, 79].map((number) => readCause(files, causeNumbered(number)));
  expect(variant).toMatchObject({ area: "policies", symptom: "late", variables: original?.variables });
  expect(variant?.needs).toBeUndefined();
  expect(readCauseText(files, causeNumbered(79)).title).toBe(readCauseText(files, causeNumbered(35)).title);
  const { file } = causeNumbered(79);
  const broken = { ...files, texts: { ...files.texts, [file]: "basedOn: 79\n" } };
  expect(() => readCause(broken, causeNumbered(79))).toThrow(`${file}:1:1: basedOn: there is no earlier cause 79`);
});
