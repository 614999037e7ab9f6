// Carries out each kind of message that the page sends to a running lab, such as a command line or a click on Pause.
// In the state, `head` is the newest cluster, and `sides` are the terminals beside the first.
import { inject } from "@workbook/engine";
import { listSightings } from "../../pictures/worker/lab-picture/sightings.ts";
import type { ClusterInput } from "../../runtime/protocol/protocol.ts";
import { followChapter } from "../../runtime/simulation/follow-chapter.ts";
import type { LabState } from "../../runtime/simulation/lab-state.ts";
import {
  forgetReplaced,
  historiesToKeep,
  restoreReplaced,
  rewindForApply,
} from "../../runtime/simulation/replaced-history.ts";
import {
  addFiles,
  dropCommands,
  fork,
  interruptSideTerminal,
  interruptCommand,
  saveEdited,
  setHead,
  startInSideTerminal,
  startNext,
  rewind,
  write,
} from "../../runtime/simulation/run.ts";
import { settle } from "../../runtime/simulation/settle.ts";
import { undo } from "../../runtime/simulation/undo.ts";
import { atTerminals, endVisit } from "../../runtime/simulation/visit.ts";
import { restartLab } from "./start-lab.ts";
import { catchUp, seek, setPace, skip } from "./time-controls.ts";

/** One simulated second for each real one. */
const REAL_TIME = 1;

const CHANGE_HISTORY: ReadonlySet<ClusterInput["kind"]> = new Set([
  "follow",
  "act",
  "undo",
  "rewind",
  "restore-replaced",
  "reset",
]);

/**
 * Applies one message to the lab. Most messages change `state` in place, and a few replace it. If the learner has
 * rewound, only a change to the cluster replaces the later history: a fault with `fork`, a command with `atTerminals`.
 */
export function handleMessage(state: LabState, message: ClusterInput): LabState {
  if (CHANGE_HISTORY.has(message.kind)) endVisit(state);
  switch (message.kind) {
    case "command":
      atTerminals(state, (lab) => enter(lab, message));
      return state;
    case "follow":
      // Runs a chapter's commands up to the block whose Run button was clicked.
      return followChapter(state, message.steps, message.block);
    case "interrupt":
      if (state.visit === undefined) interrupt(state, message.terminal);
      else atTerminals(state, (lab) => interrupt(lab, message.terminal));
      return state;
    case "write":
      changeFiles(state, (lab) => write(lab, message.path, message.text));
      return state;
    case "add-files":
      changeFiles(state, (lab) => addFiles(lab, message.files, message.isSaved));
      return state;
    case "pace":
      setPace(state, message.pace);
      return state;
    case "skip":
      skip(state, message.how);
      return state;
    case "act":
      // The learner causes a fault, such as stopping a node. A demonstration moves only by its own steps.
      if (state.demonstration === undefined) startClock(state);
      state.replaced = historiesToKeep(state);
      fork(state);
      setHead(state, inject(state.head, message.fault));
      return state;
    case "seek":
      // Shows an earlier moment. The page counts time from `origin`, at which the lab's set-up ended.
      seek(state, state.origin + message.at);
      return state;
    case "restore-replaced":
      restoreReplaced(state, message.index);
      return state;
    case "forget-replaced":
      forgetReplaced(state, message.index);
      return state;
    case "catch-up":
      // Like `seek`, but only forward, and also beyond the newest moment.
      catchUp(state, state.origin + message.at);
      return state;
    case "settle":
      // Lets time pass until these checks, which the grade has already passed, hold in this cluster too.
      settle(state, message.checks);
      return state;
    case "undo":
    case "rewind":
      takeBack(state, message);
      return state;
    case "reset":
      dropCommands(state);
      // The terminals stay open, and keep their counts of ended commands.
      return { ...restartLab(state), ended: state.ended, sides: state.sides };
    case "start":
    case "demonstrate":
      // `host.ts` handles these two itself.
      return state;
  }
}

/** Only the terminals beside the first have a number. */
function interrupt(state: LabState, terminal: number | undefined): void {
  if (terminal === undefined) interruptCommand(state);
  else interruptSideTerminal(state, terminal);
}

/** The learner's files do not go back in time, so they change in the present, and in a visit to an earlier moment. */
function changeFiles(state: LabState, change: (lab: LabState) => void): void {
  change(state);
  if (state.visit === undefined) return;
  const lab = { ...state.visit.lab };
  change(lab);
  state.visit = { ...state.visit, lab };
}

/** Undoes a command, or rewinds to one. */
function takeBack(state: LabState, message: Extract<ClusterInput, { kind: "undo" | "rewind" }>): void {
  // A lab's drawing can hide a part until the learner has seen it in a command's output. Such sightings must outlast
  // the command. A lab without a drawing has no `picture`, or the string "none".
  const hasDrawing = typeof state.lab.picture === "object";
  if (hasDrawing) state.seenBeforeUndo = listSightings(state);
  if (message.kind === "undo") undo(state, message.request);
  else if (message.isForApply === true) rewindForApply(state, message.line, message.note);
  else rewind(state, message.line, message.note);
}

/** Runs a command line, or queues it behind the one that is running. */
function enter(state: LabState, { line, edited, terminal }: Extract<ClusterInput, { kind: "command" }>): void {
  startClock(state);
  if (terminal !== undefined) return startInSideTerminal(state, terminal, line);
  // `edited` is the text from an editor that the line has opened, as `kubectl edit` does.
  if (edited !== undefined) return saveEdited(state, line, edited);
  state.waiting.push(line);
  if (state.running === undefined && state.editing === undefined) startNext(state);
}

/** The first command or fault starts the clock, unless the learner has chosen a pace. */
function startClock(state: LabState): void {
  if (!state.isPaceSet) setPace(state, REAL_TIME);
}
