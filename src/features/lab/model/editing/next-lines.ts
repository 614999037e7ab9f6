// Chooses the line that a level's editor highlights after a goal is met, so that the learner sees where to edit next.
// The candidates are the lines of the starter file that the reference solution changes. A level first highlights the
// line that its author names, which is called its beginning.
import type { BenchCard } from "../../../../runtime/protocol/card.ts";
import { findBeginning } from "./bindings.ts";
import { lineOf } from "./fields.ts";
import { listGoals } from "../grade/check-roles.ts";
import type { Result } from "../grade/state.ts";
import { holdsIn } from "../steps/steps.ts";

/** The numbers of the lines to highlight, or undefined to leave the highlight on the level's beginning. */
type Highlight = readonly number[] | undefined;

const KEEP_BEGINNING: Highlight = undefined;
const NO_LINE: Highlight = [];

/** Returns the one line to edit next in this file, if that can be told. */
export function findNextLines(card: BenchCard, path: string, result: Result | undefined): Highlight {
  const starter = card.files.find((file) => file.path === path)?.text;
  const reference = card.reference?.files[path];
  const present = result?.submission.files[path];
  if (card.level === undefined || starter === undefined || reference === undefined || present === undefined)
    return KEEP_BEGINNING;
  const beginning = findBeginning(card.level, starter);
  const goalsMet = listGoals(card).filter((id) => holdsIn(result?.report, [id])).length;
  if (beginning === undefined || goalsMet === 0 || result?.isSolved === true) return KEEP_BEGINNING;
  return chooseNextLines({ starter, reference, present, firstLine: lineOf(starter, beginning), goalsMet });
}

/** Three versions of the level's file, and how far the learner has come. */
interface Work {
  readonly starter: string;
  readonly reference: string;
  readonly present: string;
  /** The number of the line at which the level begins, counted from 1. */
  readonly firstLine: number;
  readonly goalsMet: number;
}

/**
 * Chooses that line from the three texts. It assumes one candidate for each goal, in order from `firstLine` and
 * wrapping around at the end of the file. So it skips one for each met goal, and then any that is right already.
 */
export function chooseNextLines({ starter, reference, present, firstLine, goalsMet }: Work): Highlight {
  const starterLines = starter.split("\n");
  const referenceLines = reference.split("\n");
  const presentLines = present.split("\n");
  // A row is the index of a line, counted from 0.
  const rowsFromBeginning = rotate([...starterLines.keys()], firstLine - 1);
  const candidates = rowsFromBeginning.filter((row) => isChangedByReference(row, starterLines, referenceLines));
  const fromNextGoal = rotate(candidates, goalsMet % candidates.length);
  const nextRow = fromNextGoal.find((row) => presentLines[row] !== referenceLines[row]);
  if (nextRow === undefined) return NO_LINE;
  // Once the learner has added or removed lines, the rows of the starter no longer match.
  const haveRowsMoved = presentLines.length !== starterLines.length;
  return haveRowsMoved ? KEEP_BEGINNING : [nextRow + 1];
}

/** A row of the starter is not changed if the reference has only pushed it down, by adding lines above it. */
function isChangedByReference(row: number, starter: readonly string[], reference: readonly string[]): boolean {
  const addedCount = reference.length - starter.length;
  const isKept = starter[row] === reference[row];
  const isPushedDown = starter[row] === reference[row + addedCount];
  return !isKept && !isPushedDown;
}

/** Returns the same rows, beginning with the one at position `start`. */
function rotate(rows: readonly number[], start: number): readonly number[] {
  return [...rows.slice(start), ...rows.slice(0, start)];
}
