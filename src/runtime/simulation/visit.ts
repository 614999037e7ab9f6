// Runs commands while an earlier moment is shown. They run in a visit: a copy of the lab whose history ends at that
// moment. The lab's own history is out of their reach, and gives way to the copy only once a command has changed something.
import { accessesOf } from "@workbook/engine";
import { homeFilesOf } from "../console/files.ts";
import type { CommandSummary } from "../protocol/command-summary.ts";
import type { LabState } from "./lab-state.ts";
import { historiesToKeep } from "./replaced-history.ts";
import { dropCommands, fork, interruptCommand, interruptSideTerminal, write } from "./run.ts";
import { summarizeCommands } from "./summarize-commands.ts";

/** A copy of the lab whose history ends at the moment shown. */
export function shownState(state: LabState): LabState {
  const copy = { ...state, visit: undefined };
  fork(copy);
  return copy;
}

/** Calls `act` with the state that the terminals belong to: the lab, or its visit to an earlier moment. */
export function atTerminals(state: LabState, act: (state: LabState) => void): void {
  if (state.past === undefined) return act(state);
  const { lab: before, firstCommand } = state.visit ?? beginVisit(state);
  const lab = { ...before, ...terminalsOf(state), waiting: [...before.waiting] };
  act(lab);
  if (summarizeCommands(lab).slice(firstCommand).some(isChange)) {
    // Frames were published for the lab in the meantime, and not for its copy.
    const { publishedEnds, publishedUnsavedFiles } = state;
    Object.assign(state, lab, { publishedEnds, publishedUnsavedFiles, replaced: historiesToKeep(state) });
    return;
  }
  Object.assign(state, terminalsOf(lab), { isChanged: true });
  keepSavedFiles(state, { before, after: lab });
  // After `cd` or `ssh`, the next command needs the same shell. Otherwise it starts from the moment shown again.
  const commands = lab.typed.filter(({ command }) => command > 0).slice(firstCommand);
  const isInUse = isBusy(lab) || commands.some(({ command }) => accessesOf(lab.head, command).changesShell);
  state.visit = isInUse ? { lab, firstCommand } : undefined;
}

/** Abandons the commands of a visit, if there is one. */
export function endVisit(state: LabState): void {
  if (state.visit === undefined) return;
  const lab = { ...state.visit.lab, ...terminalsOf(state) };
  dropCommands(lab);
  Object.assign(state, terminalsOf(lab), { visit: undefined, isChanged: true });
}

/** Whether a command or an editor has one of the terminals. */
export function isBusy({ running, editing, sides }: LabState): boolean {
  return [running, editing, ...Object.values(sides).map((side) => side.running)].some((one) => one !== undefined);
}

function beginVisit(state: LabState): NonNullable<LabState["visit"]> {
  // The terminals cannot serve two moments at once.
  if (isBusy(state)) {
    interruptCommand(state);
    for (const terminal of Object.keys(state.sides)) interruptSideTerminal(state, Number(terminal));
    dropCommands(state);
  }
  const lab = shownState(state);
  // The moment shown must not move on under the commands.
  state.pace = 0;
  return { lab, firstCommand: summarizeCommands(lab).length };
}

function terminalsOf({ ended, output, isMidLine, sides }: LabState): Partial<LabState> {
  return { ended, output, isMidLine, sides };
}

/** Applying files counts even if the objects already match them, because the page waits for that command. */
function isChange({ effect, appliesFiles }: CommandSummary): boolean {
  return effect === "changed" || appliesFiles;
}

/** The learner's files do not go back in time, so one that a visit has saved belongs to the present. */
function keepSavedFiles(state: LabState, { before, after }: Readonly<Record<"before" | "after", LabState>>): void {
  if (after.head.files === before.head.files) return;
  const earlier = homeFilesOf(before.head);
  for (const [path, text] of Object.entries(homeFilesOf(after.head)))
    if (text !== earlier[path]) write(state, path, text);
}
