// Follows github.com/pmezard/go-difflib v1.0.0 difflib (Python's difflib.SequenceMatcher), as apimachinery/pkg/util/diff uses it.
import { goJson } from "../../../../api/go/quote.ts";

/** Lines around a change. Source: apimachinery/pkg/util/diff Diff, Context 3. */
const CONTEXT_LINES = 3;

/**
 * In a text of at least this many lines, a "popular" line (over 1% of all lines) cannot start a match. Source:
 * SequenceMatcher autojunk.
 */
const AUTOJUNK_MIN_LINES = 200;

/** The unified diff of two values as Go prints them, one space per level; empty when they are equal. */
export function lineDiff(before: unknown, after: unknown): string {
  const left = linesOf(before);
  const right = linesOf(after);
  return groupIntoHunks(computeOpcodes(left, right))
    .map((group) => formatHunk(group, left, right))
    .join("");
}

function linesOf(value: unknown): readonly string[] {
  const text = JSON.stringify(value, undefined, 1).replace(/"(?:[^"\\]|\\.)*"/g, (literal) =>
    goJson(JSON.parse(literal)),
  );
  return text.split("\n").map((line) => `${line}\n`);
}

interface Opcode {
  readonly tag: "equal" | "replace" | "delete" | "insert";
  readonly from: number;
  readonly to: number;
  readonly rightFrom: number;
  readonly rightTo: number;
}

interface Match {
  readonly left: number;
  readonly right: number;
  readonly size: number;
}

function computeOpcodes(left: readonly string[], right: readonly string[]): Opcode[] {
  const codes: Opcode[] = [];
  let from = 0;
  let rightFrom = 0;
  for (const match of [...findMatchingBlocks(left, right), { left: left.length, right: right.length, size: 0 }]) {
    const tag = tagOf(from < match.left, rightFrom < match.right);
    if (tag !== undefined) codes.push({ tag, from, to: match.left, rightFrom, rightTo: match.right });
    from = match.left + match.size;
    rightFrom = match.right + match.size;
    if (match.size > 0)
      codes.push({ tag: "equal", from: match.left, to: from, rightFrom: match.right, rightTo: rightFrom });
  }
  return codes;
}

function tagOf(hasRemovedLines: boolean, hasAddedLines: boolean): Opcode["tag"] | undefined {
  if (hasRemovedLines && hasAddedLines) return "replace";
  if (hasRemovedLines) return "delete";
  return hasAddedLines ? "insert" : undefined;
}

interface Range {
  readonly leftFrom: number;
  readonly leftTo: number;
  readonly rightFrom: number;
  readonly rightTo: number;
}

/** Returns the matching blocks in order, with adjacent blocks merged. */
function findMatchingBlocks(left: readonly string[], right: readonly string[]): Match[] {
  const lineIndexes = indexLines(right);
  const blocks: Match[] = [];
  const queue: Range[] = [{ leftFrom: 0, leftTo: left.length, rightFrom: 0, rightTo: right.length }];
  for (let range = queue.pop(); range !== undefined; range = queue.pop()) {
    const match = longestMatch(left, right, { range, lineIndexes });
    if (match.size === 0) continue;
    blocks.push(match);
    const leftEnd = match.left + match.size;
    const rightEnd = match.right + match.size;
    queue.push(
      { ...range, leftTo: match.left, rightTo: match.right },
      { ...range, leftFrom: leftEnd, rightFrom: rightEnd },
    );
  }
  return mergeAdjacentBlocks(blocks.toSorted((first, second) => first.left - second.left));
}

function mergeAdjacentBlocks(blocks: readonly Match[]): Match[] {
  const merged: Match[] = [];
  for (const block of blocks) {
    const last = merged.at(-1);
    const isAdjacent =
      last !== undefined && last.left + last.size === block.left && last.right + last.size === block.right;
    if (isAdjacent) merged[merged.length - 1] = { ...last, size: last.size + block.size };
    else merged.push(block);
  }
  return merged;
}

/** Maps each line of the right text to its indexes, omitting popular lines. */
function indexLines(right: readonly string[]): ReadonlyMap<string, readonly number[]> {
  const lineIndexes = new Map<string, number[]>();
  for (const [index, line] of right.entries()) {
    const known = lineIndexes.get(line);
    if (known === undefined) lineIndexes.set(line, [index]);
    else known.push(index);
  }
  if (right.length < AUTOJUNK_MIN_LINES) return lineIndexes;
  const limit = Math.floor(right.length / 100) + 1;
  for (const [line, indexes] of [...lineIndexes]) if (indexes.length > limit) lineIndexes.delete(line);
  return lineIndexes;
}

interface Search {
  readonly range: Range;
  readonly lineIndexes: ReadonlyMap<string, readonly number[]>;
}

function longestMatch(left: readonly string[], right: readonly string[], { range, lineIndexes }: Search): Match {
  let best: Match = { left: range.leftFrom, right: range.rightFrom, size: 0 };
  let lengths = new Map<number, number>();
  for (let index = range.leftFrom; index < range.leftTo; index++) {
    const next = new Map<number, number>();
    for (const rightIndex of lineIndexes.get(left[index] ?? "") ?? []) {
      if (rightIndex < range.rightFrom) continue;
      if (rightIndex >= range.rightTo) break;
      const size = (lengths.get(rightIndex - 1) ?? 0) + 1;
      next.set(rightIndex, size);
      if (size > best.size) best = { left: index - size + 1, right: rightIndex - size + 1, size };
    }
    lengths = next;
  }
  return extendMatch(best, left, right, range);
}

/** Extends a match over the equal popular lines on both sides. */
function extendMatch(match: Match, left: readonly string[], right: readonly string[], range: Range): Match {
  let { left: start, right: rightStart, size } = match;
  while (start > range.leftFrom && rightStart > range.rightFrom && left[start - 1] === right[rightStart - 1]) {
    start--;
    rightStart--;
    size++;
  }
  while (
    start + size < range.leftTo &&
    rightStart + size < range.rightTo &&
    left[start + size] === right[rightStart + size]
  )
    size++;
  return { left: start, right: rightStart, size };
}

/** Groups nearby changes, with their context lines. */
function groupIntoHunks(codes: readonly Opcode[]): Opcode[][] {
  const trimmed = trimOuterContext(codes);
  const hunks: Opcode[][] = [];
  let group: Opcode[] = [];
  for (const code of trimmed) {
    if (code.tag === "equal" && code.to - code.from > CONTEXT_LINES * 2) {
      group.push({
        ...code,
        to: Math.min(code.to, code.from + CONTEXT_LINES),
        rightTo: Math.min(code.rightTo, code.rightFrom + CONTEXT_LINES),
      });
      hunks.push(group);
      group = [];
      const from = Math.max(code.from, code.to - CONTEXT_LINES);
      group.push({ ...code, from, rightFrom: Math.max(code.rightFrom, code.rightTo - CONTEXT_LINES) });
    } else group.push(code);
  }
  if (group.length > 0 && !(group.length === 1 && group[0]?.tag === "equal")) hunks.push(group);
  return hunks;
}

function trimOuterContext(codes: readonly Opcode[]): Opcode[] {
  const trimmed = [...codes];
  const [first] = trimmed;
  if (first?.tag === "equal") {
    trimmed[0] = {
      ...first,
      from: Math.max(first.from, first.to - CONTEXT_LINES),
      rightFrom: Math.max(first.rightFrom, first.rightTo - CONTEXT_LINES),
    };
  }
  const last = trimmed.at(-1);
  if (last?.tag === "equal") {
    const to = Math.min(last.to, last.from + CONTEXT_LINES);
    trimmed[trimmed.length - 1] = { ...last, to, rightTo: Math.min(last.rightTo, last.rightFrom + CONTEXT_LINES) };
  }
  return trimmed;
}

function formatHunk(group: readonly Opcode[], left: readonly string[], right: readonly string[]): string {
  const first = group[0];
  const last = group.at(-1);
  if (first === undefined || last === undefined) return "";
  const head = `@@ -${rangeText(first.from, last.to)} +${rangeText(first.rightFrom, last.rightTo)} @@\n`;
  return head + group.map((code) => formatOpcode(code, left, right)).join("");
}

function formatOpcode(code: Opcode, left: readonly string[], right: readonly string[]): string {
  if (code.tag === "equal") return prefixLines(" ", left.slice(code.from, code.to));
  const removed = code.tag === "insert" ? "" : prefixLines("-", left.slice(code.from, code.to));
  const added = code.tag === "delete" ? "" : prefixLines("+", right.slice(code.rightFrom, code.rightTo));
  return removed + added;
}

function prefixLines(prefix: string, lines: readonly string[]): string {
  return lines.map((line) => prefix + line).join("");
}

function rangeText(from: number, to: number): string {
  const length = to - from;
  if (length === 1) return String(from + 1);
  return `${length === 0 ? from : from + 1},${length}`;
}
