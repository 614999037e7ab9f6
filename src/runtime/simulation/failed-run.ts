import { record } from "@workbook/engine";
import { type FailureTarget, type Lab, stepInto } from "@workbook/labs";
import { createLabState, type LabState } from "./lab-state.ts";
import { storyFor } from "../protocol/story.ts";

/** A lab in the test run of a check, paused at its failure. It can be rewound, and the remaining faults are its story. */
export function failedRunState(lab: Lab, target: FailureTarget): LabState {
  const { summary, drawn, start, earlier, world, pending } = stepInto(lab, target);
  const story = storyFor(lab, start, drawn);
  return {
    ...createLabState(lab, record(start).inputs.length, start),
    head: world,
    timeline: { marks: [...earlier, world] },
    story: { ...story, done: story.moves.length - pending.length },
    isPaceSet: true,
    testRun: summary,
  };
}
