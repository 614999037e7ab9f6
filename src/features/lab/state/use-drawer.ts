import type { RunningLab } from "./use-loop.ts";
import { useStateWhile } from "./use-state-while.ts";

/** A panel of help in a level. At most one is open. */
export type Drawer = "hint" | "solution" | "notes";

export interface DrawerState {
  readonly drawer: Drawer | undefined;
  /** Opens a panel, or closes it if given undefined. */
  readonly onOpen: (drawer: Drawer | undefined) => void;
}

/** Tracks which panel of help is open. It closes when the level is won, and when a win is lost again. */
export function useDrawer({ attempt }: RunningLab, isWon: boolean): DrawerState {
  const [opened, setOpened] = useStateWhile<Drawer>(isWon);
  const onOpen = (drawer: Drawer | undefined): void => {
    // The first hint is recorded as used, also if the learner goes straight to the solution.
    const givesHelp = drawer === "hint" || drawer === "solution";
    if (givesHelp && attempt.hints === 0) attempt.openHint();
    setOpened(drawer);
  };
  return { drawer: opened, onOpen };
}
