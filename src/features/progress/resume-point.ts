// Where "Continue" leads. The home page loads this, so it does without the list of all labs.
import generated from "@generated/workbook/default/subjects.json";
import { anchorOf } from "../../runtime/protocol/card.ts";
import type { ReadingPosition } from "../../runtime/storage/place.ts";
import type { Progress } from "../../runtime/storage/progress.ts";
import type { BookPage } from "../../ui/contents/book.ts";
import { currentPageOf } from "../../ui/contents/contents.ts";
import { hasSolved } from "../../ui/contents/series.ts";
import type { Subject } from "../../ui/contents/subjects.ts";

export interface ResumePoint {
  readonly page: BookPage;
  readonly path: string;
  /** The number of the level that the path opens. */
  readonly level?: number;
}

/** Undefined for a learner who has neither read nor tried anything. */
export function findResumePoint(progress: Progress, stored: ReadingPosition | undefined): ResumePoint | undefined {
  const position = [stored, positionOfLatestLab(progress)].find((one) => one && currentPageOf(one.page));
  const page = currentPageOf(position?.page ?? "");
  if (position === undefined || page === undefined) return undefined;
  if (position.lab !== undefined) return resumeLab(progress, page, position.lab);
  if (position.question !== undefined) return { page, path: `${page.path}#quiz-from-${position.question}` };
  // A heading of a merged chapter is not on the page that took its place.
  const hasHeading = position.heading !== undefined && position.page === page.id;
  return { page, path: hasHeading ? `${page.path}#${position.heading}` : page.path };
}

/** The next open level of the series that was played last, if "Continue" leads to another chapter. */
export function findLevelLeftBehind(progress: Progress, resumed: ResumePoint | undefined): ResumePoint | undefined {
  const latest = findResumePoint(progress, undefined);
  return latest?.level !== undefined && latest.page.id !== resumed?.page.id ? latest : undefined;
}

/** For work without a place. A lab's id names the chapter that shows it, or that forwards to the one that does. */
export function positionOfLatestLab({ labs }: Progress): ReadingPosition | undefined {
  return Object.entries(labs)
    .toSorted(([, one], [, other]) => other.savedAt - one.savedAt)
    .map(([lab]) => ({ page: lab.replace(/\/.*/, ""), lab }))
    .find(({ page }) => currentPageOf(page) !== undefined);
}

/** A solved level leads to the next open one of its series, and then to the quiz. Other solved work leads to its place in the text. */
function resumeLab(progress: Progress, page: BookPage, lab: string): ResumePoint {
  const subject = (generated as readonly Subject[]).find(({ levels }) => levels.includes(lab));
  const levels = subject?.levels ?? [lab];
  const open = [...levels.slice(levels.indexOf(lab)), ...levels].find((id) => !hasSolved(progress, id));
  if (open === undefined) return { page, path: `${page.path}#${subject === undefined ? anchorOf(lab) : "quiz"}` };
  return { page, path: `${page.path}?lab=${open}`, ...(subject && { level: levels.indexOf(open) + 1 }) };
}
