import { type ReactNode, useMemo, useState } from "react";
import { ScreenFrame } from "./screen-frame.tsx";
import { Layout } from "../widgets/layout.tsx";
import { reveal } from "../widgets/reveal.ts";
import { linesToRun } from "../model/loop/remote-shell.ts";
import { type ScreenProps, useScreen } from "../state/use-screen.ts";
import { pathOfLevel, type Workplace } from "../model/editing/bindings.ts";
import { LevelFile } from "../level/level-file.tsx";
import { HelpEntries, HintToggle, LevelDrawer } from "../level/level-help.tsx";
import { LevelOutcome } from "../level/level-outcome.tsx";
import { LevelTask } from "../level/level-task.tsx";
import { findNextLines } from "../model/editing/next-lines.ts";
import { Win } from "../series/win.tsx";
import { useDrawer } from "../state/use-drawer.ts";
import { useOnward } from "../state/use-onward.ts";
import { useWinning } from "../state/use-winning.ts";
import { opensInTerminal } from "../widgets/terminal-stack.tsx";
import { useClock } from "../state/use-clock.ts";
import { useMoves } from "../state/use-moves.ts";

/** A win is announced once the picture has played. One that fails to load never does, so the wait has this limit. */
const WIN_WAIT_MILLIS_MAX = 4000;

/** Stands for the path of the level's file if the level has only a terminal. */
const NO_FILE = "";

/**
 * The whole screen of a running level, unless it is the last of its series: the task, one file or a terminal, and a
 * picture that can be dragged or clicked. It is graded and laid out like `LabScreen`, with less in each pane.
 */
export function LevelScreen(props: ScreenProps): ReactNode {
  const { card, open, session } = props;
  const [hasEnteredTerminal, setEnteredTerminal] = useState(false);
  // `type` enters a line in the terminal, and `offer` only leaves it at the prompt.
  const { lab, score, terminal, type, offer, resetCount, startOver } = useScreen(props, {
    canSplit: false,
    takesFocus: opensInTerminal(card),
    onFocus: () => setEnteredTerminal(true),
  });
  const { scored: lastGraded, commands } = lab.state;
  const winning = useWinning(lab, WIN_WAIT_MILLIS_MAX);
  const { isWon } = winning;
  // The level that the win's panel offers next.
  const onward = useOnward(card);
  const help = useDrawer(lab, isWon);
  // These handlers save and grade each edit of the file.
  const moves = useMoves(lab);
  useClock(lab, open.isShown);
  const path = pathOfLevel(card) ?? NO_FILE;
  const text = lab.attempt.files[path] ?? "";
  // The lines that the editor highlights.
  const nextLines = useMemo(() => findNextLines(card, path, lastGraded), [card, path, lastGraded]);
  const runCommands = (block: string): void => linesToRun(session, block).split("\n").forEach(type);
  const putAtPrompt: typeof offer = (line, selected) => {
    offer(line, selected);
    // On a phone, the terminal may be out of view.
    reveal(document.querySelector(`[data-bench="${card.id}"] .wb-terminal`));
  };
  // A click in the picture can reveal a mistake in the level's definition.
  const [authorMistake, setAuthorMistake] = useState<string>();
  const warning = authorMistake ?? score.warning;
  // A drag or a click in the picture acts on the editor and the terminal through this.
  const workplace: Workplace = {
    text,
    report: setAuthorMistake,
    offer: putAtPrompt,
    type: runCommands,
    write: (edited) => moves.onWrite(path, edited),
  };
  const task = (
    <LevelTask
      card={card}
      onRun={card.takesCommands ? runCommands : undefined}
      hasRunCommand={commands.length > 0}
      exampleTarget={{ card, files: lab.attempt.files, write: moves.onWrite, offer: putAtPrompt }}
      hint={<HintToggle lab={lab} {...help} />}
      isHelping={help.drawer !== undefined}
      win={isWon ? <Win lab={lab} onward={onward} /> : undefined}
    >
      <LevelDrawer lab={lab} {...help} />
      {warning === undefined ? null : <p role="alert">{warning}</p>}
    </LevelTask>
  );
  const file = (
    <LevelFile
      key={resetCount}
      nextLines={nextLines}
      card={card}
      path={path}
      text={text}
      onEdit={(edited) => moves.onType(path, edited)}
    />
  );
  const helpInMenu = (close: () => void): ReactNode => <HelpEntries lab={lab} onOpen={help.onOpen} closeMenu={close} />;
  return (
    <ScreenFrame {...props} lab={lab} score={score} view="picture" onReset={startOver} help={helpInMenu}>
      <Layout
        card={card}
        guide={task}
        files={path === NO_FILE ? null : file}
        terminal={card.takesCommands ? <div className="wb-stack">{terminal}</div> : null}
        outcome={
          <LevelOutcome
            lab={lab}
            workplace={workplace}
            winning={winning}
            onPointerDown={moves.onPointerDown}
            onStartOver={startOver}
          />
        }
        hasPicture
        terminalUse={hasEnteredTerminal || commands.length > 0 ? "active" : "unused"}
      />
    </ScreenFrame>
  );
}
