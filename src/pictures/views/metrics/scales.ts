// The axes of a graph, and how its values and times are written. The symbols of units are the same in every language.
import type { GraphView } from "@workbook/engine";

type Unit = GraphView["unit"];
type Multiple = readonly [size: number, symbol: string];

function metric(suffix: string): readonly Multiple[] {
  return ["", "k", "M", "G", "T"].map((prefix, index) => [1000 ** index, prefix + suffix]);
}

const MULTIPLES: Readonly<Record<Unit, readonly Multiple[]>> = {
  count: metric(""),
  perSecond: metric("/s"),
  ratio: [[0.01, "%"]],
  seconds: [
    [0.001, " ms"],
    [1, " s"],
  ],
  bytes: [" B", " KiB", " MiB", " GiB", " TiB"].map((symbol, index) => [1024 ** index, symbol]),
};

function multipleFor(value: number, unit: Unit): Multiple {
  return MULTIPLES[unit].findLast(([size]) => size <= Math.abs(value)) ?? MULTIPLES[unit][0] ?? [1, ""];
}

/** `reference` chooses the multiple, so that the labels of an axis share one. */
export function formatQuantity(value: number, unit: Unit, reference: number = value): string {
  const [size, symbol] = multipleFor(reference, unit);
  const scaled = value / size;
  return `${Number(scaled.toPrecision(Math.abs(scaled) < 100 ? 3 : 4))}${symbol}`;
}

/** Round values that include zero and all of `values`. */
export function levelsFor(values: readonly number[], unit: Unit): readonly number[] {
  const lowest = Math.min(0, ...values);
  const highest = Math.max(0, ...values);
  if (lowest === highest) return [0, 1];
  const [size] = multipleFor(Math.max(highest, -lowest), unit);
  const isWhole = unit === "count" && values.every(Number.isInteger);
  const least = Math.max(highest / 4 - lowest / 4, isWhole ? 1 : 1e-300);
  const power = size * 10 ** Math.floor(Math.log10(least / size));
  const step = [1, 2, 2.5, 5].map((factor) => factor * power).find((it) => it >= least && (!isWhole || it % 1 === 0));
  const interval = step ?? power * 10;
  const first = Math.floor(lowest / interval);
  return Array.from({ length: Math.ceil(highest / interval) - first + 1 }, (_, index) => (first + index) * interval);
}

const TICK_MINUTES = [1, 2, 5, 10, 15, 30, 60, 120, 180, 360, 720, 1440];

/** At most five round times from `from` to `to`. */
export function ticksBetween(from: number, to: number): readonly number[] {
  const minutes = (to - from) / 60_000;
  const step = 60_000 * (TICK_MINUTES.find((it) => it * 4 >= minutes) ?? Math.ceil(minutes / 5760) * 1440);
  const first = Math.ceil(from / step);
  return Array.from({ length: Math.floor(to / step) - first + 1 }, (_, index) => (first + index) * step);
}

/** `09:05:30`, on the cluster's clock, as in its logs. */
export function clockTime(at: number): string {
  return new Date(at).toISOString().slice(11, 19);
}
