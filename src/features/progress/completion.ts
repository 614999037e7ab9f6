import type { Progress } from "../../runtime/storage/progress.ts";
import { isFinished } from "../../runtime/storage/work/finished-chapters.ts";
import { course, quizScore, solvedLessons } from "../../ui/contents/course.ts";
import { hasSolved } from "../../ui/contents/series.ts";
import type { ReportedLab } from "./use-all-labs.ts";

/** How much of a page with these labs is done, from 0 to 1. */
export function completionOf(progress: Progress, page: string, labs: readonly ReportedLab[]): number {
  if (isFinished(progress, page) || meetsEarlierRequirements(progress, page)) return 1;
  const { solved, of } = solvedLessons(progress, labs);
  const quiz = quizScore(progress, page);
  // The whole quiz weighs as much as one lab.
  return quiz.of === 0 ? solved / Math.max(1, of) : (solved + quiz.right / quiz.of) / (of + 1);
}

function meetsEarlierRequirements(progress: Progress, page: string): boolean {
  const earlier = course.earlierRequirements[page];
  return (
    earlier !== undefined &&
    earlier.labs.every((id) => hasSolved(progress, id)) &&
    earlier.questions.every((id) => progress.items[id]?.isRight === true)
  );
}
