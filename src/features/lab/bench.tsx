import { handInFor } from "@workbook/labs";
import { type ReactNode, useState } from "react";
import { type BenchCard, mainActivityOf } from "../../runtime/protocol/card.ts";
import type { OpenLab } from "../../ui/use-open-lab.ts";
import type { LabWork } from "../../runtime/storage/progress.ts";
import type { Session } from "../../runtime/protocol/session.ts";
import { watchText } from "../../workbench/text/watch.ts";
import { workbenchText } from "../../workbench/text/workbench.ts";
import { EditDialog } from "../../workbench/editor/edit-dialog.tsx";
import { Files } from "../../workbench/editor/files.tsx";
import { handoverOf } from "../../workbench/terminal/handover.ts";
import { Guide } from "./task/guide.tsx";
import { filesInTask } from "../../workbench/files/lab-files.ts";
import { Ending } from "./loop/ending.tsx";
import { Picture } from "./loop/picture.tsx";
import { useLoop } from "./loop/use-loop.ts";
import { Menu } from "../../workbench/menu.tsx";
import { Notices } from "../../workbench/notices.tsx";
import { needsCluster, Panes } from "../../workbench/panes/panes.tsx";
import { LazyManageFiles, LazyStageNotice } from "../project/stage/lazy-project.tsx";
import { StepProvider } from "./step-into/step-provider.tsx";
import { StudioFrame, Title } from "../../workbench/studio-frame.tsx";
import { useTerminal } from "../../workbench/terminal/use-terminal.tsx";
import { Clock, Stepper } from "../../workbench/cluster/time-control.tsx";
import { type Attempt, useAttempt } from "./use-attempt.ts";
import type { ManagedSession } from "../../workbench/session/use-managed-session.ts";
import { useSession } from "../../workbench/session/use-session.ts";
import { useStartOver } from "./use-start-over.ts";
import { ReplayContext } from "../../workbench/watch/replay-request.ts";
import { useLabViewChoice } from "../../workbench/cluster/view-choice.tsx";

export interface BenchProps {
  readonly card: BenchCard;
  readonly open: OpenLab;
  readonly saved: LabWork | undefined;
  readonly managed: ManagedSession;
  readonly session: Session;
}

/** A lab whose cluster is ready. */
export function Bench({ card, open, saved, managed, session }: BenchProps): ReactNode {
  const [handover] = useState(() => handoverOf(card.id));
  const [front, setFront] = useState(handover.front);
  const [isClusterRequested, setClusterRequested] = useState(false);
  const hasCluster = isClusterRequested || managed.isGuest || needsCluster(card);
  const openCluster = (): void => setClusterRequested(true);
  const { isGuest, moment } = managed.startState;
  const attempt = useAttempt({ card, saved, session, isGuest, moment, onShow: setFront });
  const [resetCount, startOver] = useStartOver(managed, attempt);
  const [terminal, type] = useTerminal({
    id: card.id,
    resetCount,
    session,
    transcript: managed.transcript,
    canSplit: useSession(session, ({ frame }) => frame !== undefined && (frame.latest > 0 || frame.ended > 0)),
    takesFocus: !handover.isEditing && mainActivityOf(card) !== "answers",
  });
  const handIn = (): void => handInFor(card, attempt.files).forEach((line) => type(line));
  const loop = useLoop({ card, session, attempt, handIn, isEnabled: hasCluster && open.isShown });
  const choice = useLabViewChoice(card, session);
  const { shown } = loop;
  const isPlayingRun = shown.kind === "run";
  const ending = shown.kind === "ending" ? <Ending card={card} {...shown} onClose={loop.hide} /> : null;
  const hasPicture = card.picture !== "none" || isClusterRequested || isPlayingRun;
  const run = (commands: string): void => {
    commands.split("\n").forEach((line) => type(line));
    setFront("terminal");
  };
  const apply = (): void => run(handInFor(card, attempt.files).join("\n"));
  const hasFiles = hasEditor(card, attempt);
  const picture = (
    <Picture
      card={card}
      session={session}
      attempt={attempt}
      loop={loop}
      choice={choice}
      hasFirstFrame={!managed.isRestored}
    />
  );
  const panes = {
    task: (
      <StepProvider card={card} submission={attempt.checkedSubmission} isShown={open.isShown}>
        <Guide
          card={card}
          attempt={attempt}
          session={session}
          hasEnding={ending !== null}
          onRun={hasCluster ? run : undefined}
          onStartOver={startOver}
        />
      </StepProvider>
    ),
    files: hasFiles ? <LabFiles card={card} attempt={attempt} first={handover.path} onApply={apply} /> : null,
    terminal: hasCluster ? terminal : null,
    cluster: hasCluster && hasPicture ? picture : null,
  };
  return (
    <StudioFrame id={card.id} open={open}>
      <ReplayContext value={loop}>
        <header className="studio-bar" data-ready>
          <Title card={card} onBack={open.hide} />
          <LabClock session={session} hasCluster={hasCluster} onOpenCluster={openCluster} />
          <Menu card={card} session={session} work={attempt.work} view={choice.view} onReset={startOver} isFolded>
            {hasPicture ? null : (
              <button type="button" onClick={openCluster}>
                {watchText.showCluster()}
              </button>
            )}
          </Menu>
        </header>
        <Notices card={card} managed={managed} session={session} />
        <ProjectNotice attempt={attempt} />
        <Panes
          card={card}
          panes={panes}
          // A strip has no room for the controls of a run.
          front={isPlayingRun ? "cluster" : front}
          onFront={(pane) => {
            if (shown.kind !== "failure") loop.hide();
            setFront(pane);
          }}
          ending={ending}
        />
      </ReplayContext>
      {open.isShown ? <EditDialog session={session} drafts={managed.drafts} /> : null}
    </StudioFrame>
  );
}

function ProjectNotice({ attempt }: { readonly attempt: Attempt }): ReactNode {
  return attempt.stageWork?.isGuest === false ? <LazyStageNotice work={attempt.stageWork} attempt={attempt} /> : null;
}

function hasEditor(card: BenchCard, { files }: Attempt): boolean {
  return Object.keys(files).length > filesInTask(card).length || card.stage !== undefined || card.clonesFiles === true;
}

interface FilesProps extends Pick<BenchProps, "card"> {
  readonly attempt: Attempt;
  readonly first: string | undefined;
  readonly onApply: () => void;
}

function LabFiles({ card, attempt, first, onApply }: FilesProps): ReactNode {
  const apply = card.handIn.length > 0 ? onApply : undefined;
  const tools = (open: (path: string) => void): ReactNode =>
    attempt.stageWork && <LazyManageFiles work={attempt.stageWork} attempt={attempt} onOpen={open} />;
  return <Files card={card} first={first} files={attempt.files} onEdit={attempt.edit} onApply={apply} tools={tools} />;
}

interface ClockProps {
  readonly session: Session;
  readonly hasCluster: boolean;
  readonly onOpenCluster: () => void;
}

function LabClock({ session, hasCluster, onOpenCluster }: ClockProps): ReactNode {
  return hasCluster ? (
    <>
      <Stepper session={session} />
      <Clock session={session} />
    </>
  ) : (
    <button type="button" className="wb-open-cluster" onClick={onOpenCluster}>
      {workbenchText.openCluster()}
    </button>
  );
}
