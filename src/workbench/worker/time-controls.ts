// Moves a running lab through simulated time: forward with the clock or in skips, and back into its history.
// `state.head` is the newest cluster. After a rewind, `state.past` is the earlier time that the learner sees instead.
// `step` simulates up to a given time.
import { trace, type World } from "@workbook/engine";
import type { Pace, Skip } from "../../runtime/protocol/session.ts";
import { nextMoveAt } from "../../runtime/protocol/story.ts";
import { type LabState, lastTraceId } from "../../runtime/simulation/lab-state.ts";
import { startNext, step } from "../../runtime/simulation/run.ts";
import { advanceClock } from "../../runtime/simulation/speed.ts";
import { worldAt } from "../../runtime/simulation/timeline.ts";
import { atTerminals, endVisit, isBusy } from "../../runtime/simulation/visit.ts";

/** How far a skip to the next event looks. */
const NEXT_EVENT_MILLIS_MAX = 10 * 60_000;

const SECOND_MILLIS = 1_000;

/** `trace` returns the lines of the log after a given id, and ids begin at 1. */
const FROM_FIRST_LINE = 0;

/** The pace is the number of simulated seconds for each real one. */
export const PAUSED: Pace = 0;

/** Lets `millis` of real time pass. A simulation stops early when `budget` returns false. */
export function passTime(state: LabState, millis: number, budget: () => boolean): void {
  if (state.scriptDelay > 0) countDownToScript(state, millis);
  else if (state.past === undefined) advanceClock(state, millis, budget);
  else if (state.visit && isBusy(state.visit.lab)) atTerminals(state, (visit) => advanceClock(visit, millis, budget));
  else replayHistory(state, state.past, millis);
}

/** A script is a block of commands that a chapter runs. It starts after a delay, once the terminal is free. */
function countDownToScript(state: LabState, millis: number): void {
  state.scriptDelay = Math.max(0, state.scriptDelay - millis);
  const isTerminalFree = state.running === undefined && state.editing === undefined;
  if (state.scriptDelay === 0 && isTerminalFree) startNext(state);
}

/** Plays the recorded history forward after a rewind, until it reaches the present. */
function replayHistory(state: LabState, from: number, millis: number): void {
  if (state.pace === PAUSED) return;
  endVisit(state);
  const next = from + Math.trunc(millis * state.pace);
  state.past = next >= state.head.simulation.now ? undefined : next;
  state.isChanged = true;
}

export function setPace(state: LabState, pace: Pace): void {
  state.pace = pace;
  state.isPaceSet = true;
  if (state.visit !== undefined) state.visit = { ...state.visit, lab: { ...state.visit.lab, pace } };
}

/**
 * Pauses the clock, and moves on: by a `second`, to the next `moment` at which anything is scheduled, or to the next
 * `event`, which is a line of the log.
 */
export function skip(state: LabState, how: Skip): void {
  setPace(state, PAUSED);
  if (state.past !== undefined) seek(state, findSkipInHistory(state, state.past, how));
  else if (how === "second") step(state, state.head.simulation.now + SECOND_MILLIS);
  else if (how === "moment") step(state, nextScheduledAt(state.head) ?? state.head.simulation.now);
  else simulateToNextLogLine(state);
}

/** The time at which a skip through the history ends. A `moment` is one millisecond there. */
function findSkipInHistory({ head }: LabState, from: number, how: Skip): number {
  if (how === "second") return from + SECOND_MILLIS;
  if (how === "moment") return from + 1;
  const nextLogLine = trace(head, FROM_FIRST_LINE).find((line) => line.at > from);
  return nextLogLine?.at ?? head.simulation.now;
}

function simulateToNextLogLine(state: LabState): void {
  const lastLineId = lastTraceId(state.head);
  const limit = state.head.simulation.now + NEXT_EVENT_MILLIS_MAX;
  while (lastTraceId(state.head) === lastLineId && state.head.simulation.now < limit) {
    const scheduledAt = nextScheduledAt(state.head) ?? limit;
    // The story has the lab's own planned actions, such as a crash, which the engine's schedule does not know.
    const storyActsAt = nextMoveAt(state.story) ?? limit;
    step(state, Math.min(scheduledAt, storyActsAt, limit));
  }
}

/** When the engine delivers its next message, if it has any. */
function nextScheduledAt({ simulation }: World): number | undefined {
  // The agenda is a queue that is ordered by time, and `envelope` is its first message.
  return simulation.agenda?.envelope.at;
}

/** Pauses the clock, and shows the cluster as it was at this time, but not before the lab began (`origin`). */
export function seek(state: LabState, at: number): void {
  endVisit(state);
  setPace(state, PAUSED);
  state.past = at >= state.head.simulation.now ? undefined : Math.max(state.origin, at);
}

/** Moves forward to this time, through the history or by simulating. It never moves back. */
export function catchUp(state: LabState, at: number): void {
  if (state.past !== undefined && at > state.past) seek(state, at);
  if (at > state.head.simulation.now) step(state, at);
}

/** The cluster that the learner sees, which is an earlier one after a rewind. */
export function shownWorld(state: LabState): World {
  return state.past === undefined ? state.head : worldAt(state.timeline, state.past);
}
