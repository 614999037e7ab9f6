// The year is the project's reward, so the last reference must fare better in it than the first complete shop.
// If a change alters the reference's year, `npm test -- test/tea-shop/year.slow.test.ts -u` records it again.
import { labs, playYear, samplesOfDay, stagesIn, totalOf, type YearMeasure, type YearSample } from "@workbook/labs";
import { beforeAll, expect, test } from "vitest";
import { COMPLETE_STAGE } from "../../src/kinds/project/year-protocol.ts";

const stages = stagesIn(labs, "project");
const plan = stages.at(-1)!.stage.year!;
let opening: readonly YearSample[] = [];
let first: readonly YearSample[] = [];
let last: readonly YearSample[] = [];

beforeAll(() => {
  [opening = [], first = [], last = []] = [stages[0]!, stages[COMPLETE_STAGE - 1]!, stages.at(-1)!].map((lab) =>
    [...playYear(stages, { lab, files: lab.solution.files })].flatMap((step) => {
      if (step.kind !== "day") throw new Error(`the year of ${lab.id} was ${step.kind}`);
      return step.samples;
    }),
  );
});

const harmOf = (samples: readonly YearSample[], measure: YearMeasure): number =>
  totalOf(samples, plan.measures.indexOf(measure))[1];
const dayOf = (samples: readonly YearSample[], id: string): readonly YearSample[] =>
  samplesOfDay(
    samples,
    plan.days.findIndex((day) => day.id === id),
  );

test("the recorded year is up to date (`npm test -- test/tea-shop/year.slow.test.ts -u` records it)", async () => {
  const sides = [
    { source: "reference", stage: COMPLETE_STAGE, samples: first },
    { source: "reference", stage: stages.length, samples: last },
  ];
  const text = JSON.stringify(sides).replaceAll('{"tallies"', '\n{"tallies"');
  await expect(`${text}\n`).toMatchFileSnapshot("../../src/features/project/story/recorded-year.json");
});

test.each(["visits", "orders", "receipts"] as const)("the last shop has less than half the harm in %s", (measure) => {
  expect(harmOf(last, measure)).toBeLessThan(harmOf(first, measure) / 2);
});

// Each two samples are one missed report. No shop can reach a hung warehouse, and the last stage requires that Flux prunes the
// report's CronJob. The bad merge deletes it just before it is due, and a new CronJob has no missed runs.
test("reports are late only while the warehouse hangs, and in the last shop after the merge that prunes their CronJob", () => {
  const lateIn = (samples: readonly YearSample[]) =>
    Object.fromEntries(
      plan.days.map(({ id }) => [id, harmOf(dayOf(samples, id), "report")] as const).filter(([, late]) => late !== 0),
    );
  expect(lateIn(first)).toEqual({ "hung-report": 2 });
  expect(lateIn(last)).toEqual({ "hung-report": 2, "bad-commit": 2 });
});

test.each(["visits", "orders", "report"] as const)(
  "the last shop has less than half of stage 1's harm in %s",
  (measure) => {
    expect(harmOf(last, measure)).toBeLessThan(harmOf(opening, measure) / 2);
  },
);

test("the last shop loses no order and no receipt", () => {
  expect([harmOf(last, "stored"), harmOf(last, "receipts")]).toEqual([0, 0]);
});

test.each(["good-release", "bad-release", "drain", "lost-node", "drift"])(
  "%s costs the first shop more visits",
  (id) => {
    expect(harmOf(dayOf(last, id), "visits")).toBeLessThan(harmOf(dayOf(first, id), "visits"));
  },
);

test("a page ends the release that takes no orders", () => {
  const day = dayOf(last, "no-orders");
  expect(day.some(({ isPaged }) => isPaged)).toBe(true);
  expect(harmOf(day.slice(0, 3), "orders")).toBeGreaterThan(0);
  expect(harmOf(day.slice(-3), "orders")).toBe(0);
});
