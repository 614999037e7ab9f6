// The calls of `src/runtime/client/checker.ts`.
import type { PlayedSchedule, Report, SpreadPlan, Submission } from "@workbook/labs";
import { drawCheck } from "../pictures/worker/lab-picture/serve.ts";
import type { CheckedDrawing, RunRequest, Sighting } from "../runtime/protocol/lab-picture.ts";
import type { CheckOutcome, RunResults } from "../runtime/protocol/session.ts";
import { beginCheck, findLab, observedIn, runCheck, warmUpGrader } from "../runtime/simulation/labs/labs.ts";
import { planCheck, playBatch, resumeCheck } from "../runtime/simulation/labs/stage-check.ts";

const WARM_UP_MILLIS_MAX = 2000;

let hasChecked = false;

/** Warms up the grader, until a real check arrives. */
export function* prepare(lab: string): Generator<void, void> {
  const steps = warmUpGrader(lab);
  const until = performance.now() + WARM_UP_MILLIS_MAX;
  const isWanted = (): boolean => !hasChecked && performance.now() <= until;
  while (isWanted() && steps.next().done !== true) yield;
}

interface CheckRequest {
  readonly lab: string;
  readonly submission: Submission;
  /** Offers this many workers. A stage of a project then answers with a `plan`, and is checked again with what they have `played`. */
  readonly cores?: number;
  readonly played?: readonly PlayedSchedule[];
}

export function* check(
  { lab, submission, cores, played }: CheckRequest,
  onProgress: (progress: { share: number; runs: RunResults; interim: Report | undefined }) => void,
): Generator<void, CheckOutcome | { kind: "plan"; plan: SpreadPlan }> {
  hasChecked = true;
  const before = performance.now();
  if (cores !== undefined && findLab(lab).stage !== undefined) return { kind: "plan", plan: planCheck(lab, cores) };
  const begun = played === undefined ? beginCheck(lab, submission) : resumeCheck(lab, submission, played);
  const report = yield* runCheck(begun, (share, runs, interim) => onProgress({ share, runs, interim }));
  return { kind: "report", report, observed: observedIn(lab), millis: performance.now() - before };
}

/** Plays some schedules of a check. With none, it only applies the answer. */
export function play(
  args: CheckRequest & { schedules: readonly number[] },
): Generator<void, readonly PlayedSchedule[]> {
  return playBatch(args.lab, args.submission, args.schedules);
}

export function draw(args: {
  lab: string;
  request: RunRequest;
  seen: readonly Sighting[];
}): CheckedDrawing | undefined {
  return drawCheck(args.lab, args.request, args.seen);
}
