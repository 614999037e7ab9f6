import { type ReactNode, useState } from "react";
import { mainActivityOf } from "../../../runtime/protocol/card.ts";
import { lazyComponent } from "../../../ui/loading/lazy-component.tsx";
import { usePreference } from "../../../ui/use-preference.ts";
import { Clock, Stepper } from "../../../workbench/cluster/time-control.tsx";
import { useLabViewChoice } from "../../../workbench/cluster/view-choice.tsx";
import { Files } from "../../../workbench/editor/files.tsx";
import { filesInTask } from "../../../workbench/files/lab-files.ts";
import { handoverOf } from "../../../workbench/terminal/handover.ts";
import { LazyManageFiles, LazyStageNotice } from "../../project/stage/lazy-project.tsx";
import { useFinaleHelp } from "./finale-help.tsx";
import { ScreenFrame } from "./screen-frame.tsx";
import { Layout, needsCluster, type TerminalUse } from "../widgets/layout.tsx";
import type { LearnerAction } from "../model/grade/state.ts";
import type { RunningLab } from "../state/use-loop.ts";
import { findQuestionPicture } from "../questions/question-picture.tsx";
import { linesToRun, lineToLook } from "../model/loop/remote-shell.ts";
import { Outcome } from "../result/outcome.tsx";
import { useReward } from "../result/use-reward.tsx";
import { reveal } from "../widgets/reveal.ts";
import { Guide } from "../task/guide.tsx";
import { loopText } from "../text/loop.ts";
import { needsTerminal, opensInTerminal, TerminalStack } from "../widgets/terminal-stack.tsx";
import { WIN_PLAY_MILLIS } from "../model/levels/playing.ts";
import { useWinning } from "../state/use-winning.ts";
import { type ScreenProps, useScreen } from "../state/use-screen.ts";

const LazyRunTerminal = lazyComponent(async () => (await import("../result/run-terminal.tsx")).RunTerminal);

/**
 * The whole screen of a running lab. It builds the panes for the task, the files, the terminal and the result, and
 * connects them. It also serves a stage (one lab of a longer project) and a finale (the last level of a series).
 * The other levels have `LevelScreen` instead.
 */
export function LabScreen(props: ScreenProps): ReactNode {
  const { card, managed, session } = props;
  // The file that was open while the lab loaded, and whether the learner was typing in it.
  const [handover] = useState(() => handoverOf(card.id));
  // The tools are the cluster's clock, its other views and a second terminal. The menu switches them on.
  const [toolsSetting, setToolsSetting] = usePreference("lab.tools");
  const hasTools = toolsSetting === "shown";
  const hasCluster = hasTools || managed.startState.isFromLink || needsCluster(card);
  const [terminalUse, setTerminalUse] = useState<TerminalUse>("unused");
  // `type` enters a line in the terminal, and `offer` only leaves it at the prompt.
  const { lab, score, terminal, type, offer, startOver } = useScreen(props, {
    canSplit: hasTools,
    takesFocus: !handover.isEditing && opensInTerminal(card),
    onFocus: () => setTerminalUse("active"),
  });
  // A solved finale `isWinning` while its picture plays the repair, and then `isWon`.
  const { isWinning, isWon } = useWinning(lab, WIN_PLAY_MILLIS);
  const questionPicture = findQuestionPicture(lab, { hasTools });
  // A solved stage of the book's project shows the learner's running shop in place of its picture.
  const [reward, closeReward] = useReward(lab);
  const drawsCluster = hasCluster && card.picture !== "none";
  const hasPicture = hasTools || questionPicture !== null || drawsCluster;
  const viewChoice = useLabViewChoice(card, session);
  const testTerminal = useTestTerminal(lab);
  // A button that enters commands first brings the learner's own terminal to the front.
  const showOwnTerminal = (): void => {
    testTerminal.close();
    closeReward();
    setTerminalUse("active");
    reveal(document.querySelector(`[data-bench="${card.id}"] .wb-terminal`));
  };
  const runCommands = (commands: string): void => {
    // If the learner is logged in to a node, this and `lineToLook` adapt the commands, for example with `exit`.
    const lines = linesToRun(session, commands).split("\n");
    showOwnTerminal();
    for (const line of lines) type(line);
  };
  const putAtPrompt = (commands: string): void => {
    showOwnTerminal();
    for (const command of commands.split("\n")) offer(lineToLook(session, command));
  };
  const finaleHelp = useFinaleHelp(lab, isWon, (line, selected) => {
    showOwnTerminal();
    offer(line, selected);
  });
  const leaveTerminal = (): void => setTerminalUse((use) => (use === "active" ? "left" : use));
  const isIdle = terminalUse === "unused" && !hasTools && hasNoUseForTerminal(lab);
  const terminalPane = (
    <TerminalStack cover={testTerminal.pane} isIdle={isIdle}>
      {terminal}
    </TerminalStack>
  );
  const outcome = (
    <Outcome
      lab={lab}
      choice={viewChoice}
      replacement={reward ?? questionPicture}
      hasPicture={hasPicture}
      hasTools={hasTools}
      isWinning={isWinning}
      hasFirstFrame={!managed.isRestored}
      onLook={putAtPrompt}
      onOpenTerminal={testTerminal.open}
    />
  );
  const clock = (
    <>
      <Stepper session={session} />
      <Clock session={session} />
    </>
  );
  const toolsToggle = (
    <button type="button" onClick={() => setToolsSetting(hasTools ? "hidden" : "shown")}>
      {hasTools ? loopText.hideTools() : loopText.showTools()}
    </button>
  );
  return (
    <ScreenFrame
      {...props}
      lab={lab}
      score={score}
      view={viewChoice.view}
      onReset={startOver}
      tools={hasTools ? clock : null}
      menuItem={toolsToggle}
      help={finaleHelp.entries}
    >
      <ProjectNotice lab={lab} />
      <Layout
        card={card}
        guide={
          <Guide
            lab={lab}
            score={score}
            isWinning={isWinning}
            levelHelp={finaleHelp}
            onRun={hasCluster ? runCommands : undefined}
          />
        }
        files={hasEditor(lab) ? <LabFiles lab={lab} first={handover.path} onFocus={leaveTerminal} /> : null}
        terminal={hasCluster ? terminalPane : null}
        outcome={outcome}
        hasPicture={hasPicture}
        hasTools={hasTools}
        terminalUse={testTerminal.pane === null ? terminalUse : "active"}
      />
    </ScreenFrame>
  );
}

/** Whether the learner has run no command, and the current step needs none. */
function hasNoUseForTerminal({ card, state, position }: RunningLab): boolean {
  return state.commands.length === 0 && !needsTerminal(card, position.current);
}

interface TestTerminal {
  /** Null while it is closed. */
  readonly pane: ReactNode;
  readonly open: () => void;
  readonly close: () => void;
}

/**
 * Grading plays the learner's answer in a separate cluster. If that test fails, they can open a terminal there, which
 * covers their own until their next action, such as a change or an answer.
 */
function useTestTerminal({ card, state: { result, grading }, position: { failure } }: RunningLab): TestTerminal {
  const [openedAfter, setOpenedAfter] = useState<LearnerAction>();
  const close = (): void => setOpenedAfter(undefined);
  // The action that is being graded, or else the last one that was.
  const latestAction = (grading ?? result)?.action;
  const wasOpenedSinceThen = openedAfter === latestAction;
  const isOpen = result !== undefined && failure !== undefined && wasOpenedSinceThen;
  return {
    pane: isOpen ? (
      <LazyRunTerminal card={card} submission={result.submission} finding={failure} onClose={close} />
    ) : null,
    open: () => setOpenedAfter(result?.action),
    close,
  };
}

interface PartProps {
  readonly lab: RunningLab;
}

/** The notice about the project's files, in a stage that did not come from a shared link. */
function ProjectNotice({ lab: { attempt, checked } }: PartProps): ReactNode {
  const { stageWork } = attempt;
  if (stageWork === undefined || stageWork.isFromLink) return null;
  return <LazyStageNotice work={stageWork} attempt={checked} />;
}

function hasEditor({ card, attempt: { files } }: RunningLab): boolean {
  const filesListedInHelp = filesInTask(card);
  const hasOtherFiles = Object.keys(files).length > filesListedInHelp.length;
  const willCreateOrCloneFiles = card.stage !== undefined || card.clonesFiles === true;
  return hasOtherFiles || willCreateOrCloneFiles;
}

interface FilesProps extends PartProps {
  /** The path of the file to open. */
  readonly first: string | undefined;
  readonly onFocus: () => void;
}

/** The editor, with its Apply button where the lab has something to apply. */
function LabFiles({ lab, first, onFocus }: FilesProps): ReactNode {
  const { card, attempt, checked, loop } = lab;
  // `handIn` has the commands with which a lab applies its files.
  const canApply = mainActivityOf(card) === "files" || card.handIn.length > 0;
  // Only a stage lets the learner add and remove files.
  const fileManager = (open: (path: string) => void): ReactNode =>
    attempt.stageWork && <LazyManageFiles work={attempt.stageWork} attempt={checked} onOpen={open} />;
  return (
    <Files
      card={card}
      first={first}
      files={attempt.files}
      onEdit={attempt.edit}
      onApply={canApply ? loop.apply : undefined}
      onFocus={onFocus}
      tools={fileManager}
    />
  );
}
