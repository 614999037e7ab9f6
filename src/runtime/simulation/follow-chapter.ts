import { type Input, record } from "@workbook/engine";
import { HOME } from "@workbook/labs";
import { CLEAR_SCREEN } from "../console/draw.ts";
import { homeFilesOf, withHomeFiles } from "../console/files.ts";
import { firstFilesIn, linesIn, positionIn } from "../protocol/chapter-position.ts";
import type { ChapterStep } from "../protocol/session.ts";
import { type LabState, createLabState } from "./lab-state.ts";
import { dropCommands, fork, interruptCommand, runWhileBusy, startNext, write } from "./run.ts";
import { commandLines } from "../protocol/command-log.ts";

/** A block that still runs after this much simulated time is interrupted. */
const BLOCK_MILLIS_MAX = 60 * 60_000;

/** After time has gone back, the picture gets this long to show the earlier state. Otherwise it could not animate the block's effects. */
const REWOUND_MILLIS = 300;

/**
 * Runs a block of a chapter, given as the number of steps up to and including it. Blocks that were skipped run first, at once.
 * For a block that has already run, the cluster starts again, so that the output is that of the text. But a cluster
 * with work of the reader's own is never replaced, and the block runs in it again.
 * Without a block, the cluster returns to the state that the text has at the last line that ran, which discards that work.
 */
export function followChapter(current: LabState, steps: readonly ChapterStep[], block: number | undefined): LabState {
  // The text's position is that of the newest moment.
  current.past = undefined;
  const { lines: done, hasOwnCommands } = positionIn(steps, commandLines(current.typed, current.origin));
  const [from, to] = block === undefined ? [done, done] : [countLines(steps, block - 1), countLines(steps, block)];
  const hasOwnWork = hasOwnCommands || hasOwnInputs(current, steps);
  const isRestarted = block === undefined || (done > from && !hasOwnWork);
  const editedFiles = block !== undefined && done > from ? editedFilesOf(current, steps) : {};
  const state = isRestarted ? restart(current, steps, editedFiles) : current;
  const isRewound = isRestarted || (!hasOwnCommands && dropIdleTime(state));
  freeTerminal(state, hasOwnCommands);
  const lines = { done: isRestarted ? 0 : Math.min(done, from), until: from };
  catchUp(state, steps, { ...lines, editedFiles, hasOwnCommands: hasOwnCommands && !isRestarted });
  if (block !== undefined) useVersionsAt(state, steps, block);
  startScript(state, linesIn(steps).slice(from, to), isRewound ? REWOUND_MILLIS : 0);
  return state;
}

/** Whether the reader has injected a fault, or has written a file that a restart would lose. */
function hasOwnInputs({ head, setUp }: LabState, steps: readonly ChapterStep[]): boolean {
  const isOwn = (input: Input): boolean =>
    input.kind === "fault" || (input.kind === "file" && versionsOf(steps, input.path.slice(HOME.length)).length === 0);
  return record(head).inputs.slice(setUp).some(isOwn);
}

/** The texts that the steps give a file, in order. */
function versionsOf(steps: readonly ChapterStep[], path: string): readonly string[] {
  return steps.flatMap((step) => (step.kind === "file" && step.name === path ? [step.text] : []));
}

/** Blocks may run in any order, so each file that the reader has not edited gets the version that the text has here. */
function useVersionsAt(state: LabState, steps: readonly ChapterStep[], block: number): void {
  for (const [path, text] of Object.entries(homeFilesOf(state.head))) {
    const version = versionsOf(steps.slice(0, block), path).at(-1) ?? text;
    if (version !== text && versionsOf(steps, path).includes(text)) write(state, path, version);
  }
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
    const versions = versionsOf(steps, path);
    return versions.length > 0 && !versions.includes(text);
  };
  return Object.fromEntries(Object.entries(homeFilesOf(head)).filter(isEdited));
}

interface LineRange {
  readonly done: number;
  readonly until: number;
  /** Files that stay as they are. */
  readonly editedFiles: Readonly<Record<string, string>>;
  readonly hasOwnCommands: boolean;
}

/** Runs the lines from `done` up to `until`, and writes the files that the text shows among and after them. */
function catchUp(state: LabState, steps: readonly ChapterStep[], range: LineRange): void {
  const { done, until, editedFiles } = range;
  let count = 0;
  for (const [index, step] of steps.entries()) {
    if (step.kind === "commands") {
      state.script = step.lines.slice(Math.max(0, done - count), Math.max(0, until - count));
      count += step.lines.length;
      finish(state);
    } else if (count >= done && count <= until && !Object.hasOwn(editedFiles, step.name)) {
      const isFirst = steps.findIndex((other) => other.kind === "file" && other.name === step.name) === index;
      if (isFirst && Object.hasOwn(homeFilesOf(state.head), step.name)) continue;
      const edited = editedFilesOf(state, steps)[step.name];
      // A command of the text may have changed the file too.
      if (edited !== undefined && (range.hasOwnCommands || isFromEditor(state, edited)))
        backUp(state, step.name, edited);
      write(state, step.name, step.text);
    }
  }
}

function isFromEditor({ head }: LabState, text: string): boolean {
  return record(head).inputs.some((input) => input.kind === "file" && input.text === text);
}

/** Keeps the reader's version of a file as `NAME.bak`, which kubectl does not read from a directory. */
function backUp(state: LabState, path: string, text: string): void {
  const files = homeFilesOf(state.head);
  let copy = `${path}.bak`;
  for (let number = 2; (files[copy] ?? text) !== text; number++) copy = `${path}.${number}.bak`;
  write(state, copy, text);
}

function finish(state: LabState): void {
  if (state.running === undefined) startNext(state);
  runWhileBusy(state, () => state.running !== undefined, state.head.simulation.now + BLOCK_MILLIS_MAX);
  if (state.running !== undefined) interruptCommand(state);
}
