// An HPA that writes the same field as Flux, and the peak at which the two disagree.
import type { Measure } from "../../../../runtime/protocol/lab-picture.ts";
import { amountOf } from "../../reading/measures.ts";
import type { Bar, Note, Row } from "../../sketch/model.ts";
import { faultIn, say } from "../../sketch/reading.ts";
import { periodsOf } from "./history.ts";
import type { State } from "./states.ts";

export function autoscalerRow(states: readonly State[], peakAt: number): Row {
  // The rehearsed peak may set a range of its own, so only the earlier states have the learner's.
  const beforePeak = states.filter(({ at }) => at <= peakAt);
  const range = rangeIn(beforePeak.at(-1));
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
    notes: rangeFaults(beforePeak),
  };
}

/** The HPA must keep the range of replicas that it began with. */
function rangeFaults(states: readonly State[]): readonly Note[] {
  const periods = periodsOf(states, (state) => JSON.stringify(rangeIn(state)));
  const last = periods.at(-1);
  if (last === undefined || last.value === periods[0]?.value) return [];
  const range = rangeIn(states.at(-1));
  if (range === undefined) return [faultIn(last, say("missing"))];
  const wanted = rangeIn(states[0]);
  return [faultIn(last, say("otherRange", { ...range, wantedMin: wanted?.min ?? "", wantedMax: wanted?.max ?? "" }))];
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
  peakPods: number,
): {
  readonly notes: readonly Note[];
  readonly measure: Measure;
} {
  const podCounts = periodsOf(
    states.filter(({ at }) => at >= peakAt),
    ({ cluster }) => Number(cluster),
  );
  const atPeak = podCounts.find(({ value }) => value === peakPods);
  const cutBack = podCounts.find(({ from, value }) => from === atPeak?.to && value < peakPods);
  const measure = amountOf("podsCut", cutBack ? peakPods - cutBack.value : 0);
  if (atPeak === undefined) return { notes: [], measure };
  const { from, to } = cutBack ?? atPeak;
  const text = cutBack
    ? say("cutsBack", { count: peakPods, kept: cutBack.value })
    : say("keepsPods", { count: peakPods });
  return { notes: [{ from, to, text, tone: cutBack ? "bad" : "good" }], measure };
}
