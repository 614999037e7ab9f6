// Turns plain files, as a cluster or an upload has them, into the sets and versions of a project.
import type { FileTexts } from "@workbook/labs";
import type { FileSet, Version } from "../../runtime/storage/work/project-format.ts";
import { filesWhere } from "./project-history.ts";
import { directoryOfSet, savedSetsIn } from "./saved-files.ts";

/** Saved sets have no date, so they get that of the files around them. */
export function splitSavedSets(
  all: FileTexts,
  editedAt: number,
): { readonly files: FileTexts; readonly saved: readonly Version[] } {
  const sets = savedSetsIn(all);
  return {
    files: filesWhere(all, (path) => !sets.some((set) => path.startsWith(directoryOfSet(set)))),
    saved: sets.map(({ stage, files }) => ({ ...setAt(stage, files, editedAt), reason: "replaced" })),
  };
}

/** Files of which only the stage is known. */
export function setAt(stage: number, files: FileTexts, editedAt: number): FileSet {
  return { files, editedAt, stage, reached: stage, completed: Math.max(0, stage - 1) };
}
