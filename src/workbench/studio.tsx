import "./studio.css";
import { type ReactNode, useEffect, useRef, useState } from "react";
import { createPortal } from "react-dom";
import type { BenchCard } from "../components/card.ts";
import type { Answers } from "../components/prediction-form.tsx";
import { useBenchCard } from "../components/use-card.ts";
import type { OpenLab } from "../components/use-open-lab.ts";
import type { LabWork } from "../session/progress.ts";
import type { Session } from "../session/session.ts";
import { words } from "../words/workbench.ts";
import { EditDialog } from "./editor/edit-dialog.tsx";
import { Files } from "./editor/files.tsx";
import { Guide } from "./guide.tsx";
import { Commands } from "./commands.tsx";
import { Menu } from "./menu.tsx";
import { Elsewhere, Notices } from "./notices.tsx";
import { areSideBySide, isArithmetic, type Pane, Panes } from "./panes/panes.tsx";
import { Stage } from "./stage.tsx";
import { Starting, useStatus } from "./starting.tsx";
import { Terminal } from "./terminal/terminal.tsx";
import { TimeControl } from "./time-control.tsx";
import { useAttempt } from "./use-attempt.ts";
import { type Lived, useLivedSession } from "./use-lived-session.ts";
import { useSavedWork } from "./use-saved-work.ts";
import { useSession } from "./use-session.ts";
import { RowRunner, useRowRun } from "./watch/row-run.ts";
import { Experiment } from "./watch/watch.tsx";

interface Props {
  /** The lab's id. */
  readonly id: string;
  /** The predictions made in the chapter. */
  readonly answers: Answers;
  readonly open: OpenLab;
}

/** A running lab over the whole window: what to do, files, terminal and cluster, seen at once. It holds no truth about the cluster. */
export function Studio(props: Props): ReactNode {
  const card = useBenchCard(props.id);
  const saved = useSavedWork(card);
  const { isShown, hide } = props.open;
  const frame = useRef<HTMLDivElement>(null);
  useWholeWindow(frame, isShown);
  return createPortal(
    <div
      ref={frame}
      className="studio"
      role="dialog"
      aria-modal="true"
      aria-labelledby="studio-title"
      data-bench={card.id}
      hidden={!isShown}
    >
      <Running {...props} card={card} saved={saved} onHide={hide} />
    </div>,
    document.body,
  );
}

type RunningProps = Omit<Props, "id" | "open"> & {
  readonly card: BenchCard;
  readonly open: OpenLab;
  readonly saved: LabWork | undefined;
  readonly onHide: () => void;
};

function Running({ card, open, saved, onHide, ...props }: RunningProps): ReactNode {
  const lived = useLivedSession(card, open.link, saved?.files ?? {});
  const { session, isRestored, startAnew } = lived;
  const title = (
    <>
      <button type="button" className="studio-back" onClick={onHide}>
        <span aria-hidden="true">←</span>
        <span className="studio-back-text"> {words.back()}</span>
      </button>
      <h2 id="studio-title">{card.words.title}</h2>
    </>
  );
  const status = useStatus(session);
  useEffect(() => {
    if (!open.isShown) session?.setPace(0);
  }, [open.isShown, session]);
  if (session !== undefined && status === "ready" && !lived.isElsewhere)
    return <Bench {...props} card={card} saved={saved} lived={lived} session={session} title={title} />;
  return (
    <>
      <header className="studio-bar">{title}</header>
      <div className="studio-wait">
        {lived.isElsewhere ? (
          <Elsewhere onContinue={lived.openOwn} />
        ) : (
          <Starting session={session} isRestored={isRestored} onStartAnew={startAnew} />
        )}
      </div>
    </>
  );
}

interface BenchProps extends Pick<RunningProps, "answers" | "saved"> {
  readonly card: BenchCard;
  readonly lived: Lived;
  readonly session: Session;
  readonly title: ReactNode;
}

function Bench({ card, answers, saved, lived, session, title }: BenchProps): ReactNode {
  const [front, setFront] = useState<Pane>("task");
  const [hasCluster, setHasCluster] = useState(!isArithmetic(card) || lived.isGuest);
  const attempt = useAttempt({ card, answers, saved, session, isGuest: lived.isGuest, onShow: setFront });
  const [type, setType] = useState<((line: string) => void) | undefined>();
  const run = (line: string): void => {
    type?.(line);
    setFront("terminal");
  };
  const apply = card.handIn.length > 0 && type !== undefined ? (): void => card.handIn.forEach(run) : undefined;
  const editing = useSession(session, (state) => state.frame?.editing);
  const [round, setRound] = useState(0);
  const startOver = (): void => {
    if (lived.isGuest) return lived.openOwn();
    if (!attempt.reset()) return;
    lived.forget();
    setRound(round + 1);
  };
  const rowRun = useRowRun();
  const place = !rowRun.isShown ? "hidden" : hasCluster && areSideBySide() ? "beside" : "dialog";
  const experiment = rowRun.wanted && (
    <Experiment card={card} wanted={rowRun.wanted} row={place} onClose={rowRun.hide} />
  );
  const panes = {
    task:
      card.commands === undefined ? (
        <Guide card={card} attempt={attempt} session={session} />
      ) : (
        <Commands
          blocks={card.commands}
          session={session}
          transcript={lived.transcript}
          type={type === undefined ? undefined : run}
        />
      ),
    files:
      Object.keys(attempt.files).length === 0 ? null : (
        <Files card={card} files={attempt.files} onEdit={attempt.edit} onApply={apply} />
      ),
    terminal: hasCluster ? (
      <Terminal key={round} session={session} transcript={lived.transcript} onReady={(typer) => setType(() => typer)} />
    ) : null,
    cluster: hasCluster ? <Stage card={card} session={session} /> : null,
  };
  return (
    <>
      <header className="studio-bar" data-ready>
        {title}
        {hasCluster ? (
          <TimeControl session={session} />
        ) : (
          <button type="button" className="wb-open-cluster" onClick={() => setHasCluster(true)}>
            {words.openCluster()}
          </button>
        )}
        <Menu
          card={card}
          session={session}
          onReset={startOver}
          work={card.commands === undefined ? attempt.work : undefined}
        />
      </header>
      <Notices card={card} lived={lived} session={session} />
      <RowRunner value={rowRun}>
        <Panes card={card} panes={panes} front={front} onFront={setFront} cover={experiment} />
      </RowRunner>
      {editing === undefined ? null : <EditDialog key={editing.text} session={session} editing={editing} />}
    </>
  );
}

/** What is written in a lab is saved already: who presses Ctrl+S by habit does not want a copy of the page. */
function keepPage(event: KeyboardEvent): void {
  if (event.key === "s" && (event.ctrlKey || event.metaKey)) event.preventDefault();
}

/** While the lab fills the window nothing behind it can be reached, scrolled or read aloud. */
function useWholeWindow(frame: { readonly current: HTMLElement | null }, isShown: boolean): void {
  useEffect(() => {
    if (!isShown) return undefined;
    const page = document.querySelector<HTMLElement>("#__docusaurus");
    document.documentElement.classList.add("has-studio");
    page?.toggleAttribute("inert", true);
    frame.current?.querySelector<HTMLElement>("button")?.focus();
    document.addEventListener("keydown", keepPage);
    return () => {
      document.removeEventListener("keydown", keepPage);
      document.documentElement.classList.remove("has-studio");
      page?.toggleAttribute("inert", false);
    };
  }, [frame, isShown]);
}
