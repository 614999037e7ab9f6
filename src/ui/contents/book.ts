import type { Item, Level } from "@workbook/labs";

/** The book's contents as pages show them: made at build time from docs/book.json, the chapters and the register of labs. */
export interface Book {
  readonly parts: readonly BookPart[];
  /** Optional lessons that only the source notes need. */
  readonly appendices: readonly BookPage[];
  /** Public postmortems that can be played. The incidents page leads to them. */
  readonly outages: readonly OutagePage[];
  readonly merged: readonly MergedChapter[];
}

/** A chapter without a page. Its id is still in those of its labs and questions, and names a reader's saved cluster. */
export interface MergedChapter {
  readonly id: string;
  readonly title: string;
  /** The page that teaches its subject. */
  readonly into: string;
}

export interface BookPage {
  readonly id: string;
  readonly title: string;
  readonly path: string;
  /** Whether "Show source notes" would add anything to it. */
  readonly hasSourceNotes?: boolean;
}

interface OutagePage extends BookPage {
  /** Whose outage it was, and when. */
  readonly credit: string;
  /** The lab that stops it, and the one that prevents it. */
  readonly labs: readonly Pick<ListedLab, "id" | "version" | "points">[];
}

export interface BookPart {
  readonly title: string;
  /** The heading of the contents under which it stands. */
  readonly division: "first-steps" | "subjects" | "closer-look" | "shop" | "deep-dives";
  /** Whether it is on the beginner's path, from the first steps to the shop on a real cluster. */
  readonly isCore: boolean;
  readonly chapters: readonly BookChapter[];
}

export interface BookChapter extends BookPage {
  /** The position in the reading order, from 1. */
  readonly order: number;
  readonly chinese: string;
  /** The ids of the chapters to read first. */
  readonly needs: readonly string[];
  /** Estimates. The exercises are its levels, required labs, quiz and commands. A chapter with nothing to grade has 0 for them. */
  readonly minutes: Readonly<Record<"reading" | "exercises", number>>;
  /** Whether it ends with an interview question. Those chapters form the course that mirrors the source notes. */
  readonly hasQuestion?: boolean;
}

/** How a page is named in running text. */
export function chapterName({ order, title }: { readonly order?: number; readonly title: string }): string {
  return order === undefined ? title : `${order}. ${title}`;
}

export const LAB_INDEX_PATH = "/labs/";

export const DIFFICULTIES = ["easy", "medium", "hard"] as const;

export interface ListedLab {
  readonly id: string;
  readonly version: number;
  readonly title: string;
  readonly points: number;
  /** The page that teaches its subject. */
  readonly page: string;
  /** Whether it is in that page's text, under its "More practice", or on no page. */
  readonly placement: "lesson" | "practice" | "index";
  readonly minutes: number;
  readonly difficulty: (typeof DIFFICULTIES)[number];
  readonly level?: ListedPlace | undefined;
}

/** A lab's place in a series. */
interface ListedPlace extends Pick<Level, "series" | "number"> {
  readonly finale?: boolean | undefined;
}

/** A level as the box of its series needs it. */
export interface OfferedLevel {
  readonly id: string;
  readonly number: number;
  readonly isFinale: boolean;
  /** Whether the page also has a lab's box for it, which then has its anchors. */
  readonly hasBox: boolean;
}

export interface ListedQuestion {
  readonly kind: Item["kind"];
  /** The page that asks it, or else that of its quiz. */
  readonly page: string;
  /** The section that has its answer, which may be on another page. A page's opening has an empty anchor. */
  readonly section?: Readonly<Record<"page" | "anchor" | "title", string>> | undefined;
  /** Whether its stem makes no sense without its options. */
  readonly needsOptions?: boolean | undefined;
}

/** What the build knows of all labs and quizzes. */
export interface CourseExercises {
  /** In reading order. */
  readonly labs: readonly ListedLab[];
  /** The ids of the questions that each page shows. */
  readonly questions: Readonly<Record<string, readonly string[]>>;
  /** The ids of the questions that only the index of labs shows. */
  readonly furtherQuestions: readonly string[];
}
