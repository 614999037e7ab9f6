import { DefaultScheduler, Rating } from "ts-fsrs";
import type { AnswerRecord } from "../progress.ts";
import { type Answered, reviewedItems } from "./interview-marks.ts";
import { storedAnswers } from "./quiz-progress.ts";

export interface ScheduledReview {
  /** `chapter/item` */
  readonly id: string;
  readonly dueAt: number;
  /** Calendar days from the last answer to `dueAt`. */
  readonly intervalDays: number;
  readonly last: "wrong" | "right";
}

/** When a question with this history of answers is due. */
export type Schedule = (answers: readonly Pick<AnswerRecord, "at" | "isRight">[]) => number;

const DAY_MILLIS = 86_400_000;

/**
 * Replays the answers through FSRS. A wrong answer is due at once. A correct one is due from the beginning of a day in
 * the learner's time zone, which is the next day at the earliest.
 */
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
    return startOfDay(last.at, Math.max(1, Math.round((dueAt.getTime() - last.at) / DAY_MILLIS)));
  };
}

/** Calendar days. The result is rounded, because a day on which the clocks change has 23 or 25 hours. */
export function daysBetween(answeredAt: number, dueAt: number): number {
  return Math.max(0, Math.round((startOfDay(dueAt) - startOfDay(answeredAt)) / DAY_MILLIS));
}

function startOfDay(time: number, daysLater = 0): number {
  const date = new Date(time);
  return new Date(date.getFullYear(), date.getMonth(), date.getDate() + daysLater).getTime();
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
