import {
  begin,
  type Grading,
  isFinished,
  type Lab,
  type Prepared,
  reportOf,
  sentenceOf,
  step,
  type Submission,
} from "@workbook/labs";

/** The failed checks with their messages, after at most `schedules` schedules; empty for a pass. Stops at the first failing schedule. */
export function failuresOf(lab: Lab, submission: Submission, prepared: Prepared, schedules: number): readonly string[] {
  const seeds = { seed: lab.seed, count: Math.min(schedules, lab.play.schedules) };
  let grading: Grading = { ...begin(lab, submission, seeds, prepared), isShrunk: true, isRunAgain: true };
  while (!isFinished(grading) && !hasFailed(grading)) grading = step(grading, 1);
  const report = reportOf({ ...grading, seeds: { ...seeds, count: grading.run } });
  const failed = report.findings.filter((finding) => !finding.passed);
  return [
    ...(report.limit === undefined ? [] : [report.limit]),
    ...failed.map((finding) => `${finding.id}: ${sentenceOf(lab.id, finding).observed}`),
  ];
}

/** A wrong prediction or a change beyond the task fails in every schedule, so the first one is enough. */
function hasFailed({ run, failures, outOfScope }: Grading): boolean {
  return run > 0 && (outOfScope !== undefined || failures.some((failure) => failure !== undefined));
}
