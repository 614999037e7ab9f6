// A drawing has no timers or transitions. It computes each position from the displayed time with these functions.

/** How far `time` has advanced from `start` to `end`, between 0 and 1. */
export function progress(time: number, start: number, end: number): number {
  if (time >= end) return 1;
  return time <= start ? 0 : (time - start) / (end - start);
}

/** Starts and ends slowly. */
export function ease(share: number): number {
  return share * share * (3 - 2 * share);
}

export function mix(from: number, to: number, share: number): number {
  return from + (to - from) * share;
}

/** The eased progress of a movement. */
export function during(share: number, start: number, end: number): number {
  return ease(progress(share, start, end));
}
