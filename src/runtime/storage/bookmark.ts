// A tab keeps what the learner has chosen in a lab's task without handing it in, so that a reload returns to it. No
// grade depends on it, so it is no part of an export.
import { type Answers, isAnswers } from "../protocol/answers.ts";
import { isLines } from "../protocol/record.ts";
import { readTabList, writeTabList } from "./tab-list.ts";

const KEY = "workbook.bookmarks";

export interface Bookmark {
  /** The step of a project's stage that the learner has turned to. */
  readonly step?: string;
  /** The steps that they have skipped. */
  readonly skipped: readonly string[];
  /** What they have entered in each step's form, and not submitted. */
  readonly drafts: Answers;
}

export const NO_BOOKMARK: Bookmark = { skipped: [], drafts: {} };

interface LabVersion {
  readonly id: string;
  readonly version: number;
}

export function readBookmark({ id, version }: LabVersion): Bookmark {
  return readAll().find((one) => one.id === id && one.version === version) ?? NO_BOOKMARK;
}

/** Undefined removes the lab's bookmark. */
export function storeBookmark({ id, version }: LabVersion, bookmark: Bookmark | undefined): void {
  const others = readAll().filter((one) => one.id !== id);
  writeTabList(KEY, bookmark === undefined ? others : [...others, { ...bookmark, id, version }]);
}

function readAll(): readonly (Bookmark & LabVersion)[] {
  return readTabList<Bookmark & LabVersion>(KEY, ({ skipped, drafts }) => isLines(skipped) && isAnswers(drafts));
}
