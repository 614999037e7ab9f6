// The sets of files that a learner had before other files replaced them. A repository and a download keep them alike,
// as `saved/NUMBER-stage-STAGE/PATH`.
import { type FileTexts, SAVED } from "@workbook/labs";

export interface SavedSet {
  readonly number: number;
  /** The stage that the files were at. */
  readonly stage: number;
  readonly files: FileTexts;
}

const SAVED_PATH = /^saved\/(\d{1,6})-stage-(\d{1,2})\/(.+)$/;

/** Oldest first. */
export function savedSetsIn(files: FileTexts): readonly SavedSet[] {
  const sets = new Map<number, SavedSet>();
  for (const [path, text] of Object.entries(files)) {
    const [, number, stage, inner] = SAVED_PATH.exec(path) ?? [];
    if (inner === undefined) continue;
    const earlier = sets.get(Number(number))?.files;
    sets.set(Number(number), { number: Number(number), stage: Number(stage), files: { ...earlier, [inner]: text } });
  }
  return [...sets.values()].toSorted((one, other) => one.number - other.number);
}

/** The set that keeps these files: an equal one, or else a new one. */
export function setFor(sets: readonly SavedSet[], stage: number, files: FileTexts): SavedSet {
  const equal = sets.find((set) => set.stage === stage && differingPaths(set.files, files).length === 0);
  return equal ?? { number: (sets.at(-1)?.number ?? 0) + 1, stage, files };
}

export function directoryOfSet({ number, stage }: SavedSet): string {
  return `${SAVED}${number}-stage-${stage}/`;
}

export function filesOfSet(set: SavedSet): FileTexts {
  return Object.fromEntries(Object.entries(set.files).map(([path, text]) => [directoryOfSet(set) + path, text]));
}

/** Sorted. It includes the paths that only one side has. */
export function differingPaths(one: FileTexts, other: FileTexts): readonly string[] {
  return Object.keys({ ...one, ...other })
    .filter((path) => one[path] !== other[path])
    .toSorted();
}
