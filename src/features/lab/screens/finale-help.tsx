// Gives a finale, the last level of a series, the same Hint button and help menu as the levels before it. A finale runs
// in `LabScreen`, like an ordinary lab.
import type { ReactNode } from "react";
import { lazyComponent } from "../../../ui/loading/lazy-component.tsx";
import type { ExampleTarget } from "../series/insert-example.ts";
import { useDrawer } from "../state/use-drawer.ts";
import type { RunningLab } from "../state/use-loop.ts";
import type { LevelHelp } from "../task/guide-frame.tsx";

// An ordinary lab has the same screen, and must not load these.
const loadHelp = () => import("../level/level-help.tsx");
const HintToggle = lazyComponent(async () => (await loadHelp()).HintToggle);
const LevelDrawer = lazyComponent(async () => (await loadHelp()).LevelDrawer);
const HelpEntries = lazyComponent(async () => (await loadHelp()).HelpEntries);

interface FinaleHelp extends LevelHelp {
  /** Renders the menu's entries. */
  readonly entries?: (closeMenu: () => void) => ReactNode;
}

/** Returns the button, the open help and the menu's entries for a finale, and nothing for any other lab. */
export function useFinaleHelp(lab: RunningLab, isWon: boolean, offer: ExampleTarget["offer"]): FinaleHelp {
  // `help.drawer` names the panel that is open below the task, if any: the hints, the solution or the notes.
  const help = useDrawer(lab, isWon);
  if (lab.card.level === undefined) return {};
  return {
    exampleTarget: { card: lab.card, files: lab.attempt.files, write: lab.attempt.edit, offer },
    toggle: <HintToggle lab={lab} {...help} />,
    drawer: help.drawer && <LevelDrawer lab={lab} {...help} />,
    entries: (closeMenu) => <HelpEntries lab={lab} onOpen={help.onOpen} closeMenu={closeMenu} />,
  };
}
