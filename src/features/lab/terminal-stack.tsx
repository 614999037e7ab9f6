import { type ReactNode, useState } from "react";
import { flushSync } from "react-dom";
import { type BenchCard, mainActivityOf } from "../../runtime/protocol/card.ts";
import { labQuestionsText } from "./text/lab-questions.ts";

interface Props {
  readonly card: BenchCard;
  /** The terminal of a test run, or null. */
  readonly cover: ReactNode;
  readonly isWanted: boolean;
  /** Focuses the terminal. */
  readonly onOpen: () => void;
  readonly children: ReactNode;
}

/** The learner's terminal. In a lab that has only questions, it waits behind a button. */
export function TerminalStack({ card, cover, isWanted, onOpen, children }: Props): ReactNode {
  const [isOpened, setOpened] = useState(false);
  const isFolded = mainActivityOf(card) === "answers" && !isWanted && !isOpened;
  const open = (): void => {
    flushSync(() => setOpened(true));
    onOpen();
  };
  return (
    <div className="wb-stack" data-covered={cover !== null || isFolded} data-folded={isFolded}>
      {children}
      {cover}
      {isFolded ? (
        <button type="button" className="button-text" onClick={open}>
          {labQuestionsText.openTerminal()}
        </button>
      ) : null}
    </div>
  );
}
