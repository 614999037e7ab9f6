import { displayWidth } from "@workbook/engine";

/** A continued line has at least this many columns for its text. */
const ROOM_MIN = 24;

/**
 * Breaks a long line between words. The rest is indented: below the last column of a table if there is room,
 * and otherwise a little further than the line itself. Sentences continue at the margin.
 */
export function foldLine(line: string, width: number): string {
  const text = line.trimEnd();
  if (displayWidth(text) <= width || text.includes("\x1b")) return displayWidth(line) > width ? text : line;
  const indent = " ".repeat(Math.min(indentOf(text, width), width >> 1));
  const rows: string[] = [];
  let rest = text;
  for (let room = width; fittingLength(rest, room) < rest.length; room = width - indent.length) {
    const end = findBreak(rest, fittingLength(rest, room));
    rows.push(rest.slice(0, end).trimEnd());
    rest = rest.slice(end).trimStart();
  }
  return [...rows, rest].join(`\n${indent}`);
}

/** The length of the longest beginning that fits in so many columns. It has at least one character. */
function fittingLength(text: string, columns: number): number {
  let length = 0;
  let used = 0;
  for (const character of text) {
    used += displayWidth(character);
    if (used > columns && length > 0) break;
    length += character.length;
  }
  return length;
}

/** A space, or the place before a Chinese character, where a line may also break. Punctuation never begins a line. */
const BREAK = /[ 一-鿿]/;

function findBreak(text: string, length: number): number {
  for (let at = length; at > length >> 2; at--) if (BREAK.test(text.charAt(at))) return at;
  return length;
}

function indentOf(line: string, width: number): number {
  const margin = line.length - line.trimStart().length;
  const gap = line.includes("  ") ? displayWidth(line.slice(0, line.lastIndexOf("  ") + 2)) : 0;
  if (gap <= Math.max(margin, 1)) return margin === 0 ? 0 : margin + 2;
  return gap <= width >> 1 && width - gap >= ROOM_MIN ? gap : margin + 4;
}
