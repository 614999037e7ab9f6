// Runs the terminal and the clock of an attempt, and stores both as they change.
import type { PaperSheet } from "@workbook/labs";
import type { Drafts } from "../../runtime/protocol/draft.ts";
import {
  withElapsedTime,
  type ExamAttempt,
  examStore,
  finishAttempt,
  type PendingCommand,
  withLogin,
  withWork,
} from "../../kinds/exam/exam-attempt.ts";
import { restoreExam } from "./exam-restore.ts";
import { askForWork, type PaperWork, taskOf } from "../../kinds/exam/protocol.ts";
import { isLoadFailure } from "../../runtime/protocol/load-failure.ts";
import type { RemoteSession, startRemote } from "../../runtime/client/remote.ts";
import type { SessionFrame } from "../../runtime/protocol/session.ts";

export interface Sitting {
  readonly session: RemoteSession;
  readonly transcript: { text: string };
  /** Whether the terminal is back where the learner left it. It changes only with a frame. */
  readonly isReady: () => boolean;
  readonly drafts: Drafts;
  /** Whether an editor is open, or is about to be opened again. */
  readonly hasDraft: () => boolean;
  /** Stores the time, the terminal's text and the draft, or else the pending commands that have not run yet. */
  readonly save: () => void;
  readonly finish: () => Promise<void>;
  readonly stop: () => void;
}

const TICK_MILLIS = 1000;

/** How often the clusters are stored while only time passes in them. */
const WORK_EVERY_MILLIS = 5000;

/** A hidden tab ticks once a minute. A longer gap means that the computer slept, which costs no time. */
const GAP_MILLIS_MAX = 90_000;

export function startSitting(sheet: PaperSheet, stored: ExamAttempt, start: typeof startRemote): Sitting {
  const { session, drafts, isRestored } = restoreExam(sheet, stored, start);
  const transcript = { text: stored.transcript };
  // Until the terminal is shown, nothing else records the output of the pending commands.
  const stopRecording = session.listen((output) => (transcript.text += output));
  let last: SessionFrame | undefined;
  let isStopped = false;
  const isRunning = (): boolean => !isStopped && last !== undefined && session.state().status === "ready";
  const hasUntried = (): boolean => !isStopped && last === undefined && stored.pending.length > 0;
  const saver = createSaver(sheet.id, { session, drafts, transcript, isRunning });
  // Pending commands are tried only once, so that one that stops the simulation cannot lock the paper.
  changeUnfinished(sheet.id, (attempt) => ({ ...attempt, pending: [] }));
  const unsubscribe = session.subscribe(() => {
    const before = last;
    const { frame } = session.state();
    if (frame === undefined || (before === undefined && !isRestored(frame))) return;
    if (before === undefined) {
      stopRecording();
      saver.startClock();
    }
    last = frame;
    saver.saveFrame(frame);
    if (frame.ended !== before?.ended || frame.typed.length !== before.typed.length) void saver.saveWork();
  });
  const stopSavingEdits = drafts.subscribe(saver.save);
  const timers = [setInterval(saver.save, TICK_MILLIS), setInterval(() => void saver.saveWork(), WORK_EVERY_MILLIS)];
  let queued = stored.queued ?? [];
  const expect = (lines: readonly string[]): void => {
    if (isStopped || JSON.stringify(lines) === JSON.stringify(queued)) return;
    queued = lines;
    changeUnfinished(sheet.id, (attempt) => ({ ...attempt, queued }));
  };
  return {
    session: { ...session, command: saver.enter, expect, expected: () => queued },
    transcript,
    drafts,
    hasDraft: () => (last === undefined ? stored.draft !== null : drafts.current() !== undefined),
    save: () => {
      const { error } = session.state();
      if (!hasUntried() || (error !== undefined && !isLoadFailure(error))) saver.save();
      else changeUnfinished(sheet.id, (attempt) => ({ ...attempt, pending: stored.pending }));
    },
    isReady: () => last !== undefined,
    finish: async () => {
      const work = isRunning() || hasUntried() ? await askForWork(session) : undefined;
      saver.save();
      changeUnfinished(sheet.id, (attempt) => finishAttempt(withWork(attempt, work ?? [])));
    },
    stop: () => {
      isStopped = true;
      timers.forEach(clearInterval);
      unsubscribe();
      stopSavingEdits();
      session.close();
    },
  };
}

interface Saver extends Pick<Sitting, "save"> {
  readonly startClock: () => void;
  /** Stores a command before the worker gets it, because a page that is closing cannot wait for the result. */
  readonly enter: (line: string, edited?: string) => void;
  /** Stores the cluster that comes with the frame in which a command has ended. */
  readonly saveFrame: (frame: SessionFrame) => void;
  /** Asks the worker for all clusters, and stores them. */
  readonly saveWork: () => Promise<void>;
}

interface SaverOptions extends Pick<Sitting, "session" | "drafts" | "transcript"> {
  readonly isRunning: () => boolean;
}

function createSaver(id: string, { session, drafts, transcript, isRunning }: SaverOptions): Saver {
  let savedAt = Date.now();
  let pending: readonly PendingCommand[] = [];
  const save = (): void => {
    const passed = Date.now() - savedAt;
    savedAt += passed;
    if (!isRunning()) return;
    // Pending commands are entered again after a reload, so their effects must not be stored ahead of them.
    const shown = pending.length > 0 ? {} : { transcript: transcript.text, draft: drafts.current() ?? null };
    changeUnfinished(id, (attempt) => ({
      ...withElapsedTime(attempt, passed > GAP_MILLIS_MAX ? 0 : passed),
      ...shown,
    }));
  };
  const store = (work: PaperWork): void => {
    save();
    const login = taskOf(session.state().frame) ?? null;
    const draft = drafts.current() ?? null;
    changeUnfinished(id, (attempt) => ({ ...withLogin(withWork(attempt, work), login), draft, pending }));
  };
  const saveWork = async (): Promise<void> => {
    if (!isRunning()) return;
    // The worker answers in order, so its answer includes exactly the commands that were sent before.
    const included = pending;
    const work = await askForWork(session);
    if (work === undefined) return;
    pending = pending.filter((command) => !included.includes(command));
    store(work);
  };
  return {
    save,
    saveWork,
    startClock: () => {
      savedAt = Date.now();
    },
    enter: (line, edited) => {
      save();
      pending = [...pending, { line, edited }];
      changeUnfinished(id, (attempt) => ({ ...attempt, pending, transcript: transcript.text }));
      session.command(line, edited);
      void saveWork();
    },
    saveFrame: (frame) => {
      const { moment, typed } = frame;
      const task = taskOf(frame);
      if (moment === undefined || task === undefined || pending.length > 0) return;
      store(Array.from({ length: task }, (_, index) => (index + 1 === task ? { moment, commands: typed } : null)));
    },
  };
}

function changeUnfinished(id: string, edit: (attempt: ExamAttempt) => ExamAttempt): void {
  examStore.change(id, (attempt) => (attempt.isFinished ? attempt : edit(attempt)));
}
