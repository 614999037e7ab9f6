import type { Drawn } from "../../model/lab.ts";
import type { Finding } from "../../model/report.ts";
import type { Recording } from "../../scenario/recording.ts";
import { drawParameters } from "../draw.ts";
import { givenBy, type Grading, isPrediction, reportOf, step } from "../grade.ts";
import { recordRuns } from "./recording.ts";
import { runSchedule } from "../schedule.ts";
import { recordFailure } from "./shrink.ts";

export interface TestRun {
  readonly recording: Recording;
  readonly drawn: Drawn;
  /** The first check that fails in this run, with this run's numbers. */
  readonly finding?: Finding;
}

/** Judges and records the schedule with this number, as a grade does. `grading` must not have run any schedule. */
export function recordTestRun(grading: Grading, schedule: number): TestRun {
  const { lab, seeds } = grading;
  const drawn = drawParameters(lab, seeds.seed, schedule);
  const skipped = { ...grading, run: schedule, passed: schedule, seeds: { ...seeds, count: schedule + 1 } };
  const { findings } = reportOf(step({ ...skipped, isRunAgain: true, outOfScope: undefined }, 1));
  const finding = findings.find(({ passed }, index) => !passed && !isPrediction(lab.checks[index]));
  if (finding === undefined) return { drawn, recording: recordPass(grading, drawn) };
  return { drawn, finding, recording: recordFailure(givenBy(grading), finding.id, drawn) };
}

/** Nothing happens in a schedule without moves, so that recording shows how the files are applied. */
function recordPass(grading: Grading, drawn: Drawn): Recording {
  const { lab, submission, staged, start } = grading;
  const { frames, moves } = runSchedule(givenBy(grading), drawn);
  const scheduled = { start: staged.world, frames };
  if (moves.length > 0 || lab.takesCommands === true) return scheduled;
  const files = Object.entries(submission.files).map(([path, text]) => ({ path, text }));
  const steps = [...files, { play: "apply" }, { waitMillis: lab.play.lengthMillis(drawn) }] as const;
  return recordRuns(lab, [{ start: "opened", steps }], start)[0] ?? scheduled;
}
