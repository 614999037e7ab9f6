// An HPA that writes the same field as Flux, and the peak at which the two disagree.
import type { Measure } from "../../session/lab-picture.ts";
import { amountOf } from "../reading/measures.ts";
import type { Bar, Note, Row } from "../sketch/model.ts";
import { faultIn, say } from "../sketch/reading.ts";
import { periodsOf } from "./history.ts";
import type { State } from "./states.ts";

/** `peakAt` is where the learner's run ends, and with it the learner's limits. */
export function autoscalerRow(states: readonly State[], peakAt: number): Row {
  const beforePeak = states.filter(({ at }) => at <= peakAt);
  const range = rangeIn(beforePeak.at(-1));
  const wanted = rangeIn(beforePeak[0]);
  const periods = periodsOf(beforePeak, (state) => JSON.stringify(rangeIn(state)));
  const last = periods.at(-1);
  const isChanged = last !== undefined && last.value !== periods[0]?.value;
  const fault = range
    ? say("otherRange", { ...range, wantedMin: wanted?.min ?? "", wantedMax: wanted?.max ?? "" })
    : say("missing");
  const bars = periodsOf(states, desiredIn).flatMap(({ value: count, ...span }): readonly Bar[] =>
    count === undefined ? [] : [{ ...span, paint: "gray", text: say("wantsPods", { count }) }],
  );
  return {
    title: "HPA",
    subtitle: range && say("range", range),
    glyph: "autoscaler",
    color: "gray",
    isMinor: true,
    bars,
    notes: isChanged ? [faultIn(last, fault)] : [],
  };
}

function rangeIn(state: State | undefined): Readonly<Record<"min" | "max", string>> | undefined {
  const spec = state?.autoscaler?.spec;
  return spec && { min: String(spec.minReplicas ?? 1), max: String(spec.maxReplicas) };
}

/** An HPA reports no number until it has metrics, and never asks for less than its minimum. */
function desiredIn({ autoscaler }: State): number | undefined {
  return autoscaler && Math.max(autoscaler.spec.minReplicas ?? 1, autoscaler.status?.desiredReplicas ?? 0);
}

/** What became of the Pods that the HPA added at the peak. */
export function outcomeOfPeak(
  states: readonly State[],
  peakAt: number,
  peak: number,
): {
  readonly notes: readonly Note[];
  readonly measure: Measure;
} {
  const counts = periodsOf(
    states.filter(({ at }) => at >= peakAt),
    ({ cluster }) => Number(cluster),
  );
  const reached = counts.find(({ value }) => value === peak);
  const cut = counts.find(({ from, value }) => from === reached?.to && value < peak);
  const measure = amountOf("podsCut", peak - (cut?.value ?? peak));
  if (reached === undefined) return { notes: [], measure };
  const { from, to } = cut ?? reached;
  const text = cut ? say("cutsBack", { count: peak, kept: cut.value }) : say("keepsPods", { count: peak });
  return { notes: [{ from, to, text, tone: cut ? "bad" : "good" }], measure };
}
