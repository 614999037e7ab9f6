import "../task/guide.lazy.css";
import "./level.lazy.css";
import type { MouseEvent, ReactNode } from "react";
import type { BenchCard } from "../../../runtime/protocol/card.ts";
import { workbenchText } from "../../../workbench/text/workbench.ts";
import { largestPaneOf } from "../model/levels/largest-pane.ts";
import { TaskText } from "../widgets/brief.tsx";
import { levelText } from "../text/level.ts";
import type { ExampleTarget } from "../series/insert-example.ts";
import { LevelExample } from "../series/level-example.tsx";

interface Props {
  readonly card: BenchCard;
  /** Runs the commands of a block in the task. The callbacks are absent until the level runs. */
  readonly onRun?: ((commands: string) => void) | undefined;
  readonly hasRunCommand?: boolean;
  /** Where a part of the example is inserted. */
  readonly exampleTarget?: ExampleTarget;
  /** The button for the hint. */
  readonly hint?: ReactNode;
  /** The panel of a won level, which takes the place of the task. */
  readonly win?: ReactNode;
  /** Whether any help is open. */
  readonly isHelping?: boolean;
  /** The help that is open. */
  readonly children?: ReactNode;
}

/** The task's pane of a level: the whole task, an example of what is new in it, and the help. A win replaces it. */
export function LevelTask(props: Props): ReactNode {
  const { card, onRun, hasRunCommand = false, exampleTarget, hint, win, isHelping, children } = props;
  // The cue is a line that says how to begin. One about the terminal is not needed once a command has run.
  const needsCue = hasControls(card) || !hasRunCommand;
  const cue = needsCue ? card.words.level?.cue : undefined;
  // Until the level runs, its picture has nothing to drag or click. The cue then only keeps its place.
  const isCueEarly = hasControls(card) && exampleTarget === undefined;
  if (win !== undefined)
    return (
      <section className="wb-panel lab-guide level-task" aria-label={workbenchText.task()} data-solved>
        {win}
        {children}
      </section>
    );
  return (
    <section className="wb-panel lab-guide level-task" aria-label={workbenchText.task()} data-helping={isHelping}>
      <div className="level-brief">
        <div className="lab-step-text">
          <TaskText text={card.words.task} onRun={onRun} />
        </div>
        <div className="level-help">{hint}</div>
      </div>
      {cue === undefined ? null : (
        <p className="level-cue" data-early={isCueEarly}>
          {cue}
        </p>
      )}
      {beginsWithTyping(card) ? (
        <button type="button" className="button-text level-to-move" onClick={goToTerminalOrFile}>
          {card.takesCommands ? levelText.goToTerminal() : levelText.goToFile()}
        </button>
      ) : null}
      {card.level?.example === undefined ? null : <LevelExample text={card.level.example} target={exampleTarget} />}
      {children}
    </section>
  );
}

/** Whether the first move is in the terminal or the file. A phone has to scroll to those, so a button leads there. */
function beginsWithTyping(card: BenchCard): boolean {
  if (card.takesCommands) return largestPaneOf(card) === "terminal";
  const hasMarkedLine = card.level?.begin !== undefined;
  return hasMarkedLine && !hasControls(card);
}

/** Whether the picture has parts to drag or click. */
function hasControls({ level }: BenchCard): boolean {
  return Object.keys({ ...level?.controls, ...level?.clicks }).length > 0;
}

function goToTerminalOrFile({ currentTarget }: MouseEvent): void {
  const grid = currentTarget.closest(".lab-grid");
  const terminal = grid?.querySelector(".wb-stack");
  const pane = terminal ?? grid?.querySelector(".level-file");
  pane?.querySelector<HTMLElement>("textarea, input")?.focus({ preventScroll: true });
  pane?.scrollIntoView({ block: "end" });
}
