import type { ReactNode } from "react";
import { firstLineOf, isUndoable } from "../../../runtime/protocol/command-summary.ts";
import type { LoopState } from "../loop/state.ts";
import { loopText } from "../text/loop.ts";

interface Props {
  readonly state: LoopState;
  readonly isMain: boolean;
  readonly onClick: () => void;
}

/** A learner expects Undo to take back the last change, so the button names any other command. */
export function UndoButton({ state: { lastChange, commands }, isMain, onClick }: Props): ReactNode {
  if (lastChange === undefined) return null;
  const line = firstLineOf(lastChange);
  const title = loopText.undoLine({ line });
  return (
    <button type="button" className={isMain ? "lab-undo button-main" : "lab-undo"} title={title} onClick={onClick}>
      <span>
        <span aria-hidden="true">↶ </span>
        {commands.findLast(isUndoable)?.line === line ? loopText.undo() : title}
      </span>
    </button>
  );
}
