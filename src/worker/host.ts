import {
  advance,
  collected,
  inject,
  interrupt,
  open,
  outagesOf,
  outcomeOf,
  record,
  trace,
  type World,
  writeFile,
} from "@workbook/engine";
import { HOME, stageStarter } from "@workbook/labs";
import { isFreeCluster } from "../session/free-cluster.ts";
import type { Frame, Pace, Skip } from "../session/session.ts";
import { completionOf } from "../console/completion.ts";
import { editingOf } from "../console/editing.ts";
import { demonstrated, demonstrationFrame } from "./demonstration.ts";
import { explanationOf } from "./explain.ts";
import { homeFilesOf, withHomeFiles } from "../console/files.ts";
import { hasEtcdMembers, type Held, heldFrom, lastLine, type Running } from "./held.ts";
import { findLab } from "./labs-door.ts";
import { passMissing } from "./late-parts.ts";
import { logLine } from "./log-line.ts";
import { lookAt } from "./look.ts";
import { momentOf, rebuiltFrom, restoredFrom } from "./moment.ts";
import type { FromWorker, ToWorker } from "./protocol.ts";
import { recordingOf } from "./recording.ts";
import { isOver, nextMoveAt, storyAt, storyFor, withNextMove } from "./story.ts";
import { cutAfter, withMark, worldAt } from "./timeline.ts";
import { commandLines, typedUntil, withEnd, withInterrupt, withStart, withWritten } from "./typed.ts";
import { vocabularyOf } from "../console/vocabulary.ts";
import { reopenedOf, savedNow, withoutEditor } from "./without-editor.ts";
import { writtenSince } from "./written.ts";

/** Holds one lab's world and lets the page look at it. It has no clock: `pass` says how much time went by. */
export interface Host {
  receive(message: ToWorker): void;
  /** `millis` of the reader's time went by; `budget` says whether there is time left to compute. */
  pass(millis: number, budget: () => boolean): void;
}

/** How much virtual time a command may use at once, before it goes on at the pace of the cluster. */
const COMMAND_AT_ONCE_MILLIS = 1_000;
/** How far "next event" looks. */
const NEXT_EVENT_MILLIS_MAX = 10 * 60_000;
/** The longest stretch that is computed without asking for the budget. */
const SLICE_MILLIS = 200;

export function createHost(post: (message: FromWorker) => void): Host {
  let held: Held | undefined;

  function receive(message: ToWorker): void {
    // A look posts no frame, because each frame makes the page look again.
    if (message.kind === "look" && held !== undefined)
      return post({ kind: "looked", id: message.id, looked: lookAt(held, shownWorld(held), message.request) });
    if (message.kind === "start") held = start(message);
    else if (held !== undefined) held = handle(held, message, post);
    if (held !== undefined) publish(held, post);
  }

  function pass(millis: number, budget: () => boolean): void {
    if (held === undefined) return;
    if (held.past === undefined) move(held, millis, budget);
    else replay(held, millis);
    if (held.isChanged) publish(held, post);
  }

  /** A broken engine is told to the page; the worker lives on and can start the lab anew. */
  function guarded(body: () => void): void {
    const before = held === undefined ? undefined : { ...held, waiting: [...held.waiting] };
    try {
      body();
    } catch (error) {
      // Else a command would run twice.
      passMissing(error, () => (held = before));
      post({ kind: "failed", message: error instanceof Error ? error.message : String(error) });
    }
  }

  return {
    receive: (message) => guarded(() => receive(message)),
    pass: (millis, budget) => guarded(() => pass(millis, budget)),
  };
}

function start({ lab: id, files, moment, commands }: Extract<ToWorker, { kind: "start" }>): Held {
  const lab = findLab(id);
  const { world } = stageStarter(lab);
  const setUp = record(world).inputs.length;
  if (moment !== undefined) return restoredFrom(heldFrom(lab, setUp, world), moment);
  if (commands !== undefined) return rebuiltFrom(heldFrom(lab, setUp, world), commands);
  return { ...heldFrom(lab, setUp, withHomeFiles(world, files)), start: world };
}

function handle(held: Held, message: Exclude<ToWorker, { kind: "start" }>, post: (message: FromWorker) => void): Held {
  switch (message.kind) {
    case "command":
      fork(held);
      if (!held.isHeld) setPace(held, 1);
      if (message.edited === undefined) held.waiting.push(message.line);
      if (message.edited !== undefined) saveEdited(held, message.line, message.edited);
      else if (held.running === undefined && held.editing === undefined) startNext(held);
      return held;
    case "manuals":
      held.manuals = message.manuals;
      return held;
    case "interrupt":
      interruptCommand(held);
      return held;
    case "write":
      fork(held);
      setHead(held, writeFile(held.head, HOME + message.path, message.text));
      return held;
    case "pace":
      setPace(held, message.pace);
      return held;
    case "skip":
      skip(held, message.how);
      return held;
    case "act":
      fork(held);
      setHead(held, inject(held.head, message.fault));
      return held;
    case "seek":
      seek(held, held.origin + message.at);
      return held;
    case "catch-up":
      catchUp(held, held.origin + message.at);
      return held;
    case "play-story":
      fork(held);
      held.story = storyFor(held.lab, held.head, message.drawn);
      setPace(held, held.pace === 0 ? 1 : held.pace);
      return held;
    case "demonstrate":
      return demonstrated(held, message.how);
    case "reset":
      dropCommands(held);
      return { ...heldFrom(held.lab, held.setUp, held.start), ended: held.ended };
    default:
      answer(held, message, post);
      return held;
  }
}

function answer(held: Held, message: ToWorker, post: (message: FromWorker) => void): void {
  switch (message.kind) {
    case "complete": {
      const completion = completionOf(message.text, message.cursor, vocabularyOf(shownWorld(held)));
      return post({ kind: "completed", id: message.id, completion });
    }
    case "record":
      return post({ kind: "recorded", id: message.id, recording: recordingOf(held) });
    case "typed": {
      const lines = [...commandLines(held.typed, held.origin), ...held.waiting];
      return post({ kind: "typed", id: message.id, lines });
    }
    case "explain": {
      const explanation = explanationOf(shownWorld(held), message.about, held.origin);
      return post({ kind: "explained", id: message.id, explanation });
    }
    case "keep":
      return post({ kind: "kept", id: message.id, moment: momentOf(held, message.isShared) });
    default:
      return undefined;
  }
}

/** Before anything is done to the world: if an earlier moment is shown, a new future begins there. */
function fork(held: Held): void {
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
function dropCommands(held: Held): void {
  const isOpen = held.running !== undefined || held.editing !== undefined;
  held.ended += held.waiting.length + (isOpen ? 1 : 0);
  held.waiting = [];
  held.editing = undefined;
  held.running = undefined;
  held.jobs = [];
}

function startNext(held: Held): void {
  const line = held.waiting.shift();
  if (line === undefined) return;
  held.editing = editingOf(held.head, line);
  if (held.editing === undefined) startCommand(held, line, {});
  else held.isChanged = true;
}

function saveEdited(held: Held, line: string, edited: string): void {
  const again = reopenedOf(held.head, held.editing, edited);
  if (again === undefined) return startCommand(held, line, { edited });
  held.editing = again;
  held.isChanged = true;
}

function startCommand(held: Held, line: string, options: { readonly edited?: string }): void {
  const { editing } = held;
  const isEdited = editing !== undefined && options.edited !== undefined;
  const typed = isEdited ? withoutEditor(editing, options.edited) : line;
  const from = held.head.simulation.now;
  held.editing = undefined;
  for (const written of held.lab.takesCommands === true ? writtenSince(held.head) : [])
    held.typed = withWritten(held.typed, written, from);
  const saved = isEdited ? { edited: savedNow(held.head, editing, options.edited) } : options;
  const opened = open(held.head, line, { ...saved, manuals: held.manuals });
  held.running = { command: opened.command, printed: 0 };
  held.jobs = [...held.jobs, ...(opened.jobs ?? []).map((command) => ({ command, printed: 0 }))];
  held.typed = withStart(held.typed, { command: opened.command, line: typed, from });
  setHead(held, opened.world);
  const until = held.head.simulation.now + COMMAND_AT_ONCE_MILLIS;
  while (held.running?.command === opened.command && held.head.simulation.now < until) {
    const at = held.head.simulation.agenda?.envelope.at ?? until;
    step(held, Math.min(Math.max(at, held.head.simulation.now), until));
    if (at >= until) break;
  }
}

function interruptCommand(held: Held): void {
  held.ended += held.waiting.length;
  held.waiting = [];
  // An editor that is closed without saving leaves the text as it was.
  if (held.editing !== undefined) startCommand(held, held.editing.line, { edited: held.editing.text });
  if (held.running === undefined) return;
  held.typed = withInterrupt(held.typed, held.running.command);
  setHead(held, interrupt(held.head, held.running.command));
  step(held, held.head.simulation.now);
}

/** Advances the head to a moment, lets faults of the story happen on the way, and collects what was printed. */
function step(held: Held, until: number): void {
  const wasOver = held.story === undefined || isOver(held.story, held.head);
  for (let next = nextMoveAt(held.story); next !== undefined && next <= until; next = nextMoveAt(held.story)) {
    setHead(held, advance(held.head, { until: next }));
    tellStory(held);
  }
  setHead(held, advance(held.head, { until }));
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

function setHead(held: Held, world: World): void {
  if (world === held.head) return;
  const isMarked = lastLine(world) !== lastLine(held.head) || world.inputs !== held.head.inputs;
  if (world.inputs !== held.head.inputs) held.timeline = withMark(held.timeline, held.head);
  held.head = world;
  held.isChanged = true;
  if (isMarked) held.timeline = withMark(held.timeline, world);
}

/** Passes on what a command has printed since the last time; undefined once it has ended. */
function heard(held: Held, { command, printed }: Running): Running | undefined {
  const { terminal, exitCode, laterJobs = [] } = outcomeOf(held.head, command);
  const added = terminal.slice(printed);
  held.output += added;
  held.isChanged ||= added !== "" || exitCode !== undefined;
  return exitCode === undefined ? { command, printed: terminal.length, jobs: laterJobs.length } : undefined;
}

function collectOutput(held: Held): void {
  const { running } = held;
  const later = running === undefined ? [] : (outcomeOf(held.head, running.command).laterJobs ?? []);
  const jobs = [...held.jobs, ...later.slice(running?.jobs).map((command) => ({ command, printed: 0 }))];
  held.jobs = jobs.map((job) => heard(held, job)).filter((job) => job !== undefined);
  if (running === undefined) return;
  held.running = heard(held, running);
  if (held.running !== undefined) return;
  held.ended += 1;
  held.typed = withEnd(held.typed, running.command, held.head.simulation.now);
  // Files that a command wrote are the learner's files from now on.
  held.head = collected(held.head, running.command);
  if (held.waiting.length > 0) startNext(held);
}

function move(held: Held, millis: number, budget: () => boolean): void {
  // A command that waits must not wait for ever because the cluster stands still.
  const speed = held.pace === 0 && held.running !== undefined ? 1 : held.pace;
  if (speed === 0) return;
  const target = Math.trunc(held.head.simulation.now + millis * speed);
  while (held.head.simulation.now < target && budget()) {
    step(held, Math.min(target, held.head.simulation.now + SLICE_MILLIS));
    if (held.pace === 0 && held.running === undefined) break;
  }
  held.isChanged = true;
}

function replay(held: Held, millis: number): void {
  if (held.pace === 0 || held.past === undefined) return;
  const next = held.past + Math.trunc(millis * held.pace);
  held.past = next >= held.head.simulation.now ? undefined : next;
  held.isChanged = true;
}

function setPace(held: Held, pace: Pace): void {
  held.pace = pace;
  held.isHeld = true;
}

function skip(held: Held, how: Skip): void {
  setPace(held, 0);
  if (held.past !== undefined) {
    seek(held, how === "event" ? nextLineAfter(held, held.past) : held.past + (how === "second" ? 1_000 : 1));
    return;
  }
  const { now, agenda } = held.head.simulation;
  if (how === "second") step(held, now + 1_000);
  else if (how === "moment") step(held, agenda?.envelope.at ?? now);
  else runToNextLine(held);
}

function nextLineAfter(held: Held, at: number): number {
  return trace(held.head, 0).find((line) => line.at > at)?.at ?? held.head.simulation.now;
}

function runToNextLine(held: Held): void {
  const before = lastLine(held.head);
  const limit = held.head.simulation.now + NEXT_EVENT_MILLIS_MAX;
  while (lastLine(held.head) === before && held.head.simulation.now < limit) {
    const at = held.head.simulation.agenda?.envelope.at ?? limit;
    const move = nextMoveAt(held.story) ?? limit;
    step(held, Math.min(at, move, limit));
  }
}

function seek(held: Held, at: number): void {
  setPace(held, 0);
  held.past = at >= held.head.simulation.now ? undefined : Math.max(held.origin, at);
}

function catchUp(held: Held, at: number): void {
  if (held.past !== undefined && at > held.past) seek(held, at);
  if (at > held.head.simulation.now) step(held, at);
}

function shownWorld(held: Held): World {
  return held.past === undefined ? held.head : worldAt(held.timeline, held.past);
}

function publish(held: Held, post: (message: FromWorker) => void): void {
  const shown = shownWorld(held);
  const logAdded = trace(held.head, held.told).map((line) => logLine(line, held.origin));
  post({ kind: "frame", frame: frameOf(held, shown), logKept: held.logKept, logAdded, output: held.output });
  held.told = lastLine(held.head);
  held.logKept = held.told;
  held.output = "";
  held.isChanged = false;
}

function frameOf(held: Held, shown: World): Frame {
  return {
    now: shown.simulation.now - held.origin,
    latest: held.head.simulation.now - held.origin,
    pace: held.pace,
    ended: held.ended,
    editing: held.editing,
    hasEtcdMembers: hasEtcdMembers(shown),
    story: storyState(held),
    demonstration: demonstrationFrame(held),
    outages: isFreeCluster(held.lab.id) ? outagesOf(shown) : undefined,
    files: homeFilesOf(held.head),
    typed: commandLines(held.typed, held.origin),
    isReplayDifferent: held.isReplayDifferent,
    prompt: held.head.shell?.inside?.prompt,
  };
}

function storyState(held: Held): Frame["story"] {
  if (held.story !== undefined) return isOver(held.story, held.head) ? "over" : "playing";
  return held.lab.play.schedules > 0 ? "ready" : "none";
}
