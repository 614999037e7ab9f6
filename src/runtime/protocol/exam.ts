// The page's requests to the worker about mock exams, and their responses.
import type { PaperResult, PaperSheet, TaskAttempt, WantedPaper } from "@workbook/labs";
import type { Moment } from "./moment.ts";
import type { OpenEditor } from "./session.ts";

/** What was done on a task's host: the moment restores its cluster, and the commands are graded. */
export interface TaskWork {
  readonly moment: Moment;
  readonly commands: readonly string[];
  /** The editor to reopen at the next login. */
  readonly editing?: OpenEditor | undefined;
}

/** Lists are in the order of the paper's tasks, with null for a task that was never entered. */
export type ExamRequest =
  | ({ readonly kind: "draw" } & WantedPaper)
  | { readonly kind: "open"; readonly paper: string }
  | {
      readonly kind: "grade";
      readonly paper: string;
      readonly attempts: readonly (Omit<TaskAttempt, "report"> | null)[];
    };

export type ExamResponse =
  | { readonly kind: "sheet"; readonly sheet: PaperSheet }
  | { readonly kind: "result"; readonly result: PaperResult }
  | { readonly kind: "failed"; readonly message: string };
