// The parts that several pictures of a Pod's termination share. They find the deleted Pod, crop the time axis, and make
// the bars for its traffic and its application. A `life` is what has happened to one Pod during the run, and a label's
// `key` names an entry in the catalog time-lanes.json.
import { isProxiedTo } from "@workbook/engine";
import { clamp } from "../../../views/geometry.ts";
import { livesOf, type PodLife } from "../../reading/pod-life.ts";
import { type Sample, type SampledRun, spansOf } from "../../reading/samples.ts";
import type { Span } from "../../sketch/model.ts";
import type { LaneBar, LanesResult, LaneMark } from "./model.ts";

/** A longer run is cropped to the seconds that matter. */
const WHOLE_RUN_MILLIS_MAX = 45_000;
const MARGIN_MILLIS = 3000;

/** The first Pod that was deleted. Only such a Pod has a grace period, which begins at its deletion. */
export function deletedPod(run: SampledRun): PodLife | undefined {
  return livesOf(run).find(({ grace }) => grace !== undefined);
}

/** An empty picture, for a run that has no Pod to show. */
export function noLanes(run: SampledRun): LanesResult {
  return { data: { window: windowOf(run, undefined), lanes: [] } };
}

/** The part of the run to show: all of a short one, and otherwise `focus` with a margin. */
export function windowOf({ length }: SampledRun, focus: Span | undefined): Span {
  if (focus === undefined || length <= WHOLE_RUN_MILLIS_MAX) return { from: 0, to: length };
  return { from: Math.max(0, focus.from - MARGIN_MILLIS), to: Math.min(length, focus.to + MARGIN_MILLIS) };
}

export function deletionMarks({ grace }: PodLife): readonly LaneMark[] {
  return grace === undefined ? [] : [{ at: grace.from, text: { key: "podDeleted" } }];
}

export function isListening(life: PodLife, sample: Sample): boolean {
  return life.activityAt(sample)?.container?.state === "serving";
}

/** The periods in which kube-proxy's rules lead to a Pod that does not listen, so that requests are lost. */
export function gapsOf(run: SampledRun, life: PodLife): readonly Span[] {
  return spansOf(run, (sample) => isProxiedTo(sample.world, life.ip) && !isListening(life, sample));
}

/** Draws a period in which kube-proxy's rules lead to a Pod as two bars, before and after its deletion. */
export function routedBars({ from, to }: Span, { grace }: PodLife): readonly LaneBar[] {
  // If the deletion is not within the period, one of the two bars has no length.
  const deletedAt = clamp(grace?.from ?? to, from, to);
  return [
    { from, to: deletedAt, tone: "act", text: { key: "routed" } },
    { from: deletedAt, to, tone: "wait", text: { key: "stillRouted" }, note: { key: "lag" } },
  ];
}

/** The bars of the application's states, which are solid while it listens. */
export function listeningBars(run: SampledRun, life: PodLife): readonly LaneBar[] {
  const deletedAt = life.grace?.from ?? Infinity;
  const sigtermAt = life.sigterms.at(-1) ?? Infinity;
  // `spansOf` joins consecutive samples for which this function returns the same state.
  const spans = spansOf(run, (sample) => {
    const isBeforeSigterm = sample.at < sigtermAt;
    // The preStop hook runs between the deletion and SIGTERM.
    const isInHook = sample.at >= deletedAt && isBeforeSigterm;
    if (isListening(life, sample)) return isInHook ? "hook" : "serving";
    const container = life.activityAt(sample)?.container;
    // Before SIGTERM, the container's own state, such as `starting`, says why it does not listen.
    if (isBeforeSigterm) return container?.state;
    return container === undefined ? "exited" : "shutdown";
  });
  return spans.map(({ value: state, ...span }) => {
    const listens = state === "serving" || state === "hook";
    return { ...span, tone: listens ? "good" : "plain", isHollow: !listens, text: { key: state } };
  });
}
