import { DefaultScheduler, Rating } from "ts-fsrs";
import { type AnswerRecord, historyOf, type Progress } from "../progress.ts";

export interface ScheduledReview {
  /** `chapter/item` */
  readonly id: string;
  readonly dueAt: number;
  readonly last: "wrongAndSure" | "wrong" | "right";
}

/** When a question with this history of answers is due. */
export type Schedule = (history: readonly AnswerRecord[]) => number;

const DAY_MILLIS = 86_400_000;

/** Replays the answers through FSRS. A wrong answer is due at once, and a correct one after a day at the earliest. */
export async function createSchedule(): Promise<Schedule> {
  // Due dates are computed and not stored, so another model would move all of them.
  const scheduler = await DefaultScheduler({ version: "FSRS-7", enableShortTerm: false, enableFuzz: false });
  return (history) => {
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

const URGENCY = { wrongAndSure: 0, wrong: 1, right: 2 };

/**
 * Every answered question in the order of review: wrong and sure, then wrong, then by due date. `hashes` lists today's questions, so that answers to a removed or
 * rewritten one are left out.
 */
export function reviewOrder(
  items: Progress["items"],
  hashes: Readonly<Record<string, string>>,
  schedule: Schedule,
): readonly ScheduledReview[] {
  return Object.entries(items)
    .filter(([id, { hash }]) => Object.hasOwn(hashes, id) && (hash === undefined || hash === hashes[id]))
    .map(([id, item]): ScheduledReview => {
      const history = historyOf(item);
      const { isRight, wasSure } = history.at(-1) ?? item;
      const mistake = wasSure === true ? "wrongAndSure" : "wrong";
      return { id, dueAt: schedule(history), last: isRight ? "right" : mistake };
    })
    .toSorted((a, b) => URGENCY[a.last] - URGENCY[b.last] || a.dueAt - b.dueAt);
}
