// Turns the samples of a day into what a passer-by would see: the shutter, the sign, and how the customers leave.
import { SAMPLES_PER_DAY, samplesOfDay, type Tally, totalOf, type YearMeasure } from "@workbook/labs";
import type { YearSide } from "../../../kinds/project/year-protocol.ts";
import { type ComparedYear, isExpectedOf } from "../story/year-account.ts";

export type CustomerKind = "served" | "bought" | "waiting" | "refused";

export interface ShopMoment {
  /** The share of the visits that failed. */
  readonly shutter: number;
  /** A measure means that it is the gravest one that fails. */
  readonly sign: "open" | "closed" | YearMeasure;
  /** Undefined if no one came. */
  readonly customer: CustomerKind | undefined;
  readonly isPaged: boolean;
}

export const OPEN: ShopMoment = { shutter: 0, sign: "open", customer: undefined, isPaged: false };
const CLOSED: ShopMoment = { ...OPEN, shutter: 1, sign: "closed" };

const GRAVEST_FIRST: readonly YearMeasure[] = ["stored", "orders", "visits", "receipts", "report"];
const CLOSED_SHARE = 0.9;

/** One moment for each sample. */
export function momentsOfDay(year: ComparedYear, side: YearSide, day: number): readonly ShopMoment[] {
  return samplesOfDay(side.samples, day).map((sample, index, samples) => {
    const tallyOf = (measure: YearMeasure): Tally => totalOf([sample], year.plan.measures.indexOf(measure));
    const trouble = GRAVEST_FIRST.find((measure) => isExpectedOf(year, side, measure) && tallyOf(measure)[1] > 0);
    const [served, failed] = tallyOf("visits");
    const shutter = failed > 0 ? failed / (Math.max(0, served) + failed) : 0;
    return {
      shutter,
      sign: shutter >= CLOSED_SHARE ? "closed" : (trouble ?? "open"),
      customer: customerOf(trouble, tallyOf),
      isPaged: samples.slice(0, index + 1).some(({ isPaged }) => isPaged === true),
    };
  });
}

/** Whether a day ends with the same front and the same row of customers for all shops. */
export function lookAlike(year: ComparedYear, day: number): boolean {
  const endings = year.sides.map((side) => {
    const moments = momentsOfDay(year, side, day);
    return JSON.stringify([moments.at(-1), moments.map(({ customer }) => customer)]);
  });
  return new Set(endings).size === 1;
}

function customerOf(
  trouble: YearMeasure | undefined,
  tallyOf: (measure: YearMeasure) => Tally,
): CustomerKind | undefined {
  if (trouble === "receipts") return "waiting";
  if (trouble !== undefined && trouble !== "report") return "refused";
  if (tallyOf("orders")[0] > 0) return "bought";
  return tallyOf("visits")[0] > 0 ? "served" : undefined;
}

/** A whole year as one row of customers, of whom this percentage is content. */
export function momentsOfYear(percent: number, content: CustomerKind): readonly ShopMoment[] {
  const count = Math.round((percent * SAMPLES_PER_DAY) / 100);
  return Array.from({ length: SAMPLES_PER_DAY }, (_, index) => ({
    ...(percent > 0 ? OPEN : CLOSED),
    customer: index < count ? content : "refused",
  }));
}
