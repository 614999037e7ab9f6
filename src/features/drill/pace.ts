import type { DrillStory } from "../../kinds/drill/protocol.ts";
import { mix, progress } from "../../pictures/drawings/kit/layout/motion.ts";

/** A longer time without a change plays as quickly as this one. */
const QUIET_MILLIS_MAX = 8000;

/** Gives the time at a share of the runs' common replay, which hurries through the minutes in which nothing changes. */
export function timeOfShare(stories: readonly DrillStory[]): (share: number) => number {
  const pods = stories.flatMap((story) => story.pods);
  const length = Math.max(...stories.map((story) => story.length));
  const changes = pods.flatMap(({ states, isLosing }) => [...states, ...isLosing].map(([at]) => at));
  const times = [...new Set([0, ...changes.filter((at) => at > 0 && at < length), length])].toSorted((a, b) => a - b);
  // For each of the times, how much of the replay has been played by then.
  const played: number[] = [];
  let total = 0;
  for (const [index, at] of times.entries()) {
    total += Math.min(QUIET_MILLIS_MAX, at - (times[index - 1] ?? 0));
    played.push(total);
  }
  return (share) => {
    const index = played.findLastIndex((sum) => sum <= share * total);
    const part = progress(share * total, played[index] ?? 0, played[index + 1] ?? total);
    return mix(times[index] ?? 0, times[index + 1] ?? length, part);
  };
}
