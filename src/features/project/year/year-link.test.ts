import { SAMPLES_PER_DAY, type YearPlan } from "@workbook/labs";
import { expect, test } from "vitest";
import { packYear, unpackYear } from "./year-link.ts";

const day = { id: "crash", stage: 1, check: "open", events: [], whenPaged: [], cleanUp: [] };
const plan: YearPlan = {
  days: [day],
  measures: ["visits"],
  namespaces: [],
  setUp: [],
  receiptSeconds: 0,
  reportSeconds: 0,
};
const node = { name: "worker-1", state: "down", pods: [["web", "ready"]] };
const sidesWith = (sample: object, count = SAMPLES_PER_DAY) =>
  [1, 2].map((stage) => ({ source: "own", stage, samples: Array.from({ length: count }, () => sample) })) as never;
const sides = sidesWith({ tallies: [[9, 1]], scene: [node] });

test("a link gives its year back, unless the project has changed", async () => {
  const link = await packYear(plan, sides);
  expect(await unpackYear(plan, link)).toEqual(sides);
  expect(await unpackYear({ ...plan, days: [day, day] }, link)).toBe("outdated");
  expect(await unpackYear(plan, link.slice(0, -9))).toBe("damaged");
});

test.each([
  ["too few samples", sidesWith({ tallies: [[9, 1]] }, 3)],
  ["a text as a number", sidesWith({ tallies: [["9", 1]] })],
  ["an unknown state", sidesWith({ tallies: [[9, 1]], scene: [{ ...node, state: "toString" }] })],
  ["a Pod without a name", sidesWith({ tallies: [[9, 1]], scene: [{ ...node, pods: [[{}, "ready"]] }] })],
])("a link with %s is damaged", async (_, damaged) => {
  expect(await unpackYear(plan, await packYear(plan, damaged))).toBe("damaged");
});

test("a link may end before the year does, but only after a day that both sides have played", async () => {
  const longer = { ...plan, days: [day, day] };
  const reopen = async (played: unknown) => unpackYear(longer, await packYear(longer, played as never));
  const sample = { tallies: [[9, 1]] };
  expect(await reopen(sides)).toEqual(sides);
  expect(await reopen(sidesWith(sample, SAMPLES_PER_DAY + 1))).toBe("damaged");
  expect(await reopen([sides[0], sidesWith(sample, 2 * SAMPLES_PER_DAY)[1]])).toBe("damaged");
});
