// A year's numbers in words.
import { percentOf, type Tally, totalOf, type YearMeasure, type YearPlan, type YearSample } from "@workbook/labs";
import type { YearOrigin, YearSide } from "../../../kinds/project/year-protocol.ts";
import { ordersOf } from "../story/year-account.ts";
import { yearText } from "../text/year.ts";
import { momentsOfYear, type ShopMoment } from "./shop-moments.ts";

export function sideTitle({ source, stage }: YearOrigin): string {
  return yearText[`source.${source}`]({ number: stage });
}

/** Files of the first stage have no earlier ones to be compared with. */
export function distinctSides<Side extends YearOrigin>(sides: readonly Side[]): readonly Side[] {
  return new Set(sides.map(sideTitle)).size === 1 ? sides.slice(-1) : sides;
}

/** The nodes that are out of service after the last sample, and the orders until then. */
export function standingText(plan: YearPlan, side: YearSide): string {
  const nodes = side.samples.findLast(({ scene }) => scene)?.scene ?? [];
  const { placed, kept } = ordersOf(plan, side);
  const troubles = nodes.flatMap(({ name, state }) => (state === "ready" ? [] : yearText[`node.${state}`]({ name })));
  return troubles.concat(placed > 0 ? yearText.ordersSoFar({ count: kept }) : []).join(" · ");
}

interface Headline {
  readonly percent: number;
  readonly label: string;
  readonly moments: readonly ShopMoment[];
}

/** The one number of a year. An order that was taken and later lost counts as failed. */
export function headlineOf({ measures }: YearPlan, samples: readonly YearSample[]): Headline {
  const measure = totalOf(samples, measures.indexOf("orders")).some((count) => count > 0) ? "orders" : "visits";
  const [good, bad] = totalOf(samples, measures.indexOf(measure));
  const [, lost] = totalOf(samples, measures.indexOf("stored"));
  const percent = percentOf([good - lost, bad + lost]);
  return {
    percent,
    label: yearText[`headline.${measure}`](),
    moments: momentsOfYear(percent, measure === "orders" ? "bought" : "served"),
  };
}

export function totalText(measure: YearMeasure, [good, bad]: Tally): string {
  if (good + bad === 0) return measure === "visits" || measure === "report" ? "" : yearText.noOrders();
  if (measure === "orders") return yearText["total.orders"]({ good, total: good + bad });
  if (measure === "stored" || measure === "receipts") return yearText[`total.${measure}`]({ count: bad });
  return yearText[`total.${measure}`]({ percent: percentOf([good, bad]) });
}
