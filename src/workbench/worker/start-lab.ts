// Builds the state with which a lab begins in the worker. A world is the whole simulated cluster at one instant, and a
// moment is a saved recording from which a world can be restored.
import { record, type World } from "@workbook/engine";
import type { Lab } from "@workbook/labs";
import { withHomeFiles } from "../../runtime/console/files.ts";
import type { ClusterStart } from "../../runtime/protocol/protocol.ts";
import { failedRunState } from "../../runtime/simulation/failed-run.ts";
import { type LabState, createLabState } from "../../runtime/simulation/lab-state.ts";
import { findLab } from "../../runtime/simulation/labs/labs.ts";
import { restoreFromCommands, restoreFromMoment, transcriptOf } from "../../runtime/simulation/moment.ts";
import { bootedWorld } from "./boot.ts";

/**
 * Builds a lab's first state: the replay of a failed test run, a saved moment, or a new cluster with the saved work.
 */
export function startLab(message: ClusterStart): LabState {
  const { moment, failure, editing, unsavedFiles = {} } = message;
  const lab = findLab(message.lab, moment);
  if (failure !== undefined) return failedRunState(lab, failure);
  if (moment === undefined) return startWithSavedWork(lab, message);
  const world = bootedWorld(lab);
  const restored = restoreFromMoment(createLabState(lab, countSetUpInputs(world), world), moment);
  // A moment lacks the editor that was open, and the files that are never saved. The page sends both beside it.
  const state = { ...restored, replaced: moment.replaced ?? [], editing, unsavedFiles: [unsavedFiles] };
  // `isEchoed` asks for the commands and their output to be printed again, because the terminal's text was not saved.
  return message.isEchoed === true ? { ...state, output: transcriptOf(state) } : state;
}

/** Starts a new cluster, gives it the learner's files, and runs their commands again. */
function startWithSavedWork(lab: Lab, { files, commands }: ClusterStart): LabState {
  const untouched = bootedWorld(lab);
  // If a lab grades commands, each edit of a file is recorded as a command too. Running them then restores the files.
  const doCommandsWriteFiles = commands !== undefined && lab.takesCommands === true;
  const world = doCommandsWriteFiles ? untouched : withHomeFiles(untouched, files);
  // Starting over returns to `start`, so that is the world without the learner's files.
  const state = { ...createLabState(lab, countSetUpInputs(untouched), world), start: untouched };
  return restoreFromCommands(state, commands ?? []);
}

/** A world records all of its inputs. Those in an untouched one are the lab's set-up, and not the learner's work. */
function countSetUpInputs(untouched: World): number {
  return record(untouched).inputs.length;
}

/** Returns the lab to its beginning. A cluster that was restored from an older version starts as the current one. */
export function restartLab({ lab, setUp: setUpInputCount, start }: LabState): LabState {
  const isCurrent = lab.version === findLab(lab.id).version;
  return isCurrent ? createLabState(lab, setUpInputCount, start) : startLab({ kind: "start", lab: lab.id, files: {} });
}
