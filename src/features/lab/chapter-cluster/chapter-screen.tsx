import { type ReactNode, useState } from "react";
import type { ScreenProps } from "../state/use-screen.ts";
import { Commands } from "./commands.tsx";
import { EditDialog } from "../../../workbench/editor/edit-dialog.tsx";
import { Files } from "../../../workbench/editor/files.tsx";
import { Menu } from "../../../workbench/menu.tsx";
import { Notices } from "../../../workbench/notices.tsx";
import type { Pane } from "../../../workbench/panes/panes.tsx";
import { Stage } from "../../../workbench/cluster/stage.tsx";
import { StudioFrame, Title } from "../../../workbench/studio-frame.tsx";
import { useTerminal } from "../../../workbench/terminal/use-terminal.tsx";
import { Clock, Stepper } from "../../../workbench/cluster/time-control.tsx";
import { useAttempt } from "../state/use-attempt.ts";
import { useStartOver } from "../state/use-start-over.ts";
import { useViewChoice, ViewSelect } from "../../../workbench/cluster/view-choice.tsx";
import { viewsOfCard } from "../../../workbench/cluster/lab-views.ts";
import { ChapterPanes } from "./chapter-panes.tsx";
import { Dock } from "./dock.tsx";
import { useRunButtons } from "./use-run-buttons.ts";
import { viewOfCommands } from "./view-of-commands.ts";

/**
 * The screen of the cluster in which a chapter's commands run: docked beside the text, or over the whole window. Its
 * state is kept here, so that it survives a switch between the two.
 */
export function ChapterScreen({ card, open, managed, session }: ScreenProps): ReactNode {
  const isDocked = open.isDocked === true;
  // The pane in use. A small screen shows only this one, and the docked editor is collapsed unless it is this one.
  const [front, setFront] = useState<Pane>("task");
  // The reader's files.
  const attempt = useAttempt(managed, session);
  const hasEtcdMembers = session.state().frame?.hasEtcdMembers === true;
  const views = viewsOfCard(card, hasEtcdMembers);
  // Given no commands, `viewOfCommands` returns the view that the dock opens with.
  const firstView = isDocked ? viewOfCommands([], { id: card.id, views }) : undefined;
  const choice = useViewChoice(card, session, firstView);
  useRunButtons(card, session, { choice, onRun: () => setFront("terminal"), startOver: managed.startOver });
  const [resetCount, startOver] = useStartOver(managed, attempt);
  const hasFiles = Object.keys(attempt.files).length > 0;
  const isEditing = hasFiles && front === "files";
  const [terminal] = useTerminal({
    id: card.id,
    resetCount,
    session,
    transcript: managed.transcript,
    takesFocus: !isDocked,
    onFocus: () => (isDocked ? setFront("terminal") : undefined),
  });
  // The dock needs no list of commands, because the text is beside it. Its own bar has the choice of views.
  const panes = {
    task: isDocked ? null : <Commands card={card} session={session} />,
    files: hasFiles ? (
      <Files
        card={card}
        files={attempt.files}
        onEdit={attempt.edit}
        onApply={undefined}
        isCollapsed={isDocked && !isEditing}
        onOpen={() => setFront("files")}
      />
    ) : null,
    terminal,
    cluster: (
      <Stage
        card={card}
        session={session}
        choice={choice}
        hasFirstFrame={!managed.isRestored}
        head={isDocked ? null : <ViewSelect choice={choice} />}
      />
    ),
  };
  const menu = <Menu card={card} session={session} view={choice.view} onReset={startOver} />;
  const notices = <Notices card={card} managed={managed} session={session} />;
  return (
    <StudioFrame id={card.id} open={open}>
      {isDocked ? (
        <Dock {...{ card, open, session, choice, panes, isEditing, menu, notices }} />
      ) : (
        <>
          <header className="studio-bar" data-ready>
            <Title card={card} onBack={open.hide} />
            <Stepper session={session} />
            <Clock session={session} />
            {menu}
          </header>
          {notices}
          <ChapterPanes panes={panes} front={front} onFront={setFront} />
        </>
      )}
      {open.isShown ? <EditDialog session={session} drafts={managed.drafts} /> : null}
    </StudioFrame>
  );
}
