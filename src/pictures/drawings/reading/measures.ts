// The numbers that stand beside a repair.
import type { Measure } from "../../../runtime/protocol/lab-picture.ts";

export function countWhere<Item>(
  kind: Measure["kind"],
  items: readonly Item[],
  counts: (item: Item) => boolean,
): Measure {
  return { kind, count: items.filter((item) => counts(item)).length, total: items.length };
}

export function isShort({ count, total }: Measure): boolean {
  return count < total;
}

/** A number that has no total. */
export function amountOf(kind: Measure["kind"], count: number): Measure {
  return { kind, count, total: count, value: String(count) };
}

export function totalSeconds(
  kind: Measure["kind"],
  spans: readonly Readonly<Record<"from" | "to", number>>[],
): Measure {
  return amountOf(kind, Math.round(spans.reduce((sum, { from, to }) => sum + to - from, 0) / 1000));
}
