import { displayWidth } from "@workbook/engine";
import type { Span } from "./offer.ts";

/** The input line as it appears on the screen. */
export interface DisplayedLine {
  readonly prompt: string;
  readonly text: string;
  readonly cursor: number;
  readonly selected?: Span | undefined;
}

export const CLEAR_SCREEN = "\x1b[2J\x1b[3J\x1b[H";

/** Removes the line being typed, so that output can take its place. */
export function eraseLine(shown: DisplayedLine, columns: number): string {
  return `${cursorUp(Math.floor(cursorCells(shown, columns) / columns))}\r\x1b[J`;
}

/** Returns the output that changes a terminal's input line from `shown` to `next`. */
export function drawLine(shown: DisplayedLine | null, next: DisplayedLine, columns: number): string {
  if (shown !== null && isAppended(shown, next, columns)) return next.text.slice(shown.text.length);
  const totalCells = cursorCells({ ...next, cursor: next.text.length }, columns);
  const cursor = cursorCells(next, columns);
  const rowsUp = shown === null ? 0 : Math.floor(cursorCells(shown, columns) / columns);
  const rowOf = (cells: number): number => Math.floor(cells / columns);
  const text = withSelection(next).replaceAll("\n", "\r\n");
  // A terminal defers wrapping until the next character. A space forces the wrap, so that rows can be counted.
  const wrap = totalCells > 0 && totalCells % columns === 0 ? " \r" : "";
  const back = rowOf(totalCells) - rowOf(cursor);
  return `${cursorUp(rowsUp)}\r\x1b[J${next.prompt}${text}${wrap}${cursorUp(back)}\r${cursorRight(cursor % columns)}`;
}

function withSelection({ text, selected }: DisplayedLine): string {
  const { start = 0, end = 0 } = selected ?? {};
  return start === end ? text : `${text.slice(0, start)}\x1b[7m${text.slice(start, end)}\x1b[27m${text.slice(end)}`;
}

/** One more character at the end needs no redraw, so that a screen reader hears it once. */
function isAppended(shown: DisplayedLine, next: DisplayedLine, columns: number): boolean {
  const cells = cursorCells(next, columns);
  return (
    shown.prompt === next.prompt &&
    [shown, next].every((line) => withSelection(line) === line.text) &&
    shown.cursor === shown.text.length &&
    next.cursor === next.text.length &&
    next.text.length > shown.text.length &&
    next.text.startsWith(shown.text) &&
    cells % columns !== 0 &&
    Math.floor(cells / columns) === Math.floor(cursorCells(shown, columns) / columns)
  );
}

/** A wide character that does not fit at the end of a row leaves that cell empty. */
function cursorCells({ prompt, text, cursor }: DisplayedLine, columns: number): number {
  let cells = 0;
  for (const character of stripColors(prompt) + text.slice(0, cursor)) {
    const width = displayWidth(character);
    cells += width + Number((cells % columns) + width > columns);
  }
  return cells;
}

function cursorUp(rows: number): string {
  return rows > 0 ? `\x1b[${rows}A` : "";
}

function cursorRight(cells: number): string {
  return cells > 0 ? `\x1b[${cells}C` : "";
}

export function stripColors(text: string): string {
  // oxlint-disable-next-line no-control-regex
  return text.replace(/\x1b\[[0-9;]*m/g, "");
}
