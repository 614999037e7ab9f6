import { useSyncExternalStore } from "react";
import { DOCK_CLOSED, DOCK_KEY } from "./root-attributes.ts";

/** The state that a chapter's text shares with its dock. */
interface DockState {
  /** Whether the window has room for the dock beside the text. The same width is in dock.css. Below it, the dock is a bottom sheet. */
  readonly isWide: boolean;
  /** Whether the reader closed the dock beside the text. */
  readonly isClosed: boolean;
  readonly isSheetOpen: boolean;
  /** Whether the chapter's cluster has been asked for. Until then the page loads no engine. */
  readonly isAwake: boolean;
  /** Whether a lab or a cluster fills the window. */
  readonly isCovered: boolean;
  /** Whether the reader is at a quiz, and has not asked for the dock there. */
  readonly isAtQuiz: boolean;
  /** The block that Run was pressed on, until the cluster has taken it. A block is named by the number of steps up to it. */
  readonly requestedBlock: number | undefined;
  /** The last block that has run. */
  readonly lastRunBlock: number;
}

export const NEW_CHAPTER: Omit<DockState, "isWide" | "isClosed" | "isCovered"> = {
  isSheetOpen: false,
  isAwake: false,
  isAtQuiz: false,
  requestedBlock: undefined,
  lastRunBlock: 0,
};

const onServer: DockState = { ...NEW_CHAPTER, isWide: true, isClosed: false, isCovered: false };
const listeners = new Set<() => void>();
let state = onServer;

if (typeof document !== "undefined") {
  const wide = matchMedia("(min-width: 1200px)");
  state = { ...state, isWide: wide.matches, isClosed: document.documentElement.hasAttribute(DOCK_CLOSED) };
  wide.addEventListener("change", () => changeDock({ isWide: wide.matches }));
}

export function changeDock(change: Partial<DockState>): void {
  state = { ...state, ...change };
  for (const listener of listeners) listener();
}

function subscribe(listener: () => void): () => void {
  listeners.add(listener);
  return () => listeners.delete(listener);
}

export function useDock<Part>(select: (state: DockState) => Part): Part {
  return useSyncExternalStore(
    subscribe,
    () => select(state),
    () => select(onServer),
  );
}

/** Whether the reader has chosen the plain page, where Run prints below its block. */
export function isPlainLayout({ isWide, isClosed }: DockState = state): boolean {
  return isWide && isClosed;
}

/** Opens or closes the chapter's dock. Only the choice for a wide window is remembered. */
export function showDock(isShown: boolean): void {
  if (!state.isWide) return changeDock({ isSheetOpen: isShown, isAwake: true });
  preserveScrollPosition(() => document.documentElement.toggleAttribute(DOCK_CLOSED, !isShown));
  changeDock({ isClosed: !isShown, isAtQuiz: false });
  try {
    localStorage.setItem(DOCK_KEY, isShown ? "open" : "closed");
  } catch {
    // The choice then lasts as long as the page.
  }
}

/** The text gets another width, so the paragraph at the top of the window is put back there. */
function preserveScrollPosition(change: () => void): void {
  const top = (element?: Element): number => element?.getBoundingClientRect().top ?? 0;
  const anchor = [...document.querySelectorAll(".markdown > *")].find((element) => top(element) > 0);
  const before = top(anchor);
  change();
  if (scrollY > 0) scrollBy(0, top(anchor) - before);
}
