// Turns the ids of a section and a lab into links with their titles.
import { titleOf, type Words } from "@workbook/labs";
import { LAB_INDEX_PATH } from "../../ui/contents/book.ts";
import type { Lesson, Link } from "../../ui/contents/claim.ts";
import type { Page } from "./book.ts";
import { pageOfLab } from "./placement.ts";

export interface StoredLesson {
  /** As `PAGE#ANCHOR`, or `PAGE#` for a whole chapter. */
  readonly section: string;
  readonly lab: string;
}

export function linkLesson({ section, lab }: StoredLesson, pages: readonly Page[], words: Words): Lesson {
  return {
    section: linkSection(section, pages),
    lab: { name: titleOf(lab, words), url: `${pageOfLab(pages, lab)?.path ?? LAB_INDEX_PATH}?lab=${lab}` },
  };
}

export function linkSection(section: string, pages: readonly Page[]): Link {
  const [id, anchor = ""] = section.split("#");
  const page = pages.find((candidate) => candidate.id === id);
  if (page === undefined) throw new Error(`The book has no page for the section ${section}.`);
  const title = titleOfSection(page, anchor);
  if (title === undefined) throw new Error(`The book has no section ${section}.`);
  return { name: title.replaceAll("`", ""), url: anchor === "" ? page.path : `${page.path}#${anchor}` };
}

/** An empty anchor stands for the whole page. */
export function titleOfSection({ title, text }: Page, anchor: string): string | undefined {
  return anchor === "" ? title : new RegExp(String.raw`^#+ (.+) \{/\* #${anchor} \*/\}$`, "m").exec(text)?.[1];
}
