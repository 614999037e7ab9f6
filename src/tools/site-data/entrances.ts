// The data of the ways into the book beside its first chapter: the subjects, the source notes and a packet's route.
import { labs } from "@workbook/labs";
import type { DataFile } from "../../cards/lab-cards.ts";
import { STOPS } from "../../features/book/packet/stops.ts";
import { type Subject, SUBJECTS } from "../../ui/contents/subjects.ts";
import { readCatalog } from "../site/site-languages.ts";
import type { Page } from "./book.ts";
import { linkLesson } from "./lessons.ts";
import { type HeadingContext, linkHeading, readHeadings } from "./note-headings.ts";
import { levelsIn } from "./placement.ts";

export function makeEntrances(
  siteDir: string,
  edition: HeadingContext & { readonly sourceDir: string },
): readonly DataFile[] {
  const { pages, words, sourceDir } = edition;
  // One heading leads to the glossary, which is no chapter.
  const title = readCatalog(sourceDir, "book").glossaryTitle();
  const glossary: Page = { id: "terms", title, path: "/glossary/", text: "", isCore: false };
  const context = { ...edition, pages: [...pages, glossary] };
  return [
    { name: "subjects.json", data: makeSubjects(pages) },
    { name: "note-headings.json", data: readHeadings(siteDir).map((heading) => linkHeading(heading, context)) },
    { name: "packet.json", data: STOPS.map((stop) => ({ ...stop, ...linkLesson(stop, pages, words) })) },
  ];
}

function makeSubjects(pages: readonly Page[]): readonly Subject[] {
  return SUBJECTS.flatMap((id) =>
    pages
      .filter((page) => page.id === id)
      .map((page) => ({ id, path: page.path, levels: levelsIn(page, labs).map((level) => level.id) })),
  );
}
