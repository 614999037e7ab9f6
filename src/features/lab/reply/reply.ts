// The types of a reply, which is the text below a lab's picture about the learner's last edit, command or answer.
import type { BenchCard } from "../../../runtime/protocol/card.ts";
import type { FoundFact, LabDrawing } from "../../../runtime/protocol/lab-picture.ts";
import type { TaskPosition } from "../model/steps/position.ts";
import type { LoopState, Result, ResultPicture } from "../model/grade/state.ts";

/** A reply, whose texts are Markdown and are shown in this order: `praise`, `lead`, `text`, `next` and `notes`. */
export interface LabReply {
  /** Its color: neutral, success, "not there yet" (`wait`), or failure. */
  readonly tone: "plain" | "good" | "wait" | "bad";
  /** Whether a move in a level has come closer, which is not success yet. */
  readonly isProgress?: boolean;
  /** What the action has achieved. It gets a tick. */
  readonly praise?: string | undefined;
  /** A few bold words that begin the sentence, such as "Closer." */
  readonly lead?: string | undefined;
  /** What happened. */
  readonly text?: string | undefined;
  /** What to try next. */
  readonly next?: string | undefined;
  /** Shown instead of all this when the learner presses "What should I look at?". */
  readonly advice?: FailureMessage;
  /** Side remarks, such as that an earlier command was not fully simulated. */
  readonly notes?: readonly string[];
  /** Whether it only fills the time until a result, and so is not read aloud. */
  readonly isInterim?: boolean;
  /** Whether it only repeats what an earlier command has found. */
  readonly isRepeated?: boolean;
}

/** The lab's message for a failed check: what happened, and what to try next. */
export type FailureMessage = Pick<LabReply, "text" | "next">;

/** Some of a reply's fields. They are laid over its defaults, so a `tone` here replaces the usual one. */
export type ReplyWords = Partial<LabReply>;

/** What every reply is chosen from. */
export interface Situation {
  /** The lab's description. */
  readonly card: BenchCard;
  /** The state of its grading. */
  readonly state: LoopState;
  /** The learner's place in the task. */
  readonly position: TaskPosition;
}

/** The situation, and what there is to draw. A test run is one play of the learner's work in a fresh cluster. */
export interface PictureSources extends Situation {
  /** The drawing of the learner's own cluster. Null if it has nothing to draw, and undefined until that is known. */
  readonly live: LabDrawing | null | undefined;
  /** The last recording of a test run in the general Cluster view, for a lab that has no picture of its own. */
  readonly clip?: ResultPicture | undefined;
  /** Whether the lab is solved, by the last grade or else on an earlier visit. */
  readonly isSolved?: boolean;
  /** Set if the pane does not show the lab's picture. */
  readonly insteadOfPicture?: "nothing" | "another view" | undefined;
}

/** The situation, and what the picture shows of it, so that the reply can agree with the picture. */
export interface ReplyContext extends Situation {
  /** Whether the picture is that of a test run, and not of the learner's own cluster. */
  readonly showsRun: boolean;
  /** Whether the picture still hides something behind a "?", until the learner finds it with a command. */
  readonly hasQuestionMark: boolean;
  /** The last of the lab's `facts` that a command has revealed, such as a failed probe in the events. */
  readonly found?: FoundFact | undefined;
}

/** The context of a reply once there is a grade to reply to. */
export interface GradedContext extends ReplyContext {
  readonly result: Result;
  /** The message for `position.failure`, the one failed check that the reply is about. Empty if none fails. */
  readonly failureMessage: FailureMessage;
}
