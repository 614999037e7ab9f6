// Connects a lab in the page with its grading. It watches the editor and the terminal, sends each move (an edit, a
// command or an answer) to the evaluator, and publishes one state from which all panes are drawn. The evaluator has the
// move graded, and replies with a result. A look is a command that only reads, and a frame is the worker's latest
// summary of the learner's cluster and terminal.
import type { Report, Submission } from "@workbook/labs";
import type { FileSync } from "../../../../runtime/client/file-sync.ts";
import type { BenchCard } from "../../../../runtime/protocol/card.ts";
import type { Session } from "../../../../runtime/protocol/session.ts";
import { loopText } from "../../text/loop.ts";
import { undoText } from "../../text/undo.ts";
import { type CommandSummary, isLook } from "../../../../runtime/protocol/command-summary.ts";
import { EvaluatorRunner } from "../evaluator/evaluator-runner.ts";
import type { LearnerMove } from "../evaluator/evaluator-types.ts";
import { createFileApplier, type FileApplier } from "./file-applier.ts";
import { leavesChosenStep, replacesScore, showsWin } from "./loop-rules.ts";
import { type StepChoices, findPosition, type TaskPosition } from "../steps/position.ts";
import type { Gesture, LoopState, Result } from "../grade/state.ts";
import { listGainedSteps } from "../steps/steps.ts";
import { isSame, selectSubmission } from "../grade/submission.ts";
import { createUndoTarget, type FindUndoTarget } from "./undo-target.ts";
import { type EndedCommands, watchCommands } from "./watch-commands.ts";

export interface LoopOptions {
  /** The lab's description. */
  readonly card: BenchCard;
  /** The connection to the worker, which runs the learner's cluster and grades. */
  readonly session: Pick<
    Session,
    "evaluate" | "redraw" | "seen" | "state" | "subscribe" | "settle" | "undo" | "rewind"
  >;
  /** The files in the editor. */
  readonly sync: Pick<FileSync, "files" | "subscribe">;
  readonly answers: Submission["answers"];
  /** The steps that were skipped before a reload. */
  readonly skipped?: StepChoices["skipped"];
  /** Enters a line in the terminal. */
  readonly type: (line: string) => void;
}

/** Gets each complete grade once, and only while it is that of the learner's present work. */
export type OnGraded = (result: Result, final: Report) => void;

/** The published state, with the learner's place among the task's steps. */
export interface PositionedState extends LoopState {
  readonly choices: StepChoices;
  readonly position: TaskPosition;
}

const NO_COMMANDS: readonly CommandSummary[] = [];

/**
 * The cycle of a running lab: the learner acts, the work is graded, and the result is shown. `useLoop` creates one for
 * each lab, calls `connect`, and reads `state` whenever `subscribe` reports a change. The panes call `apply`, `answer`,
 * `undo` and the other methods. Commands need no call, because the loop watches the session.
 */
export class LabLoop {
  readonly #options: LoopOptions;
  readonly #evaluator: EvaluatorRunner;
  readonly #applier: FileApplier;
  readonly #findUndoTarget: FindUndoTarget;
  readonly #listeners = new Set<() => void>();
  #state: PositionedState;
  /** What was last sent to be graded. */
  #sentWork: Submission;
  /** Whether the last command tried to change something, and failed. */
  #hasChangeFailed = false;
  /** Whether the last thing that was sent is an answer to a question. */
  #hasAnsweredLast = false;
  /** The drag or the burst of typing that is under way. */
  #gesture: Gesture | undefined;
  #choices: StepChoices;
  /** The last result that `#actOnResult` has handled. */
  #handledResult: Result | undefined;
  #onGraded: OnGraded | undefined;

  constructor(options: LoopOptions) {
    this.#options = options;
    const { card, session, skipped = [] } = options;
    this.#choices = { chosen: undefined, skipped };
    this.#evaluator = new EvaluatorRunner({
      card,
      worker: session,
      commands: () => this.#commandSummaries(),
      // What the commands have printed. The frame has that just after a command. Otherwise it must be asked for.
      sightings: () => session.state().frame?.seen ?? session.seen(),
      positionOf: (result) => findPosition(card, result, this.#choicesFor(result)),
      onChange: this.#publish,
    });
    this.#applier = createFileApplier({
      card,
      session,
      type: options.type,
      files: () => options.sync.files(),
      commands: () => this.#commandSummaries(),
      isEdited: () => this.#state.isEdited,
      gradeFiles: this.gradeFiles,
    });
    this.#findUndoTarget = createUndoTarget(card, session.evaluate, this.#publish);
    this.#sentWork = selectSubmission(card, {
      files: options.sync.files(),
      answers: options.answers,
      commands: [],
    });
    this.#state = this.#computeState(undefined);
  }

  readonly state = (): PositionedState => this.#state;

  readonly subscribe = (listener: () => void): (() => void) => {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  };

  /**
   * Grades the work as it is found, and watches it until the returned function is called. A lab in a project takes too
   * long to grade each time that it opens, and shows the `known` grade of an earlier visit instead.
   */
  connect(onGraded: OnGraded, known?: Pick<Result, "submission" | "report">): () => void {
    const { card, session, sync } = this.#options;
    this.#onGraded = onGraded;
    const stops = [
      // This comes first, so that the next subscription publishes what it has changed.
      watchCommands(session, this.#onCommandsEnded),
      session.subscribe(this.#publish),
      sync.subscribe(this.#publish),
    ];
    const isInProject = card.stage !== undefined;
    if (isInProject) {
      this.#sentWork = known?.submission ?? this.#presentWork();
      this.#evaluator.send({ kind: "restored", known });
    } else this.#gradeMove("opening", { files: sync.files(), commands: this.#commandLines() });
    return () => {
      for (const stop of stops) stop();
      this.#clearGrade();
    };
  }

  /** Does what the Apply button does: grades the files, and applies them to the learner's cluster. */
  readonly apply = (): void => {
    this.gradeFiles();
    this.#applier.apply();
  };

  /** Grades the files, and leaves the learner's cluster as it is. */
  readonly gradeFiles = (): void => {
    this.#applier.onGradeBegun();
    this.#gradeMove("change", { files: this.#options.sync.files() });
  };

  /**
   * Begins or ends a drag or a burst of typing. Until it ends, no grade is stored, so that a drag does not solve a
   * level by passing over the right value.
   */
  readonly setGesture = (kind: Gesture["kind"] | undefined): void => {
    if (kind === this.#gesture?.kind) return;
    this.#gesture = kind && { kind };
    if (kind === undefined) this.#evaluator.send({ kind: "gesture-ended" });
    this.#publish();
  };

  /** Moves among the steps. A chosen step is shown until the learner next changes something. */
  readonly choose = (choices: Partial<StepChoices>): void => {
    this.#choices = { ...this.#choices, ...choices };
    this.#publish();
    this.#evaluator.send({ kind: "step-chosen" });
  };

  /** Takes the texts of the open hints. Each is a clue, which may uncover a hidden part of the picture. */
  readonly setHints = (hints: readonly string[]): void => this.#evaluator.send({ kind: "clue-found", hints });

  /** Grades these answers with the files that were applied last. */
  readonly answer = (answers: Submission["answers"]): void => this.#gradeMove("answer", { answers });

  /** Grades the same work again, after a grade that could not run. Like a look, this changes nothing. */
  readonly retry = (): void => this.#gradeMove("look", {});

  /** Takes back the command that `undo-target.ts` has chosen. */
  readonly undo = (): void => {
    const target = this.#findUndoTarget(this.#state, this.#state.commands);
    if (target === undefined) return;
    // The worker fills in each line that it takes back or repeats, so the sentences keep their placeholder.
    const placeholder = { line: "{line}" };
    const notes = {
      undone: loopText.undone(placeholder),
      alsoUndone: undoText.alsoUndone(placeholder),
      repeated: undoText.repeated(placeholder),
    };
    this.#options.session.undo({ index: target.index, line: target.line, notes });
  };

  /** Begins again, after the caller has reset the cluster and the files. */
  readonly restart = (answers: Submission["answers"]): void => {
    this.#applier.reset();
    this.#hasChangeFailed = false;
    this.#choices = { chosen: undefined, skipped: [] };
    this.#clearGrade();
    this.#gradeMove("opening", { files: this.#options.sync.files(), answers, commands: [] });
  };

  /** Restoring no grade clears the one that is shown, and abandons one that is under way. */
  #clearGrade(): void {
    this.#evaluator.send({ kind: "restored" });
  }

  /** The command lines that were entered so far. */
  #commandLines(): readonly string[] {
    return this.#options.session.state().frame?.typed ?? [];
  }

  /** What each of those commands has done. */
  #commandSummaries(): readonly CommandSummary[] {
    return this.#options.session.state().frame?.commands ?? NO_COMMANDS;
  }

  /**
   * Returns the learner's work as it is now. Commands that have not been sent yet count only if one of them changes
   * something. Otherwise a running `kubectl get --watch` would keep the grade outdated.
   */
  #presentWork(): Submission {
    const { answers, commands: sentLines } = this.#sentWork;
    const unsent = this.#commandSummaries().filter(({ index }) => index >= sentLines.length);
    const commands = unsent.every(isLook) ? sentLines : this.#commandLines();
    return selectSubmission(this.#options.card, { files: this.#options.sync.files(), answers, commands });
  }

  /** Sends the last submission, with this change, to be graded. */
  #gradeMove(kind: LearnerMove["kind"], change: Partial<Submission>): void {
    this.#sentWork = selectSubmission(this.#options.card, { ...this.#sentWork, ...change });
    this.#hasAnsweredLast = kind === "answer";
    const move = {
      submission: this.#sentWork,
      kind,
      failedCommand: this.#kindOfFailedCommand(),
      gesture: this.#gesture,
    };
    this.#evaluator.send({ kind: "moved", move });
    this.#publish();
  }

  /** Undefined unless commands are part of the answer and the last one has failed. */
  #kindOfFailedCommand(): LearnerMove["failedCommand"] {
    if (this.#hasChangeFailed) return "change";
    if (!this.#options.card.takesCommands) return undefined;
    const hasLookFailed = this.#commandSummaries().at(-1)?.hasFailed === true;
    return hasLookFailed ? "look" : undefined;
  }

  readonly #onCommandsEnded = (ended: EndedCommands): void =>
    this.#options.card.takesCommands ? this.#gradeCommands(ended) : this.#noteUngradedCommands(ended);

  #gradeCommands({ lines, added, isRewound }: EndedCommands): void {
    const kind = added.every(isLook) ? "look" : "change";
    this.#hasChangeFailed = kind === "change" && added.at(-1)?.hasFailed === true;
    this.#gradeMove(isRewound ? "undo" : kind, { files: this.#options.sync.files(), commands: lines });
  }

  /** Where commands are not part of the answer, they may still uncover a part of the picture, or apply the files. */
  #noteUngradedCommands({ lines, added }: EndedCommands): void {
    this.#evaluator.send({ kind: "clue-found" });
    const command = added.at(-1);
    if (command === undefined) return;
    const hasFiles = Object.keys(this.#presentWork().files).length > 0;
    // `command.line` is only the first line of a command that has several.
    if (hasFiles) this.#applier.onCommandEnded(command, lines[command.index] ?? command.line);
  }

  /** Returns the steps that the learner has chosen and skipped, as they are once this result is shown. */
  #choicesFor(result: Result | undefined): StepChoices {
    if (this.#choices.chosen === undefined) return this.#choices;
    const isLeft = leavesChosenStep({ result, previous: this.#state.result, hasAnsweredLast: this.#hasAnsweredLast });
    return isLeft ? { ...this.#choices, chosen: undefined } : this.#choices;
  }

  /** Computes the state to publish, given the one before it. */
  #computeState(last: PositionedState | undefined): PositionedState {
    const { card } = this.#options;
    const shown = this.#evaluator.shown;
    const { result } = shown;
    const present = this.#presentWork();
    const undoTarget = this.#findUndoTarget(shown, this.#commandSummaries());
    const choices = this.#choicesFor(result);
    this.#choices = choices;
    // `#publish` compares fields by identity, so an unchanged position must stay the same object.
    const hasSamePosition = last !== undefined && last.result === result && last.choices === choices;
    const isOutdated = result !== undefined && !isSame(result.submission, present);
    const isAtRest = !isOutdated && this.#gesture === undefined;
    const wasWon = last?.isWon === true;
    return {
      ...shown,
      choices,
      position: hasSamePosition ? last.position : findPosition(card, result, choices),
      scored: replacesScore(card, result, { isAtRest }) ? result : last?.scored,
      gesture: this.#gesture,
      isWon: showsWin(shown, wasWon, { isAtRest }),
      isOutdated,
      isEdited: !isSame(this.#sentWork.files, present.files),
      isClusterChangedByHand: this.#applier.isClusterChangedByHand(),
      commands: this.#commandSummaries(),
      commandToUndo: undoTarget && this.#commandLines()[undoTarget.index],
    };
  }

  /** Notifies the listeners if the state has changed, and acts on a result that is up to date. */
  readonly #publish = (): void => {
    const before: Readonly<Record<string, unknown>> = { ...this.#state };
    const state = this.#computeState(this.#state);
    const hasChanged = Object.entries(state).some(([key, value]) => value !== before[key]);
    if (hasChanged) {
      this.#state = state;
      for (const listener of this.#listeners) listener();
    }
    const { result, isOutdated, gesture } = state;
    if (result !== undefined && !isOutdated && gesture === undefined) this.#actOnResult(result);
  };

  /** Stores the result of the learner's present work, and makes their cluster agree with it. */
  #actOnResult(result: Result): void {
    this.#applier.onReport(result.report);
    if (result === this.#handledResult) return;
    const isNewAction = result.action !== this.#handledResult?.action;
    this.#handledResult = result;
    const completeReport = result.final;
    if (completeReport !== undefined && hasLearnerBegun(result)) this.#onGraded?.(result, completeReport);
    if (isNewAction && this.#options.card.takesCommands) this.#catchUpWithGrade(result);
  }

  /**
   * A grade lets simulated time pass, so it can accept a step whose Pods are still starting in the learner's cluster.
   * `settle` lets that time pass there too, at once.
   */
  #catchUpWithGrade(result: Result): void {
    const { card, session } = this.#options;
    const completed = listGainedSteps(card, result);
    if (completed.length > 0) session.settle(completed.flatMap(({ checks }) => checks));
  }
}

/** Whether the learner has changed a file or the cluster (`isTouched`), solved the lab, or answered a question. */
function hasLearnerBegun({ isTouched, isSolved, submission }: Result): boolean {
  return isTouched || isSolved || Object.keys(submission.answers).length > 0;
}
