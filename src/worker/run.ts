// Commands and time in a running lab.
import { advance, collected, interrupt, open, outcomeOf, type World, writeFile } from "@workbook/engine";
import { HOME } from "@workbook/labs";
import { editingOf } from "../console/editing.ts";
import { homeFilesOf, withHomeFiles } from "../console/files.ts";
import { type Held, lastLine, mapSides, type Running } from "./held.ts";
import { printLoadNotice, undoOnLoadFailure } from "./load-recovery.ts";
import { manualsOf } from "./manuals.ts";
import { isOver, nextMoveAt, storyAt, withNextMove } from "./story.ts";
import { cutAfter, withMark, worldAt } from "./timeline.ts";
import { typedUntil, withEnd, withInterrupt, withStart, withWritten } from "../console/typed.ts";
import { wantedDownload } from "./wanted-download.ts";
import { reopenedOf, savedNow, withoutEditor } from "../console/without-editor.ts";
import { writtenSince } from "../console/written.ts";

/** How much virtual time a command may use at once, before it goes on at the pace of the cluster. */
const COMMAND_AT_ONCE_MILLIS = 1_000;

/** Before anything is done to the world: if an earlier moment is shown, a new future begins there. */
export function fork(held: Held): void {
  if (held.past === undefined) return;
  const { past } = held;
  const files = homeFilesOf(held.head);
  held.timeline = cutAfter(held.timeline, past);
  // The cluster goes back in time; what the learner has written does not.
  held.head = withHomeFiles(worldAt(held.timeline, past), files);
  held.timeline = withMark(held.timeline, held.head);
  held.logKept = Math.min(held.logKept, lastLine(held.head));
  held.told = Math.min(held.told, lastLine(held.head));
  held.past = undefined;
  dropCommands(held);
  held.story = storyAt(held.story, past);
  held.typed = typedUntil(held.typed, past);
}

/** Commands of a future that is no more. */
export function dropCommands(held: Held): void {
  const isOpen = held.running !== undefined || held.editing !== undefined;
  held.ended += held.waiting.length + (isOpen ? 1 : 0);
  held.waiting = [];
  held.editing = undefined;
  held.running = undefined;
  held.jobs = [];
  held.script = [];
  held.sides = mapSides(held, ({ ended, output, running }) => ({
    ended: ended + (running === undefined ? 0 : 1),
    output,
  }));
}

export function startNext(held: Held): void {
  const line = held.waiting.shift();
  if (line === undefined) return startScripted(held);
  const failure = undoOnLoadFailure(held, () => startLine(held, line));
  if (failure === undefined) return;
  printLoadNotice(held, "notRun", failure);
  held.ended += 1;
  startNext(held);
}

function startLine(held: Held, line: string): void {
  held.editing = editingOf(held.head, line) ?? wantedDownload(held.head, line);
  if (held.editing === undefined) startCommand(held, line, {});
  else held.isChanged = true;
}

/** The next line of a chapter's block. Nobody typed it, so it is echoed. */
function startScripted(held: Held): void {
  const [line, ...rest] = held.script;
  if (line === undefined) return;
  held.script = rest;
  held.output += `${held.isMidLine ? "\n" : ""}${held.head.shell?.inside?.prompt ?? "$ "}${line}\n`;
  held.isMidLine = false;
  startCommand(held, line, {}, true);
}

export function saveEdited(held: Held, line: string, edited: string): void {
  if (held.editing?.url !== undefined) {
    if (edited === "") return startCommand(held, line, {});
    write(held, held.editing.path, edited);
    held.waiting.unshift(line);
    return startNext(held);
  }
  const again = reopenedOf(held.head, held.editing, edited);
  if (again === undefined) return startCommand(held, line, { edited });
  held.editing = again;
  held.isChanged = true;
}

function startCommand(held: Held, line: string, options: { readonly edited?: string }, isScripted = false): void {
  const { editing } = held;
  const isEdited = editing !== undefined && options.edited !== undefined;
  const typed = isEdited ? withoutEditor(editing, options.edited) : line;
  const from = held.head.simulation.now;
  held.editing = undefined;
  recordWritten(held);
  const saved = isEdited ? { edited: savedNow(held.head, editing, options.edited) } : options;
  const opened = open(held.head, line, { ...saved, manuals: held.manuals ?? manualsOf([line]) });
  held.running = { command: opened.command, printed: 0, isScripted };
  held.jobs = [...held.jobs, ...(opened.jobs ?? []).map((command) => ({ command, printed: 0 }))];
  held.typed = withStart(held.typed, { command: opened.command, line: typed, from });
  setHead(held, opened.world);
  // A builtin has already ended, and takes no time.
  collectOutput(held);
  runWhileBusy(held, () => held.running?.command === opened.command, from + COMMAND_AT_ONCE_MILLIS);
}

function recordWritten(held: Held): void {
  for (const written of held.lab.takesCommands === true ? writtenSince(held.head) : [])
    held.typed = withWritten(held.typed, written, held.head.simulation.now);
}

/** Advances from message to message, so that no time passes after a command has ended. */
export function runWhileBusy(held: Held, isBusy: () => boolean, until: number): void {
  while (isBusy() && held.head.simulation.now < until) {
    const at = held.head.simulation.agenda?.envelope.at ?? until;
    step(held, Math.min(Math.max(at, held.head.simulation.now), until));
    if (at >= until) break;
  }
}

export function interruptCommand(held: Held): void {
  held.ended += held.waiting.length;
  held.waiting = [];
  held.script = [];
  // An editor that is closed without saving leaves the text as it was.
  if (held.editing !== undefined) saveEdited(held, held.editing.line, held.editing.text);
  if (held.running === undefined) return;
  held.typed = withInterrupt(held.typed, held.running.command);
  setHead(held, interrupt(held.head, held.running.command));
  step(held, held.head.simulation.now);
}

/** Advances the head to a moment, lets faults of the story happen on the way, and collects what was printed. */
export function step(held: Held, until: number): void {
  const wasOver = held.story === undefined || isOver(held.story, held.head);
  for (let next = nextMoveAt(held.story); next !== undefined && next <= until; next = nextMoveAt(held.story)) {
    setHead(held, advance(held.head, { until: next }));
    tellStory(held);
  }
  setHead(held, advance(held.head, { until }));
  collectBeside(held);
  collectOutput(held);
  // The end of the story is worth a look: the cluster stops there once.
  if (!wasOver && held.story !== undefined && isOver(held.story, held.head)) held.pace = 0;
}

function tellStory(held: Held): void {
  if (held.story === undefined) return;
  const told = withNextMove(held.story, held.head);
  held.story = told.story;
  setHead(held, told.world);
}

export function setHead(held: Held, world: World): void {
  if (world === held.head) return;
  const isMarked = lastLine(world) !== lastLine(held.head) || world.inputs !== held.head.inputs;
  if (world.inputs !== held.head.inputs) held.timeline = withMark(held.timeline, held.head);
  held.head = world;
  held.isChanged = true;
  if (isMarked) held.timeline = withMark(held.timeline, world);
}

/** Passes on what a command has printed since the last time; undefined once it has ended. */
function heard(held: Held, running: Running): Running | undefined {
  const { terminal, exitCode, laterJobs = [] } = outcomeOf(held.head, running.command);
  const added = terminal.slice(running.printed);
  held.output += added;
  if (added !== "") held.isMidLine = !added.endsWith("\n");
  held.isChanged ||= added !== "" || exitCode !== undefined;
  return exitCode === undefined ? { ...running, printed: terminal.length, jobs: laterJobs.length } : undefined;
}

function collectOutput(held: Held): void {
  const { running } = held;
  const later = running === undefined ? [] : (outcomeOf(held.head, running.command).laterJobs ?? []);
  const jobs = [...held.jobs, ...later.slice(running?.jobs).map((command) => ({ command, printed: 0 }))];
  held.jobs = jobs.map((job) => heard(held, job)).filter((job) => job !== undefined);
  if (running === undefined) return;
  held.running = heard(held, running);
  if (held.running !== undefined) return;
  // The prompt starts a new line, unless another line of a block follows.
  held.isMidLine &&= held.script.length > 0;
  held.ended += 1;
  held.typed = withEnd(held.typed, running.command, held.head.simulation.now);
  // Files that a command wrote are the learner's files from now on.
  held.head = collected(held.head, running.command);
  // The command hands back the files as it found them, without what was saved since.
  setHead(held, withHomeFiles(held.head, running.saved ?? {}));
  startNext(held);
}

/** The learner saves a file in the editor. */
export function write(held: Held, path: string, text: string): void {
  setHead(held, writeFile(held.head, HOME + path, text));
  if (held.running !== undefined) held.running = { ...held.running, saved: { ...held.running.saved, [path]: text } };
}

/**
 * Enters a line in a further terminal. The simulated machine has one shell, so the line runs as a background job of it,
 * and a line that would change the shell or take its keyboard is refused.
 */
export function startBeside(held: Held, terminal: number, line: string): void {
  const side = held.sides[terminal] ?? { ended: 0, output: "" };
  if (NEEDS_THE_SHELL.test(line) || held.head.shell?.inside !== undefined) {
    held.sides = { ...held.sides, [terminal]: { ended: side.ended + 1, output: side.output + ONE_SHELL } };
    return;
  }
  const from = held.head.simulation.now;
  recordWritten(held);
  const opened = open(held.head, `{ ${line}\n} &`, { manuals: held.manuals ?? manualsOf([line]) });
  // A line that does not parse starts no job, and prints the error itself.
  const command = opened.jobs?.[0] ?? opened.command;
  held.sides = { ...held.sides, [terminal]: { ...side, running: { command, printed: 0 } } };
  held.typed = withStart(held.typed, { command, line, from });
  setHead(held, opened.world);
  runWhileBusy(held, () => held.sides[terminal]?.running !== undefined, from + COMMAND_AT_ONCE_MILLIS);
}

const NEEDS_THE_SHELL =
  /^\s*(?:(?:cd|export|unset|alias|source|\.|exit|vi|vim|nano)(?:\s[^;&|]*)?|\w+=(?:\S*|\$\(.*\))|ssh \S+|sudo (?:-[is]|su\b.*)|(?:\w*EDITOR=\S+ )?(?:kubectl|k) (?:.* )?(?:edit .*|-(?:it|ti) .*\b(?:ba)?sh))\s*$/;

const ONE_SHELL =
  "workbook: not simulated: a second shell. Use the first terminal to change the directory or variables, to open an editor, and to enter or leave a node or container.\n";

export function interruptBeside(held: Held, terminal: number): void {
  const command = held.sides[terminal]?.running?.command;
  if (command === undefined) return;
  held.typed = withInterrupt(held.typed, command);
  setHead(held, interrupt(held.head, command));
  step(held, held.head.simulation.now);
}

function collectBeside(held: Held): void {
  for (const [terminal, side] of Object.entries(held.sides)) {
    if (side.running === undefined) continue;
    const { command, printed } = side.running;
    const { terminal: text, exitCode } = outcomeOf(held.head, command);
    const output = side.output + text.slice(printed);
    const state = exitCode === undefined ? { running: { command, printed: text.length } } : { ended: side.ended + 1 };
    held.sides = { ...held.sides, [terminal]: { ended: side.ended, output, ...state } };
    held.isChanged ||= output !== "" || exitCode !== undefined;
    if (exitCode !== undefined) held.typed = withEnd(held.typed, command, held.head.simulation.now);
  }
}
