import { BOOK_PROJECT } from "@workbook/labs";
import type { ToldYear } from "./year-story.ts";

interface Day {
  readonly project: string | undefined;
  readonly id: string | undefined;
}

/** Only the days in the year of the book's project have titles. */
export function titleOfDay({ project, id }: Day, yearStoryText: ToldYear["yearStoryText"]): string | undefined {
  const key = `name.${id}` as keyof typeof yearStoryText;
  return project === BOOK_PROJECT && key in yearStoryText ? yearStoryText[key]() : undefined;
}
