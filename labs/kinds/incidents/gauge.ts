// A gauge is the history of a measure that is an age, such as that of the oldest receipt in a queue.
import type { Millis } from "@workbook/engine";

export interface Gauge {
  /** Selects its texts in the catalogs of the page and the command line. */
  readonly measure: "receipts" | "reports" | "writes";
  /** The highest healthy value. */
  readonly limit: Millis;
  /** The time between two readings. */
  readonly periodMillis: Millis;
  readonly readings: readonly GaugeReading[];
}

export interface GaugeReading {
  readonly at: Millis;
  readonly value: Millis;
  /** `bad`: work has failed, or was lost or repeated, since the previous reading. `slow`: the value is over the limit. */
  readonly kind: "good" | "slow" | "bad";
  /** `waiting` and `unreadable` are present numbers, and the others are sums so far. */
  readonly counts: Readonly<Partial<Record<"waiting" | "unreadable" | "failed" | "lost" | "repeated", number>>>;
}

const PERIOD_MILLIS = 10_000;

/** A longer history gets longer periods. */
const READINGS_MAX = 360;

interface Source extends Pick<Gauge, "measure" | "limit"> {
  readonly from: Millis;
  readonly to: Millis;
  /** The time that becomes 0. A reading falls on it. */
  readonly origin: Millis;
  readonly read: (at: Millis) => Pick<GaugeReading, "value" | "counts">;
}

export function sampleGauge({ measure, limit, from, to, origin, read }: Source): Gauge {
  const periodMillis = PERIOD_MILLIS * Math.max(1, Math.ceil((to - from) / PERIOD_MILLIS / READINGS_MAX));
  const readings: GaugeReading[] = [];
  for (let at = Math.ceil((from - origin) / periodMillis) * periodMillis; at <= to - origin; at += periodMillis) {
    const { value, counts } = read(origin + at);
    const hasNewHarm = harmOf(counts) > harmOf(readings.at(-1)?.counts ?? {});
    const byValue = value > limit ? "slow" : "good";
    readings.push({ at, value, counts, kind: hasNewHarm ? "bad" : byValue });
  }
  return { measure, limit, periodMillis, readings };
}

function harmOf({ failed = 0, lost = 0, repeated = 0 }: GaugeReading["counts"]): number {
  return failed + lost + repeated;
}
