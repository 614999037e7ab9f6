// A tab keeps what is typed into a question until that is solved, so that a reload returns to it.
import { readTabList, writeTabList } from "../tab-list.ts";
import type { Occasion, QuestionVersion } from "./quiz-progress.ts";

const KEY = "workbook.quiz-drafts";

interface Place extends QuestionVersion {
  readonly occasion: Occasion;
}

interface QuizDraft extends Place {
  /** Selects the variant that the text answers. */
  readonly turn: number;
  readonly text: string;
}

/** The draft that was edited last among these questions. */
export function latestQuizDraft(questions: readonly QuestionVersion[], occasion: Occasion): QuizDraft | undefined {
  return readDrafts().findLast((draft) => questions.some(({ id, hash }) => isSame(draft, { id, hash, occasion })));
}

/** An empty text removes the draft. */
export function storeQuizDraft(draft: QuizDraft): void {
  const others = readDrafts().filter((other) => !isSame(other, draft));
  writeTabList(KEY, draft.text === "" ? others : [...others, draft]);
}

function isSame(one: Place, other: Place): boolean {
  return one.id === other.id && one.hash === other.hash && one.occasion === other.occasion;
}

function readDrafts(): readonly QuizDraft[] {
  return readTabList<QuizDraft>(KEY, ({ text, turn }) => typeof text === "string" && Number.isInteger(turn));
}
