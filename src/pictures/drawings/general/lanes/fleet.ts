// A rollout, as the Pods that exist at a few moments of it.
import type { RequestView } from "@workbook/engine";
import type { PictureOptions } from "@workbook/labs";
import { hasCondition } from "../../reading/groups.ts";
import { livesOf, type PodLife, requestsOf } from "../../reading/pod-life.ts";
import { countFrom, type Sample, type SampledRun } from "../../reading/samples.ts";
import type { Span } from "../../sketch/model.ts";
import { FLEET_STATES, type FleetColumn, type FleetState, type LanesPicture } from "./model.ts";

const COLUMNS = 7;
const STEP_MILLIS = 500;

interface Census {
  readonly at: number;
  /** In the order of the lives. */
  readonly states: readonly (FleetState | undefined)[];
  readonly ready: number;
  /** As for `maxSurge`, deleted Pods do not count. */
  readonly total: number;
}

export function fleetLanes(whole: SampledRun, options: PictureOptions["lanes"], lost: number): LanesPicture {
  const { endpoints = 0, podsMax, withinSeconds, axisSeconds = 1 } = options;
  const lives = livesOf(whole);
  const old = lives.filter((life) => whole.samples.slice(0, 1).some(life.activityAt));
  const zero = changesOf(whole, lives, old)[1]?.at ?? 0;
  const run = countFrom(whole, zero);
  const changes = changesOf(run, lives, old);
  // A second release may replace the Pods of the first.
  const final = changes.at(-1)?.states ?? [];
  const doneAt = changes.find(
    ({ states, ready }) =>
      !states.includes("oldPod") &&
      ready >= old.length &&
      final.every((state, index) => state !== "newPod" || states[index] === state),
  )?.at;
  const needed = Math.max((axisSeconds * 1000) / COLUMNS, (changes.at(-1)?.at ?? 0) / (COLUMNS - 1));
  const step = Math.ceil(needed / STEP_MILLIS) * STEP_MILLIS;
  const requests = requestsOf(whole).map((request) => ({ ...request, at: request.at - zero }));
  const columns = Array.from({ length: COLUMNS + 1 }, (_, index) =>
    columnOf({ from: (index - 1) * step, to: index * step }, changes, lives, requests),
  );
  const isInTime = doneAt !== undefined && doneAt <= (withinSeconds ?? Infinity) * 1000;
  const isInBounds = changes.every(({ ready, total }) => ready >= endpoints && total <= (podsMax ?? Infinity));
  return {
    window: { from: -step, to: COLUMNS * step },
    lanes: [],
    isMet: lost === 0 && isInTime && isInBounds,
    fleet: { columns, lost, doneAt, endpoints, podsMax, withinSeconds, replicas: old.length },
  };
}

function changesOf({ samples }: SampledRun, lives: readonly PodLife[], old: readonly PodLife[]): readonly Census[] {
  return samples
    .map((sample) => {
      const states = lives.map((life) => stateOf(life, sample, old.includes(life)));
      const ready = states.filter((state) => state === "oldPod" || state === "newPod").length;
      return { at: sample.at, states, ready, total: ready + states.filter((state) => state === "notReady").length };
    })
    .filter(({ states }, index, all) => states.join() !== all[index - 1]?.states.join());
}

function stateOf(life: PodLife, sample: Sample, isOld: boolean): FleetState | undefined {
  const activity = life.activityAt(sample);
  if (activity === undefined) return undefined;
  if (activity.pod.metadata.deletionTimestamp !== undefined) return activity.container && "deleted";
  if (!hasCondition(activity.pod, "Ready")) return "notReady";
  return isOld ? "oldPod" : "newPod";
}

/** A column shows its worst moment, so that a brief shortage is not missed. */
function columnOf(
  { from, to }: Span,
  changes: readonly Census[],
  lives: readonly PodLife[],
  requests: readonly RequestView[],
): FleetColumn {
  const sent = requests.filter(({ at }) => at >= from && at < to);
  const losses = sent.filter(({ outcome }) => outcome !== "served");
  const lostShare = sent.length === 0 ? undefined : losses.length / sent.length;
  const within = changes.filter(({ at }, index) => at < to && (changes[index + 1]?.at ?? Infinity) > from);
  const [worst] = within.toSorted((a, b) => a.ready - b.ready || b.total - a.total || b.at - a.at);
  const pods = lives.flatMap((life, index) => {
    const isLosing = losses.some(({ ip }) => ip !== undefined && ip === life.ip);
    const absent = life.grace === undefined ? "notReady" : "deleted";
    const state = worst?.states[index] ?? (isLosing ? absent : undefined);
    return state === undefined ? [] : [{ state, isLosing }];
  });
  const stacked = FLEET_STATES.flatMap((state) => pods.filter((pod) => pod.state === state));
  return { from, to, lostShare, ready: worst?.ready ?? 0, pods: stacked };
}
