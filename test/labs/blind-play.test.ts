// A series' first level may be won by playing around. Every later one needs a decision.
// `LEVELS="etcd cni/plug-it-in"` tries only these series and levels, and prints the wins.
import { labs } from "@workbook/labs";
import { expect, test } from "vitest";
import { ORDERS, playBlindly } from "./blind-play.ts";

const WINNING_ORDERS_MAX = 2;
const named = process.env["LEVELS"]?.split(/[ ,]+/);
const levels = labs.filter(({ level }) => level !== undefined);
const chosen = named ?? [...new Set(levels.map(({ level }) => level!.series))];
const levelsOf = (name: string) => levels.filter(({ id }) => `${id}/`.startsWith(`${name}/`));
const played = chosen
  .flatMap(levelsOf)
  .filter(({ level }) => (level!.controls ?? level!.clicks) && (named ?? level!.number > 1));

test("each name is a series or a level", () => {
  expect(chosen.filter((name) => levelsOf(name).length === 0)).toEqual([]);
});

test.for(played.map((lab) => [lab.id, lab] as const))("%s is not won blindly", async ([id, lab]) => {
  const { controls, orders, ends } = await playBlindly(lab);
  const summary = `${id}: ${controls} controls, ${orders.length} of ${ORDERS} orders and ${ends.length} ends win`;
  if (named !== undefined) console.log([summary, ...new Set(orders), ...ends].join("\n  "));
  expect(controls, "the controls that its picture offers").toBeGreaterThan(0);
  if (lab.level!.number === 1) return;
  expect.soft(ends, "the ends that win").toEqual([]);
  expect(orders.length, `the orders that win, such as ${orders[0]}`).toBeLessThanOrEqual(WINNING_ORDERS_MAX);
});
