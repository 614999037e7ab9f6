import { chapterIds, chapterSource } from "@workbook/labs/files";
import { buildChapter, type ChapterSource } from "../format/build-chapter.ts";
import type { Quiz } from "../model/quiz.ts";
import type { Chapter } from "../model/chapter.ts";

const ids = chapterIds();
const built = new Map<string, Chapter>();

/** A chapter is loaded when it is first asked for. */
export function chapterOf(id: string): Chapter | undefined {
  if (!built.has(id) && ids.includes(id)) built.set(id, buildChapter(chapterSource(id) as ChapterSource));
  return built.get(id);
}

/** One chapter for each directory here. */
export function loadChapters(): readonly Chapter[] {
  return ids.flatMap((id) => chapterOf(id) ?? []);
}

/** In the page's worker, the quizzes are a part of their own, so that no lab has to load them. */
export function quizOfChapter(id: string): Quiz | undefined {
  return chapterOf(id)?.quiz;
}
