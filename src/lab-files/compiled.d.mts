// The built-in labs as data. `labs/` has no I/O, so this is the one module outside of it that it imports.
// Node.js reads the lab directories through `compiled.mjs`. Bundles get `bundled.ts` or `in-page.ts` in its place.

export function chapterIds(): readonly string[];

/** A `ChapterSource`. */
export function chapterSource(id: string): unknown;

/** A `ChapterText`. */
export function chapterText(id: string): unknown;

/** The keys of a `ChapterText`, which a bundle knows without loading the text. */
export function textIds(id: string): Readonly<Record<"labs" | "misconceptions", readonly string[]>>;

/** The text of a lab's `cases.yaml`. */
export function casesText(lab: string): string | undefined;

/** The `DataFiles` of `labs/kinds/incidents` or `labs/kinds/exams`. */
export function dataFiles(directory: string): unknown;
