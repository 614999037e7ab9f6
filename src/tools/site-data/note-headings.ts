// The contents of the source notes, from docs/note-headings.yaml.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import type { Words } from "@workbook/labs";
import { withSourceNotes } from "../../features/book/chapter/source-notes.ts";
import type { QuestionGroup } from "../../features/quiz/interview/interview-question.ts";
import { readYaml } from "../../translations/data.ts";
import type { NoteHeading } from "../../ui/contents/claim.ts";
import type { Page } from "./book.ts";
import { linkLesson, type StoredLesson } from "./lessons.ts";

const FILE = "docs/note-headings.yaml";

export interface StoredHeading extends StoredLesson, Pick<NoteHeading, "claim" | "isNested" | "english" | "chinese"> {
  /** The id of an interview question. */
  readonly question: string;
}

export interface HeadingContext {
  readonly pages: readonly Page[];
  readonly interview: readonly QuestionGroup[];
  readonly words: Words;
}

export function readHeadings(siteDir: string): readonly StoredHeading[] {
  return readYaml(readFileSync(join(siteDir, FILE), "utf8"), FILE) as readonly StoredHeading[];
}

export function linkHeading(heading: StoredHeading, { pages, interview, words }: HeadingContext): NoteHeading {
  const asked = interview.flatMap(({ questions }) => questions).find(({ id }) => id === heading.question);
  if (asked === undefined) throw new Error(`${FILE}: ${heading.claim}: there is no question ${heading.question}`);
  const { section, lab } = linkLesson(heading, pages, words);
  return {
    ...heading,
    section: { ...section, url: withSourceNotes(section.url) },
    lab,
    question: { name: asked.question, url: `/questions/#${asked.id}` },
  };
}
