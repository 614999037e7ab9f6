import "./panes.lazy.css";
import type { ReactNode } from "react";
import { workbenchText } from "../text/workbench.ts";

export type Pane = "task" | "files" | "terminal" | "cluster";

/** For the panes that show something else than their name says. */
export type PaneLabels = Readonly<Partial<Record<Pane, string>>>;

interface Props {
  readonly present: readonly Pane[];
  /** The pane in front on a small screen, where the panes are tabs. */
  readonly front: Pane;
  readonly onFront: (pane: Pane) => void;
  readonly labels?: PaneLabels | undefined;
}

/** Only a small screen shows them. */
export function PaneTabs({ present, front, onFront, labels }: Props): ReactNode {
  return (
    <div className="wb-pane-tabs" role="group" aria-label={workbenchText.panes()}>
      {present.map((pane) => (
        <button key={pane} type="button" data-pane={pane} aria-pressed={pane === front} onClick={() => onFront(pane)}>
          {labels?.[pane] ?? workbenchText[pane]()}
        </button>
      ))}
    </div>
  );
}
