import "./lab.lazy.css";
import type { ReactNode } from "react";
import type { BenchCard } from "../../runtime/protocol/card.ts";
import { Split } from "../../workbench/panes/split.tsx";
import { workbenchText } from "../../workbench/text/workbench.ts";

/** A pane that is null is left out. */
export interface LabPanes {
  readonly guide: ReactNode;
  readonly files: ReactNode;
  readonly terminal: ReactNode;
  /** The picture, if there is one, and the sentence. */
  readonly outcome: ReactNode;
  readonly hasPicture: boolean;
}

interface Props extends LabPanes {
  readonly card: BenchCard;
  /** Below an editor, the terminal has only a few lines until it is used. */
  readonly isTerminalUsed?: boolean;
  readonly hasTools?: boolean;
}

/** Whether a lab opens with its cluster. One that needs only pencil and paper does not, unless it has an experiment. */
export function needsCluster({ kind, files, takesCommands, demonstrations = [] }: BenchCard): boolean {
  return kind !== "calculation" || files.length > 0 || takesCommands || demonstrations.length > 0;
}

/** In percent: the editor's share of its column, the share of that column, and that of a stage's requirements. */
const SHARES = { editor: 76, editorBesideTerminal: 48, work: 49, requirements: 25 };

/** The step and the work on the left, and what they cause on the right. A small screen stacks them. */
export function Layout(props: Props): ReactNode {
  const { card, guide, files, terminal, outcome, hasPicture, isTerminalUsed = false, hasTools = false } = props;
  const isStage = card.stage !== undefined;
  const isTyping = isTerminalUsed || card.takesCommands;
  const work = (
    <div className="lab-work">
      {isStage ? null : guide}
      <Split
        name="lab.editor"
        label={workbenchText.resizeTerminal()}
        direction="rows"
        initial={isTyping ? SHARES.editorBesideTerminal : SHARES.editor}
        first={files}
        second={terminal}
      />
      {hasPicture ? null : outcome}
    </div>
  );
  const bench = (
    <Split
      name="lab.work"
      label={workbenchText.resizeFiles()}
      direction="columns"
      initial={SHARES.work}
      first={work}
      second={hasPicture ? outcome : null}
    />
  );
  return (
    <div className="lab-grid" data-drawn={hasPicture} data-tools={hasTools} data-stage={isStage}>
      <Split
        name="lab.requirements"
        label={workbenchText.resizeTask()}
        direction="columns"
        initial={SHARES.requirements}
        first={isStage ? guide : null}
        second={bench}
      />
    </div>
  );
}
