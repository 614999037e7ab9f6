import type { ReactNode } from "react";
import { type BenchCard, mainActivityOf } from "../../runtime/protocol/card.ts";
import { workbenchText } from "../text/workbench.ts";
import { Split } from "./split.tsx";

const PANES = ["task", "files", "terminal", "cluster"] as const;
export type Pane = (typeof PANES)[number];

/** For the panes that show something else than their name says. */
export type PaneLabels = Readonly<Partial<Record<Pane, string>>>;

interface Props {
  readonly card: BenchCard;
  /** A pane that is null is left out. */
  readonly panes: Readonly<Record<Pane, ReactNode>>;
  /** The pane in front on a small screen, where the panes are tabs. */
  readonly front: Pane;
  readonly onFront: (pane: Pane) => void;
  /** Covers the files and the picture. */
  readonly ending?: ReactNode;
}

/** Whether a lab needs only pencil and paper, and so opens without a cluster and a terminal. */
export function isArithmetic({ kind, files, takesCommands }: BenchCard): boolean {
  return kind === "calculation" && files.length === 0 && !takesCommands;
}

/** Whether a lab opens with its cluster. A calculation's experiment needs that room too. */
export function needsCluster(card: BenchCard): boolean {
  return !isArithmetic(card) || (card.demonstrations ?? []).length > 0;
}

/** The task beside the files and the picture, which are above the terminal. */
export function Panes({ card, panes, front, onFront, ending = null }: Props): ReactNode {
  const present = PANES.filter((pane) => panes[pane] !== null);
  const shown = present.includes(front) ? front : "task";
  const { name, taskShare } = arrangementOf(card);
  const top = (
    <div className="wb-stack" data-covered={ending !== null}>
      <Split
        name={card.kind === "code" ? "code.files" : "editing.files"}
        label={workbenchText.resizeFiles()}
        direction="columns"
        initial={card.kind === "code" ? 58 : 48}
        first={panes.files}
        second={panes.cluster}
      />
      {ending}
    </div>
  );
  const work = (
    <Split
      name={`${name}.top`}
      label={workbenchText.resizeTerminal()}
      direction="rows"
      initial={card.files.length > 0 || card.clonesFiles === true ? 66 : 60}
      first={(panes.files ?? panes.cluster ?? ending) === null ? null : top}
      second={panes.terminal}
    />
  );
  return (
    <>
      {present.length === 1 ? null : (
        <PaneTabs present={present} front={ending === null ? shown : undefined} onFront={onFront} />
      )}
      <div
        className="studio-grid"
        data-front={ending === null ? shown : "ending"}
        data-panes={present.length}
        data-strip={panes.cluster !== null && ending === null && shown !== "cluster"}
      >
        <Split
          name={`${name}.task`}
          label={workbenchText.resizeTask()}
          direction="columns"
          initial={taskShare}
          first={panes.task}
          second={present.length === 1 ? null : work}
        />
      </div>
    </>
  );
}

/** The name under which the sizes are remembered, and the task's share of the width. Questions need more of it. */
function arrangementOf(card: BenchCard): { readonly name: string; readonly taskShare: number } {
  if (!card.files.some((file) => file.isEditable) && card.clonesFiles !== true)
    return { name: "reading", taskShare: mainActivityOf(card) === "answers" ? 39 : 34 };
  return { name: "editing", taskShare: 28 };
}

/** Only a small screen shows them. */
export function PaneTabs({
  present,
  front,
  onFront,
  labels,
}: Pick<Props, "onFront"> & {
  readonly front: Pane | undefined;
  readonly present: readonly Pane[];
  readonly labels?: PaneLabels | undefined;
}): ReactNode {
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
