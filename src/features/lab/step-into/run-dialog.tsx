import "./step-into.lazy.css";
import type { Finding, Submission } from "@workbook/labs";
import { type ReactNode, useEffect, useId, useRef, useState } from "react";
import { createPortal } from "react-dom";
import type { BenchCard } from "../../../runtime/protocol/card.ts";
import { startRemote } from "../../../runtime/client/remote.ts";
import type { Session } from "../../../runtime/protocol/session.ts";
import { watchText } from "../../../workbench/text/watch.ts";
import { EditDialog } from "../../../workbench/editor/edit-dialog.tsx";
import { Stage } from "../../../workbench/cluster/stage.tsx";
import { Starting, useStatus } from "../../../workbench/starting.tsx";
import { Terminal } from "../../../workbench/terminal/terminal.tsx";
import { TimeControl } from "../../../workbench/cluster/time-control.tsx";
import { useViewChoice, ViewSelect } from "../../../workbench/cluster/view-choice.tsx";
import { RunNotes } from "./run-notes.tsx";

interface Props {
  readonly card: BenchCard;
  /** What was graded, which may no longer be what is in the editor. */
  readonly submission: Submission;
  readonly finding: Finding;
  readonly onClose: () => void;
}

/** A terminal in the test run of a failed check. It has a session of its own, of which nothing is stored. */
export function RunDialog({ card, submission, finding, onClose }: Props): ReactNode {
  const dialog = useRef<HTMLDialogElement>(null);
  const titleId = useId();
  const [session, setSession] = useState<Session>();
  const [starts, setStarts] = useState(0);
  const isReady = useStatus(session) === "ready" && session !== undefined;
  useEffect(() => dialog.current?.showModal(), []);
  useEffect(() => {
    const failure = { submission, check: finding.id, drawn: finding.drawn };
    const started = startRemote({ lab: card.id, files: {}, failure, isGraded: false });
    // oxlint-disable-next-line react/set-state-in-effect -- the session is an external system that this effect starts
    setSession(started);
    return () => started.close();
  }, [card.id, submission, finding, starts]);
  const restart = (): void => setStarts(starts + 1);
  return createPortal(
    <dialog
      ref={dialog}
      className="studio wb-step-into"
      aria-labelledby={titleId}
      onClose={({ target }) => (target === dialog.current ? onClose() : undefined)}
    >
      <div className="studio-bar">
        <button type="button" className="button-main" onClick={() => dialog.current?.close()}>
          {watchText.backToWork()}
        </button>
        <button type="button" onClick={restart}>
          {watchText.backToFailure()}
        </button>
        <h2 id={titleId}>{watchText.insideRun()}</h2>
        {isReady ? <TimeControl session={session} /> : null}
      </div>
      {isReady ? (
        <RunPanes card={card} finding={finding} session={session} />
      ) : (
        <div className="studio-wait">
          <Starting session={session} isRestored={false} onStartOver={restart} />
        </div>
      )}
    </dialog>,
    document.body,
  );
}

interface PanesProps extends Pick<Props, "card" | "finding"> {
  readonly session: Session;
}

function RunPanes({ card, finding, session }: PanesProps): ReactNode {
  const choice = useViewChoice(card, session, "cluster");
  const [transcript] = useState({ text: "" });
  return (
    <div className="wb-step-into-panes">
      <RunNotes card={card} finding={finding} session={session} />
      <Terminal session={session} transcript={transcript} onReady={() => undefined} />
      <Stage card={card} session={session} choice={choice} head={<ViewSelect choice={choice} />} />
      <EditDialog session={session} drafts={undefined} />
    </div>
  );
}
