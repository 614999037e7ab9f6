// Runs terminal commands and advances time in a lab. The functions here mutate its `LabState`.
import {
  accessesOf,
  advance,
  collected,
  interrupt,
  open,
  outcomeOf,
  record,
  type World,
  writeFile,
} from "@workbook/engine";
import { HOME } from "@workbook/labs";
import { editingOf } from "../console/editing.ts";
import { homeFilesOf, withHomeFiles } from "../console/files.ts";
import { type LabState, lastTraceId, mapSides, type RunningCommand } from "./lab-state.ts";
import { printLoadNotice, undoOnLoadFailure } from "./load-recovery.ts";
import { manualsOf } from "./manuals.ts";
import { writesAfterRewind } from "./project-files.ts";
import { isOver, nextMoveAt, storyAt, withNextMove } from "../protocol/story.ts";
import type { SessionFrame } from "../protocol/session.ts";
import { cutAfter, cutBeforeCommand, withMark, worldAt } from "./timeline.ts";
import {
  commandIndexes,
  commandsUntil,
  withEnd,
  withInterrupt,
  withStart,
  withFileWrite,
} from "../protocol/command-log.ts";
import { findMissingDownload } from "./missing-download.ts";
import { reopenIfRejected, rebaseEdit, withoutEditor } from "../console/without-editor.ts";
import { pendingWriteCommands } from "../console/write-commands.ts";

/** How much virtual time a command may use at once, before it goes on at the pace of the cluster. */
const COMMAND_AT_ONCE_MILLIS = 1_000;

/** If an earlier moment is shown, discards the history after it. Must precede any change to the cluster. */
export function fork(state: LabState): void {
  if (state.past === undefined) return;
  const { past } = state;
  state.timeline = cutAfter(state.timeline, past);
  continueFrom(state, worldAt(state.timeline, past));
  state.typed = commandsUntil(state.typed, past);
}

/** Discards the history from a line of `commands.sh` on. The files stay as they are. */
export function rewind(state: LabState, line: number, note: string): void {
  const kept = state.typed.slice(0, commandIndexes(state.typed, state.origin).filter((index) => index < line).length);
  const undone = state.typed.slice(kept.length).find(({ command }) => command > 0);
  if (undone === undefined) return;
  state.timeline = cutBeforeCommand(state.timeline, undone.command);
  continueFrom(state, worldAt(state.timeline, undone.from));
  state.typed = kept;
  state.output += `# ${note}\n`;
}

/** `earlier` is the end of the timeline. */
export function continueFrom(state: LabState, earlier: World): void {
  const kept =
    state.lab.traits?.rewindsFiles === true ? {} : { ...editsIn(state.head, earlier), ...homeFilesOf(state.head) };
  const earlierFiles = homeFilesOf(earlier);
  const changed = Object.entries(kept).filter(([path, text]) => (earlierFiles[path] ?? null) !== text);
  const files = Object.fromEntries(changed);
  // The cluster goes back in time; what the learner has written does not.
  returnTo(state, withHomeFiles(earlier, state.lab.stage === undefined ? files : writesAfterRewind(state, earlier)));
}

/**
 * Each file's last change outside the terminal, if that is a deletion or comes after `earlier`. A file that a command has
 * deleted returns with a rewind, and must not return with an older text than the editor's.
 */
function editsIn(world: World, earlier: World): Readonly<Record<string, string | null>> {
  const { length } = record(earlier).inputs;
  const edits = record(world).inputs.flatMap((input, index) =>
    input.kind === "file" && (input.text === null || index >= length)
      ? [[input.path.slice(HOME.length), input.text] as const]
      : [],
  );
  return Object.fromEntries(edits);
}

/** Makes a world the head, after the timeline has been cut there. */
export function returnTo(state: LabState, earlier: World): void {
  state.head = earlier;
  state.timeline = withMark(state.timeline, state.head);
  state.logKept = Math.min(state.logKept, lastTraceId(state.head));
  state.lastSentLogId = Math.min(state.lastSentLogId, lastTraceId(state.head));
  state.past = undefined;
  dropCommands(state);
  state.story = storyAt(state.story, earlier.simulation.now);
}

export function readLastCommand({ head, typed, running, sides }: LabState): SessionFrame["lastCommand"] {
  const last = typed.at(-1);
  if (last === undefined || last.command === 0) return undefined;
  const active = [running, ...Object.values(sides).map((side) => side.running)];
  if (active.some((one) => one?.command === last.command)) return "running";
  return last.isInterrupted === true || outcomeOf(head, last.command).exitCode === 0 ? "ended" : "failed";
}

/** Abandons all running and queued commands, and counts them as ended. */
export function dropCommands(state: LabState): void {
  const isOpen = state.running !== undefined || state.editing !== undefined;
  state.ended += state.waiting.length + (isOpen ? 1 : 0);
  state.waiting = [];
  state.editing = undefined;
  state.running = undefined;
  state.jobs = [];
  state.script = [];
  state.sides = mapSides(state, ({ ended, output, running }) => ({
    ended: ended + (running === undefined ? 0 : 1),
    output,
  }));
}

export function startNext(state: LabState): void {
  const line = state.waiting.shift();
  if (line === undefined) return startScripted(state);
  const failure = undoOnLoadFailure(state, () => startLine(state, line));
  if (failure === undefined) return;
  printLoadNotice(state, "notRun", failure);
  state.ended += 1;
  startNext(state);
}

function startLine(state: LabState, line: string): void {
  state.editing = editingOf(state.head, line) ?? findMissingDownload(state.head, line);
  if (state.editing === undefined) startCommand(state, line, {});
  else state.isChanged = true;
}

/** Echoes and starts the next line of a chapter's block. */
function startScripted(state: LabState): void {
  const [line, ...rest] = state.script;
  if (line === undefined) return;
  state.script = rest;
  state.output += `${state.isMidLine ? "\n" : ""}${state.head.shell?.inside?.prompt ?? "$ "}${line}\n`;
  state.isMidLine = false;
  startCommand(state, line, {}, true);
}

export function saveEdited(state: LabState, line: string, edited: string): void {
  if (state.editing?.url !== undefined) {
    if (edited === "") return startCommand(state, line, {});
    write(state, state.editing.path, edited);
    state.waiting.unshift(line);
    return startNext(state);
  }
  const reopened = reopenIfRejected(state.head, state.editing, edited);
  if (reopened === undefined) return startCommand(state, line, { edited });
  state.editing = reopened;
  state.isChanged = true;
}

export function startCommand(
  state: LabState,
  line: string,
  options: { readonly edited?: string },
  isScripted = false,
): void {
  const { editing } = state;
  const isEdited = editing !== undefined && options.edited !== undefined;
  const typed = isEdited ? withoutEditor(editing, options.edited) : line;
  const from = state.head.simulation.now;
  state.editing = undefined;
  recordFileWrites(state);
  const saved = isEdited ? { edited: rebaseEdit(state.head, editing, options.edited) } : options;
  state.manuals = manualsOf([line]) ?? state.manuals;
  const opened = open(state.head, line, { ...saved, manuals: state.manuals });
  state.running = { command: opened.command, printed: 0, isScripted };
  state.jobs = [...state.jobs, ...(opened.jobs ?? []).map((command) => ({ command, printed: 0 }))];
  state.typed = withStart(state.typed, { command: opened.command, line: typed, from });
  setHead(state, opened.world);
  // A builtin has already ended, and takes no time.
  collectOutput(state);
  runWhileBusy(state, () => state.running?.command === opened.command, from + COMMAND_AT_ONCE_MILLIS);
}

function recordFileWrites(state: LabState): void {
  if (state.lab.takesCommands !== true) return;
  const lastOnLaptop = state.typed.findLastIndex(
    ({ command }) => accessesOf(state.head, command).shell?.inside === undefined,
  );
  for (const written of pendingWriteCommands(state.head, state.typed.length - 1 - lastOnLaptop))
    state.typed = withFileWrite(state.typed, written, state.head.simulation.now);
}

/** Advances from message to message, so that no time passes after a command has ended. */
export function runWhileBusy(state: LabState, isBusy: () => boolean, until: number): void {
  while (isBusy() && state.head.simulation.now < until) {
    const at = state.head.simulation.agenda?.envelope.at ?? until;
    step(state, Math.min(Math.max(at, state.head.simulation.now), until));
    if (at >= until) break;
  }
}

export function interruptCommand(state: LabState): void {
  state.ended += state.waiting.length;
  state.waiting = [];
  state.script = [];
  // An editor that is closed without saving leaves the text as it was.
  if (state.editing !== undefined) saveEdited(state, state.editing.line, state.editing.text);
  if (state.running === undefined) return;
  state.typed = withInterrupt(state.typed, state.running.command);
  setHead(state, interrupt(state.head, state.running.command));
  step(state, state.head.simulation.now);
}

/** Advances the head to `until`, injecting the story's faults on the way, and collects the output. */
export function step(state: LabState, until: number): void {
  const wasOver = state.story === undefined || isOver(state.story, state.head);
  for (let next = nextMoveAt(state.story); next !== undefined && next <= until; next = nextMoveAt(state.story)) {
    setHead(state, advance(state.head, { until: next }));
    injectNextFault(state);
  }
  setHead(state, advance(state.head, { until }));
  collectSideOutput(state);
  collectOutput(state);
  // Pauses when the story ends, so that the learner can inspect the result.
  if (!wasOver && state.story !== undefined && isOver(state.story, state.head)) state.pace = 0;
}

function injectNextFault(state: LabState): void {
  if (state.story === undefined) return;
  const next = withNextMove(state.story, state.head);
  state.story = next.story;
  setHead(state, next.world);
}

export function setHead(state: LabState, world: World): void {
  if (world === state.head) return;
  const isMarked = lastTraceId(world) !== lastTraceId(state.head) || world.inputs !== state.head.inputs;
  if (world.inputs !== state.head.inputs) state.timeline = withMark(state.timeline, state.head);
  state.head = world;
  state.isChanged = true;
  if (isMarked) state.timeline = withMark(state.timeline, world);
}

/** Appends a command's new output. Returns its updated record, or undefined if it has ended. */
function readOutput(state: LabState, running: RunningCommand): RunningCommand | undefined {
  const { terminal, exitCode, laterJobs = [] } = outcomeOf(state.head, running.command);
  const added = terminal.slice(running.printed);
  state.output += added;
  if (added !== "") state.isMidLine = !added.endsWith("\n");
  state.isChanged ||= added !== "" || exitCode !== undefined;
  return exitCode === undefined ? { ...running, printed: terminal.length, jobs: laterJobs.length } : undefined;
}

function collectOutput(state: LabState): void {
  const { running } = state;
  const later = running === undefined ? [] : (outcomeOf(state.head, running.command).laterJobs ?? []);
  const jobs = [...state.jobs, ...later.slice(running?.jobs).map((command) => ({ command, printed: 0 }))];
  state.jobs = jobs.map((job) => readOutput(state, job)).filter((job) => job !== undefined);
  if (running === undefined) return;
  state.running = readOutput(state, running);
  if (state.running !== undefined) return;
  // The prompt starts a new line, unless another line of a block follows.
  state.isMidLine &&= state.script.length > 0;
  state.ended += 1;
  state.typed = withEnd(state.typed, running.command, state.head.simulation.now);
  // Files that a command wrote are the learner's files from now on.
  state.head = collected(state.head, running.command);
  // The command hands back the files as it found them, without what was saved since.
  setHead(state, withHomeFiles(state.head, running.saved ?? {}));
  startNext(state);
}

/** The learner saves a file in the editor. */
export function write(state: LabState, path: string, text: string | null): void {
  setHead(state, writeFile(state.head, HOME + path, text));
  if (state.running !== undefined)
    state.running = { ...state.running, saved: { ...state.running.saved, [path]: text } };
}

/** The learner adds many files at once. Null deletes one. */
export function addFiles(state: LabState, files: Readonly<Record<string, string | null>>, isSaved: boolean): void {
  setHead(state, withHomeFiles(state.head, files));
  if (!isSaved) state.unsavedFiles = [...state.unsavedFiles, files];
  if (state.running !== undefined) state.running = { ...state.running, saved: { ...state.running.saved, ...files } };
}

/**
 * Enters a line in a further terminal. The simulated machine has one shell, so the line runs as a background job of it,
 * and a line that would change the shell or take its keyboard is refused.
 */
export function startInSideTerminal(state: LabState, terminal: number, line: string): void {
  const side = state.sides[terminal] ?? { ended: 0, output: "" };
  if (NEEDS_THE_SHELL.test(line) || state.head.shell?.inside !== undefined) {
    state.sides = { ...state.sides, [terminal]: { ended: side.ended + 1, output: side.output + ONE_SHELL_MESSAGE } };
    return;
  }
  const from = state.head.simulation.now;
  recordFileWrites(state);
  state.manuals = manualsOf([line]) ?? state.manuals;
  const opened = open(state.head, asJob(line), { manuals: state.manuals });
  // A line that does not parse starts no job, and prints the error itself.
  const command = opened.jobs?.[0] ?? opened.command;
  state.sides = { ...state.sides, [terminal]: { ...side, running: { command, printed: 0 } } };
  state.typed = withStart(state.typed, { command, line, from });
  setHead(state, opened.world);
  runWhileBusy(state, () => state.sides[terminal]?.running !== undefined, from + COMMAND_AT_ONCE_MILLIS);
}

export function asJob(line: string): string {
  return `{ ${line}\n} &`;
}

/**
 * Matches a line that changes the shell's state (`cd`, `export`, an assignment), opens an editor, or starts an
 * interactive shell.
 */
const NEEDS_THE_SHELL =
  /^\s*(?:(?:cd|export|unset|alias|source|\.|exit|vi|vim|nano)(?:\s[^;&|]*)?|\w+=(?:\S*|\$\(.*\))|ssh \S+|sudo (?:-[is]|su\b.*)|(?:\w*EDITOR=\S+ )?(?:kubectl|k) (?:.* )?(?:edit .*|-(?:it|ti) .*\b(?:ba)?sh))\s*$/;

const ONE_SHELL_MESSAGE =
  "workbook: not simulated: a second shell. Use the first terminal to change the directory or variables, to open an editor, and to enter or leave a node or container.\n";

export function interruptSideTerminal(state: LabState, terminal: number): void {
  const command = state.sides[terminal]?.running?.command;
  if (command === undefined) return;
  state.typed = withInterrupt(state.typed, command);
  setHead(state, interrupt(state.head, command));
  step(state, state.head.simulation.now);
}

function collectSideOutput(state: LabState): void {
  for (const [terminal, side] of Object.entries(state.sides)) {
    if (side.running === undefined) continue;
    const { command, printed } = side.running;
    const { terminal: text, exitCode } = outcomeOf(state.head, command);
    const output = side.output + text.slice(printed);
    const progress =
      exitCode === undefined ? { running: { command, printed: text.length } } : { ended: side.ended + 1 };
    state.sides = { ...state.sides, [terminal]: { ended: side.ended, output, ...progress } };
    state.isChanged ||= output !== "" || exitCode !== undefined;
    if (exitCode !== undefined) state.typed = withEnd(state.typed, command, state.head.simulation.now);
  }
}
