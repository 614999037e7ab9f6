// A year's numbers in words.
import { percentOf, type Tally, totalOf, type YearMeasure, type YearPlan, type YearSample } from "@workbook/labs";
import type { YearOrigin } from "../../../runtime/protocol/year.ts";
import { yearText } from "../text/year.ts";

export function sideTitle({ source, stage }: YearOrigin): string {
  return yearText[`source.${source}`]({ number: stage });
}

interface Headline {
  /** Undefined until there is something to count. */
  readonly percent: number | undefined;
  readonly label: string;
}

/** The one number of a year. An order that was taken and later lost counts as failed. */
export function headlineOf({ measures }: YearPlan, samples: readonly YearSample[]): Headline {
  const measure = measures.includes("orders") ? "orders" : "visits";
  const [good, bad] = totalOf(samples, measures.indexOf(measure));
  const [, lost] = totalOf(samples, measures.indexOf("stored"));
  const percent = good + bad === 0 ? undefined : percentOf([good - lost, bad + lost]);
  return { percent, label: yearText[`headline.${measure}`]() };
}

export function totalText(measure: YearMeasure, [good, bad]: Tally): string {
  if (good + bad === 0) return measure === "visits" || measure === "report" ? "" : yearText.noOrders();
  if (measure === "orders") return yearText["total.orders"]({ good, total: good + bad });
  if (measure === "stored" || measure === "receipts") return yearText[`total.${measure}`]({ count: bad });
  return yearText[`total.${measure}`]({ percent: percentOf([good, bad]) });
}
