// Which answers to a quiz question are stored, and what follows from them. The first one counts, and only a review can correct it.
import { type AnswerRecord, dateAfter, type Progress } from "../progress.ts";

export type Occasion = "quiz" | "review" | "practice";

export interface QuestionVersion extends Pick<AnswerRecord, "hash"> {
  /** `chapter/item` */
  readonly id: string;
}

/** How the first attempt went. A question is `corrected` if that was wrong and a later answer that counts was right. */
export type Mark = "right" | "corrected" | "wrong";

export function withAnswer(
  progress: Progress,
  question: QuestionVersion,
  { at, isRight }: { readonly at: number; readonly isRight: boolean },
  occasion: Occasion,
): Progress {
  const before = storedAnswers(progress, question);
  if (!isCounted(before, occasion)) return progress;
  const { id, hash } = question;
  const all = progress.items[id] ?? [];
  const answer: AnswerRecord = { at: dateAfter(all.at(-1)?.at, at), isRight, isFirst: before.length === 0, hash };
  return { ...progress, items: { ...progress.items, [id]: [...all, answer] } };
}

/** The answers to this wording of the question. */
export function storedAnswers(
  { items }: Pick<Progress, "items">,
  { id, hash }: QuestionVersion,
): readonly AnswerRecord[] {
  return (items[id] ?? []).filter((answer) => answer.hash === null || answer.hash === hash);
}

export function isCounted(before: readonly AnswerRecord[], occasion: Occasion): boolean {
  return occasion === "review" || (occasion === "quiz" && before.length === 0);
}

/** No further answer lowers a mark. Of the first attempts in two browsers, the better one counts. */
export function markOf(answers: readonly AnswerRecord[] = []): Mark | undefined {
  if (answers.length === 0) return undefined;
  const right = answers.filter(({ isRight }) => isRight);
  if (right.length === 0) return "wrong";
  return right.some(({ isFirst }) => isFirst) ? "right" : "corrected";
}
