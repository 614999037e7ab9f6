import { useLocation } from "@docusaurus/router";
import useBaseUrl from "@docusaurus/useBaseUrl";
import type { BookChapter, BookPage, BookPart } from "./book.ts";
import { book, pages } from "./contents.ts";

/** The page of the book that is open; undefined on the site's other pages. */
export function useBookPage(): BookPage | undefined {
  const { pathname } = useLocation();
  const path = `/${pathname.slice(useBaseUrl("/").length)}`;
  return pages.find((page) => page.path === path);
}

/** The chapter that this page is, with its part; undefined on other pages. */
export function useChapter(): (BookChapter & { readonly part: BookPart }) | undefined {
  const id = useBookPage()?.id;
  const part = book.parts.find(({ chapters }) => chapters.some((chapter) => chapter.id === id));
  const chapter = part?.chapters.find((candidate) => candidate.id === id);
  return part === undefined || chapter === undefined ? undefined : { ...chapter, part };
}
