// Sends the page a frame: a summary of the running lab's present moment, with the new output and log lines. A world is
// the whole simulated cluster at one instant. In the state, `head` is the newest world, `origin` the time at which the
// lab began, `sides` the terminals beside the first, and `ended` the number of commands that have ended in a terminal.
import { outagesOf, promptOf, trace, type World } from "@workbook/engine";
import { listSightings } from "../../pictures/worker/lab-picture/sightings.ts";
import { demonstrationFrame } from "../../pictures/worker/views/demonstration.ts";
import { logLine } from "../../pictures/worker/views/log-line.ts";
import { commandLines } from "../../runtime/protocol/command-log.ts";
import { isFreeCluster } from "../../runtime/protocol/free-cluster.ts";
import type { ClusterEvent } from "../../runtime/protocol/protocol.ts";
import type { SessionFrame } from "../../runtime/protocol/session.ts";
import { hasEtcdMembers, historyOf, type LabState, lastTraceId, mapSides } from "../../runtime/simulation/lab-state.ts";
import { momentOf } from "../../runtime/simulation/moment.ts";
import { hasLoadFailed } from "../../runtime/simulation/parts.ts";
import { readLastCommand } from "../../runtime/simulation/run.ts";
import { fastForwardOf } from "../../runtime/simulation/speed.ts";
import { summarizeCommands } from "../../runtime/simulation/summarize-commands.ts";
import { splitFilesOf } from "../../runtime/simulation/unsaved-files.ts";
import { waitOf } from "../../runtime/simulation/wait.ts";
import { shownWorld } from "./time-controls.ts";

/** Posts a frame to the page, with the output and the log lines since the previous one. */
export function publish(state: LabState, post: (message: ClusterEvent) => void): void {
  // After a part of the engine has failed to download, the state may be wrong. `host.ts` rolls it back.
  if (hasLoadFailed()) return;
  const shown = shownWorld(state);
  const logAdded = trace(state.head, state.lastSentLogId).map((line) => logLine(line, state.origin));
  // The page keeps its log up to the id `logKept`, which a rewind lowers, and appends `logAdded`.
  const { logKept, output } = state;
  const sideOutput = mapSides(state, (side) => side.output);
  const endedCommands = Object.values(state.sides).reduce((sum, side) => sum + side.ended, state.ended);
  // `publishedEnds` is the same sum at the previous frame. The first frame has none.
  const hasCommandEnded = state.publishedEnds !== undefined && endedCommands > state.publishedEnds;
  const checkpoint = hasCommandEnded ? checkpointOf(state) : {};
  post({ kind: "frame", frame: { ...frameOf(state, shown), ...checkpoint }, logKept, logAdded, output, sideOutput });
  markAsPublished(state, endedCommands);
}

/** Notes what the page has received, so that the next frame has only what is new. */
function markAsPublished(state: LabState, endedCommands: number): void {
  state.publishedEnds = endedCommands;
  state.publishedUnsavedFiles = splitFilesOf(state).unsaved;
  state.sides = mapSides(state, (side) => ({ ...side, output: "" }));
  state.lastSentLogId = lastTraceId(state.head);
  state.logKept = state.lastSentLogId;
  state.output = "";
  state.isChanged = false;
}

/**
 * What the page needs after a command: the `moment` from which it can restore the lab, and the output that the learner
 * has `seen`, which may uncover a part of the lab's picture.
 */
function checkpointOf(state: LabState): Pick<SessionFrame, "moment" | "seen"> {
  // A lab without a drawing has no `picture`, or the string "none".
  const hasDrawing = typeof state.lab.picture === "object";
  return { moment: momentOf(state), seen: hasDrawing ? listSightings(state) : undefined };
}

/** `shown` is the world that the learner sees, which is an earlier one than `head` after a rewind. */
function frameOf(state: LabState, shown: World): SessionFrame {
  const replaced = state.replaced.map(({ from, moment }) => ({
    from: from - state.origin,
    to: moment.now - state.origin,
  }));
  const terminals = state.visit?.lab ?? state;
  const { saved, unsaved } = splitFilesOf(state);
  return {
    now: shown.simulation.now - state.origin,
    latest: state.head.simulation.now - state.origin,
    replaced: replaced.length > 0 ? replaced : undefined,
    pace: state.pace,
    fastForward: fastForwardOf(state),
    ended: state.ended,
    isBusy: terminals.running !== undefined || terminals.editing !== undefined,
    wait: waitOf(terminals),
    // A block of a chapter's commands starts after a short delay.
    isBlockPending: state.scriptDelay > 0,
    sides: mapSides(state, ({ ended, running }) => ({ ended, isBusy: running !== undefined })),
    editing: terminals.editing,
    hasEtcdMembers: hasEtcdMembers(shown),
    isMonitored: shown.topology.addOns?.includes("prometheus") === true,
    testRun: state.testRun,
    demonstration: demonstrationFrame(state),
    // Only a playground, which has no task, lists what is down.
    outages: isFreeCluster(state.lab.id) ? outagesOf(shown) : undefined,
    files: saved,
    // The files that are left out when the lab is saved. They are sent only when they have changed.
    unsavedFiles: unsaved === state.publishedUnsavedFiles ? undefined : unsaved,
    typed: commandLines(state.typed, state.origin),
    commands: summarizeCommands(state),
    lastCommand: readLastCommand(state),
    isReplayDifferent: state.isReplayDifferent,
    prompt: promptOf(terminals.head),
    extra: state.lab.traits?.monitor?.(historyOf(state, shown)),
  };
}
