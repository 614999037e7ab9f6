// A change at an earlier moment replaces the later history. The lab keeps that history aside, so that there is a way back.
import { record } from "@workbook/engine";
import { type LabState, lastTraceId, type ReplacedHistory } from "./lab-state.ts";
import { continueFrom } from "./run.ts";

/** What to keep when the history after the moment shown is replaced. One in which only time has passed is not worth it. */
export function historyToKeep(state: LabState): ReplacedHistory | undefined {
  const { past, head, timeline, typed, story, replaced } = state;
  const hasLaterWork = past !== undefined && record(head).inputs.some(({ kind, at }) => kind !== "file" && at > past);
  return hasLaterWork ? { from: past, head, timeline, typed, story } : replaced;
}

/** Swaps the present history for the replaced one. */
export function restoreReplaced(state: LabState): void {
  const { replaced, head, timeline, typed, story } = state;
  if (replaced === undefined) return;
  const { from, head: restored, ...history } = replaced;
  Object.assign(state, history, { replaced: { from, head, timeline, typed, story } });
  continueFrom(state, restored);
  // The two logs have the same ids for different lines, so the page gets the whole log again.
  state.logKept = state.lastSentLogId = lastTraceId(state.start);
  // The next frame then carries the history to store.
  state.publishedEnds = -1;
}
