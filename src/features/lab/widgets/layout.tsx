// Arranges the panes of an open lab in resizable columns and rows, and chooses their initial sizes.
import "./lab.lazy.css";
import type { ReactNode } from "react";
import { type BenchCard, isAidedLevel } from "../../../runtime/protocol/card.ts";
import { Split } from "../../../workbench/panes/split.tsx";
import { workbenchText } from "../../../workbench/text/workbench.ts";
import { type LargestPane, largestPaneOf } from "../model/levels/largest-pane.ts";

/** The contents of a lab's panes. A pane that is null is left out. */
export interface LabPanes {
  /** The task, or its current step. */
  readonly guide: ReactNode;
  readonly files: ReactNode;
  readonly terminal: ReactNode;
  /** The result of the learner's work: the picture, if there is one, and the sentence that explains it. */
  readonly outcome: ReactNode;
  readonly hasPicture: boolean;
}

/** Whether the learner has not used the terminal yet, is working in it, or has left it again. */
export type TerminalUse = "unused" | "active" | "left";

interface Props extends LabPanes {
  readonly card: BenchCard;
  readonly terminalUse?: TerminalUse;
  /** Whether the learner has switched on the cluster's clock and its other views. */
  readonly hasTools?: boolean;
}

/** Whether a lab opens with its cluster. A calculation does only if it has files, commands or runs to watch. */
export function needsCluster({ kind, files, takesCommands, demonstrations = [] }: BenchCard): boolean {
  return kind !== "calculation" || files.length > 0 || takesCommands || demonstrations.length > 0;
}

/**
 * What sets the columns' widths. A `stage` is one lab of a longer project, and `lab` is any ordinary one. A level goes
 * by the pane of its first move: `picture`, `file` or `terminal`.
 */
type LayoutKind = "stage" | LargestPane | "lab";

/** The width of the left column, in which the learner works, in percent. */
const WORK_SHARES: Readonly<Record<LayoutKind, number>> = { lab: 49, stage: 62, picture: 36, file: 44, terminal: 52 };

/** The part of that column that a stage's task, a list of requirements, takes beside the editor, in percent. */
const REQUIREMENTS_SHARE = 41;

/**
 * The editor's share of the height, in percent. The terminal below it begins with a few lines, grows while the learner
 * works in it, and shrinks again when they leave it.
 */
const EDITOR_SHARES: Readonly<Record<TerminalUse, number>> = { unused: 77, active: 42, left: 64 };
/** In a lab that is answered with commands, the share does not change. */
const EDITOR_SHARE_WITH_COMMANDS = 50;
const STAGE_EDITOR_SHARE_MIN = 56;

function editorShareOf(card: BenchCard, terminalUse: TerminalUse): number {
  const share = card.takesCommands ? EDITOR_SHARE_WITH_COMMANDS : EDITOR_SHARES[terminalUse];
  // A stage's requirements are in the same row as its editor, and need that height.
  return card.stage === undefined ? share : Math.max(share, STAGE_EDITOR_SHARE_MIN);
}

function kindOf(card: BenchCard): LayoutKind {
  if (card.stage !== undefined) return "stage";
  const largestPane = largestPaneOf(card);
  // Only a level has a largest pane.
  if (largestPane === undefined) return "lab";
  // Every level of a series is "aided" except the last, which gets as wide an editor as an ordinary lab.
  const isLastLevel = !isAidedLevel(card);
  return isLastLevel && largestPane === "file" ? "lab" : largestPane;
}

/** Puts the task, the editor and the terminal on the left, and the result on the right. A small screen stacks them. */
export function Layout(props: Props): ReactNode {
  const { card, guide, files, terminal, outcome, hasPicture, terminalUse = "unused", hasTools = false } = props;
  const isStage = card.stage !== undefined;
  const kind = kindOf(card);
  // In a stage these two are side by side, so that the terminal below them is wide enough for a table.
  const requirementsAndFiles = (
    <Split
      name="stage.requirements"
      label={workbenchText.resizeTask()}
      direction="columns"
      initial={REQUIREMENTS_SHARE}
      first={guide}
      second={files}
    />
  );
  const work = (
    <div className="lab-work" data-has-file={Boolean(files)}>
      {isStage ? null : guide}
      <Split
        name="lab.editor"
        label={workbenchText.resizeTerminal()}
        direction="rows"
        initial={editorShareOf(card, terminalUse)}
        first={isStage ? requirementsAndFiles : files}
        second={terminal}
      />
      {hasPicture ? null : outcome}
    </div>
  );
  return (
    <div
      className="lab-grid"
      data-drawn={hasPicture}
      data-tools={hasTools}
      data-stage={isStage}
      data-room={largestPaneOf(card)}
      data-terminal-use={terminalUse}
    >
      <Split
        name={`${kind}.work`}
        label={workbenchText.resizeFiles()}
        direction="columns"
        initial={WORK_SHARES[kind]}
        first={work}
        second={hasPicture ? outcome : null}
      />
    </div>
  );
}
