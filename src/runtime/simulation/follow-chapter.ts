import { record } from "@workbook/engine";
import { CLEAR_SCREEN } from "../console/draw.ts";
import { homeFilesOf, withHomeFiles } from "../console/files.ts";
import { firstFilesIn, linesIn, positionIn } from "../protocol/chapter-position.ts";
import type { ChapterStep } from "../protocol/session.ts";
import { type LabState, createLabState } from "./lab-state.ts";
import { dropCommands, fork, interruptCommand, runWhileBusy, setHead, startNext } from "./run.ts";
import { commandLines } from "../protocol/command-log.ts";

/** A block that still runs after this much simulated time is interrupted. */
const BLOCK_MILLIS_MAX = 60 * 60_000;

/** After time has gone back, the picture gets this long to show the earlier state. Otherwise it could not animate the block's effects. */
const REWOUND_MILLIS = 300;

/**
 * Runs a block of a chapter, given as the number of steps up to and including it. Blocks that were skipped run first, at once.
 * For a block that has already run, the cluster starts again, so that the output is that of the text.
 * Without a block, the cluster returns to the state that the text has at the last line that ran.
 */
export function followChapter(current: LabState, steps: readonly ChapterStep[], block: number | undefined): LabState {
  fork(current);
  const { lines: done, hasOwnCommands } = positionIn(steps, commandLines(current.typed, current.origin));
  const [from, to] = block === undefined ? [done, done] : [countLines(steps, block - 1), countLines(steps, block)];
  // A reader who is experimenting repeats the latest block in their own cluster.
  const isRepeated = hasOwnCommands && done <= to;
  const isRestarted = block === undefined || (done > from && !isRepeated);
  const editedFiles = block !== undefined && done > from ? editedFilesOf(current, steps) : {};
  const state = isRestarted ? restart(current, steps, editedFiles) : current;
  const isRewound = isRestarted || (!hasOwnCommands && dropIdleTime(state));
  freeTerminal(state, hasOwnCommands);
  catchUp(state, steps, { done: isRestarted ? 0 : Math.min(done, from), until: from, editedFiles });
  startScript(state, linesIn(steps).slice(from, to), isRewound ? REWOUND_MILLIS : 0);
  return state;
}

/** Without lines to run, the clock stops. */
function startScript(state: LabState, lines: readonly string[], delayMillis: number): void {
  state.script = lines;
  state.pace = lines.length === 0 ? 0 : state.pace || 1;
  state.scriptDelay = lines.length === 0 ? 0 : delayMillis;
  if (state.running === undefined && state.scriptDelay === 0) startNext(state);
}

/** The clock runs on while the reader reads, but in the text each block follows the previous one at once. Returns whether time went back. */
function dropIdleTime(state: LabState): boolean {
  const end = state.typed.length === 0 ? state.origin : state.typed.at(-1)?.to;
  if (end === undefined || end >= state.head.simulation.now) return false;
  // A fault that the reader injected in a view is their own experiment.
  if (record(state.head).inputs.some(({ kind, at }) => kind === "fault" && at > end)) return false;
  const { jobs } = state;
  state.past = end;
  fork(state);
  state.jobs = jobs;
  return true;
}

/** Finishes a line of the text, interrupts one of the reader's, and leaves a shell that they opened on a node or in a container. */
function freeTerminal(state: LabState, hasOwnCommands: boolean): void {
  state.script = [];
  if (state.running?.isScripted === true) finish(state);
  interruptCommand(state);
  if (!hasOwnCommands || state.head.shell?.inside === undefined) return;
  state.script = ["exit"];
  finish(state);
}

function countLines(steps: readonly ChapterStep[], end: number): number {
  return linesIn(steps.slice(0, end)).length;
}

function restart(
  state: LabState,
  steps: readonly ChapterStep[],
  editedFiles: Readonly<Record<string, string>>,
): LabState {
  dropCommands(state);
  const world = withHomeFiles(state.start, { ...firstFilesIn(steps), ...editedFiles });
  const { start, ended, manuals, sides } = state;
  return { ...createLabState(state.lab, state.setUp, world), start, ended, manuals, sides, output: CLEAR_SCREEN };
}

/** The chapter's files that the reader has edited. */
function editedFilesOf({ head }: LabState, steps: readonly ChapterStep[]): Readonly<Record<string, string>> {
  const isEdited = ([path, text]: readonly [string, string]): boolean => {
    const versions = steps.flatMap((step) => (step.kind === "file" && step.name === path ? [step.text] : []));
    return versions.length > 0 && !versions.includes(text);
  };
  return Object.fromEntries(Object.entries(homeFilesOf(head)).filter(isEdited));
}

interface LineRange {
  readonly done: number;
  readonly until: number;
  /** Files that stay as they are. */
  readonly editedFiles: Readonly<Record<string, string>>;
}

/** Runs the lines from `done` up to `until`, and writes the files that the text shows among and after them. */
function catchUp(state: LabState, steps: readonly ChapterStep[], { done, until, editedFiles }: LineRange): void {
  let count = 0;
  for (const [index, step] of steps.entries()) {
    if (step.kind === "commands") {
      state.script = step.lines.slice(Math.max(0, done - count), Math.max(0, until - count));
      count += step.lines.length;
      finish(state);
    } else if (count >= done && count <= until && !Object.hasOwn(editedFiles, step.name)) {
      const isFirst = steps.findIndex((other) => other.kind === "file" && other.name === step.name) === index;
      if (!isFirst || !Object.hasOwn(homeFilesOf(state.head), step.name))
        setHead(state, withHomeFiles(state.head, { [step.name]: step.text }));
    }
  }
}

function finish(state: LabState): void {
  if (state.running === undefined) startNext(state);
  runWhileBusy(state, () => state.running !== undefined, state.head.simulation.now + BLOCK_MILLIS_MAX);
  if (state.running !== undefined) interruptCommand(state);
}
