// What a running lab does when a part cannot be loaded. Worlds are immutable, so it can return to the state before the part was needed.
// A command that needs the part in its first simulated second has no effect and is not recorded. After that, running
// commands are interrupted, and the clock stops until the next command. A view or a check only shows the failure.
import type { LabState } from "./lab-state.ts";
import { catchLoadFailure } from "./parts.ts";
import type { LoadNotices } from "../protocol/protocol.ts";

let notices: LoadNotices | undefined;

/** The page supplies the sentences, because a translation is a part too. */
export function setLoadNotices(pageNotices: LoadNotices | undefined): void {
  notices = pageNotices;
}

/** A line for the terminal. */
export function loadNotice(kind: keyof LoadNotices, failure: Error): string {
  return `workbook: ${notices?.[kind] ?? failure.message}\n`;
}

export function printLoadNotice(state: LabState, kind: keyof LoadNotices, failure: Error): void {
  state.output += (state.isMidLine ? "\n" : "") + loadNotice(kind, failure);
  state.isMidLine = false;
  state.isChanged = true;
}

/** Runs `change`. If a part could not be loaded, undoes all that it did to `held` and returns the error. */
export function undoOnLoadFailure(state: LabState, change: () => void): Error | undefined {
  const before = { demonstration: undefined, ...state, waiting: [...state.waiting] };
  const failure = catchLoadFailure(change);
  if (failure !== undefined) Object.assign(state, before);
  return failure;
}
