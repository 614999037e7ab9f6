import type { ReactNode } from "react";
import { firstLineOf, isUndoable } from "../../../runtime/protocol/command-summary.ts";
import type { LoopState } from "../model/grade/state.ts";
import { loopText } from "../text/loop.ts";

interface Props {
  readonly state: LoopState;
  /** Whether it is styled as the main button, because undoing is the best next move. */
  readonly isMain: boolean;
  readonly onClick: () => void;
}

/**
 * The button that takes back a command. It reads just "Undo" for the learner's last change, which is what they expect.
 * If it would take back an earlier command, it names that one.
 */
export function UndoButton({ state: { commandToUndo, commands }, isMain, onClick }: Props): ReactNode {
  if (commandToUndo === undefined) return null;
  const line = firstLineOf(commandToUndo);
  const title = loopText.undoLine({ line });
  const isLastChange = commands.findLast(isUndoable)?.line === line;
  return (
    <button type="button" className={isMain ? "lab-undo button-main" : "lab-undo"} title={title} onClick={onClick}>
      <span>
        <span aria-hidden="true">↶ </span>
        {isLastChange ? loopText.undo() : loopText.undoLine({ line: shorten(line) })}
      </span>
    </button>
  );
}

const LINE_LENGTH_MAX = 50;
/** At each end of a longer line. */
const KEPT_CHARACTERS = 20;

/** Leaves out the middle, because similar commands usually differ in their last argument. */
function shorten(line: string): string {
  if (line.length <= LINE_LENGTH_MAX) return line;
  return `${line.slice(0, KEPT_CHARACTERS)}…${line.slice(-KEPT_CHARACTERS)}`;
}
