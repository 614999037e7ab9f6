import { expect, test } from "vitest";
import { dataFiles } from "../../../src/lab-files/generated.ts";
import { materials } from "../../../test/templating/exam-trial.ts";
import { drawPaper } from "../exams/draw.ts";
import { decodeLabCode } from "../../templating/code.ts";
import { readCause } from "./catalog.ts";
import { latentNoteOf, reportOf } from "./on-call.ts";
import { drawIncident, drawPlan } from "./plan.ts";
import { freshSeed } from "./recent.ts";

test.each([1, 2, 3])("twelve incidents of level %i repeat no cause, and nothing else at once", (level) => {
  const recent: string[] = ["incident/damaged"];
  // The same starting seed each time is the worst case.
  const plans = Array.from({ length: 12 }, (_, index) => {
    const seed = freshSeed(dataFiles, { seed: 1000 * Math.floor(index / 2), level }, recent);
    recent.unshift(drawIncident(dataFiles, { seed, level })!);
    return drawPlan(dataFiles("incidents"), { seed, level })!;
  });
  const causes = plans.flatMap((plan) => plan.causes.map(({ number }) => number));
  expect(new Set(causes).size).toBe(causes.length);
  expect(plans.filter((plan, index) => plan.application.number === plans[index - 1]?.application.number)).toEqual([]);
  const distractions = plans.map((plan) => plan.distractions.map(({ name }) => name));
  expect(
    distractions.flatMap((names, index) => names.filter((name) => distractions[index - 1]?.includes(name))),
  ).toEqual([]);
});

test.each([1, 2, 3])("fifteen incidents of level %i differ in their tickets, and seldom stay in one shape", (level) => {
  const files = dataFiles("incidents");
  const recent: string[] = [];
  const drawn = Array.from({ length: 15 }, (_, index) => {
    const seed = freshSeed(dataFiles, { seed: 500 * index, level }, recent);
    recent.unshift(drawIncident(dataFiles, { seed, level })!);
    const plan = drawPlan(files, { seed, level })!;
    const causes = plan.causes.map((file) => readCause(files, file));
    const originals = causes.map(({ basedOn }, at) => basedOn ?? plan.causes[at]?.number);
    return { originals, report: reportOf(files, plan, causes), shape: causes[0]?.shape };
  });
  expect(new Set(drawn.map(({ report }) => report)).size).toBe(15);
  expect(new Set(drawn.flatMap(({ originals }) => originals)).size).toBe(level === 3 ? 30 : 15);
  expect(drawn.slice(1).filter(({ shape }, index) => shape === drawn[index]?.shape).length).toBeLessThanOrEqual(3);
});

test("twelve incidents differ in their applications and notes, and avoid the kin of an earlier cause", () => {
  const files = dataFiles("incidents");
  const recent = [drawIncident(dataFiles, { seed: 1, level: 1, cause: 76 })!];
  const plans = Array.from({ length: 12 }, (_, index) => {
    // Without a history, this seed would have the cause 93.
    const level = 1 + (index % 3);
    let first = 1000 * index;
    while (!drawPlan(files, { seed: first, level })!.causes.some(({ number }) => number === 93)) first++;
    const seed = freshSeed(dataFiles, { seed: first, level }, recent);
    recent.unshift(drawIncident(dataFiles, { seed, level })!);
    return drawPlan(files, { seed, level })!;
  });
  expect(plans.flatMap(({ causes }) => causes).filter(({ number }) => number === 93)).toEqual([]);
  expect(new Set(plans.map(({ application }) => application.number)).size).toBe(12);
  const notes = plans.flatMap(
    (plan) =>
      latentNoteOf(
        files,
        plan,
        plan.causes.map((file) => readCause(files, file)),
      ) ?? [],
  );
  expect(new Set(notes).size).toBe(notes.length);
});

test("without a history, or without a choice, the seed is kept", () => {
  expect(freshSeed(dataFiles, { seed: 7, level: 2 }, [])).toBe(7);
  expect(freshSeed(dataFiles, { seed: 7, level: 2, chapters: [] }, [])).toBe(7);
});

test.each(["cka", "ckad"])("a %s paper has no template of the one before", (exam) => {
  const first = drawPaper({ exam, seed: 1 }, materials) as string;
  const second = drawPaper({ exam, seed: 1, recent: [first, "paper/damaged.x.y"] }, materials) as string;
  const [before, after] = [first, second].map((id) =>
    id
      .split(".")
      .slice(1, -1)
      .map((code) => decodeLabCode("exam", code)![0]),
  );
  expect(after).toHaveLength(17);
  expect(after!.filter((template) => template !== 0 && before!.includes(template))).toEqual([]);
});
