import { expect, test } from "vitest";
import { planOf, play, prepare } from "./play.ts";
import { stories } from "./stories/index.ts";

/** `node test/swarm/run.ts --count 1000` plays many schedules of each story. */
const SEED = 1;

test.each(stories.map((story) => [story.name, story] as const))(
  "%s: laws hold under faults, the end is reached, then nothing is written",
  (_, story) => {
    expect(play(story, prepare(story), planOf(story, SEED))).toBeUndefined();
  },
);
