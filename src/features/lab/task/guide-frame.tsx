// The frame of the task's pane, and the text of a step. Neither needs the engine, so a lab shows them while it loads.
import "./guide.lazy.css";
import { type ReactNode, useState } from "react";
import type { BenchCard } from "../../../runtime/protocol/card.ts";
import { Inline } from "../../../ui/prose.tsx";
import { Scroller } from "../../../workbench/panes/scroller.tsx";
import { workbenchText } from "../../../workbench/text/workbench.ts";
import type { ExampleTarget } from "../series/insert-example.ts";
import { FoldedExample } from "../series/example.tsx";
import { listStageSteps } from "../model/steps/stage-steps.ts";
import type { TaskStep } from "../model/steps/steps.ts";
import { useStateWhile } from "../state/use-state-while.ts";
import { loopText } from "../text/loop.ts";
import { Brief, TaskText } from "../widgets/brief.tsx";

/** What a finale, the last level of a series, has in place of a lab's Help: a Hint button, and the panel it opens. */
export interface LevelHelp {
  readonly toggle?: ReactNode;
  readonly drawer?: ReactNode;
  readonly exampleTarget?: ExampleTarget | undefined;
}

interface Props {
  readonly card: BenchCard;
  /** The row of step buttons, if the lab has steps. */
  readonly head: ReactNode;
  /** The contents of Help. Absent until the lab runs. */
  readonly help?: ReactNode;
  /** A finale shows it instead of `help`. */
  readonly levelHelp?: LevelHelp;
  readonly onRun?: ((commands: string) => void) | undefined;
  readonly isSolved?: boolean;
  /** How many hints are open. A new one opens the help. */
  readonly hintCount?: number;
  readonly children: ReactNode;
}

/** A panel that a button in the pane's head opens. */
type Drawer = "wholeTask" | "help";

/** The current step, with the whole task and the help one click away. */
export function GuideFrame(props: Props): ReactNode {
  const { card, head, help, levelHelp, onRun, isSolved = false, hintCount = 0, children } = props;
  const [requested, open] = useOpenedDrawer(isSolved, hintCount);
  const available = listDrawers(card);
  // A new hint also requests `help` in a finale, which does not have that drawer.
  const drawer = available.find((name) => name === requested);
  const isFinale = card.level !== undefined;
  const hasQuestions = card.predictions.length > 0;
  // With questions, the step buttons stay, so that the learner can still reach them after the win.
  const showsOnlyWin = isFinale && isSolved && !hasQuestions;
  return (
    <section
      className="wb-panel lab-guide"
      aria-label={workbenchText.task()}
      data-solved={isSolved}
      data-helping={(drawer ?? levelHelp?.drawer) !== undefined}
    >
      <div className="lab-guide-head" hidden={showsOnlyWin}>
        {head}
        {available.map((name) => (
          <button
            key={name}
            type="button"
            aria-expanded={drawer === name}
            disabled={help === undefined}
            onClick={() => open(drawer === name ? undefined : name)}
          >
            {loopText[name]()}
          </button>
        ))}
        {levelHelp?.toggle}
      </div>
      <Scroller className="lab-step" label={workbenchText.task()} isHidden={drawer === "wholeTask"}>
        {children}
      </Scroller>
      {drawer === undefined ? null : (
        <Scroller className="lab-drawer" label={loopText[drawer]()}>
          {drawer === "help" ? help : <Brief card={card} onRun={onRun} />}
        </Scroller>
      )}
      {levelHelp?.drawer}
    </section>
  );
}

/** Remembers which drawer is open. A new hint opens the help, and solving the lab closes it. */
function useOpenedDrawer(
  isSolved: boolean,
  hintCount: number,
): readonly [Drawer | undefined, (drawer?: Drawer) => void] {
  const [opened, open] = useStateWhile<Drawer>(isSolved);
  const [previousHintCount, setPreviousHintCount] = useState(hintCount);
  if (hintCount !== previousHintCount) {
    setPreviousHintCount(hintCount);
    open("help");
  }
  return [opened, open];
}

/** A finale has its own help. A stage, which is one lab of a longer project, shows its whole task unless that has steps. */
function listDrawers({ stage, level, words }: BenchCard): readonly Drawer[] {
  if (level !== undefined) return ["wholeTask"];
  return stage === undefined || listStageSteps(words.task).length > 0 ? ["wholeTask", "help"] : ["help"];
}

interface StepProps extends Pick<Props, "card" | "onRun">, Pick<LevelHelp, "exampleTarget"> {
  readonly step: TaskStep;
}

/**
 * Shows what a step asks for. A step is a question, or a goal: checks that the learner must make pass. A goal without a
 * text shows its first check's title. If the lab's author has written no step's text at all, the whole task follows.
 */
export function StepText({ card, step, onRun, exampleTarget }: StepProps): ReactNode {
  const isGoal = step.question === undefined;
  if (step.text !== undefined)
    return (
      <>
        <TaskText text={step.text} onRun={onRun} />
        {isGoal ? <FoldedExample card={card} step={step.id} target={exampleTarget} /> : null}
      </>
    );
  const [check = step.id] = step.checks;
  const title = isGoal ? (card.words.checks[check]?.title ?? check) : undefined;
  return (
    <>
      {title === undefined ? null : (
        <p>
          <Inline text={loopText.goal({ title })} />
        </p>
      )}
      {card.words.steps === undefined ? (
        // A screen reader announces each new step, and should not repeat the whole task with it.
        <div aria-live="off">
          <Brief card={card} onRun={onRun} />
        </div>
      ) : null}
    </>
  );
}
