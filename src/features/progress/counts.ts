// The count of a part of the book, which is the sum of its chapters.
import type { Progress } from "../../runtime/storage/progress.ts";
import type { BookPage, BookPart } from "../../ui/contents/book.ts";
import { book, currentPageOf } from "../../ui/contents/contents.ts";
import { labItems } from "../../ui/contents/course.ts";
import { type Count, type PageResult, resultOfPage } from "./page-result.ts";
import { positionOfLatestLab } from "./resume-point.ts";
import type { ReportedLab } from "./use-all-labs.ts";

export function countPart(progress: Progress, part: BookPart): Count {
  return sumOf(resultsOfPart(progress, part, labItems));
}

export function resultsOfPart(
  progress: Progress,
  { chapters }: { readonly chapters: readonly BookPage[] },
  labs: readonly ReportedLab[],
): readonly PageResult[] {
  return chapters.map(({ id }) =>
    resultOfPage(
      progress,
      id,
      labs.filter(({ page }) => page === id),
    ),
  );
}

export function sumOf(counts: readonly Count[]): Count {
  return counts.reduce((sum, { done, of }) => ({ done: sum.done + done, of: sum.of + of }), { done: 0, of: 0 });
}

/** The part that the learner is in. A page outside the parts, such as an appendix, leaves them in that of their latest lab. */
export function partAt(progress: Progress, page: string | undefined): BookPart {
  const partOf = (id = ""): BookPart | undefined =>
    book.parts.find((part) => part.chapters.some((chapter) => chapter.id === currentPageOf(id)?.id));
  return partOf(page) ?? partOf(positionOfLatestLab(progress)?.page) ?? book.parts[0]!;
}
