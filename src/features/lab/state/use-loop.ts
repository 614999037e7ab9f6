// Connects React to a lab's `LabLoop`, the object that grades the learner's work after each change.
import type { Answer } from "@workbook/labs";
import { useEffect, useEffectEvent, useMemo, useState, useSyncExternalStore } from "react";
import type { BenchCard } from "../../../runtime/protocol/card.ts";
import type { Session } from "../../../runtime/protocol/session.ts";
import { type Bookmark, NO_BOOKMARK } from "../../../runtime/storage/bookmark.ts";
import type { WorkStore } from "../../../workbench/session/work-store.ts";
import type { CheckedWork } from "../../../workbench/findings/checked-work.ts";
import type { LabAttempt } from "./use-attempt.ts";
import { useStateWhile } from "./use-state-while.ts";
import { LabLoop, type OnGraded } from "../model/loop/loop.ts";
import type { StepChoices, TaskPosition } from "../model/steps/position.ts";
import type { LoopState } from "../model/grade/state.ts";

interface Options {
  /** The lab's description. */
  readonly card: BenchCard;
  /** The connection to the worker that runs the cluster. */
  readonly session: Session;
  /** The learner's saved work. */
  readonly attempt: LabAttempt;
  readonly store: WorkStore;
  /** Enters a line in the terminal. */
  readonly type: (line: string) => void;
  /** Counts the times that the lab was started over. */
  readonly resetCount: number;
}

/**
 * A lab that is open in the page: its description, the learner's work, the latest grade, and the actions on them.
 * `useLoop` creates it, and most components of a lab take it as their `lab` prop.
 */
export interface RunningLab extends Pick<Options, "card" | "session" | "attempt"> {
  readonly loop: LabLoop;
  readonly state: LoopState;
  /** The lab's steps, and which of them the learner is at. */
  readonly position: TaskPosition;
  /** The texts of the hints that the learner has opened. */
  readonly hints: readonly string[];
  /** Whether the position is not known yet, because the work of an earlier visit is still being graded. */
  readonly isResuming: boolean;
  /** The work and its grade, in the form that a project's table of checks takes. */
  readonly checked: CheckedWork;
  /** Shows this step until the learner next changes something. */
  readonly choose: (step: string) => void;
  /** What the learner has chosen in the task without handing it in. */
  readonly bookmark: Bookmark;
  /** Shows this step of a stage, whose steps are not graded one by one. */
  readonly turnTo: (step: string) => void;
  /** Notes what is entered in a step's form, without grading it. */
  readonly draft: (step: string, value: Answer) => void;
  /** Stores and grades these answers. The step stays in view. */
  readonly answer: (answers: LabAttempt["answers"]) => void;
  /** Leaves the current step for the first open one. */
  readonly goOn: () => void;
}

/**
 * Creates the lab's `LabLoop` once, stores the score of each grade, and renders again when the loop's state changes.
 */
export function useLoop({ card, session, attempt, store, type, resetCount }: Options): RunningLab {
  const { sync, answers, lastFailure } = attempt;
  const [bookmark, mark] = useBookmark({ card, store, resetCount });
  const [loop] = useState(() => new LabLoop({ card, session, type, sync, answers, skipped: bookmark.skipped }));
  const storeGrade = useEffectEvent<OnGraded>(({ action, submission }, report) => {
    // Opening the lab and Undo are graded too, but only an action that is recorded with its id counts as a try.
    const countsAsTry = action.kind === "change" || action.kind === "answer";
    attempt.record(submission, report, countsAsTry ? String(action.number) : undefined);
  });
  const hints = useMemo(() => card.words.hints.slice(0, attempt.hints), [card, attempt.hints]);
  useEffect(() => loop.setHints(hints), [loop, hints]);
  // `connect` starts the grading, and returns the function that stops it. `lastFailure` is from before a reload.
  useEffect(() => loop.connect((result, report) => storeGrade(result, report), lastFailure), [loop, lastFailure]);
  const restart = useEffectEvent(() => loop.restart(answers));
  useEffect(() => (resetCount > 0 ? restart() : undefined), [resetCount]);
  const state = useSyncExternalStore(loop.subscribe, loop.state);
  const { position } = state;
  const currentStepId = position.current?.id;
  return {
    card,
    session,
    attempt,
    loop,
    state,
    position,
    hints,
    isResuming: isResuming({ attempt, resetCount }, state),
    checked: toCheckedWork(attempt, state),
    choose: (step) => loop.choose({ chosen: step }),
    bookmark,
    turnTo: (step) => mark({ step }),
    draft: (step, value) => mark({ drafts: { ...bookmark.drafts, [step]: value } }),
    answer: (changed) => {
      loop.choose({ chosen: currentStepId });
      loop.answer(attempt.answer(changed));
      // The form now shows the stored answer, which a restore or another tab may change.
      mark({ drafts: Object.fromEntries(Object.entries(bookmark.drafts).filter(([step]) => step !== currentStepId)) });
    },
    goOn: () => {
      const choices = leaveCurrentStep(state);
      loop.choose(choices);
      mark({ skipped: choices.skipped });
    },
  };
}

/** Returns the bookmark, and a function that changes and stores it. It lasts until the lab is started over. */
function useBookmark({
  card,
  store,
  resetCount,
}: Pick<Options, "card" | "store" | "resetCount">): readonly [Bookmark, (change: Partial<Bookmark>) => void] {
  const [bookmark = NO_BOOKMARK, setBookmark] = useStateWhile(resetCount, () => store.readBookmark(card));
  const mark = (change: Partial<Bookmark>): void => {
    const changed = { ...bookmark, ...change };
    setBookmark(changed);
    store.storeBookmark(card, changed);
  };
  return [bookmark, mark];
}

function toCheckedWork({ files, work, wasSolved, stageWork }: LabAttempt, { result, grading }: LoopState): CheckedWork {
  // While a grade is under way, its test runs so far take the place of the earlier report.
  if (grading !== undefined)
    return { files, work, runs: grading.runs, report: undefined, isSolved: false, passes: false };
  const passes = result?.isSolved ?? (wasSolved && stageWork?.hasSolvedFiles() === true);
  return { files, work, runs: undefined, report: result?.final, isSolved: result?.isSolved ?? wasSolved, passes };
}

/** Marks the current step as skipped. Without a `chosen` step, the loop then shows the first open one. */
function leaveCurrentStep(state: ReturnType<LabLoop["state"]>): StepChoices {
  const { result, position, choices } = state;
  const { current } = position;
  const skipped = current === undefined ? choices.skipped : [...choices.skipped, current.id];
  // A solved lab shows no further step by itself, but the learner may want to finish a table.
  const chosen = result?.isSolved === true ? findNextRow(position) : undefined;
  return { chosen, skipped };
}

/**
 * A question can be a table, with one step for each row. Returns the id of its next row that is not done, or undefined
 * if the learner has left the current row unanswered.
 */
function findNextRow({ steps, current }: TaskPosition): string | undefined {
  const currentIndex = steps.findIndex(({ id }) => id === current?.id);
  const [currentRow, ...laterSteps] = steps.slice(currentIndex);
  if (currentRow?.isAnswered !== true) return undefined;
  return laterSteps.find(({ question, isDone }) => question === currentRow.question && !isDone)?.id;
}

function isResuming({ attempt, resetCount }: Pick<Options, "attempt" | "resetCount">, state: LoopState): boolean {
  const hasEarlierWork = attempt.wasTried && resetCount === 0;
  const awaitsFirstGrade = state.result === undefined && state.error === undefined;
  return hasEarlierWork && awaitsFirstGrade;
}
