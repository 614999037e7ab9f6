// Spreads the schedules of one answer over threads. Each thread applies the answer and plays some of them, in any order.
// One thread then counts all outcomes in the order of their numbers, so the report does not depend on who played what.
import type { Lab } from "../model/lab.ts";
import { countDays } from "./bad-days.ts";
import { EVENTS_MAX } from "./grade.ts";
import { FAILING_SCHEDULES_MAX, type Grading } from "./grading-state.ts";
import type { PlayedSchedule } from "./outcome.ts";

export interface SpreadPlan {
  readonly threads: number;
  /** The numbers of the schedules. A thread takes one batch at a time. */
  readonly batches: readonly (readonly number[])[];
  /** The grade needs no more schedules after this many have failed. */
  readonly failuresMax: number;
}

/** Every thread boots its own cluster and compiles its own code, so more of them gain little. */
const THREADS_MAX = 4;

/** What makes a thread worth its start. Short schedules end while V8 still optimizes their code on another core. */
const BAD_DAYS = { schedulesPerThread: 3, coresPerThread: 1, batch: 1, failuresMax: Number.POSITIVE_INFINITY };
const SHORT = { schedulesPerThread: 250, coresPerThread: 2, batch: 10, failuresMax: FAILING_SCHEDULES_MAX };

export function planSpread(lab: Lab, wanted: { readonly count: number; readonly cores: number }): SpreadPlan {
  const { schedulesPerThread, coresPerThread, batch, failuresMax } = lab.play.days === undefined ? SHORT : BAD_DAYS;
  const count = Math.max(wanted.count, countDays(lab));
  const useful = Math.min(THREADS_MAX, wanted.cores / coresPerThread, count / schedulesPerThread);
  const schedules = Array.from({ length: count }, (_, schedule) => schedule);
  const batches = schedules
    .filter((first) => first % batch === 0)
    .map((first) => schedules.slice(first, first + batch));
  return { threads: Math.max(1, Math.floor(useful)), batches, failuresMax };
}

/** Whether the grade will end before the remaining batches. */
export function endsEarly({ failuresMax }: SpreadPlan, played: readonly PlayedSchedule[]): boolean {
  const events = played.reduce((sum, { outcome }) => sum + outcome.events, 0);
  return events > EVENTS_MAX || played.filter(({ passed }) => !passed).length >= failuresMax;
}

/** Gives a grade that has just begun the schedules that need not be played again. It plays any others itself. */
export function withPlayed(grading: Grading, played: readonly PlayedSchedule[]): Grading {
  return { ...grading, outcomes: new Map(), played: new Map(played.map((one) => [one.schedule, one])) };
}
