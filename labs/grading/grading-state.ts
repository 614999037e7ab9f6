import type { World } from "@workbook/engine";
import type { Fingerprint } from "../model/fingerprint.ts";
import type { Check, Drawn, Failure, Lab, Submission } from "../model/lab.ts";
import type { FailingSchedule, Note, SeedRange } from "../model/report.ts";
import type { Truth } from "../model/run.ts";
import type { DecisionSummary } from "./decision.ts";
import type { OutcomeCache, PlayedSchedule } from "./outcome.ts";
import type { KeptRuns } from "./schedule.ts";
import type { Staged } from "./stage.ts";

/**
 * The state of a grade in progress. It is plain data, so a worker can report progress, pause between schedules, or
 * discard it.
 */
export interface Grading {
  readonly lab: Lab;
  readonly submission: Submission;
  /** They name the files that a stage has left out of `submission`. */
  readonly fileNotes?: readonly Note[] | undefined;
  readonly seeds: SeedRange;
  /** The world before the submission is applied. */
  readonly start: World;
  readonly staged: Staged;
  readonly truth: Truth;
  /** How many schedules have run, and how many of those passed. */
  readonly run: number;
  readonly passed: number;
  readonly events: number;
  readonly fingerprint: Fingerprint;
  /** A cache that is filled in place as schedules run. */
  readonly outcomes: OutcomeCache;
  /** @internal Set by a caller that draws a run afterwards. It is filled in place too. */
  readonly runs?: KeptRuns;
  /** The schedules that were played in advance: see `spread.ts`. */
  readonly played?: ReadonlyMap<number, PlayedSchedule>;
  /** The first failure of each check. */
  readonly failures: readonly (FirstFailure | undefined)[];
  readonly failingSchedule?: FailingSchedule;
  readonly isShrunk: boolean;
  /** Takes the story and the findings' numbers from a clear failure instead of the smallest one. */
  readonly prefersClearFailure?: boolean;
  /** Adds `progress` and `severity` to the findings. */
  readonly reportsProgress?: boolean;
  /** Set if the submission changed something outside its task. */
  readonly outOfScope?: Failure | undefined;
  /** Skips running the first schedule twice. Set by a caller that checks determinism itself, or does not need to. */
  readonly isRunAgain?: boolean;
  readonly limit?: string;
}

export interface FirstFailure extends DecisionSummary {
  readonly schedule: number;
  /** In how many schedules it failed. */
  readonly times: number;
  /** Set if `failure` comes from the simplest failing scenario instead of that schedule. */
  readonly drawn?: Drawn;
}

/** Grading stops after this many failing schedules: more would repeat the result while the learner waits. */
export const FAILING_SCHEDULES_MAX = 20;

/** A stage never stops early, because the failures of one bad day say nothing about the others. */
export function hasRunEnough({ lab, run, passed, seeds }: Grading): boolean {
  return run >= seeds.count || (lab.play.days === undefined && run - passed >= FAILING_SCHEDULES_MAX);
}

/** Whether a check grades only the answer to a question, and so has the same result in every schedule. */
export function isPrediction(check: Check | undefined): boolean {
  return check !== undefined && ["number", "table", "order", "text"].includes(check.kind);
}
