// Which page shows which lab and question. An id names the chapter in which it was first published, which need not be that page.
import type { Item, Lab, Quiz } from "@workbook/labs";
import { LAB_INDEX_PATH } from "../../ui/contents/book.ts";
import { anchorOf } from "../../runtime/protocol/card.ts";

interface Text {
  readonly text: string;
  readonly practice?: readonly string[];
}

interface Page extends Text {
  readonly id: string;
  readonly path: string;
  readonly formerQuizzes?: readonly string[];
}

export interface PlacedLab {
  readonly id: string;
  /** Whether it is listed under "More practice". */
  readonly isExtra: boolean;
}

/** The labs that have a box of their own, or a row in the list at the page's end. */
export function labsIn({ text, practice = [] }: Text): readonly PlacedLab[] {
  const [section = ""] = /^## .*#more-practice \*\/\}$[^]*?(?=^## )/m.exec(text) ?? [];
  const tags = [...text.matchAll(/<Lab id="([^"]+)"/g)];
  return [
    ...tags.map(([tag, id = ""]) => ({ id, isExtra: section.includes(tag) })),
    ...practice.map((id) => ({ id, isExtra: true })),
  ];
}

/** The ids in a page's tags `<Level id="…" />`, in the order of the text. */
export function levelTagsIn({ text }: Text): readonly string[] {
  return [...text.matchAll(/<Level id="([^"]+)"/g)].map(([, id = ""]) => id);
}

/** The levels of the page's series, in order. */
export function levelsIn(page: Text, labs: readonly Lab[]): readonly Lab[] {
  const placed = levelTagsIn(page);
  return labs
    .filter(({ id }) => placed.includes(id))
    .toSorted((one, other) => (one.level?.number ?? 0) - (other.level?.number ?? 0));
}

export function pageOfLab<Found extends Text>(pages: readonly Found[], id: string): Found | undefined {
  const findTag = (tag: string): Found | undefined => pages.find(({ text }) => text.includes(tag));
  return (
    findTag(`<Lab id="${id}"`) ?? findTag(`<Level id="${id}"`) ?? pages.find(({ practice }) => practice?.includes(id))
  );
}

/** The address of a lab: on the page that shows it, or else in the index of labs. */
export function addressOfLab(pages: readonly Page[], id: string): string {
  return `${pageOfLab(pages, id)?.path ?? LAB_INDEX_PATH}#${anchorOf(id)}`;
}

interface QuizTag {
  readonly chapter: string;
  readonly only: readonly string[] | undefined;
  readonly isNotes: boolean;
}

export function quizTagsIn({ text }: Text): readonly QuizTag[] {
  return [...text.matchAll(/<Quiz\s+chapter="([^"]+)"(?:\s+only="([^"]+)")?(\s+notes)?\s*\/>/g)].map(
    ([, chapter = "", only, notes]) => ({ chapter, only: only?.trim().split(/\s+/), isNotes: notes !== undefined }),
  );
}

/** The questions of a quiz that a tag with `only` shows, and that its main tag therefore leaves out. */
export function listedApart(pages: readonly Text[], chapter: string): readonly string[] {
  return pages.flatMap(quizTagsIn).flatMap((tag) => (tag.chapter === chapter ? (tag.only ?? []) : []));
}

export interface PlacedQuestion {
  readonly chapter: string;
  readonly item: Item;
  /** Whether it appears only with the source notes. */
  readonly isNotes: boolean;
}

export function questionsIn(page: Text, pages: readonly Text[], quizzes: readonly Quiz[]): readonly PlacedQuestion[] {
  return quizTagsIn(page).flatMap(({ chapter, only, isNotes }) => {
    const apart = only === undefined ? listedApart(pages, chapter) : [];
    const { items = [] } = quizzes.find((quiz) => quiz.chapter === chapter) ?? {};
    return items
      .filter(({ id }) => only?.includes(id) ?? !apart.includes(id))
      .toSorted((a, b) => (only === undefined ? 0 : only.indexOf(a.id) - only.indexOf(b.id)))
      .map((item) => ({ chapter, item, isNotes }));
  });
}

/** The questions that no page shows. The index of labs has them. */
export function unplacedQuestions(pages: readonly Text[], quizzes: readonly Quiz[]): readonly PlacedQuestion[] {
  const shown = new Set(pages.flatMap((page) => questionsIn(page, pages, quizzes)).map(({ item }) => item));
  return quizzes.flatMap(({ chapter, items }) =>
    items.filter((item) => !shown.has(item)).map((item) => ({ chapter, item, isNotes: false })),
  );
}

/**
 * Where each anchor that may have left a page leads, by `PAGE#ANCHOR`. A lab's anchor is unique in the book, so its key
 * is `#ANCHOR`.
 */
export function makeForwards(
  pages: readonly Page[],
  quizzes: readonly Quiz[],
  labs: readonly Pick<Lab, "id">[],
): Readonly<Record<string, string>> {
  const forwardQuestion = ({ chapter, item }: PlacedQuestion, path: string, anchor: string): readonly string[][] =>
    pages
      .filter((page) => page.path !== path && (page.id === chapter || page.formerQuizzes?.includes(chapter)))
      .map((page) => [`${page.id}#quiz-${item.id}`, `${path}#quiz-${anchor}`]);
  return Object.fromEntries([
    ...labs.map(({ id }) => [`#${anchorOf(id)}`, addressOfLab(pages, id)]),
    ...pages.flatMap((page) =>
      questionsIn(page, pages, quizzes).flatMap((question) => forwardQuestion(question, page.path, question.item.id)),
    ),
    ...unplacedQuestions(pages, quizzes).flatMap((question) =>
      forwardQuestion(question, LAB_INDEX_PATH, `${question.chapter}/${question.item.id}`),
    ),
  ]) as Record<string, string>;
}
