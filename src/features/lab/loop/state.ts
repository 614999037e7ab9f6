import type { Answer, Report, Submission } from "@workbook/labs";
import type { CommandSummary } from "../../../runtime/protocol/command-summary.ts";
import type { RunResults } from "../../../runtime/protocol/session.ts";

/** What a result responds to. A command that only looks is graded too, but continues the action before it. */
export interface Action {
  readonly number: number;
  readonly kind: "opening" | "change" | "undo" | "answer";
  /** What was shown until then. */
  readonly before: Report | undefined;
  /** The action before it, unless it is an opening. */
  readonly previous?: Action | undefined;
}

/** A grade, with the answer that produced it. */
export interface Result {
  readonly action: Action;
  readonly submission: Submission;
  /** What is shown. Each failure keeps the numbers of the run that found it, so that it is told only once. */
  readonly report: Report;
  /** The whole grade, as on the command line. Undefined while runs are outstanding. */
  readonly final: Report | undefined;
  readonly isSolved: boolean;
  /** Whether the learner has changed any file or anything in the cluster. */
  readonly isTouched: boolean;
  /** What the lab's experiment showed, by question. */
  readonly observed: Readonly<Record<string, Answer>>;
}

export interface LoopState {
  readonly result: Result | undefined;
  /** Set while a grade is under way. */
  readonly grading: { readonly action: Action; readonly share: number; readonly runs: RunResults } | undefined;
  /** Whether the learner's work is no longer the result's. */
  readonly isOutdated: boolean;
  /** Whether the files have changed since they were last sent to be graded. */
  readonly isEdited: boolean;
  /** In a lab about files: whether a command has changed the cluster since they were applied. */
  readonly hasOwnChanges: boolean;
  /** What each command has done, oldest first. */
  readonly commands: readonly CommandSummary[];
  /** The command that Undo takes back. While a rule is broken, it is the one that broke it. */
  readonly lastChange: string | undefined;
  /** Whether the latest command tried to change something, and ended with an error. */
  readonly hasChangeFailed: boolean;
  /** Why the last grade could not run. */
  readonly error: string | undefined;
}
