// The messages between the page and the engine's worker. A response has the `id` of its request. `Session` documents
// most of them.
import type { CallEvent, CallMessage } from "./calls.ts";
import type { UndoRequest } from "./command-summary.ts";
import type { Fault, Manuals } from "@workbook/engine";
import type { FailureTarget } from "@workbook/labs";
import type { ExamResponse, ExamRequest, TaskWork } from "./exam.ts";
import type { Sighting } from "./lab-picture.ts";
import type { Moment } from "./moment.ts";
import type {
  ExplanationSubject,
  Causes,
  Completion,
  DemonstrationCommand,
  OpenEditor,
  Frame,
  LogEvent,
  MomentOptions,
  ViewResult,
  Pace,
  Skip,
  ChapterStep,
} from "./session.ts";
import type { ViewRequest } from "./view-request.ts";

/** What the terminal prints when a part of the worker cannot be loaded. */
export interface LoadNotices {
  readonly notRun: string;
  readonly paused: string;
}

export type ToWorker = CallMessage | ClusterInput;

export type FromWorker = CallEvent | ClusterEvent;

export type ClusterInput =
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
  /** Requests the lab's history, to save or share it. The response is `kept`. */
  | ({ readonly kind: "keep"; readonly id: number } & MomentOptions)
  | { readonly kind: "exam"; readonly id: number; readonly ask: ExamRequest };

export type ClusterEvent =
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
  | { readonly kind: "examined"; readonly id: number; readonly answer: ExamResponse }
  /** The answer needed a part that could not be loaded. The lab goes on. */
  | { readonly kind: "not-loaded"; readonly id: number }
  | { readonly kind: "failed"; readonly message: string };
