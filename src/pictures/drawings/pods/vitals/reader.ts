// Reads the vitals drawing: a timeline of one container during a test run, with the periods that the task's goals are
// about. Times are in milliseconds since the run began.
import { forPresentGoal, type PictureResult, type Reader, type Run } from "../../contract.ts";
import { livesOf, type PodLife } from "../../reading/pod-life.ts";
import { type SampledRun, sampleRun } from "../../reading/samples.ts";
import type { VitalsGoal, VitalsOptions, VitalsPicture } from "./model.ts";
import { findHungPod } from "./read-faults.ts";
import { findPeriod, goalOfCheck } from "./present-goal.ts";
import { readTimeline } from "./read-timeline.ts";

export const vitalsReader: Reader<"vitals", VitalsPicture> = {
  read: vitalsOf,
  showsTrouble,
  measures: () => [],
  replay: ({ phases, from = 0, length }) => ({ isEmpty: phases.length === 0, window: { from, to: length } }),
};

/** The grader's verdict comes first, because a correct answer may lose requests too. */
function showsTrouble({ isSolved, customers }: VitalsPicture): boolean {
  if (isSolved !== undefined) return !isSolved;
  return customers.some(({ isServed }) => !isServed);
}

function vitalsOf(recorded: Run, options: VitalsOptions): PictureResult<VitalsPicture> {
  const { app } = options;
  const run = sampleRun(recorded);
  const lives = livesOf(run);
  const goals = goalsOf(options);
  const check = options.byStep === true ? recorded.failedCheck : undefined;
  const window = findPeriod(goals, check, run.length);
  const timeline = readTimeline(run, { lives, life: chooseReplica(run, lives, app), goals, window });
  // A lab can hide a part of its picture until the learner has found that fact with a command.
  const isHidden = (part: "status" | "probes"): boolean => recorded.sight.coverOf(part) !== undefined;
  const whole = {
    ...timeline,
    name: app,
    probes: isHidden("probes") ? [] : timeline.probes,
    isSolved: recorded.isSolved,
    hidden: { status: isHidden("status"), probes: isHidden("probes") },
  };
  return { data: forPresentGoal(goalOfCheck(check), whole).content };
}

/** Chooses the Pod to draw: the replica of `app` that the test made hang, or else the first one. */
function chooseReplica(run: SampledRun, lives: readonly PodLife[], app: string): PodLife | undefined {
  const replicas = lives.filter(({ name }) => name === app || name.startsWith(`${app}-`));
  const hungPod = findHungPod(run);
  return replicas.find(({ name }) => name === hungPod) ?? replicas[0];
}

function goalsOf({ goals = [] }: VitalsOptions): readonly VitalsGoal[] {
  return goals.map(({ fromSeconds, toSeconds, ...goal }) => ({
    ...goal,
    from: fromSeconds * 1000,
    to: toSeconds * 1000,
  }));
}
