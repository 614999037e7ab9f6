import { labOf } from "@workbook/labs";
import { expect, test } from "vitest";
import type { YearSide } from "../../../kinds/project/year-protocol.ts";
import { RECORDED_YEAR } from "../story/recorded-year.ts";
import { accountsOf } from "../story/year-account.ts";
import { momentsOfDay } from "./shop-moments.ts";

const plan = labOf("project/git")!.stage!.year!;
const year = { plan, sides: RECORDED_YEAR, recorded: RECORDED_YEAR };
const [first, last] = RECORDED_YEAR;
const ids = plan.days.map(({ id }) => id);
const momentsOn = (id: string, side: YearSide) => momentsOfDay(year, side, ids.indexOf(id));

test("a shop shows trouble on exactly the days on which its story has a cost", () => {
  const shown = ids.map((id) => year.sides.map((side) => momentsOn(id, side).some(({ sign }) => sign !== "open")));
  expect(shown).toEqual(accountsOf(year).map(({ before, after }) => [before.size > 0, after.size > 0]));
});

test.each([
  ["bad-release", first, { sign: "closed", shutter: 1, customer: "refused" }],
  ["no-orders", first, { sign: "orders", shutter: 0, customer: "refused", isPaged: false }],
  ["no-orders", last, { sign: "open", customer: "bought", isPaged: true }],
  ["hung-worker", first, { sign: "receipts", customer: "waiting" }],
  ["hung-worker", { ...first, stage: 2 }, { sign: "open" }],
])("the end of %s is seen from the street (%#)", (id, side, moment) => {
  expect(momentsOn(id, side).at(-1)).toMatchObject(moment);
});
