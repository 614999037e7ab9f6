// Compares the two sides of a year day by day, and the later side with the reference. Every number of the story comes from here.
import { samplesOfDay, totalOf, type YearDay, type YearMeasure, type YearPlan } from "@workbook/labs";
import { COMPLETE_STAGE, type YearSide } from "../../../kinds/project/year-protocol.ts";

export interface ComparedYear {
  readonly plan: YearPlan;
  /** The earlier files, and the later ones. */
  readonly sides: readonly YearSide[];
  /** The recorded year. A teacher's project has none. */
  readonly recorded?: readonly [YearSide, YearSide] | undefined;
}

/** What failed, was late or was lost. A measure without harm has no entry. */
export type Harm = ReadonlyMap<YearMeasure, number>;

export interface DayAccount {
  readonly day: YearDay;
  readonly before: Harm;
  readonly after: Harm;
  readonly reference: Harm;
  /** Whether the later files fared clearly worse than the reference. */
  readonly isBehind: boolean;
  /** The stage that prevents that harm. */
  readonly stage: number;
  /** What the later files saved, if this day's protection can take the credit. */
  readonly saved: Harm;
  /** Whether every run was harmed, the recorded ones too. */
  readonly isUnavoidable: boolean;
  readonly isPaged: boolean;
}

/** Equally good files differ by a share of the reference's harm, or by these amounts, because their timings differ. */
const TOLERATED_SHARE = 0.4;
const TOLERATED: Readonly<Record<YearMeasure, number>> = { visits: 10, orders: 0, stored: 0, receipts: 0, report: 2 };

/** The days that both sides have played. */
export function accountsOf(year: ComparedYear): readonly DayAccount[] {
  const { plan, sides, recorded } = year;
  const [earlier, later] = sides;
  if (earlier === undefined || later === undefined) return [];
  return plan.days.flatMap((day, index) => {
    if ([earlier, later].some(({ samples }) => samplesOfDay(samples, index).length === 0)) return [];
    const harmOn = (side?: YearSide): Harm => (side === undefined ? new Map() : harmOf(year, side, index));
    const before = harmOn(earlier);
    const after = harmOn(later);
    const reference = harmOn(recorded?.[1]);
    const worse = recorded === undefined ? [] : clearlyWorseIn(after, reference);
    const isBehind = worse.length > 0;
    const stage = isBehind ? Math.min(...worse.map((measure) => stageFor(day, measure))) : day.stage;
    // An incomplete shop fails for lack of a program, and not for lack of a protection.
    const isProtected = COMPLETE_STAGE <= earlier.stage && earlier.stage < day.stage && day.stage <= later.stage;
    const saved: Harm = isProtected && !isBehind ? excessOf(before, after) : new Map();
    const isUnavoidable =
      [before, after, reference].every(({ size }) => size > 0) && excessOf(reference, harmOn(recorded?.[0])).size === 0;
    const isPaged = samplesOfDay(later.samples, index).some((sample) => sample.isPaged === true);
    return [{ day, before, after, reference, isBehind, stage, saved, isUnavoidable, isPaged }];
  });
}

function harmOf(year: ComparedYear, side: YearSide, day: number): Harm {
  const samples = samplesOfDay(side.samples, day);
  const counts = year.plan.measures.map((measure, index) => [measure, totalOf(samples, index)[1]] as const);
  return new Map(counts.filter(([measure, count]) => count > 0 && isExpectedOf(year, side, measure)));
}

/** The book's shop owes no receipts or reports before it is complete. */
export function isExpectedOf({ recorded }: ComparedYear, { stage }: YearSide, measure: YearMeasure): boolean {
  return recorded === undefined || stage >= COMPLETE_STAGE || (measure !== "receipts" && measure !== "report");
}

export function excessOf(harm: Harm, other: Harm): Harm {
  const differences = [...harm].map(([measure, count]) => [measure, count - (other.get(measure) ?? 0)] as const);
  return new Map(differences.filter(([, count]) => count > 0));
}

/** Days of earlier stages measure receipts and reports too, which only the complete shop sends. */
export function stageFor(day: YearDay, measure: YearMeasure): number {
  return measure === "receipts" || measure === "report" ? Math.max(day.stage, COMPLETE_STAGE) : day.stage;
}

function clearlyWorseIn(harm: Harm, reference: Harm): readonly YearMeasure[] {
  return [...excessOf(harm, reference)]
    .filter(([measure, count]) => count > Math.max(TOLERATED[measure], TOLERATED_SHARE * (reference.get(measure) ?? 0)))
    .map(([measure]) => measure);
}

/** `lost` orders were taken, and are missing from the database at the end. */
export function ordersOf(
  { measures }: YearPlan,
  side?: YearSide,
): Readonly<Record<"placed" | "kept" | "lost", number>> {
  const [taken, failed] = totalOf(side?.samples ?? [], measures.indexOf("orders"));
  const [, lost] = totalOf(side?.samples ?? [], measures.indexOf("stored"));
  return { placed: taken + failed, kept: taken - lost, lost };
}
