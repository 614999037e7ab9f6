import type { Answer, Report, Submission } from "@workbook/labs";
import { useEffect, useEffectEvent, useRef, useState } from "react";
import { type BenchCard, mainActivityOf } from "../../runtime/protocol/card.ts";
import type { Answers } from "./predictions/prediction-form.tsx";
import { saveLab } from "../../workbench/session/save-lab.ts";
import { readLastFailure, storeLastFailure } from "../../runtime/storage/last-failure.ts";
import type { Moment } from "../../runtime/protocol/moment.ts";
import type { LabProgress } from "../../runtime/storage/progress.ts";
import type { CheckProgress, Session } from "../../runtime/protocol/session.ts";
import { workbenchText } from "../../workbench/text/workbench.ts";
import { firstFailureOf, refusalIn } from "../../workbench/findings/findings.ts";
import { isSolvedBy } from "./is-solved.ts";
import { editedFiles, givenFilesOf, isStageBench } from "../../workbench/files/lab-files.ts";
import { downloadedFiles } from "../project/stage/downloaded-files.ts";
import { openStageWork, type StageWork } from "../project/stage/stage-work.ts";
import type { Pane } from "../../workbench/panes/panes.tsx";
import { syncLabFiles, useFiles } from "../../workbench/session/use-files.ts";
import { hasSavedCommands } from "../../workbench/session/use-managed-session.ts";
import { useMetChecks } from "./use-met-checks.ts";
import { askToConfirm } from "../../ui/confirm.ts";
import type { CheckedWork, CheckState } from "../../workbench/findings/checked-work.ts";

interface AttemptOptions {
  readonly card: BenchCard;
  readonly saved: LabProgress | undefined;
  readonly session: Session;
  /** Whether the cluster came from a shared link, in which case nothing is saved. */
  readonly isGuest: boolean;
  /** What the cluster was restored from. */
  readonly moment?: Moment | undefined;
  /** Called when the result of an action appears in another pane. */
  readonly onShow: (pane: Pane) => void;
  /** Set where the checks are too slow to be judged while the learner works. */
  readonly isJudgedOnRequest?: boolean;
}

/** The learner's work on a lab: files, answers, hints and check results. Every change is saved. */
export interface Attempt extends CheckedWork {
  /** What was checked last. */
  readonly checkedSubmission: Submission;
  readonly answers: Answers;
  /** What the experiment of the last check showed, by question. */
  readonly observed: Answers;
  readonly hints: number;
  readonly attempts: number;
  readonly edit: (path: string, text: string) => void;
  /** Only a stage of a project has it. */
  readonly stageWork: StageWork | undefined;
  readonly answer: (question: string, answer: Answer) => void;
  /** Takes the observed result as the answer. If nothing else was wrong, the lab is checked again. */
  readonly accept: (question: string) => void;
  /** Whether an answer differs from the one that was checked last. */
  readonly isChanged: (question: string) => boolean;
  readonly check: () => void;
  readonly openHint: () => void;
  /** Restores the starter files and the cluster. Returns false if the learner cancels. */
  readonly reset: () => Promise<boolean>;
}

const idle: CheckState = { state: "idle", share: 0, runs: [], checked: undefined };

export function useAttempt(options: AttemptOptions): Attempt {
  const { card, saved, session, isGuest, onShow } = options;
  const [localAnswers, setLocalAnswers] = useState(saved?.answers ?? {});
  const answers = isGuest ? localAnswers : (saved?.answers ?? localAnswers);
  const starterFiles = givenFilesOf(card);
  const initialFiles = { ...starterFiles, ...(isGuest ? {} : saved?.files) };
  const keptPaths = Object.keys(starterFiles);
  const [stageWork] = useState(() => (isStageBench(card) ? openStageWork(card, session, options) : undefined));
  const [sync] = useState(() => stageWork?.sync ?? syncLabFiles({ session, isGuest, initialFiles, keptPaths }));
  const files = useFiles(sync);
  const [restored] = useState(() => restoreFailure(options));
  const [checking, setChecking] = useState(restored.checking);
  const [hints, setHints] = useState(saved?.hints ?? 0);
  const [attempts, setAttempts] = useState(saved?.attempts ?? 0);
  const checkedBefore = useRef(new Set<string>());
  const [checkedSubmission, setCheckedSubmission] = useState(restored.submission);
  useStoredFailure(options, { checking, attempts, checkedSubmission });

  /** Saves only the changed fields, so that a slow check cannot overwrite later edits. */
  const save = (change: Partial<LabProgress>): void =>
    isGuest ? undefined : saveLab(card, { ...(saved === undefined ? { answers } : {}), ...change });
  useSavedFiles(stageWork === undefined ? editedFiles(card, files) : {}, (edited) => save({ files: edited }));
  const { report, observed = {} } = checking.checked?.kind === "report" ? checking.checked : {};
  const solvedState = useSolvedState(options, checking, report);
  const isChanged = (id: string): boolean =>
    JSON.stringify(answers[id]) !== JSON.stringify(checkedSubmission.answers[id]);
  const answer = (id: string, value: Answer): Answers => {
    const next = { ...answers, [id]: value };
    setLocalAnswers(next);
    save({ answers: next });
    return next;
  };
  const check = async (graded: Answers): Promise<void> => {
    onShow("task");
    setChecking({ ...idle, state: "running" });
    const onProgress: CheckProgress = (share, runs) => setChecking({ ...idle, state: "running", share, runs });
    // Asks the session, because the latest frame may not include the newest commands yet.
    const submission = submissionOf(card, { files, answers: graded, commands: await session.typed() });
    setCheckedSubmission(submission);
    const checked = await session.check(submission, onProgress);
    setChecking(({ runs }) => ({ state: "done", share: 1, runs: checked.kind === "report" ? runs : [], checked }));
    if (checked.kind !== "report") return;
    const key = JSON.stringify(submission);
    const count = checkedBefore.current.has(key) ? attempts : attempts + 1;
    checkedBefore.current.add(key);
    setAttempts(count);
    save({ ...pointsOf(card, checked.report), attempts: count });
    if (isSolvedBy(card, checked.report)) stageWork?.keepSolved(files);
  };
  return {
    checkedSubmission,
    files,
    answers,
    report,
    observed,
    answer,
    isChanged,
    checking,
    hints,
    attempts,
    ...solvedState,
    edit: sync.write,
    stageWork,
    check: () => void check(answers),
    work: async () => ({
      ...submissionOf(card, { files, answers, commands: await session.typed() }),
      ...(stageWork && { files: downloadedFiles(stageWork) }),
    }),
    accept: (id) => {
      const next = answer(id, observed[id] ?? card.reference?.answers[id] ?? "");
      if (isSettled(card, report, (question) => question === id || isChanged(question))) void check(next);
    },
    openHint: () => {
      setHints(hints + 1);
      save({ hints: hints + 1 });
    },
    reset: async () => {
      const isEdited = Object.keys(editedFiles(card, files)).some((path) => files[path] !== starterFiles[path]);
      const hasWork = isEdited || hasSavedCommands(card);
      if (hasWork && !(await askToConfirm(workbenchText.resetSure(), workbenchText.reset()))) return false;
      session.cancelCheck();
      session.reset();
      sync.restore(starterFiles);
      setChecking({ ...idle });
      return true;
    },
  };
}

interface Restored {
  readonly checking: CheckState;
  readonly submission: Submission;
}

function restoreFailure({ card, saved, isGuest }: AttemptOptions): Restored {
  const failure = isGuest ? undefined : readLastFailure(attemptKey(card, saved?.attempts ?? 0));
  if (failure === undefined)
    return { checking: idle, submission: { files: {}, answers: saved?.answers ?? {}, commands: [] } };
  const { submission, checked, runs } = failure;
  return { checking: { state: "done", share: 1, runs, checked, isRestored: true }, submission };
}

function useStoredFailure(
  { card, isGuest }: AttemptOptions,
  { checking, attempts, checkedSubmission: submission }: Pick<Attempt, "checking" | "attempts" | "checkedSubmission">,
): void {
  useEffect(() => {
    if (isGuest || checking === idle) return;
    const { checked, runs } = checking;
    const hasFailed =
      checked?.kind === "report" && (refusalIn(checked.report) ?? firstFailureOf(card, checked.report)) !== undefined;
    storeLastFailure(hasFailed ? { key: attemptKey(card, attempts), submission, checked, runs } : undefined);
  }, [card, isGuest, checking, attempts, submission]);
}

/** A failure is outdated after another attempt, as in a second tab, and after the lab has changed. */
function attemptKey({ id, version, checks }: BenchCard, attempts: number): string {
  return [id, version, ...checks, attempts].join();
}

function useSolvedState(
  { card, session, saved, isGuest, isJudgedOnRequest = false }: AttemptOptions,
  checking: CheckState,
  report: Report | undefined,
): Pick<Attempt, "isSolved" | "met"> {
  // Checking and starting over both replace `idle`.
  const wasSolved = checking === idle && !isGuest && saved?.passed === true;
  const isLive = !isJudgedOnRequest && card.checks.length > 0 && mainActivityOf(card) !== "answers";
  const met = useMetChecks(session, isLive && !wasSolved);
  return { isSolved: report === undefined ? wasSolved : isSolvedBy(card, report), met: wasSolved ? card.checks : met };
}

/** Saves each new text once, whether it was typed in the editor or written by a command. */
function useSavedFiles(files: Submission["files"], onSave: (files: Submission["files"]) => void): void {
  const written = JSON.stringify(files);
  const stored = useRef(written);
  const save = useEffectEvent(() => onSave(files));
  useEffect(() => {
    if (stored.current === written) return;
    stored.current = written;
    save();
  }, [written]);
}

/** Whether every failed check is about a question that has been answered again since. */
function isSettled(card: BenchCard, report: Report | undefined, isAnswered: (question: string) => boolean): boolean {
  const open = report?.findings.filter(({ passed }) => !passed).map(({ id }) => card.questionOf?.[id]);
  return open?.every((question) => question !== undefined && isAnswered(question)) === true;
}

/** The part of the work that the lab asks for. An earlier version of it may have asked other questions. */
function submissionOf(card: BenchCard, { files, answers, commands }: Submission): Submission {
  const relevant = Object.entries(answers).filter(([id]) =>
    card.predictions.some((prediction) => prediction.id === id),
  );
  return {
    files: editedFiles(card, files),
    answers: Object.fromEntries(relevant),
    commands: card.takesCommands ? commands : [],
  };
}

function pointsOf(card: BenchCard, report: Report): Pick<LabProgress, "passed" | "points" | "maxPoints"> {
  return { passed: isSolvedBy(card, report), points: report.points, maxPoints: report.maxPoints };
}
