// Replays the learner's commands, and follows a measure that has a gauge until its backlog is gone.
import type { Millis, World } from "@workbook/engine";
import type { Application } from "../application.ts";
import type { Gauge } from "../gauge.ts";
import { type PostmortemAttempt, replayCommands } from "./attempt.ts";
import { observerOf } from "./observe.ts";

/** A measure must stay within its limit for this long to count as recovered. */
const STEADY_MILLIS = 60_000;
/** Over a shorter time, the ups and downs between two jobs can hide that a backlog shrinks. */
const TREND_MILLIS = 120_000;
const STEP_MILLIS = 20_000;
/** How long a repair may take to have any effect, and how long a shrinking backlog is followed. */
const PATIENCE_MILLIS = 360_000;
const BACKLOG_MILLIS_MAX = 3_600_000;

/** The times of `gaugeIn` count from the ticket. */
export function gaugeAttemptOf(
  application: Application,
  [start, end]: readonly [World, World],
  gaugeIn: (world: World) => Gauge,
): PostmortemAttempt {
  const origin = start.simulation.now;
  const observer = observerOf(application);
  const commands = replayCommands(application, [start, end], observer);
  const isSettled = (world: World): boolean => {
    const gauge = gaugeIn(world);
    const waited = world.simulation.now - end.simulation.now;
    if (isSteady(gauge)) return waited >= STEADY_MILLIS;
    return waited >= (isImproving(gauge) ? BACKLOG_MILLIS_MAX : PATIENCE_MILLIS);
  };
  let settled = end;
  if (commands.some(({ isChange }) => isChange))
    while (!isSettled(settled)) settled = observer.watch(settled, settled.simulation.now + STEP_MILLIS);
  const gauge = gaugeIn(settled);
  const isServing = isSteady(gauge);
  const recovery = isServing ? recoveryOf(gauge) : undefined;
  return {
    commands,
    requests: [],
    gauge,
    pods: observer.pods(),
    endsAt: settled.simulation.now,
    isServing,
    recoveredAt: recovery !== undefined && recovery > 0 ? origin + recovery : undefined,
    ownFailures: [],
    settled,
  };
}

function latestOf({ readings, periodMillis }: Gauge, millis = STEADY_MILLIS): Gauge["readings"] {
  return readings.slice(-1 - Math.ceil(millis / periodMillis));
}

function isSteady(gauge: Gauge): boolean {
  return latestOf(gauge).every(({ kind }) => kind === "good");
}

function isImproving(gauge: Gauge): boolean {
  const latest = latestOf(gauge, TREND_MILLIS);
  return latest.at(-1)?.kind === "good" || (latest.at(-1)?.value ?? 0) < (latest[0]?.value ?? 0);
}

/** The reading from which all were good. Undefined if all were from the start. */
function recoveryOf({ readings }: Gauge): Millis | undefined {
  const last = readings.findLastIndex(({ kind }) => kind !== "good");
  return last === -1 ? undefined : readings[last + 1]?.at;
}
