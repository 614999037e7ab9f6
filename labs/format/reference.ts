// A stage's reference files. Its `solution/` has only what differs from the files at its start.
import { type FileTexts, isBelow } from "../model/project.ts";
import { applyDiff } from "./edits.ts";
import { byName, mapping, text, texts } from "./schema/schema-parts.ts";
import type { LabFieldError } from "./source.ts";
import { labFormatText } from "./text/catalog.ts";
import { type Parsed, parseFile, requireOneOf } from "./yaml-file.ts";

const CHANGES_FILE = "changes.yaml";

const CHANGES_SCHEMA = mapping("Changes to the files at the start of the stage.", [], {
  edits: byName("Diffs without line numbers, by file.", text("A diff.")),
  deletes: texts("The files to delete."),
});

interface Changes {
  readonly edits?: FileTexts;
  readonly deletes?: readonly string[];
}

/** `solution` has the files in `solution/`: whole ones, and the edits and deletions in `changes.yaml`. */
export function referenceOf(
  directories: readonly string[],
  { starting, solution }: Readonly<Record<"starting" | "solution", FileTexts>>,
): Parsed<{ readonly files: FileTexts }> {
  const { [CHANGES_FILE]: changes = "{}", ...whole } = solution;
  const stray = Object.keys(whole).find((path) => !isBelow(directories, path));
  if (stray !== undefined)
    return {
      problem: { file: `solution/${stray}`, line: 1, column: 1, message: labFormatText.notBelow({ directories }) },
    };
  const untouched = Object.fromEntries(Object.entries(starting).filter(([path]) => !Object.hasOwn(whole, path)));
  const file = { file: `solution/${CHANGES_FILE}`, text: changes };
  const parsed = parseFile<Changes>(file, CHANGES_SCHEMA, (value) => validateChanges(value, untouched));
  if ("problem" in parsed) return parsed;
  const { edits = {}, deletes = [] } = parsed.value;
  const edited = Object.entries(edits).map(([path, diff]) => {
    const result = applyDiff(starting[path] ?? "", diff);
    return [path, "text" in result ? result.text : ""] as const;
  });
  const files = Object.entries({ ...starting, ...Object.fromEntries(edited), ...whole });
  return { files: Object.fromEntries(files.filter(([path]) => !deletes.includes(path))) };
}

function validateChanges({ edits = {}, deletes = [] }: Changes, files: FileTexts): readonly LabFieldError[] {
  const paths = Object.keys(files);
  return [
    ...deletes.flatMap((path, index) => requireOneOf(["deletes", index], path, paths)),
    ...Object.entries(edits).flatMap(([path, diff]) => {
      if (!paths.includes(path)) return requireOneOf(["edits", path], path, paths);
      const result = applyDiff(files[path] ?? "", diff);
      return "message" in result ? [{ path: ["edits", path], message: result.message }] : [];
    }),
  ];
}
