import { inject, outagesOf, promptOf, record, trace, type World } from "@workbook/engine";
import { isFreeCluster } from "../session/free-cluster.ts";
import type { Frame, Pace, Skip } from "../session/session.ts";
import type { Translation } from "@workbook/labs";
import { completionOf } from "../console/completion.ts";
import { bootedWorld } from "./boot.ts";
import { customersOf } from "./customers.ts";
import { demonstrated, demonstrationFrame } from "./demonstration.ts";
import { explanationOf } from "./explain.ts";
import { homeFilesOf, withHomeFiles } from "../console/files.ts";
import { followChapter } from "./follow-chapter.ts";
import { hasEtcdMembers, type Held, heldFrom, lastLine, mapSides } from "./held.ts";
import { findLab } from "./labs-door.ts";
import { loadNotice, printLoadNotice, undoOnLoadFailure } from "./load-recovery.ts";
import { logLine } from "./log-line.ts";
import { lookAt } from "./look.ts";
import { metChecks } from "./met-checks.ts";
import { momentOf, rebuiltFrom, restoredFrom, transcriptOf } from "./moment.ts";
import { hasLoadFailed } from "./parts.ts";
import type { FromWorker, ToWorker } from "./protocol.ts";
import { recordingOf } from "./recording.ts";
import {
  dropCommands,
  fork,
  interruptBeside,
  interruptCommand,
  runWhileBusy,
  saveEdited,
  setHead,
  startBeside,
  startNext,
  step,
  write,
} from "./run.ts";
import { isOver, nextMoveAt, storyFor, storyWarningOf } from "./story.ts";
import { worldAt } from "./timeline.ts";
import { commandLines } from "../console/typed.ts";
import { vocabularyOf } from "../console/vocabulary.ts";

/** Holds one lab's world and lets the page look at it. It has no clock: `pass` says how much time went by. */
export interface Host {
  receive(message: ToWorker): void;
  /** `millis` of the reader's time went by; `budget` says whether there is time left to compute. */
  pass(millis: number, budget: () => boolean): void;
}

/** How far "next event" looks. */
const NEXT_EVENT_MILLIS_MAX = 10 * 60_000;
/** The longest stretch that is computed without asking for the budget. */
const SLICE_MILLIS = 200;

export function createHost(post: (message: FromWorker) => void, translation?: () => Translation | undefined): Host {
  let held: Held | undefined;

  function receive(message: ToWorker): void {
    // A look posts no frame, because each frame makes the page look again.
    if (message.kind === "look" && held !== undefined)
      return post({ kind: "looked", id: message.id, looked: lookAt(held, shownWorld(held), message.request) });
    if (message.kind === "met" && held !== undefined)
      return post({ kind: "met", id: message.id, checks: metChecks(held) });
    if (message.kind === "start") held = start(message);
    else if (held !== undefined && message.kind === "demonstrate")
      held = demonstrated(held, message.how, translation?.());
    else if (held !== undefined) held = handle(held, message, post);
    if (held !== undefined) publish(held, post);
  }

  function pass(millis: number, budget: () => boolean): void {
    if (held === undefined) return;
    if (held.scriptDelay > 0) awaitScript(held, millis);
    else if (held.past === undefined) move(held, millis, budget);
    else replay(held, millis);
    if (held.isChanged) publish(held, post);
  }

  /** A lab that has started outlives a part that cannot be loaded. `message` is undefined while time passes. */
  function recovering(body: () => void, message?: ToWorker): void {
    const before = held;
    if (before === undefined || message?.kind === "start") return body();
    const failure = undoOnLoadFailure(before, body);
    if (failure === undefined) return;
    held = before;
    if (message !== undefined && "id" in message) return post({ kind: "not-loaded", id: message.id });
    if (message === undefined) pauseAfter(failure, held);
    else refuse(message, failure, held);
    publish(held, post);
  }

  /** A broken engine is told to the page; the worker lives on and can start the lab anew. */
  function guarded(body: () => void): void {
    try {
      body();
    } catch (error) {
      post({ kind: "failed", message: error instanceof Error ? error.message : String(error) });
    }
  }

  return {
    receive: (message) => guarded(() => recovering(() => receive(message), message)),
    pass: (millis, budget) => guarded(() => recovering(() => pass(millis, budget))),
  };
}

function refuse(message: ToWorker, failure: Error, held: Held): void {
  if (message.kind !== "command" || message.terminal === undefined) return printLoadNotice(held, "notRun", failure);
  const { ended = 0, output = "" } = held.sides[message.terminal] ?? {};
  const side = { ended: ended + 1, output: output + loadNotice("notRun", failure) };
  held.sides = { ...held.sides, [message.terminal]: side };
}

/** Time cannot pass without the part. A running command would keep the clock going, so it is interrupted. The next command starts the clock again. */
function pauseAfter(failure: Error, held: Held): void {
  const repeated = undoOnLoadFailure(held, () => {
    if (held.running !== undefined) interruptCommand(held);
    for (const terminal of Object.keys(held.sides)) interruptBeside(held, Number(terminal));
  });
  if (repeated !== undefined) dropCommands(held);
  held.script = [];
  held.pace = 0;
  held.isHeld = false;
  printLoadNotice(held, "paused", failure);
}

function start({ lab: id, files, moment, editing, commands, isEchoed }: Extract<ToWorker, { kind: "start" }>): Held {
  const lab = findLab(id, moment?.version);
  const world = bootedWorld(lab);
  const setUp = record(world).inputs.length;
  if (moment !== undefined) {
    const held = { ...restoredFrom(heldFrom(lab, setUp, world), moment), editing };
    return isEchoed === true ? { ...held, output: transcriptOf(held) } : held;
  }
  if (commands !== undefined) return rebuiltFrom(heldFrom(lab, setUp, world), commands);
  return { ...heldFrom(lab, setUp, withHomeFiles(world, files)), start: world };
}

/** A cluster that was restored from an older version starts over as the current one. */
function restarted({ lab, setUp, start: world }: Held): Held {
  const isCurrent = lab.version === findLab(lab.id).version;
  return isCurrent ? heldFrom(lab, setUp, world) : start({ kind: "start", lab: lab.id, files: {} });
}

function handle(held: Held, message: Exclude<ToWorker, { kind: "start" }>, post: (message: FromWorker) => void): Held {
  switch (message.kind) {
    case "command":
      enter(held, message);
      return held;
    case "follow":
      return followChapter(held, message.steps, message.block);
    case "manuals":
      held.manuals = message.manuals;
      return held;
    case "interrupt":
      if (message.terminal === undefined) interruptCommand(held);
      else interruptBeside(held, message.terminal);
      return held;
    case "write":
      fork(held);
      write(held, message.path, message.text);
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
      if (message.discardsLater === true) fork(held);
      return held;
    case "catch-up":
      catchUp(held, held.origin + message.at);
      return held;
    case "play-story":
      fork(held);
      held.story = storyFor(held.lab, held.head, message.drawn);
      setPace(held, held.pace === 0 ? 1 : held.pace);
      return held;
    case "reset":
      dropCommands(held);
      return { ...restarted(held), ended: held.ended, sides: held.sides };
    default:
      answer(held, message, post);
      return held;
  }
}

function enter(held: Held, { line, edited, terminal }: Extract<ToWorker, { kind: "command" }>): void {
  fork(held);
  if (!held.isHeld) setPace(held, 1);
  if (terminal !== undefined) return startBeside(held, terminal, line);
  if (edited !== undefined) return saveEdited(held, line, edited);
  held.waiting.push(line);
  if (held.running === undefined && held.editing === undefined) startNext(held);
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

function awaitScript(held: Held, millis: number): void {
  held.scriptDelay = Math.max(0, held.scriptDelay - millis);
  if (held.scriptDelay === 0 && held.running === undefined && held.editing === undefined) startNext(held);
}

function move(held: Held, millis: number, budget: () => boolean): void {
  const speed = speedOf(held);
  if (speed === 0) return;
  const target = Math.trunc(held.head.simulation.now + millis * speed);
  while (held.head.simulation.now < target && budget()) {
    const until = Math.min(target, held.head.simulation.now + SLICE_MILLIS);
    // The next line of a block starts at the very moment that this one ends, as in the text.
    if (held.running?.isScripted === true) runWhileBusy(held, () => held.running?.isScripted === true, until);
    else step(held, until);
    if (speedOf(held) < speed) break;
  }
  held.isChanged = true;
}

/** A chapter's command that waits runs in real time for this long, and then ever faster, so that `sleep 300` takes ten seconds. */
const REAL_TIME_MILLIS = 1_500;

function speedOf({ pace, running, sides, typed, head }: Held): number {
  if (running?.isScripted === true) {
    const from = typed.findLast(({ command }) => command === running.command)?.from ?? 0;
    return Math.max(1, pace, (head.simulation.now - from) / REAL_TIME_MILLIS);
  }
  // A command that waits must not wait for ever because the cluster is paused.
  const isWaiting = running !== undefined || Object.values(sides).some((side) => side.running !== undefined);
  return pace === 0 && isWaiting ? 1 : pace;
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
  if (hasLoadFailed()) return;
  const shown = shownWorld(held);
  const logAdded = trace(held.head, held.told).map((line) => logLine(line, held.origin));
  const { logKept, output } = held;
  const sideOutput = mapSides(held, (side) => side.output);
  const ends = Object.values(held.sides).reduce((sum, side) => sum + side.ended, held.ended);
  const kept = ends > (held.publishedEnds ?? ends) ? { moment: momentOf(held, false) } : {};
  post({ kind: "frame", frame: { ...frameOf(held, shown), ...kept }, logKept, logAdded, output, sideOutput });
  held.publishedEnds = ends;
  held.sides = mapSides(held, (side) => ({ ...side, output: "" }));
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
    isBusy: held.running !== undefined || held.editing !== undefined,
    isBlockPending: held.scriptDelay > 0,
    sides: mapSides(held, ({ ended, running }) => ({ ended, isBusy: running !== undefined })),
    editing: held.editing,
    hasEtcdMembers: hasEtcdMembers(shown),
    story: storyState(held),
    storyWarning: storyWarningOf(held.lab, held.head),
    demonstration: demonstrationFrame(held),
    outages: isFreeCluster(held.lab.id) ? outagesOf(shown) : undefined,
    files: homeFilesOf(held.head),
    typed: commandLines(held.typed, held.origin),
    isReplayDifferent: held.isReplayDifferent,
    prompt: promptOf(held.head),
    customers: customersOf(held, shown),
  };
}

function storyState(held: Held): Frame["story"] {
  if (held.story !== undefined) return isOver(held.story, held.head) ? "over" : "playing";
  return held.lab.play.schedules > 0 ? "ready" : "none";
}
