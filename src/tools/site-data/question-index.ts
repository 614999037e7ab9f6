import { quizzes, wordsFrom } from "@workbook/labs";
import type { ListedQuestion } from "../../ui/contents/book.ts";
import { type Page, pageOfChapter } from "./book.ts";
import { titleOfSection } from "./lessons.ts";
import { type PlacedQuestion, questionsIn, unplacedQuestions } from "./placement.ts";

/** An English stem that cannot be answered without reading its options. */
const REFERS_TO_OPTIONS = /\b(?:which (?:of|ones?|statements?|is|are)|of these|the following|is true)\b/i;

/** What a review and a result need to know of each question, by `chapter/item`. */
export function makeQuestionIndex(pages: readonly Page[]): Readonly<Record<string, ListedQuestion>> {
  const english = wordsFrom(undefined).quizzes;
  const entryOf = ({ chapter, item }: PlacedQuestion, page: Page): readonly [string, ListedQuestion] => [
    `${chapter}/${item.id}`,
    {
      kind: item.kind,
      page: page.id,
      section: sectionOf({ chapter, item }, page, pages),
      needsOptions: REFERS_TO_OPTIONS.test(english[chapter]?.[item.id]?.stem ?? "") || undefined,
    },
  ];
  const unplaced = Map.groupBy(unplacedQuestions(pages, quizzes), ({ chapter }) => pageOfChapter(pages, chapter)?.id);
  return Object.fromEntries(
    pages.flatMap((page) =>
      [...questionsIn(page, pages, quizzes), ...(unplaced.get(page.id) ?? [])].map((found) => entryOf(found, page)),
    ),
  );
}

/** A question's `section` is `ANCHOR` on the page that asks it, `PAGE#ANCHOR`, or `PAGE#` for a page's opening. */
function sectionOf(
  { chapter, item }: Omit<PlacedQuestion, "isNotes">,
  asking: Page,
  pages: readonly Page[],
): ListedQuestion["section"] {
  const named = quizzes.find((quiz) => quiz.chapter === chapter)?.sections?.[item.id];
  if (named === undefined) return undefined;
  const [id, anchor = ""] = named.includes("#") ? named.split("#") : [asking.id, named];
  const page = pages.find((candidate) => candidate.id === id);
  const title = page && titleOfSection(page, anchor);
  if (page === undefined || title === undefined)
    throw new Error(`The question ${chapter}/${item.id} names the section ${id}#${anchor}, which the book lacks.`);
  return { page: page.id, anchor, title };
}
