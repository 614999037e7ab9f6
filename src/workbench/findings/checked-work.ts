import type { Report, Submission } from "@workbook/labs";
import type { CheckOutcome, RunResults } from "../../runtime/protocol/session.ts";

/** A learner's files, and what the checks say about them. */
export interface CheckedWork {
  readonly files: Readonly<Record<string, string>>;
  readonly checking: CheckState;
  readonly report: Report | undefined;
  /** The checks that are known to hold without a report. */
  readonly met: readonly string[];
  /** By the last check, or else on an earlier visit. */
  readonly isSolved: boolean;
  /** What the learner would hand in now. */
  readonly work: () => Promise<Submission>;
}

export interface CheckState {
  readonly state: "idle" | "running" | "done";
  /** How much of a running check is done, 0 to 1. */
  readonly share: number;
  /** Whether each test run that has been judged passed. */
  readonly runs: RunResults;
  readonly checked: CheckOutcome | undefined;
  /** Set if the check ran before the page was reloaded. */
  readonly isRestored?: true;
}
