import { type ReactNode, useRef, useState } from "react";
import { type BenchCard, mainActivityOf } from "../components/card.ts";
import { useDock } from "../components/dock/dock-state.ts";
import { takeEarlyKeys } from "../components/dock/early-prompt.tsx";
import type { OpenLab } from "../components/use-open-lab.ts";
import type { Console } from "../console/console.ts";
import type { LabWork } from "../session/progress.ts";
import type { Session } from "../session/session.ts";
import { workbenchText } from "../text/workbench.ts";
import { Commands } from "./commands.tsx";
import { hasRoomForAll, isEditing, isEditorOpen } from "./dock/dock-panes.tsx";
import { Dock } from "./dock/dock.tsx";
import { isOutdated } from "./dock/outdated-cluster.ts";
import { useFollowedText } from "./dock/use-followed-text.ts";
import { EditDialog } from "./editor/edit-dialog.tsx";
import { Files } from "./editor/files.tsx";
import { type Handover, handoverOf } from "./first-frame/handover.ts";
import { Guide } from "./guide.tsx";
import { Menu } from "./menu.tsx";
import { Notices } from "./notices.tsx";
import { areSideBySide, needsCluster, type Pane, Panes } from "./panes/panes.tsx";
import { passingRunOf, usePassingRun } from "./result/passing-run.ts";
import { Solved } from "./result/solved.tsx";
import { Stage } from "./stage.tsx";
import { StudioFrame, Title } from "./studio-frame.tsx";
import { Terminal } from "./terminal/terminal.tsx";
import { Clock, Stepper } from "./time-control.tsx";
import { type Attempt, useAttempt } from "./use-attempt.ts";
import type { ManagedSession } from "./use-managed-session.ts";
import { useViewChoice, type ViewChoice, ViewSelect } from "./view-choice.tsx";
import { Replay, type ReplayPlacement } from "./watch/replay.tsx";
import { isTestRun, ReplayContext, useReplayState } from "./watch/replay-request.ts";

interface Props {
  readonly card: BenchCard;
  readonly open: OpenLab;
  readonly saved: LabWork | undefined;
  readonly managed: ManagedSession;
  readonly session: Session;
}

/** The parts of a lab whose cluster is ready. Its state is kept here, so that it outlasts a change of layout. */
export function Bench(props: Props): ReactNode {
  const { card, open, saved, managed, session } = props;
  const isDocked = open.layout === "dock";
  const isWide = useDock((state) => state.isWide);
  const [handover] = useState(() => handoverOf(card.id));
  const [front, setFront] = useState(handover.front);
  const [isClusterRequested, setClusterRequested] = useState(managed.isGuest);
  const hasCluster = isClusterRequested || needsCluster(card, isDocked && !isWide);
  const rowRun = useReplayState(open.isShown);
  const onShow = (pane: Pane): void => {
    // A new check outdates the test run of the last one.
    if (isTestRun(rowRun.request)) rowRun.hide();
    if (!isDocked || pane !== "task") setFront(pane);
  };
  const attempt = useAttempt({ card, saved, session, isGuest: managed.isGuest, onShow });
  // A chapter's dock continues its first frame.
  const choice = useViewChoice(card, session, isDocked && card.steps !== undefined ? "cluster" : undefined);
  useFollowedText(card, session, { onRun: setFront, suggest: choice.suggest, startOver: managed.startOver });
  const [resetCount, setResetCount] = useState(0);
  const startOver = async (): Promise<void> => {
    if (managed.isGuest || isOutdated(card)) return void managed.startOver();
    if (!(await attempt.reset())) return;
    managed.forget();
    setResetCount(resetCount + 1);
  };
  const place = replayPlace(hasCluster, isDocked);
  usePassingRun(passingRunOf(card, attempt), (run) => (place === "cover" ? rowRun.play(run) : undefined));
  const cover = (
    <Replay
      card={card}
      run={rowRun}
      place={place}
      knowsSolution={attempt.isSolved || attempt.hints >= card.words.hints.length}
    />
  );
  const openCluster = hasCluster ? undefined : () => setClusterRequested(true);
  const panes = usePanes({ ...props, attempt, choice, resetCount, openCluster, front, setFront, handover });
  const work = card.steps === undefined ? attempt.work : undefined;
  const menu = (
    <Menu card={card} session={session} work={work} view={choice.view} onReset={() => void startOver()} isFolded />
  );
  const notices = <Notices card={card} managed={managed} session={session} />;
  return (
    <StudioFrame id={card.id} open={open}>
      <ReplayContext value={rowRun}>
        {isDocked ? (
          <Dock
            card={card}
            open={open}
            session={session}
            choice={choice}
            panes={panes}
            front={front}
            menu={menu}
            notices={notices}
            cover={cover}
          />
        ) : (
          <>
            <header className="studio-bar" data-ready>
              <Title card={card} onBack={open.hide} />
              <FocusClock session={session} openCluster={openCluster} />
              {menu}
            </header>
            {notices}
            <Panes card={card} panes={panes} front={front} onFront={setFront} cover={cover} />
          </>
        )}
      </ReplayContext>
      {open.isShown ? <EditDialog session={session} drafts={managed.drafts} /> : null}
    </StudioFrame>
  );
}

function FocusClock({ session, openCluster }: Pick<PaneContext, "session" | "openCluster">): ReactNode {
  return openCluster === undefined ? (
    <>
      <Clock session={session} />
      <Stepper session={session} />
    </>
  ) : (
    <button type="button" className="wb-open-cluster" onClick={openCluster}>
      {workbenchText.openCluster()}
    </button>
  );
}

function replayPlace(hasCluster: boolean, isDocked: boolean): ReplayPlacement {
  if (isDocked) return hasCluster ? "cover" : "dock";
  return hasCluster && areSideBySide() ? "cover" : "dialog";
}

interface PaneContext extends Props {
  readonly attempt: Attempt;
  readonly choice: ViewChoice;
  /** Counts the times that the lab was started over. */
  readonly resetCount: number;
  /** Set while the lab shows no cluster. */
  readonly openCluster: (() => void) | undefined;
  readonly front: Pane;
  readonly setFront: (pane: Pane) => void;
  readonly handover: Handover;
}

function usePanes(context: PaneContext): Readonly<Record<Pane, ReactNode>> {
  const { card, open, session, attempt, choice, openCluster, front, setFront } = context;
  const isDocked = open.layout === "dock";
  const hasCluster = openCluster === undefined;
  const hasFiles = Object.keys(attempt.files).length > 0 && (hasCluster || !isDocked);
  const isEditorInFront = isDocked && hasFiles && isEditing(card, front);
  const [terminal, type] = useTerminal(context, isEditorInFront);
  const apply = (): void => {
    for (const line of card.handIn) type(line);
    if (!isEditorInFront || !hasRoomForAll()) setFront("terminal");
  };
  const commands = card.steps === undefined || isDocked ? null : <Commands card={card} session={session} />;
  return {
    task:
      card.steps === undefined ? (
        <Guide card={card} attempt={attempt} session={session} isDocked={isDocked} openCluster={openCluster} />
      ) : (
        commands
      ),
    files: hasFiles ? (
      <Files
        card={card}
        first={context.handover.path}
        files={attempt.files}
        onEdit={attempt.edit}
        onApply={card.handIn.length > 0 ? apply : undefined}
        isCollapsed={isDocked && !isEditorOpen(card, front)}
        onFocus={() => (isDocked && front === "terminal" && isEditorOpen(card, front) ? setFront("files") : undefined)}
        onOpen={() => setFront("files")}
      />
    ) : null,
    terminal: hasCluster ? terminal : null,
    cluster: hasCluster ? (
      <Stage
        card={card}
        session={session}
        choice={choice}
        seal={attempt.isSolved ? <Solved card={card} attempt={attempt} session={session} /> : null}
        hasFirstFrame={!context.managed.isRestored}
        head={isDocked ? null : <ViewSelect choice={choice} />}
      />
    ) : null,
  };
}

/** The terminal, and a way to type in it. A lab with nothing to type keeps it collapsed until it is used. */
function useTerminal(context: PaneContext, isEditorInFront: boolean): readonly [ReactNode, (line: string) => void] {
  const { card, open, managed, session, resetCount, front, setFront } = context;
  const isDocked = open.layout === "dock";
  const work = mainActivityOf(card);
  const terminal = useRef<Console>(undefined);
  const [wasUsed, setUsed] = useState(false);
  if (front === "terminal" && !wasUsed) setUsed(true);
  const attach = (console: Console, focus: () => void): void => {
    terminal.current = console;
    const early = takeEarlyKeys(card.id);
    console.press(early.keys);
    if (early.hasFocus) focus();
  };
  const pane = (
    <Terminal
      key={resetCount}
      session={session}
      transcript={managed.transcript}
      onReady={attach}
      takesFocus={
        !context.handover.isEditing && (isDocked ? work === "commands" && card.steps === undefined : work !== "answers")
      }
      onFocus={() => (isDocked || work === "answers" ? setFront("terminal") : undefined)}
      isCollapsed={isEditorInFront || (work === "answers" && !wasUsed)}
    />
  );
  return [pane, (line) => terminal.current?.type(line)];
}
