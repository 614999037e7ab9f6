import { useSyncExternalStore } from "react";
import { keepPlace } from "./keep-place.ts";
import { DOCK_KEY, DOCK_OPEN, HAS_DOCK } from "./root-attributes.ts";

/** The state that a chapter's text shares with its dock. */
interface DockState {
  readonly isOpen: boolean;
  /** Whether the chapter's cluster has been asked for. Until then the page loads no engine. */
  readonly isAwake: boolean;
  /** Whether a lab or a cluster fills the window. */
  readonly isCovered: boolean;
  /** The block that Run was pressed on, until the cluster has taken it. A block is named by the number of steps up to it. */
  readonly requestedBlock: number | undefined;
  /** The last block that has run. */
  readonly lastRunBlock: number;
  /** The blocks that Run was pressed on. Others may have run too, on the way to one of these. */
  readonly pressedBlocks: readonly number[];
}

const NEW_CHAPTER = { isOpen: false, isAwake: false, requestedBlock: undefined, lastRunBlock: 0, pressedBlocks: [] };
const onServer: DockState = { ...NEW_CHAPTER, isCovered: false };
const listeners = new Set<() => void>();
let state = onServer;

export function changeDock(change: Partial<DockState>): void {
  state = { ...state, ...change };
  for (const listener of listeners) listener();
}

/** `use-run-buttons.ts` picks the request up, and runs the block. */
export function requestBlock(block: number): void {
  changeDock({ requestedBlock: block, pressedBlocks: [...state.pressedBlocks, block] });
}

/** Whether a block's button says "Run again". */
export function hasReaderRun({ requestedBlock, lastRunBlock, pressedBlocks }: DockState, block: number): boolean {
  const current = requestedBlock ?? lastRunBlock;
  return block === current || (block < current && pressedBlocks.includes(block));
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

/** Gives the page a dock, which is closed unless this tab left it open, until the returned function is called. */
export function attachDock(): () => void {
  document.documentElement.toggleAttribute(HAS_DOCK, true);
  setOpen(wasLeftOpen());
  return () => {
    for (const name of [HAS_DOCK, DOCK_OPEN]) document.documentElement.removeAttribute(name);
    changeDock(NEW_CHAPTER);
  };
}

/** Opens or closes the chapter's dock. If the reader pressed a button in the text, that button stays where it is. */
export function showDock(isOpen: boolean, pressed?: Element): void {
  if (isOpen === state.isOpen) return;
  keepPlace(() => setOpen(isOpen), pressed);
  try {
    if (isOpen) sessionStorage.setItem(DOCK_KEY + location.pathname, "open");
    else sessionStorage.removeItem(DOCK_KEY + location.pathname);
  } catch {
    // The choice then lasts as long as the page.
  }
}

function setOpen(isOpen: boolean): void {
  document.documentElement.toggleAttribute(DOCK_OPEN, isOpen);
  changeDock({ isOpen });
}

function wasLeftOpen(): boolean {
  try {
    return DOCK_KEY + location.pathname in sessionStorage;
  } catch {
    return false; // Storage is blocked.
  }
}
