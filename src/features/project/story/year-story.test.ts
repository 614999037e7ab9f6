import { readFileSync } from "node:fs";
import { labOf, SAMPLES_PER_DAY, type YearMeasure } from "@workbook/labs";
import { expect, test } from "vitest";
import { parse } from "yaml";
import { yearStoryText } from "../text/year-story.ts";
import { RECORDED_YEAR } from "./recorded-year.ts";
import { accountsOf, excessOf } from "./year-account.ts";
import { tellDays, tellEnding, type ToldYear } from "./year-story.ts";
import type { YearSide } from "../../../kinds/project/year-protocol.ts";

const lab = labOf("project/git")!;
const plan = lab.stage!.year!;
const [first, reference] = RECORDED_YEAR;
const last: YearSide = { ...reference, source: "own" };
const indexOf = (id: string): number => plan.days.findIndex((day) => day.id === id);

function yearOf(later: YearSide, earlier: YearSide = first): ToldYear {
  return { plan, sides: [earlier, later], recorded: RECORDED_YEAR, words: { story: {}, checks: {} }, yearStoryText };
}

/** The finished shop, which fares like the first one on these days. */
function unprotectedOn(...ids: readonly string[]): YearSide {
  const isUnprotected = (index: number): boolean => ids.map(indexOf).includes(Math.floor(index / SAMPLES_PER_DAY));
  return {
    ...last,
    samples: last.samples.map((sample, index) => (isUnprotected(index) ? first.samples[index]! : sample)),
  };
}

function failing(measure: YearMeasure): YearSide {
  const index = plan.measures.indexOf(measure);
  return { ...last, samples: last.samples.map(({ tallies }) => ({ tallies: tallies.with(index, [0, 1]) })) };
}

test("every day has a name and a scene", () => {
  const ids = plan.days.flatMap(({ id }) => [`name.${id}`, `scene.${id}`]);
  expect(ids.filter((id) => !(id in yearStoryText))).toEqual([]);
});

test("each named protection saves something, on a day that fails when `node test/tea-shop/protections.ts` removes one", () => {
  const trials: Record<string, { red: string[] }> = parse(readFileSync("test/tea-shop/protections.yaml", "utf8"));
  const named = plan.days.filter(({ id }) => `protection.${id}` in yearStoryText || `kept.${id}` in yearStoryText);
  const told = tellDays(yearOf(last));
  expect(plan.days.filter((_, index) => told[index]?.tone === "saved")).toEqual(named);
  expect(named.filter(({ check }) => !Object.values(trials).some(({ red }) => red.includes(check)))).toEqual([]);
});

test("a protection gets no credit if it failed, came later, or the rival was incomplete", () => {
  const lessonIn = (year: ToldYear): string | undefined => tellDays(year)[indexOf("migration")]?.lesson;
  expect(lessonIn(yearOf(last))).toContain("prevented the whole loss");
  expect(lessonIn(yearOf(unprotectedOn("migration")))).toMatch(/\d+ orders.*Look at stage 8 again/);
  expect(lessonIn(yearOf({ ...unprotectedOn("migration"), stage: 5 }))).toContain("Stage 8 prepares");
  expect(lessonIn(yearOf({ ...last, stage: 5 }))).toBeUndefined();
  expect(lessonIn(yearOf(last, { ...first, stage: 1 }))).toBeUndefined();
});

test("late receipts lead to the stage that brings them, also on an earlier stage's day", () => {
  const lessonAt = (stage: number) =>
    tellDays(yearOf({ ...failing("receipts"), stage }, { ...first, stage: 1 }))[indexOf("new-password")]?.lesson;
  expect(lessonAt(2)).toBeUndefined();
  expect(lessonAt(3)).toContain("Look at stage 3 again");
});

test("the year explains each day on which the finished shop fares worse than the first", () => {
  const told = tellDays(yearOf(last));
  const worse = accountsOf(yearOf(last)).filter(({ before, after }) => excessOf(after, before).size > 0);
  const unexplained = worse.filter(({ day }) => told[indexOf(day.id)]?.text.includes("the price of") !== true);
  expect(unexplained.map(({ day, before, after }) => [day.id, before, after])).toEqual([]);
  expect(told[indexOf("bad-commit")]?.text).toMatch(/on-time report.*CronJob/);
});

test("the backup gets credit only from its stage on, and if no order is lost", () => {
  const dayIn = (later: YearSide): string => JSON.stringify(tellDays(yearOf(later))[indexOf("dropped-table")]);
  expect(dayIn(last)).toContain("brought every order back");
  expect(dayIn({ ...last, stage: 5 }) + dayIn(failing("stored"))).not.toContain("brought every order back");
});

test("harm is unavoidable only if no run avoided it, and it then has a reason", () => {
  const { unavoidable } = tellEnding(yearOf(unprotectedOn("migration")))!;
  const names = unavoidable.map(({ name }) => name).join();
  expect(names).toContain("The power cut");
  expect(names).not.toMatch(/Gift wrapping|The leak/);
  expect(unavoidable.filter(({ text }) => text === "")).toEqual([]);
  const unharmed = { ...last, samples: last.samples.map(() => ({ tallies: [] })) };
  expect(tellEnding(yearOf(unharmed))?.unavoidable).toEqual([]);
});

test.each([
  ["Keep the keys", last],
  ["“The sale” still", unprotectedOn("rush")],
  ["above all “Gift wrapping”", unprotectedOn("rush", "migration", "drift")],
  ["no more tea", { ...last, samples: first.samples }],
  ["“The broken release”", unprotectedOn("bad-release")],
  ["vanished", failing("stored")],
  ["not sold a single", failing("orders")],
])("the owner's last word fits the result: %s", (said, later) => {
  expect(tellEnding(yearOf(later))?.lastWord).toContain(said);
});

test("an unfinished year has no ending, and a teacher's project has none of the shop's story", () => {
  const begun = yearOf({ ...last, samples: last.samples.slice(0, SAMPLES_PER_DAY) });
  expect([tellDays(begun).length, tellEnding(begun)]).toEqual([1, undefined]);
  const custom = { ...yearOf(last), recorded: undefined };
  expect([tellDays(custom)[0]?.name, tellEnding(custom)]).toEqual(["Day 1", undefined]);
});

test.each<[string, YearSide]>([
  ["the reference", reference],
  ["an earlier stage", { ...last, stage: 10 }],
  ["a last stage that is not solved", { ...last, isUnsolved: true }],
])("the owner does not write about %s", (_, later) => {
  expect(tellEnding(yearOf(later, { ...last, stage: 1 }))).toBeUndefined();
});

test.each(plan.measures)("no stage is blamed for the %s of a day that it does not cover", (measure) => {
  for (const stage of new Set(plan.days.map((day) => day.stage))) {
    const told = tellDays(yearOf({ ...failing(measure), stage }));
    const later = told.filter((_, index) => plan.days[index]!.stage > stage);
    expect(later.filter(({ tone, lesson }) => tone !== "ahead" || /again|reference/.test(lesson ?? ""))).toEqual([]);
  }
});

test("a day that credits a protection says why the shop without it lost nothing", () => {
  expect(tellDays(yearOf(last))[indexOf("dropped-table")]?.remark).toContain("rented database");
});
