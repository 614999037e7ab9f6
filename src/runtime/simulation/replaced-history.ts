// A change at an earlier moment replaces the later history. The lab keeps each such history aside, so that there is a way back.
import { record } from "@workbook/engine";
import { CLEAR_SCREEN } from "../console/draw.ts";
import { createLabState, type LabState, lastTraceId, type ReplacedHistory } from "./lab-state.ts";
import { momentOf, restoreFromMoment, transcriptOf } from "./moment.ts";
import { continueFrom, rewind } from "./run.ts";
import { summarizeCommands } from "./summarize-commands.ts";

/** What to keep when the history after the moment shown is replaced. One in which only time has passed is not worth it. */
export function historiesToKeep(state: LabState): readonly ReplacedHistory[] {
  const { past, head, replaced } = state;
  const hasLaterWork = past !== undefined && record(head).inputs.some(({ kind, at }) => kind !== "file" && at > past);
  return hasLaterWork ? withPresent(state, past) : replaced;
}

/**
 * Rewinds so that the files can be applied again. A history that has only applied them is kept only if there is no other
 * way back, and never in a level, where each move applies them.
 */
export function rewindForApply(state: LabState, line: number, note: string): void {
  const before = { ...state };
  const hasOwnChange = summarizeCommands(state).some(
    ({ index, effect, appliesFiles }) => index >= line && effect === "changed" && !appliesFiles,
  );
  rewind(state, line, note);
  const isKept = hasOwnChange || (state.replaced.length === 0 && state.lab.level === undefined);
  if (isKept && state.typed !== before.typed) state.replaced = withPresent(before, state.head.simulation.now);
}

/** The replaced histories, after the present one has joined them. */
function withPresent(state: LabState, from: number): readonly ReplacedHistory[] {
  const { head, timeline, typed, story, replaced } = state;
  const present = { from, moment: momentOf({ ...state, replaced: [] }), worlds: { head, timeline, typed, story } };
  return [present, ...replaced.map(({ worlds: _tooLargeToKeep, ...history }) => history)];
}

/** Swaps the present history for a replaced one, also in the terminal. */
export function restoreReplaced(state: LabState, index: number): void {
  const { replaced, lab, setUp, start } = state;
  const chosen = replaced[index];
  if (chosen === undefined) return;
  const { head, timeline, typed, story } =
    chosen.worlds ?? restoreFromMoment(createLabState(lab, setUp, start), chosen.moment);
  // The two share only what came before each replacement between them.
  const from = Math.min(...replaced.slice(0, index + 1).map((history) => history.from));
  const others = withPresent({ ...state, replaced: replaced.toSpliced(index, 1) }, from);
  Object.assign(state, { timeline, typed, story, replaced: others });
  continueFrom(state, head);
  state.output = CLEAR_SCREEN + transcriptOf(state);
  state.isMidLine = false;
  // The two logs have the same ids for different lines, so the page gets the whole log again.
  state.logKept = state.lastSentLogId = lastTraceId(state.start);
  // The next frame then carries the history to store.
  state.publishedEnds = -1;
}

/** Gives up one way back, also in what is stored. */
export function forgetReplaced(state: LabState, index: number): void {
  state.replaced = state.replaced.toSpliced(index, 1);
  state.publishedEnds = -1;
}
