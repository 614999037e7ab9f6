// A patch as a file, which carries what the report says about its changes.
import type { DrillPatch } from "../report.ts";
import { drillSentence, type DrillText } from "../text/catalog.ts";

/** The first line, in every language. */
const MARK = "# workbook.drill/patch\n";

export function isSavedPatch(text: string): boolean {
  return text.startsWith(MARK);
}

/** `patches` are those that `yaml` combines. */
export function savedPatch(yaml: string, patches: readonly DrillPatch[], text: DrillText): string {
  return MARK + commentsOf(notesOn(patches, text)) + yaml;
}

export function notesOn(patches: readonly DrillPatch[], text: DrillText): readonly string[] {
  const notes = patches.flatMap(({ changes, caveats = [], after }) =>
    [...changes, ...caveats].map((note) => `${after.replay?.workload}: ${drillSentence(note, text)}`),
  );
  return [text.savedPatchAdvice(), ...new Set(notes), text.disclaimer()];
}

export function commentsOf(notes: readonly string[]): string {
  return notes.map((note) => `# ${note.replaceAll(/[\p{Cc}\u2028\u2029]/gu, " ")}\n`).join("");
}
