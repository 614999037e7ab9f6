// Splits a level's example into snippets that can be clicked, and works out where in the file a click inserts one.
// A row, below, is the index of a line, counted from 0.
import { indentOf } from "../../../../workbench/editor/indent-paste.ts";
import type { TextSpan } from "./fields.ts";

/** An edit for the editor to make: it puts `text` in place of `replaced`, and then selects `selected`. */
export interface Insertion {
  readonly replaced: TextSpan;
  readonly text: string;
  /** In the new file: the first placeholder, such as `NAME`, or else the end of the snippet's first line. */
  readonly selected: TextSpan;
}

/** The line breaks before a line that is not indented, and does not just close a bracket. */
const BETWEEN_SNIPPETS = /\n+(?=[^\s}\]])/;
const TRAILING_COMMENT = /\s+# .*/g;
/** A line break with the spaces around it, and with the backslash that continues a shell's line. */
const LINE_BREAK = /\s*\\?\n\s*/g;
/** A whole word in capitals, such as `NAME`. */
const PLACEHOLDER = /(?<![\w-])[A-Z][A-Z_]*(?![\w-])/;
/** A YAML key with its colon, at the start of a text. */
const YAML_KEY = /^[\w.-]+:(?!\S)/;

/** Splits an example. A snippet is a command, a directive, or a field with all that is nested in it. */
export function listSnippets(example: string): readonly string[] {
  return example.trimEnd().split(BETWEEN_SNIPPETS);
}

/** A command as one line, without the comment that explains it. */
export function commandOf(snippet: string): string {
  return snippet.replace(TRAILING_COMMENT, "").replace(LINE_BREAK, " ");
}

/** Offsets in the file. */
interface Positions {
  readonly cursor: number;
  /** Where the level begins, if it says so. */
  readonly marked: number | undefined;
}

/** Returns the edit that inserts a snippet where it belongs, with the indentation of that place. */
export function insertSnippet(file: string, { cursor, marked = cursor }: Positions, snippet: string): Insertion {
  const lines = file.split("\n");
  const rowOf = (offset: number): number => file.slice(0, offset).split("\n").length - 1;
  const row = findRowFor(lines, { cursor: rowOf(cursor), marked: rowOf(marked) }, snippet);
  const { fromRow, toRow, text } = findPlace(lines, row, snippet);
  const indented = text.replaceAll(/^/gm, indentationAt(lines, row));
  const isAfterLastLine = fromRow === lines.length;
  if (isAfterLastLine) {
    const end = file.length;
    return { replaced: { start: end, end }, text: `\n${indented}`, selected: findSelection(indented, end + 1) };
  }
  const start = offsetOfRow(lines, fromRow);
  const selected = findSelection(indented, start);
  const replacesNothing = toRow === fromRow;
  if (replacesNothing) return { replaced: { start, end: start }, text: `${indented}\n`, selected };
  // The line break after the replaced rows stays.
  return { replaced: { start, end: offsetOfRow(lines, toRow) - 1 }, text: indented, selected };
}

/**
 * The cursor may be anywhere, so it decides only in a gap, which is an empty but indented line, or beside the snippet's
 * own field. Next come the file's first gap, that field in the marked document, and the marked row itself.
 */
function findRowFor(
  lines: readonly string[],
  { cursor, marked }: Record<keyof Positions, number>,
  snippet: string,
): number {
  const key = YAML_KEY.exec(snippet)?.[0];
  const isGap = (line: string = ""): boolean => /^ +$/.test(line);
  const isBesideKey = key !== undefined && findKeyInMapping(lines, cursor, key) !== undefined;
  if (isGap(lines[cursor]) || isBesideKey) return cursor;
  const documentOf = (row: number): number => lines.slice(0, row).lastIndexOf("---");
  const hasKey = (line: string, row: number): boolean =>
    key !== undefined && line.trimStart().startsWith(key) && documentOf(row) === documentOf(marked);
  return [lines.findIndex((line) => isGap(line)), lines.findIndex(hasKey)].find((row) => row >= 0) ?? marked;
}

/**
 * The text takes the place of the rows from `fromRow` up to, but without, `toRow`. If they are equal, it is only added.
 */
interface Place {
  readonly fromRow: number;
  readonly toRow: number;
  readonly text: string;
}

/** A snippet replaces the same field near the row, fills the row if that is empty, or else goes beside it. */
function findPlace(lines: readonly string[], row: number, snippet: string): Place {
  const key = YAML_KEY.exec(snippet)?.[0];
  const keyRow = key === undefined ? undefined : findKeyInMapping(lines, row, key);
  if (keyRow !== undefined) return { fromRow: keyRow, toRow: rowAfterEntry(lines, keyRow), text: snippet };
  const line = (lines[row] ?? "").trim();
  if (line === "") return { fromRow: row, toRow: row + 1, text: snippet };
  // An item of a JSON list goes before the row's item. It is then never the last one, so it always takes a comma.
  const isJsonItem = snippet.startsWith("{") && line.startsWith("{");
  if (isJsonItem) return { fromRow: row, toRow: row, text: snippet.replace(/,?$/, ",") };
  const nextRow = rowAfterEntry(lines, row);
  return { fromRow: nextRow, toRow: nextRow, text: snippet };
}

/** The row of this key in the YAML mapping that the given row is in. */
function findKeyInMapping(lines: readonly string[], row: number, key: string): number | undefined {
  const indentation = indentationAt(lines, row);
  // The mapping ends at a document's separator, and at a line that is indented less.
  const isOutside = (line: string): boolean => line === "---" || (line.trim() !== "" && !line.startsWith(indentation));
  const firstRow = lines.slice(0, row).findLastIndex(isOutside) + 1;
  for (const [offset, line] of lines.slice(firstRow).entries()) {
    if (isOutside(line)) break;
    if (line.startsWith(indentation + key)) return firstRow + offset;
  }
  return undefined;
}

/** The first row after the given one that is empty, or not nested in it. */
function rowAfterEntry(lines: readonly string[], row: number): number {
  const depth = indentOf(lines[row] ?? "");
  const end = lines.findIndex((line, index) => index > row && (line.trim() === "" || indentOf(line) <= depth));
  return end < 0 ? lines.length : end;
}

/**
 * What to select in a text that is inserted at this offset: its first placeholder, or else the end of its first line.
 */
export function findSelection(text: string, offset: number = 0): TextSpan {
  const placeholder = PLACEHOLDER.exec(text);
  const [firstLine = ""] = text.split("\n");
  const start = offset + (placeholder?.index ?? firstLine.length);
  return { start, end: start + (placeholder?.[0].length ?? 0) };
}

function indentationAt(lines: readonly string[], row: number): string {
  return " ".repeat(indentOf(lines[row] ?? ""));
}

function offsetOfRow(lines: readonly string[], row: number): number {
  return lines.slice(0, row).reduce((sum, line) => sum + line.length + "\n".length, 0);
}
