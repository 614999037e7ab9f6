// Finds the connection that plays at a moment of the animation.
import { timeTrips } from "../timing.ts";
import { type CallsMoment, type CallsPicture, durationsOf } from "./model.ts";
import { journeyAt } from "./selection.ts";

interface PlayedMoment extends CallsMoment {
  /** Whether all other connections have played. */
  readonly isLast: boolean;
}

/** With `holdsReply`, a proxy on whose connection the picture rests replies only after its own connections. */
export function momentAt(data: CallsPicture, share: number, holdsReply: boolean): PlayedMoment {
  const { shownAtEnd } = data;
  const durations = durationsOf(data);
  const pause = holdsReply ? pauseOf(data) : 1;
  let left = share * durations.reduce((sum, millis) => sum + millis, 0);
  for (const [index, millis] of durations.entries()) {
    const played = index === shownAtEnd ? millis * pause : millis;
    if (share < 1 && left < played) return { index, share: left / millis, isLast: false };
    left -= played;
  }
  const resumed = pause + left / (durations[shownAtEnd] ?? 1);
  return { index: shownAtEnd, share: share < 1 ? Math.min(1, resumed) : 1, isLast: true };
}

/** The share of the resting connection that plays before the later ones. */
function pauseOf(data: CallsPicture): number {
  const [resting, next] = data.connections.slice(data.shownAtEnd, data.lastPlayed + 1);
  if (resting === undefined || resting.isLookup || next?.call !== resting.call) return 1;
  return timeTrips(journeyAt(data, data.shownAtEnd, false).trips).find(({ isReturn }) => isReturn)?.begins ?? 1;
}
