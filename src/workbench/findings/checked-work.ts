import type { Report, Submission } from "@workbook/labs";
import type { RunResults } from "../../runtime/protocol/evaluation.ts";

/** A learner's files, and what the checks say about them. */
export interface CheckedWork {
  readonly files: Readonly<Record<string, string>>;
  /** While a grade is under way, whether each test run that has been judged passed. */
  readonly runs: RunResults | undefined;
  readonly report: Report | undefined;
  /** By the last grade, or else on an earlier visit. */
  readonly isSolved: boolean;
  /** Whether these files are known to pass, which those of a stage that was solved earlier may not. */
  readonly passes: boolean;
  /** What the learner would hand in now. */
  readonly work: () => Promise<Submission>;
}
