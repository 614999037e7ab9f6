// What the replay shows at one time, if the application's measure has a gauge.
import type { Gauge } from "@workbook/labs";
import type { Replay } from "./diagram-layout.ts";
import { countsOf } from "./gauge-graph.tsx";
import type { DiagramMoment } from "./replay-moment.ts";

export interface GaugeMoment extends DiagramMoment {
  readonly reading: Gauge["readings"][number] | undefined;
  readonly failingCalls: NonNullable<Replay["pods"][number]["failingCalls"]>;
}

const BADGES = { good: "check", slow: "pause", bad: "cross" } as const;

/** A tier that logs no error may still do no work, so a wire is never drawn as healthy. */
export function gaugeMomentAt({ diagram, gauge, pods }: Replay, time: number): GaugeMoment {
  const reading = gauge?.readings.findLast(({ at }) => at <= time) ?? gauge?.readings[0];
  const { tiers = {}, failingCalls = [] } = pods.findLast(({ at }) => at <= time) ?? {};
  const counts = reading === undefined ? [] : countsOf(reading);
  const notes = diagram.places.flatMap(({ part, count }) =>
    counts.filter(({ name }) => name === count).map(({ text }) => [part, text] as const),
  );
  return {
    reading,
    failingCalls,
    request: undefined,
    badge: reading && BADGES[reading.kind],
    wires: Object.fromEntries(failingCalls.map(({ part }) => [part, "broken"])),
    faults: [],
    dots: [],
    pods: tiers,
    notes: Object.fromEntries(notes),
  };
}
