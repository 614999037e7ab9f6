// The types of the evaluator (`evaluator.ts`). That state machine has a worker grade each edit, command or answer, and
// shows the result together with a picture. It takes an event, and returns its next state and effects to carry out.
// The worker's reply is an evaluation: a report, and a picture of one test run, in which the work was tried out.
import type { Finding, Report, Submission } from "@workbook/labs";
import type { BenchCard } from "../../../../runtime/protocol/card.ts";
import type { CommandSummary } from "../../../../runtime/protocol/command-summary.ts";
import type {
  Evaluated,
  EvaluationOutcome,
  EvaluationProgress,
  PictureRequest,
} from "../../../../runtime/protocol/evaluation.ts";
import type { TaskPosition } from "../steps/position.ts";
import type { DrawingRequest } from "./run-request.ts";
import type { LearnerAction, LoopState, ResultPicture, Result } from "../grade/state.ts";

/** A move is one edit, drag, command or answer. It carries the learner's whole submission after it. */
export interface LearnerMove extends Pick<Result, "submission" | "failedCommand"> {
  /**
   * `opening` is the work as it is found when the lab opens, `change` an edit or a command that writes, `look` a
   * command that only reads, `answer` an answer to a question, and `undo` the Undo button.
   */
  readonly kind: LearnerAction["kind"] | "look";
  /** The drag or the burst of typing that it is a step of. */
  readonly gesture: LearnerAction["gesture"];
}

/** All that the evaluator remembers between two events. */
export interface EvaluatorState {
  readonly phase: Phase;
  readonly shown: ShownState;
  /** What the learner did last, not counting looks. The shown result may still belong to an earlier action. */
  readonly action: LearnerAction;
  /** How many moves have been sent to be graded. */
  readonly turnCount: number;
  /** The evaluations of a level's files so far, by the JSON of their submissions. */
  readonly cache: ReadonlyMap<string, Evaluated>;
  /** The failure that was shown for the untouched lab. A win is drawn in the same test run, so that the two compare. */
  readonly starterFailure: Finding | undefined;
  /** The texts of the open hints. */
  readonly hints: readonly string[];
  /**
   * How many clues the learner has found. A picture can hide parts until a clue, which is a hint or a command's output,
   * uncovers them. So one that was drawn with fewer clues may hide too much.
   */
  readonly clueCount: number;
}

/** What the evaluator is waiting for. */
type Phase =
  /** The next move. */
  | { readonly kind: "idle" }
  /** The worker's evaluation of the turn's move. */
  | { readonly kind: "grading"; readonly turn: EvaluatorTurn }
  /** The picture of this result, which is held back until then. */
  | { readonly kind: "drawing"; readonly turn: EvaluatorTurn; readonly result: Result };

/** A turn is the handling of one move, from its request until its result is shown. */
export interface EvaluatorTurn {
  /** The worker's replies repeat it, so that those for an abandoned turn can be ignored. */
  readonly number: number;
  readonly move: LearnerMove;
  /** How many clues had been found when it began. */
  readonly clueCount: number;
  /** Set only if the move is a look: the complete report that is shown. It stays in view until the look is graded. */
  readonly reportBeforeLook: Report | undefined;
  /** The newest move since this one, which waits for this turn to end. */
  readonly waiting: LearnerMove | undefined;
  /** Whether a timer will end that wait. */
  readonly hasTimer: boolean;
}

/** The part of the state that the learner sees. */
export type ShownState = Pick<LoopState, "result" | "picture" | "lastDrawnRun" | "grading" | "error">;

export type EvaluatorEvent = LearnerEvent | ReplyEvent;

export type EventOf<Kind> = Extract<EvaluatorEvent, { readonly kind: Kind }>;

/** What the page or the terminal reports. */
export type LearnerEvent =
  | { readonly kind: "moved"; readonly move: LearnerMove }
  /** The learner has released the pointer, or stopped typing. */
  | { readonly kind: "gesture-ended" }
  /** A command has ended without being graded, or a hint was opened. Only a hint sets `hints`, to all open ones. */
  | { readonly kind: "clue-found"; readonly hints?: readonly string[] }
  /** The learner went to another step of the task, which may be about another failure. */
  | { readonly kind: "step-chosen" }
  /** The lab was closed or started over, or it opens with the `known` grade of an earlier visit. */
  | { readonly kind: "restored"; readonly known?: Pick<Result, "submission" | "report"> | undefined };

/** What comes back from an effect. `turn` is the number of the turn that has asked. */
type ReplyEvent =
  | { readonly kind: "progressed"; readonly turn: number; readonly progress: EvaluationProgress }
  | {
      readonly kind: "evaluated";
      readonly turn: number;
      readonly submission: Submission;
      readonly outcome: EvaluationOutcome;
    }
  | { readonly kind: "drawn"; readonly result: Result; readonly picture: ResultPicture }
  | { readonly kind: "wait-expired" };

export type EvaluatorEffect =
  /** Asks the worker for an evaluation. It replies with `progressed` any number of times, and then with `evaluated`. */
  | {
      readonly kind: "evaluate";
      readonly turn: number;
      readonly submission: Submission;
      /** Undefined if the lab draws no test runs. The runner adds what the learner has `seen`, including the hints. */
      readonly picture: Omit<PictureRequest, "seen"> | undefined;
      readonly hints: readonly string[];
    }
  /** Replies with this event, which is known without the worker. */
  | { readonly kind: "recall"; readonly event: EventOf<"evaluated" | "progressed"> }
  /** Asks the worker for a picture of this result. It replies with `drawn`. */
  | {
      readonly kind: "draw";
      readonly result: Result;
      readonly request: DrawingRequest;
      readonly hints: readonly string[];
      readonly clueCount: number;
    }
  /** Replies with `wait-expired` after this time, unless the timer is stopped first. */
  | { readonly kind: "start-timer"; readonly millis: number }
  | { readonly kind: "stop-timer" };

/** All that the evaluator may know besides its state and an event. */
export interface EvaluatorContext {
  /** The lab's description. */
  readonly card: BenchCard;
  /** What each of the learner's commands has done, oldest first. */
  readonly commands: readonly CommandSummary[];
  /** Finds the step of the task that the learner is at with this result, and the failure that the page explains. */
  readonly positionOf: (result: Result) => TaskPosition;
}

/** What one event leads to: the next state, and the effects to carry out. */
export interface Transition {
  readonly state: EvaluatorState;
  readonly effects: readonly EvaluatorEffect[];
}
