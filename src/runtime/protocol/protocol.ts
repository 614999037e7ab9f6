// The messages between the page and the engine's worker. A response has the `id` of its request. `Session` documents
// most of them.
import type { UndoRequest } from "./command-summary.ts";
import type { Fault, Manuals } from "@workbook/engine";
import type { FailureTarget, PlayedSchedule, QuestionRun, Report, SpreadPlan, Submission } from "@workbook/labs";
import type { DrillAnswer, DrillRequest } from "./drill.ts";
import type { ExamResponse, ExamRequest, TaskWork } from "./exam.ts";
import type { ExplorableRequest, Snapshot } from "./explorable.ts";
import type { IncidentResponse, IncidentRequest } from "./incident.ts";
import type { CheckedDrawing, RunRequest, Sighting } from "./lab-picture.ts";
import type { Moment } from "./moment.ts";
import type {
  ExplanationSubject,
  MisconceptionOutcome,
  Causes,
  CheckOutcome,
  Completion,
  DemonstrationCommand,
  OpenEditor,
  Frame,
  LogEvent,
  MomentOptions,
  ViewResult,
  Pace,
  ReadAlong,
  RunResults,
  Skip,
  ChapterStep,
} from "./session.ts";
import type { JudgedAnswer } from "./quiz-run.ts";
import type { ViewRequest } from "./view-request.ts";
import type { YearAnswer, YearRequest } from "./year.ts";

/** What the terminal prints when a part of the worker cannot be loaded. */
export interface LoadNotices {
  readonly notRun: string;
  readonly paused: string;
}

export type ToWorker =
  /** Announces a `start`, and has no answer. */
  | { readonly kind: "boot"; readonly lab: string }
  | {
      readonly kind: "start";
      readonly lab: string;
      readonly files: Readonly<Record<string, string>>;
      /** The moment to resume from. */
      readonly moment?: Moment | undefined;
      /** The files of a complete moment that later moments leave out again. */
      readonly unsavedFiles?: Frame["unsavedFiles"];
      /** The editor that was open at that moment. */
      readonly editing?: OpenEditor | undefined;
      /** Commands to run first, when they were saved without a moment. */
      readonly commands?: readonly string[] | undefined;
      /** Whether to print the moment's commands and their output, because no terminal's text came with it. */
      readonly isEchoed?: boolean | undefined;
      /** If `lab` is the id of a paper, the work to resume in each task. */
      readonly work?: readonly (TaskWork | null)[] | undefined;
      /** Starts in the test run of this check, at its failure. */
      readonly failure?: FailureTarget;
      readonly loadNotices?: LoadNotices;
    }
  /** `terminal` is absent for the first terminal. */
  | {
      readonly kind: "command";
      readonly line: string;
      readonly edited?: string | undefined;
      readonly terminal?: number | undefined;
    }
  | { readonly kind: "follow"; readonly steps: readonly ChapterStep[]; readonly block: number | undefined }
  | { readonly kind: "settle"; readonly checks: readonly string[] }
  | { readonly kind: "undo"; readonly request: UndoRequest }
  | { readonly kind: "rewind"; readonly line: number; readonly note: string }
  | { readonly kind: "seen"; readonly id: number }
  /** Long texts for the commands that follow. */
  | { readonly kind: "manuals"; readonly manuals: Manuals }
  | { readonly kind: "interrupt"; readonly terminal?: number | undefined }
  | { readonly kind: "complete"; readonly id: number; readonly text: string; readonly cursor: number }
  | { readonly kind: "write"; readonly path: string; readonly text: string | null }
  | { readonly kind: "add-files"; readonly files: Readonly<Record<string, string>>; readonly isSaved: boolean }
  | { readonly kind: "pace"; readonly pace: Pace }
  | { readonly kind: "skip"; readonly how: Skip }
  | { readonly kind: "act"; readonly fault: Fault }
  | { readonly kind: "seek"; readonly at: number; readonly discardsLater?: boolean }
  | { readonly kind: "catch-up"; readonly at: number }
  | { readonly kind: "demonstrate"; readonly how: DemonstrationCommand }
  | { readonly kind: "reset" }
  | { readonly kind: "record"; readonly id: number }
  | { readonly kind: "typed"; readonly id: number }
  | { readonly kind: "explain"; readonly id: number; readonly about: ExplanationSubject }
  /** Requests a view's data. The response is `looked`. */
  | { readonly kind: "look"; readonly id: number; readonly request: ViewRequest }
  /** Requests the lab's picture. The response is `looked`. */
  | { readonly kind: "picture"; readonly id: number; readonly hints: readonly string[] }
  /** Requests the picture of a report. The response is `drawn`. */
  | {
      readonly kind: "draw";
      readonly id: number;
      readonly lab: string;
      readonly request: RunRequest;
      readonly seen: readonly Sighting[];
    }
  /** Requests the lab's history, to save or share it. The response is `kept`. */
  | ({ readonly kind: "keep"; readonly id: number } & MomentOptions)
  /** Runs a typed answer to a quiz question. The response is `judged`. */
  | {
      readonly kind: "judge";
      readonly run: QuestionRun;
      readonly answer: string;
    }
  /** Completes the last word of a typed answer, in its question's cluster. The response is `completed`. */
  | {
      readonly kind: "complete-answer";
      readonly id: number;
      readonly run: QuestionRun;
      readonly text: string;
    }
  /** Runs a chapter's steps in a new cluster. */
  | { readonly kind: "read"; readonly id: number; readonly chapter: string; readonly steps: readonly ChapterStep[] }
  /** Simulates a misconception. The response is `believed`. */
  | {
      readonly kind: "believe";
      readonly id: number;
      readonly lab: string;
      readonly submission: Submission;
      readonly belief: string;
    }
  | { readonly kind: "explore"; readonly id: number; readonly ask: ExplorableRequest }
  | { readonly kind: "incident"; readonly id: number; readonly ask: IncidentRequest }
  | { readonly kind: "exam"; readonly id: number; readonly ask: ExamRequest }
  | { readonly kind: "drill"; readonly id: number; readonly ask: DrillRequest }
  | {
      readonly kind: "year";
      readonly id: number;
      readonly ask: YearRequest;
    }
  /** Warms up the grader for a lab. */
  | { readonly kind: "prepare"; readonly lab: string }
  | CheckRequest
  /** Plays some schedules of a check. With none, it only applies the answer. The response is `played`. */
  | {
      readonly kind: "play";
      readonly lab: string;
      readonly submission: Submission;
      readonly schedules: readonly number[];
    };

export interface CheckRequest {
  readonly kind: "check";
  readonly id: number;
  readonly lab: string;
  readonly submission: Submission;
  /** Offers this many workers. A stage of a project then answers with a `plan`, and is checked again with what they have `played`. */
  readonly cores?: number;
  readonly played?: readonly PlayedSchedule[];
}

export type FromWorker =
  | {
      readonly kind: "frame";
      readonly frame: Frame;
      /** The page drops its log lines after this id, because a rewind has replaced them. */
      readonly logKept: number;
      readonly logAdded: readonly LogEvent[];
      readonly output: string;
      readonly sideOutput: Readonly<Record<number, string>>;
    }
  | { readonly kind: "seen"; readonly id: number; readonly seen: readonly Sighting[] }
  | { readonly kind: "completed"; readonly id: number; readonly completion: Completion }
  | { readonly kind: "recorded"; readonly id: number; readonly recording: string }
  | { readonly kind: "typed"; readonly id: number; readonly lines: readonly string[] }
  | { readonly kind: "explained"; readonly id: number; readonly explanation: Causes }
  | { readonly kind: "looked"; readonly id: number; readonly looked: ViewResult }
  | { readonly kind: "kept"; readonly id: number; readonly moment: Moment }
  /** Reports a request's progress, from 0 to 1. A check adds whether each test run so far has passed. */
  | {
      readonly kind: "share";
      readonly id: number;
      readonly share: number;
      readonly runs?: RunResults;
      readonly interim?: Report | undefined;
    }
  | { readonly kind: "judged"; readonly judged: JudgedAnswer }
  | { readonly kind: "plan"; readonly id: number; readonly plan: SpreadPlan }
  | { readonly kind: "played"; readonly played: readonly PlayedSchedule[] }
  | { readonly kind: "believed"; readonly id: number; readonly believed: MisconceptionOutcome }
  | { readonly kind: "read"; readonly id: number; readonly read: ReadAlong }
  | { readonly kind: "checked"; readonly id: number; readonly checked: CheckOutcome }
  | { readonly kind: "drawn"; readonly id: number; readonly drawing: CheckedDrawing | undefined }
  | { readonly kind: "explored"; readonly id: number; readonly snapshot: Snapshot }
  | { readonly kind: "incident"; readonly id: number; readonly answer: IncidentResponse }
  | { readonly kind: "examined"; readonly id: number; readonly answer: ExamResponse }
  | { readonly kind: "drill"; readonly id: number; readonly answer: DrillAnswer }
  | {
      readonly kind: "year";
      readonly id: number;
      readonly answer: YearAnswer;
    }
  /** The answer needed a part that could not be loaded. The lab goes on. */
  | { readonly kind: "not-loaded"; readonly id: number }
  | { readonly kind: "failed"; readonly message: string };
