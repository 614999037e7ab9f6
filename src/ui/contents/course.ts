import index from "@generated/workbook/default/labs.json";
import { anchorOf } from "../../runtime/protocol/card.ts";
import { type BookPage, type CourseExercises, LAB_INDEX_PATH, type ListedLab } from "./book.ts";
import { withMergedChapters } from "./contents.ts";
import { groupSeries, type LabItem } from "./series.ts";

export const course = index as CourseExercises;

/** The labs, with each series as one item. */
export const labItems: readonly LabItem[] = groupSeries(course.labs);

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
