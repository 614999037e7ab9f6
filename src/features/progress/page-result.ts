// Says what is done on a page, by today's rules. Every count, mark and list of results follows from this.
import hashes from "@generated/workbook/default/questions.json";
import type { Progress } from "../../runtime/storage/progress.ts";
import { markOf, storedAnswers } from "../../runtime/storage/work/quiz-progress.ts";
import { withMergedChapters } from "../../ui/contents/contents.ts";
import { course, furtherQuestionsOf } from "../../ui/contents/course.ts";
import { hasSolved, isItemSolved } from "../../ui/contents/series.ts";
import type { ReportedLab } from "./use-all-labs.ts";

export type Count = Readonly<Record<"done" | "of", number>>;

/** Each level, each required lab and the whole quiz counts as one. */
export interface PageResult extends Count {
  /** It can be so before all is done: the levels before a finale may be skipped. */
  readonly isComplete: boolean;
  /** The levels and the required labs. */
  readonly labs: readonly { readonly lab: ReportedLab; readonly isDone: boolean }[];
  readonly quiz: QuizResult;
}

export interface QuizResult {
  readonly isDone: boolean;
  readonly of: number;
  /** Answered correctly, at first or in a review. */
  readonly right: number;
  /** These wait in the review. */
  readonly missed: number;
  /** The ids of the others. */
  readonly open: readonly string[];
}

export function resultOfPage(progress: Progress, page: string, labs: readonly ReportedLab[]): PageResult {
  const required = labs.filter(({ placement }) => placement === "lesson");
  const quiz = resultOfQuiz(progress, page);
  const quizzes = page in course.questions ? [quiz.isDone] : [];
  const results = required
    .flatMap((lab) => lab.levels ?? [lab])
    .map((lab) => ({ lab, isDone: hasSolved(progress, lab.id) }));
  const exercises = [...results.map(({ isDone }) => isDone), ...quizzes];
  const needed = [...required.map((lab) => isItemSolved(progress, lab)), ...quizzes];
  return {
    done: exercises.filter(Boolean).length,
    of: exercises.length,
    isComplete:
      withMergedChapters([page]).some((id) => progress.completed.includes(id)) ||
      (needed.length > 0 && needed.every(Boolean)),
    labs: results,
    quiz,
  };
}

/** A right answer still counts after its question has been reworded, or has left the page. */
function resultOfQuiz(progress: Progress, page: string): QuizResult {
  const isRight = (id: string): boolean => (markOf(progress.items[id]) ?? "wrong") !== "wrong";
  const isAnswered = (id: string): boolean =>
    storedAnswers(progress, { id, hash: (hashes as Record<string, string>)[id] ?? null }).length > 0;
  const ids = [...(course.questions[page] ?? []), ...furtherQuestionsOf(page).filter(isRight)];
  const left = ids.filter((id) => !isRight(id));
  return {
    isDone: left.length === 0,
    of: ids.length,
    right: ids.length - left.length,
    missed: left.filter(isAnswered).length,
    open: left.filter((id) => !isAnswered(id)),
  };
}
