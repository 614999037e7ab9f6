import { DefaultScheduler, Rating } from "ts-fsrs";
import type { AnswerRecord } from "../progress.ts";
import { type Answered, reviewedItems } from "./interview-marks.ts";
import { storedAnswers } from "./quiz-progress.ts";

export interface ScheduledReview {
  /** `chapter/item` */
  readonly id: string;
  readonly dueAt: number;
  /** From the last answer to `dueAt`. */
  readonly intervalDays: number;
  readonly last: "wrong" | "right";
}

/** When a question with this history of answers is due. */
export type Schedule = (answers: readonly Pick<AnswerRecord, "at" | "isRight">[]) => number;

const DAY_MILLIS = 86_400_000;

/** Replays the answers through FSRS. A wrong answer is due at once, and a correct one after a day at the earliest. */
export async function createSchedule(): Promise<Schedule> {
  // Due dates are computed and not stored, so another model would move all of them.
  const scheduler = await DefaultScheduler({ version: "FSRS-7", enableShortTerm: false, enableFuzz: false });
  return (answers) => {
    const history = answers.flatMap(({ at, isRight }) => (at === null ? [] : [{ at, isRight }]));
    const first = history[0];
    const last = history.at(-1);
    if (first === undefined || last?.isRight !== true) return 0;
    const { dueAt } = history.reduce(
      (card, { at, isRight }) =>
        scheduler.review({ card, grade: isRight ? Rating.Good : Rating.Again, now: new Date(at) }).card,
      scheduler.newCard({ now: new Date(first.at), cardId: "question" }),
    );
    return Math.max(dueAt.getTime(), last.at + DAY_MILLIS);
  };
}

export function daysBetween(answeredAt: number, dueAt: number): number {
  return Math.max(0, Math.round((dueAt - answeredAt) / DAY_MILLIS));
}

/**
 * Every answered question by its due date, which puts mistakes first. `hashes` lists today's questions, so that answers to a removed or
 * rewritten one are left out.
 */
export function reviewOrder(
  progress: Answered,
  hashes: Readonly<Record<string, string>>,
  schedule: Schedule,
): readonly ScheduledReview[] {
  const items = reviewedItems(progress);
  return Object.keys(items)
    .flatMap((id): readonly ScheduledReview[] => {
      const answers = Object.hasOwn(hashes, id) ? storedAnswers({ items }, { id, hash: hashes[id] ?? null }) : [];
      const last = answers.at(-1);
      if (last === undefined) return [];
      const dueAt = schedule(answers);
      return [
        { id, dueAt, intervalDays: daysBetween(last.at ?? dueAt, dueAt), last: last.isRight ? "right" : "wrong" },
      ];
    })
    .toSorted((a, b) => a.dueAt - b.dueAt);
}
