// An election takes a few simulated milliseconds. The view queues its moments and shows each long enough to be seen, then catches up while nothing happens.
import type { RaftMoment, RaftView } from "@workbook/engine";

export const FLIGHT_MILLIS = 520;
/** For a tenth of a simulated second of a timer that runs down. */
const TICK_MILLIS = 190;
const BLINK_MILLIS = 60;
/** The longest playback of the queue, in real time. */
const QUEUE_MILLIS_MAX = 9000;

function isVote({ sent }: RaftMoment): boolean {
  return sent.some(({ kind }) => kind === "ask" || kind === "yes" || kind === "no");
}

/** How long a moment is shown. */
export function durationOf({ sent, members }: RaftMoment): number {
  if (sent.length > 0) return FLIGHT_MILLIS;
  return members.some(({ timer }) => timer?.hasMissed) ? TICK_MILLIS : BLINK_MILLIS;
}

/** Queues the new moments of the next snapshot. The queue's first moment is the one shown. A rewind empties it. */
export function enqueueMoments(queue: readonly RaftMoment[], last: RaftView, next: RaftView): readonly RaftMoment[] {
  if (next.now < last.now) return [];
  const known = new Set(last.moments.map(idOf));
  const added = next.moments.filter((moment) => moment.at >= last.now && !known.has(idOf(moment)));
  // What the reader does must not wait behind routine writes.
  const hasFaultChanged = faultsOf(last) !== faultsOf(next);
  const all = [...(hasFaultChanged ? [] : queue), ...added];
  const takesLongerThan = (moments: readonly RaftMoment[], limit: number): boolean =>
    moments.reduce((sum, moment) => sum + durationOf(moment), 0) > limit;
  // Routine moments are skipped first, oldest first, and the one that is shown stays.
  while (all.length > 1 && takesLongerThan(all, all.some(isVote) ? QUEUE_MILLIS_MAX : QUEUE_MILLIS_MAX / 2)) {
    const routine = all.findIndex((moment, index) => index > 0 && !isVote(moment));
    all.splice(Math.max(1, routine), 1);
  }
  return all;
}

export function idOf({ at, sent }: RaftMoment): string {
  return `${at} ${sent[0]?.order}`;
}

function faultsOf({ members, links }: RaftView): string {
  return [...members.map(({ state }) => state), ...links.map(({ cutBy }) => cutBy.length)].join();
}
