// An exported patch as files, which later runs recognize.
import type { DrillPatch } from "../report.ts";
import { commentsOf, notesOn } from "../patches/saved-patch.ts";
import type { DrillSentence, DrillText } from "../text/catalog.ts";

export interface ExportedPatch {
  /** By their paths in the directory of the export. */
  readonly files: Readonly<Record<string, string>>;
  /** How to use them. */
  readonly steps: readonly DrillSentence[];
}

/** The first line of each file, in every language. */
const MARK = "# workbook.drill/export\n";

export function isExportedFile(text: string): boolean {
  return text.startsWith(MARK);
}

/** The files to write, with a README that has the steps, and the changes with their caveats. */
export function exportedFiles(
  { files, steps }: ExportedPatch,
  patches: readonly DrillPatch[],
  text: DrillText,
): ExportedPatch["files"] {
  const notes = [...steps.map(({ id, facts }) => text[id](facts)), ...notesOn(patches, text)];
  const all = Object.entries({ ...files, "README.txt": commentsOf(notes) });
  return Object.fromEntries(all.map(([path, content]) => [path, MARK + content]));
}
