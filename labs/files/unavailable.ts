// `@workbook/labs/files` gives the built-in labs as data, because `labs/` has no I/O. This version has no files. It serves
// the site's pages, which get their texts from cards, and gives the package its types. Node.js loads `on-disk.ts` instead.

export function chapterIds(): readonly string[] {
  return [];
}

function unavailable(id: string): never {
  throw new Error(`the files of ${id} are not part of the site's scripts`);
}

/** A `ChapterSource`. */
export const chapterSource: (id: string) => unknown = unavailable;

/** A `ChapterText`. */
export const chapterText: (id: string) => unknown = unavailable;

/** The keys of a `ChapterText`, which a bundle knows without loading the text. */
export const textIds: (id: string) => Readonly<Record<"labs" | "misconceptions", readonly string[]>> = unavailable;

/** The text of a lab's `cases.yaml`. */
export const casesText: (lab: string) => string | undefined = unavailable;

/** The `DataFiles` of a directory in `labs/kinds`. */
export const dataFiles: (directory: "incidents" | "exams") => unknown = unavailable;
