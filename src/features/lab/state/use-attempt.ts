// Holds the learner's work on one lab, and saves each change of it in the session's store.
import type { Submission } from "@workbook/labs";
import type { Answers } from "../../../runtime/protocol/answers.ts";
import { type BenchCard, isAidedLevel, mainActivityOf } from "../../../runtime/protocol/card.ts";
import { hasWritten } from "../../../runtime/protocol/command-summary.ts";
import type { Session } from "../../../runtime/protocol/session.ts";
import { findBest } from "../../../runtime/storage/best-work.ts";
import type { LabWork } from "../../../runtime/storage/progress.ts";
import { askToConfirm } from "../../../ui/confirm.ts";
import { givenFilesOf } from "../../../workbench/files/lab-files.ts";
import { saveLab } from "../../../workbench/session/save-lab.ts";
import { hasSavedCommands } from "../../../workbench/session/load-start-state.ts";
import { useSavedWork } from "../../../workbench/session/use-saved-work.ts";
import { workbenchText } from "../../../workbench/text/workbench.ts";
import { downloadedFiles } from "../../project/stage/downloaded-files.ts";
import { hasStarterFiles, isSame, selectSubmission } from "../model/grade/submission.ts";
import { loopText } from "../text/loop.ts";
import { type StoredGrades, useStoredGrades } from "./use-stored-grades.ts";
import { useWorkFiles, type WorkFiles, type WorkSources } from "./use-work-files.ts";

/** The learner's work on a lab: files, answers, hints and grades. */
export interface LabAttempt extends WorkFiles, StoredGrades {
  readonly answers: Answers;
  /** How many hints the learner has opened. */
  readonly hints: number;
  readonly edit: (path: string, text: string) => void;
  /** Stores the changed answers, and returns all of them. */
  readonly answer: (changed: Answers) => Answers;
  readonly openHint: () => void;
  /** What the learner would hand in now. */
  readonly work: () => Promise<Submission>;
  /** Restores the starter files and the cluster. Returns false if the learner cancels. */
  readonly reset: () => Promise<boolean>;
}

const NO_ANSWERS: Answers = {};

/** Loads the learner's saved work on a lab, and returns it with the functions that change and save it. */
export function useAttempt(sources: WorkSources, session: Session): LabAttempt {
  const { card, store } = sources;
  const saved = useSavedWork(store.progress, card);
  const { answers = NO_ANSWERS, hints = 0 } = saved ?? {};

  /** Saves only the changed fields, so that a slow grade cannot overwrite later edits. */
  const save = (change: Partial<LabWork>): void => saveLab(store.progress, card, change);
  const setAnswers = (next: Answers): Answers => {
    save({ answers: next });
    return next;
  };

  // `stageWork` is set if the lab is one stage of a project, which keeps its own files and their history.
  const { files, sync, stageWork } = useWorkFiles(sources, session, saved);
  const onSolved = (): void => stageWork?.keepSolved(sync.files());
  const grades = useStoredGrades({ card, store, saved, onSolved });

  const work = async (): Promise<Submission> => {
    // The page may not have seen the newest commands yet, so it asks the worker.
    const submission = selectSubmission(card, { files, answers, commands: await session.typed() });
    return stageWork === undefined ? submission : { ...submission, files: downloadedFiles(stageWork) };
  };
  const reset = async (): Promise<boolean> => {
    const confirm = (question: string): Promise<boolean> => askToConfirm(question, workbenchText.reset());
    if (hasWorkToLose(sources, session, { files, answers }) && !(await confirm(workbenchText.resetSure())))
      return false;
    if (discardsAnswers(card, answers)) {
      if (!(await confirm(loopText.discardAnswers()))) return false;
      setAnswers({});
    }
    session.reset();
    sync.restore(givenFilesOf(card));
    return true;
  };
  return {
    ...grades,
    files,
    sync,
    stageWork,
    answers,
    hints,
    edit: sync.write,
    answer: (changed) => setAnswers({ ...answers, ...changed }),
    openHint: () => save({ hints: hints + 1 }),
    work,
    reset,
  };
}

function hasWorkToLose({ store, card }: WorkSources, session: Session, work: Omit<Submission, "commands">): boolean {
  const { typed = [], commands = [] } = session.state().frame ?? {};
  const best = findBest(store.progress.state().progress, card);
  const isBest =
    best !== undefined && isSame(selectSubmission(card, best), selectSubmission(card, { ...work, commands: typed }));
  // An aided level, any in a series but the last, is often played again, and the menu restores its best work.
  if (isAidedLevel(card) && isBest) return false;
  return !hasStarterFiles(card, work) || hasWritten(commands) || hasSavedCommands(store, card);
}

/** Only a lab of questions discards its answers on a reset. Any other keeps them, because their results were shown. */
function discardsAnswers(card: BenchCard, answers: Answers): boolean {
  return mainActivityOf(card) === "answers" && Object.keys(answers).length > 0;
}
