import { expect, test } from "vitest";
import { planOf, play, prepare } from "./play.ts";
import { stories } from "./stories/index.ts";

/** This plays a few schedules of each story; `node test/swarm/run.ts --count 1000` plays many. */
const SCHEDULES = 2;

test.each(stories.map((story) => [story.name, story] as const))(
  "%s: laws hold under faults, the end is reached, then nothing is written",
  (_, story) => {
    const prepared = prepare(story);
    for (let seed = 1; seed <= SCHEDULES; seed++) {
      const broken = play(story, prepared, planOf(story, seed));
      expect([seed, broken?.law, broken?.at, broken?.what]).toEqual([seed, undefined, undefined, undefined]);
    }
  },
);
