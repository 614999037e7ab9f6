// A learner's attempt at a practice paper, with its clock.
import type { PaperSheet } from "@workbook/labs";
import {
  type AttemptStore,
  createAttemptStore,
  isAmount,
  type StoredAttempt,
} from "../../runtime/storage/attempt-store.ts";
import { type EditorDraft, isDraft } from "../../runtime/protocol/draft.ts";
import type { TaskWork } from "./protocol.ts";
import { isMoment, type LabMoment } from "../../runtime/protocol/moment.ts";
import { isLines, isRecord } from "../../runtime/protocol/record.ts";
import { upgradeExam } from "../upgrade/attempts.ts";

/** Its id is the paper's. Tasks are numbered from 1. */
export interface ExamAttempt extends StoredAttempt {
  readonly title: string;
  /** Null while the clock is off. */
  readonly limitMillis: number | null;
  /** The task that is shown, for which the time counts. */
  readonly shown: number;
  /** The task whose host the terminal is logged in to, or null on the base host. */
  readonly login: number | null;
  readonly tasks: readonly AttemptedTask[];
  readonly transcript: string;
  readonly draft: EditorDraft | null;
  /** What was entered after the tasks and the draft were stored. */
  readonly pending: readonly PendingCommand[];
  /** The lines that wait in the terminal for a running command. */
  readonly queued?: readonly string[];
  readonly isFinished: boolean;
  /** The score, once it is known. */
  readonly percent: number | null;
}

/** The arguments of `Session.command`. */
export interface PendingCommand {
  readonly line: string;
  readonly edited?: string | undefined;
}

interface AttemptedTask {
  readonly millis: number;
  readonly isFlagged: boolean;
  readonly commands: readonly string[];
  /** Null before the first login, and after the end. */
  readonly moment: LabMoment | null;
}

const SCHEMA = "workbook.exam/v1";
const MINUTE_MILLIS = 60_000;

export const examStore: AttemptStore<ExamAttempt> = createAttemptStore({
  prefix: "workbook.exam.",
  schema: SCHEMA,
  upgrade: upgradeExam,
  isValid,
});

export function newAttempt({ id, title, minutes, tasks }: PaperSheet, transcript: string): ExamAttempt {
  return {
    schema: SCHEMA,
    id,
    savedAt: 0,
    title,
    transcript,
    limitMillis: minutes * MINUTE_MILLIS,
    shown: 1,
    login: null,
    draft: null,
    pending: [],
    isFinished: false,
    percent: null,
    tasks: tasks.map(() => ({ millis: 0, isFlagged: false, commands: [], moment: null })),
  };
}

/** Infinite while the clock is off. */
export function millisLeft({ limitMillis, tasks }: ExamAttempt): number {
  return Math.max(
    0,
    tasks.reduce((left, { millis }) => left - millis, limitMillis ?? Infinity),
  );
}

export function withElapsedTime(attempt: ExamAttempt, passed: number): ExamAttempt {
  const counted = Math.max(0, Math.min(passed, millisLeft(attempt)));
  return withShownTask(attempt, (task) => ({ ...task, millis: task.millis + counted }));
}

export function withExtraTime(attempt: ExamAttempt, minutes: number): ExamAttempt {
  return {
    ...attempt,
    limitMillis: attempt.limitMillis === null ? null : attempt.limitMillis + minutes * MINUTE_MILLIS,
  };
}

export function withoutClock(attempt: ExamAttempt): ExamAttempt {
  return { ...attempt, limitMillis: null };
}

export function withFlagToggled(attempt: ExamAttempt): ExamAttempt {
  return withShownTask(attempt, (task) => ({ ...task, isFlagged: !task.isFlagged }));
}

/** Logging in to a host shows its task. */
export function withLogin(attempt: ExamAttempt, login: number | null): ExamAttempt {
  return login === attempt.login ? attempt : { ...attempt, login, shown: login ?? attempt.shown };
}

export function withWork(attempt: ExamAttempt, work: readonly (TaskWork | null)[]): ExamAttempt {
  return { ...attempt, tasks: attempt.tasks.map((task, index) => ({ ...task, ...work[index] })) };
}

/** Keeps only what a grade needs. */
export function finishAttempt(attempt: ExamAttempt): ExamAttempt {
  const tasks = attempt.tasks.map((task) => ({ ...task, moment: null }));
  return { ...attempt, tasks, isFinished: true, login: null, draft: null, pending: [], queued: [], transcript: "" };
}

function withShownTask(attempt: ExamAttempt, edit: (task: AttemptedTask) => AttemptedTask): ExamAttempt {
  return { ...attempt, tasks: attempt.tasks.map((task, index) => (index + 1 === attempt.shown ? edit(task) : task)) };
}

function isValid(value: Readonly<Record<string, unknown>>): boolean {
  const { title, limitMillis, shown, login, tasks, transcript, draft, pending, isFinished, percent } = value;
  if (!Array.isArray(tasks) || !tasks.every(isTask) || typeof isFinished !== "boolean") return false;
  if (!Array.isArray(pending) || !pending.every(isPendingCommand) || !isLines(value["queued"] ?? [])) return false;
  return (
    (draft === null || isDraft(draft)) &&
    [title, transcript].every((text) => typeof text === "string") &&
    [limitMillis, percent].every((amount) => amount === null || isAmount(amount)) &&
    [shown, login === null ? 1 : login].every((number) => typeof number === "number" && number - 1 in tasks)
  );
}

function isPendingCommand(value: unknown): boolean {
  const { line, edited = "" } = isRecord(value) ? value : {};
  return typeof line === "string" && typeof edited === "string";
}

function isTask(value: unknown): boolean {
  const { millis, isFlagged, commands, moment } = isRecord(value) ? value : {};
  if (!isAmount(millis) || typeof isFlagged !== "boolean" || !Array.isArray(commands)) return false;
  const hasCluster = moment === null || isMoment(moment);
  return hasCluster && commands.every((line) => typeof line === "string");
}
