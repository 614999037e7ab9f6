// The data from which a running lab is drawn: what the learner did, its grade, and its picture. `loop.ts` publishes it.
// A grade tries the work out in one or more fresh clusters, and each of those is a test run.
import type { ClusterView } from "@workbook/engine";
import type { Answer, Report, Submission } from "@workbook/labs";
import type { CommandSummary } from "../../../../runtime/protocol/command-summary.ts";
import type { RunResults } from "../../../../runtime/protocol/evaluation.ts";
import type { LabDrawing } from "../../../../runtime/protocol/lab-picture.ts";

/**
 * Something that the learner did, and that gets a reply: a sentence such as "Closer". A command that only reads is
 * graded too, but continues the action before it.
 */
export interface LearnerAction {
  /** It counts up with each action. */
  readonly number: number;
  /** `opening` is the work as it was found when the lab opened, and `answer` an answer to a question. */
  readonly kind: "opening" | "change" | "undo" | "answer";
  /** The `index` of the first command whose output can show what this action did. */
  readonly visibleFromCommand: number;
  /** The report that was shown until then, with which the new one is compared. */
  readonly reportBefore: Report | undefined;
  /** The action before it, unless it is an opening. */
  readonly previous?: LearnerAction | undefined;
  /** Set if the action is a drag or a burst of typing. */
  readonly gesture?: Gesture | undefined;
}

/** One drag, or one burst of typing, in a level. Its steps move the picture, but only its end can win. */
export interface Gesture {
  readonly kind: "typing" | "dragging";
}

/** A grade, with the answer that produced it. */
export interface Result {
  readonly action: LearnerAction;
  readonly submission: Submission;
  /** Set if the last command ended with an error: `change` if it tried to write, and `look` if it only read. */
  readonly failedCommand?: "change" | "look" | undefined;
  /** The grade that is shown, which may cover only the first test runs. */
  readonly report: Report;
  /** The whole grade, as on the command line. Undefined while runs are outstanding. */
  readonly final: Report | undefined;
  readonly isSolved: boolean;
  /** Whether the learner has changed any file or anything in the cluster. */
  readonly isTouched: boolean;
  /** What really happened in the experiment that the lab's questions ask about, by the id of the question. */
  readonly observed: Readonly<Record<string, Answer>>;
}

/** A few seconds of a graded run, as data from which the page can draw any moment. */
export type Clip =
  /** A drawing that the lab's author has chosen. */
  | { readonly kind: "picture"; readonly drawing: LabDrawing }
  /** Frames of the general Cluster view, oldest first. */
  | { readonly kind: "cluster"; readonly frames: readonly ClusterView[] };

/** A test run of the learner's answer, ready to be played. */
export interface DrawnRun {
  readonly clip: Clip;
  /** For a run that passed: the same run of the untouched lab. */
  readonly before?: LabDrawing | undefined;
}

/** The worker's reply to a request to draw a test run. */
export interface ResultPicture {
  /** The key of that request, which tells whether the picture is still the wanted one. */
  readonly key: string;
  /** How many clues the learner had found by then. A clue, such as a hint, can uncover a hidden part of a picture. */
  readonly clueCount?: number;
  /** Missing if the lab has no drawing for that run, or if drawing failed with `error`. */
  readonly run?: DrawnRun | undefined;
  readonly error?: string | undefined;
}

/** All that the panes know about the grading of a running lab. */
export interface LoopState {
  /** The latest grade. Undefined until the first has arrived. */
  readonly result: Result | undefined;
  /** The picture of that result, which changes together with it. */
  readonly picture: ResultPicture | undefined;
  /** The latest run that was drawn, which may be that of an earlier answer. */
  readonly lastDrawnRun: DrawnRun | undefined;
  /** The latest complete grade whose points count. A value that a drag only passes over does not count. */
  readonly scored: Result | undefined;
  /** Set until the learner has released the pointer, or stopped typing. */
  readonly gesture: Gesture | undefined;
  /**
   * Whether a win is shown. It begins once the winning gesture has ended. It stays while a later command is graded,
   * because a win that appeared again would take the focus from the terminal.
   */
  readonly isWon: boolean;
  /** Set while a grade is under way. */
  readonly grading:
    | {
        readonly action: LearnerAction;
        /** How much of the grade is done, from 0 to 1. */
        readonly share: number;
        /** Whether each test run so far has passed. */
        readonly runs: RunResults;
      }
    | undefined;
  /** Whether the learner has changed their work since the submission of `result`. */
  readonly isOutdated: boolean;
  /** Whether the editor has changes not yet sent to be graded. Sending them ends this, but not `isOutdated`. */
  readonly isEdited: boolean;
  /** In a lab about files: whether a command has changed the cluster since they were applied. */
  readonly isClusterChangedByHand: boolean;
  /** What each command has done, oldest first. */
  readonly commands: readonly CommandSummary[];
  /** The command line that Undo would take back. */
  readonly commandToUndo: string | undefined;
  /** Why the last grade could not run. */
  readonly error: string | undefined;
}
