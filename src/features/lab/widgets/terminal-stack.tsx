// The pane of a lab's terminal, and the rules for when a lab needs it.
import { type ReactNode, useRef, useState } from "react";
import { type BenchCard, mainActivityOf } from "../../../runtime/protocol/card.ts";
import { largestPaneOf } from "../model/levels/largest-pane.ts";
import { isGuess, isQuestion, listSteps, type TaskStep } from "../model/steps/steps.ts";
import { labQuestionsText } from "../text/lab-questions.ts";

interface Props {
  /** A second terminal, into the cluster in which the answer was tested. It is shown on top of the learner's own. */
  readonly cover?: ReactNode;
  /** Whether the learner has no use for the terminal at present. */
  readonly isIdle: boolean;
  readonly children: ReactNode;
}

/** Whether the learner may need commands at this step. */
export function needsTerminal(card: BenchCard, step: TaskStep | undefined): boolean {
  const onlyAsksQuestions = mainActivityOf(card) === "answers";
  if (onlyAsksQuestions) return false;
  const asksForPrediction = isQuestion(step) && isGuess(card, step);
  return !asksForPrediction;
}

/** Whether the terminal gets the keyboard focus when the lab opens. */
export function opensInTerminal(card: BenchCard): boolean {
  const [firstStep] = listSteps(card);
  // A level gives the most room to the pane of its first move.
  const beginsWithClick = largestPaneOf(card) === "picture";
  return mainActivityOf(card) === "commands" && !beginsWithClick && needsTerminal(card, firstStep);
}

/** Holds the learner's terminal. An idle one is collapsed to a button, until that is clicked or it gets the focus. */
export function TerminalStack({ cover = null, isIdle, children }: Props): ReactNode {
  const stack = useRef<HTMLDivElement>(null);
  const [isOpened, setOpened] = useState(false);
  const isFolded = isIdle && !isOpened && cover === null;
  const open = (): void => {
    setOpened(true);
    stack.current?.querySelector<HTMLElement>("textarea, input")?.focus({ preventScroll: true });
  };
  return (
    <div
      ref={stack}
      className="wb-stack"
      data-covered={cover !== null}
      data-folded={isFolded}
      onFocus={({ target }) => target.closest(".wb-terminal") && setOpened(true)}
    >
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
