// Which answers to a quiz question are stored. The first one counts, and only a review can correct it.
import {
  type AnswerRecord,
  dateAfter,
  historyOf,
  type ItemProgress,
  latestAnswers,
  type Progress,
} from "../progress.ts";

export type Occasion = "quiz" | "review" | "practice";

export interface QuestionVersion {
  /** `chapter/item` */
  readonly id: string;
  readonly hash: string;
}

/** How the first attempt went. A question is `corrected` if that was wrong and a later answer that counts was right. */
export type Mark = "right" | "corrected" | "wrong";

export function withAnswer(
  progress: Progress,
  question: QuestionVersion,
  answer: AnswerRecord,
  occasion: Occasion,
): Progress {
  const before = storedAnswers(progress, question);
  if (!isCounted(before, occasion)) return progress;
  const at = dateAfter(progress.items[question.id], answer.at);
  const next: ItemProgress = {
    hash: question.hash,
    isRight: answer.isRight,
    wasSure: answer.wasSure,
    wasRightFirst: before?.wasRightFirst ?? answer.isRight,
    attempts: (before?.attempts ?? 0) + 1,
    savedAt: at,
    history: latestAnswers([...(before === undefined ? [] : historyOf(before)), { ...answer, at }]),
  };
  return { ...progress, items: { ...progress.items, [question.id]: next } };
}

/** Undefined if the question has changed since it was answered. */
export function storedAnswers({ items }: Progress, { id, hash }: QuestionVersion): ItemProgress | undefined {
  const stored = items[id];
  return stored?.hash === undefined || stored.hash === hash ? stored : undefined;
}

export function isCounted(before: ItemProgress | undefined, occasion: Occasion): boolean {
  return occasion === "review" || (occasion === "quiz" && before === undefined);
}

export function markOf(stored: ItemProgress | undefined): Mark | undefined {
  if (stored === undefined) return undefined;
  if (stored.wasRightFirst) return "right";
  return stored.isRight ? "corrected" : "wrong";
}
