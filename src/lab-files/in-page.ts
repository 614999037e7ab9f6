// In the site's bundles this takes the place of `compiled.mjs`. The page gets its texts from cards, and the worker has `labParts` of `bundled.ts`.

export function chapterIds(): readonly string[] {
  return [];
}

function unavailable(id: string): never {
  throw new Error(`the files of ${id} are not part of the site's scripts`);
}

export const chapterSource: typeof unavailable = unavailable;
export const chapterText: typeof unavailable = unavailable;
export const textIds: typeof unavailable = unavailable;
export const casesText: typeof unavailable = unavailable;
export const dataFiles: typeof unavailable = unavailable;
