import type { PaperSheet } from "@workbook/labs";
import { type ReactNode, useRef, useState } from "react";
import { exportProgress } from "../../ui/export-progress.ts";
import { LoadFailure } from "../../ui/loading/load-boundary.tsx";
import type { Console } from "../../runtime/console/console.ts";
import { type ExamAttempt, examStore, millisLeft } from "../../kinds/exam/exam-attempt.ts";
import type { Sitting } from "./exam-sitting.ts";
import { isLoadFailure } from "../../runtime/protocol/load-failure.ts";
import { noticesText } from "../../text/notices.ts";
import { paperText } from "./text/paper.ts";
import { EditDialog } from "../../workbench/editor/edit-dialog.tsx";
import { Notice, DismissibleNotice } from "../../workbench/notices.tsx";
import type { Pane } from "../../workbench/panes/panes.tsx";
import { Bar, FullWindow, TaskAndTerminal } from "../../workbench/practice/frame.tsx";
import { Terminal } from "../../workbench/terminal/terminal.tsx";
import { useSession } from "../../workbench/session/use-session.ts";
import { ExamClock, TimeUp } from "./exam-clock.tsx";
import { TaskPane } from "./task-pane.tsx";
import { useSitting } from "./use-sitting.ts";
import { confirmThen } from "../../ui/confirm.ts";

interface Props {
  readonly sheet: PaperSheet;
  readonly attempt: ExamAttempt;
}

/** An attempt over the whole window: the tasks, one terminal and the clock. */
export function ExamBench({ sheet, attempt, isOpenedHere }: Props & { readonly isOpenedHere: boolean }): ReactNode {
  const [sitting, restart] = useSitting(sheet, isOpenedHere);
  return (
    <FullWindow id={sheet.id}>
      {typeof sitting === "object" ? (
        <Running sheet={sheet} attempt={attempt} sitting={sitting} onRestart={restart} />
      ) : (
        <>
          <Bar title={sheet.title} back={paperText.back()} />
          {sitting === undefined ? null : (
            <div className="studio-wait">
              <p role="status">{paperText.elsewhere()}</p>
              <button type="button" className="button-main" onClick={restart}>
                {paperText.continueHere()}
              </button>
            </div>
          )}
        </>
      )}
    </FullWindow>
  );
}

interface RunningProps extends Props {
  readonly sitting: Sitting;
  readonly onRestart: () => void;
}

function Running({ sheet, attempt, sitting, onRestart }: RunningProps): ReactNode {
  const { session } = sitting;
  const [front, setFront] = useState<Pane>("task");
  const terminal = useRef<{ readonly console: Console; readonly focus: () => void }>(undefined);
  const isReady = useSession(session, ({ status }) => status === "ready" && sitting.isReady());
  const error = useSession(session, (state) => state.error);
  const isOver = millisLeft(attempt) === 0;
  const finish = (): void => {
    const untouched = attempt.tasks.filter(({ commands }) => commands.length === 0).length;
    const flagged = attempt.tasks.filter(({ isFlagged }) => isFlagged).length;
    const questions = [
      ...(isOver ? [] : [paperText.finishSure({ untouched, flagged })]),
      ...(sitting.hasDraft() ? [paperText.editorOpen()] : []),
    ];
    if (questions.length === 0) void sitting.finish();
    else confirmThen(questions.join("\n\n"), paperText.finishNow(), () => void sitting.finish());
  };
  const logIn = (line: string): void => {
    setFront("terminal");
    terminal.current?.console.type(line);
    terminal.current?.focus();
  };
  const terminalPane = isReady ? (
    <>
      <Terminal
        session={session}
        transcript={sitting.transcript}
        canSplit={false}
        onReady={(console, focus) => (terminal.current = { console, focus })}
      />
      <EditDialog session={session} drafts={sitting.drafts} isInline />
    </>
  ) : (
    <div className="wb-panel wb-terminal exam-connecting">
      <Connecting error={error} onRestart={onRestart} />
    </div>
  );
  return (
    <>
      <Bar title={sheet.title} back={paperText.back()}>
        <div className="practice-tools" hidden={isOver} data-ready={isReady ? "" : undefined}>
          <ExamClock attempt={attempt} minutes={sheet.minutes} />
        </div>
        <button type="button" className="button-main" hidden={isOver} onClick={finish}>
          {paperText.finish()}
        </button>
      </Bar>
      <ExamNotices sitting={sitting} isUnsaved={examStore.isUnsaved(sheet.id)} />
      <div className="practice-work exam-work" hidden={isOver}>
        <TaskAndTerminal
          front={front}
          onFront={setFront}
          task={<TaskPane sheet={sheet} attempt={attempt} onLogIn={isReady ? logIn : undefined} />}
          terminal={terminalPane}
        />
      </div>
      {isOver ? <TimeUp attempt={attempt} minutes={sheet.minutes} onFinish={finish} /> : null}
    </>
  );
}

function ExamNotices({
  sitting,
  isUnsaved,
}: Pick<RunningProps, "sitting"> & { readonly isUnsaved: boolean }): ReactNode {
  const isDifferent = useSession(sitting.session, (state) => state.frame?.isReplayDifferent === true);
  const download = (): void => {
    sitting.save();
    exportProgress();
  };
  return (
    <>
      {isUnsaved ? (
        <Notice text={paperText.unsaved()} action={noticesText.download()} onAct={download} isWarning />
      ) : null}
      {isDifferent ? <DismissibleNotice text={noticesText.clusterDiffers()} /> : null}
    </>
  );
}

function Connecting({
  error,
  onRestart,
}: Pick<RunningProps, "onRestart"> & { readonly error: string | undefined }): ReactNode {
  if (error === undefined) return <p role="status">{paperText.connecting()}</p>;
  if (isLoadFailure(error)) return <LoadFailure isRequested />;
  return (
    <>
      <p role="alert">{paperText.stopped({ why: error })}</p>
      <button type="button" onClick={onRestart}>
        {paperText.restart()}
      </button>
    </>
  );
}
