import index from "@generated/workbook/default/labs.json";
import type { Progress } from "../../runtime/storage/progress.ts";
import { anchorOf } from "../../runtime/protocol/card.ts";
import { type BookPage, type CourseExercises, LAB_INDEX_PATH, type ListedLab } from "./book.ts";
import { withMergedChapters } from "./contents.ts";
import { groupSeries, type LabItem } from "./series.ts";

export const course = index as CourseExercises;

/** The offered labs, with each series as one item. */
export const labItems: readonly LabItem[] = groupSeries(course.labs);

/** The retired labs that this learner has worked on, and therefore still sees. */
export function retiredLabsIn({ labs }: Progress): readonly ListedLab[] {
  return course.retired.filter(({ id }) => id in labs);
}

/** The address of a lab that belongs to this page. */
export function pathOfLab({ id, placement }: Pick<ListedLab, "id" | "placement">, page: BookPage): string {
  return `${placement === "index" ? LAB_INDEX_PATH : page.path}#${anchorOf(id)}`;
}

/** The questions on a page's subject that only the index of labs shows. */
export function furtherQuestionsOf(page: string): readonly string[] {
  return withMergedChapters([page]).flatMap((quiz) =>
    course.furtherQuestions.filter((id) => id.startsWith(`${quiz}/`)),
  );
}
