import "./watch.css";
import { type ReactNode, useEffect, useId, useLayoutEffect, useRef, useState } from "react";
import { createPortal } from "react-dom";
import { labelsOf } from "../../components/answers/answer.ts";
import type { BenchCard } from "../../components/card.ts";
import { DockFrame, LabInDock } from "../../components/dock/dock-frame.tsx";
import { startRemote } from "../../session/remote.ts";
import type { Session } from "../../session/session.ts";
import { watchText } from "../../text/watch.ts";
import { RegionSuffix } from "../region-label.ts";
import { Starting } from "../starting.tsx";
import { useEscape } from "../use-escape.ts";
import { useSession } from "../use-session.ts";
import { Player } from "./player.tsx";
import { revealsSolution } from "./reveals-solution.ts";
import { type ReplayState, type ReplayRequest, withFinding } from "./replay-request.ts";

/** `cover` lies over the learner's cluster, and `dock` opens the dock for a lab that has none. Both leave the task in view. */
export type ReplayPlacement = "cover" | "dock" | "dialog";

interface ReplayProps {
  readonly card: BenchCard;
  readonly run: ReplayState;
  readonly place: ReplayPlacement;
  /** Whether the learner has solved the lab, or has been offered its reference answer. */
  readonly knowsSolution: boolean;
}

interface Props extends ReplayProps {
  readonly request: ReplayRequest;
}

/** Plays a run in a cluster of its own, which is kept for the next run while the player is hidden. */
export function Replay(props: ReplayProps): ReactNode {
  const { request } = props.run;
  return request === undefined ? null : <ReplayPanel {...props} request={request} />;
}

function ReplayPanel({ card, run, request, place, knowsSolution }: Props): ReactNode {
  const session = useReplaySession(card.id, request);
  const titleId = useId();
  if (!run.isShown || session === undefined) return null;
  const title = titleOf(card, request);
  const content = (close: () => void): ReactNode => (
    <RegionSuffix value={` (${title})`}>
      <div className="studio-bar">
        <h2 id={titleId}>{title}</h2>
        <button type="button" onClick={close}>
          {place === "cover" ? watchText.ownCluster() : watchText.close()}
        </button>
      </div>
      <ReplayContent
        key={run.count}
        card={card}
        session={session}
        request={request}
        knowsSolution={knowsSolution}
        onSkip={close}
      />
    </RegionSuffix>
  );
  const frame = { labelledBy: titleId, content, onClose: run.hide };
  if (place === "dialog") return <Dialog {...frame} />;
  const cover = <Cover {...frame} request={request} />;
  if (place === "cover") return cover;
  return (
    <DockFrame>
      <LabInDock />
      {cover}
    </DockFrame>
  );
}

function titleOf(card: BenchCard, { first, about }: ReplayRequest): string {
  const [question = "", row] = about?.split("/") ?? [];
  const lab = row === undefined ? card.words.title : labelsOf(card, question)(row).replaceAll("`", "");
  if (typeof first === "number") return watchText.title({ lab });
  const isNumbered = "schedule" in first && card.schedules > 1;
  return isNumbered ? watchText.numberedRun({ number: first.schedule + 1, lab }) : watchText.testRun({ lab });
}

function useReplaySession(lab: string, request: ReplayRequest): Session | undefined {
  const [session, setSession] = useState<Session>();
  useEffect(() => {
    const started = startRemote({ lab, files: {}, isGraded: false });
    // The session is an external system that this effect starts.
    // oxlint-disable-next-line react/set-state-in-effect
    setSession(started);
    return () => started.close();
  }, [lab]);
  useEffect(() => {
    session?.demonstrate(request.first);
    // Under reduced motion, a run that the learner did not ask for shows its end instead of waiting for Play.
    if (request.opener === undefined && matchMedia("(prefers-reduced-motion: reduce)").matches)
      session?.demonstrate("finish");
  }, [session, request]);
  return session;
}

interface FrameProps {
  readonly labelledBy: string;
  readonly content: (close: () => void) => ReactNode;
  readonly onClose: () => void;
}

function Cover({ labelledBy, content, onClose, request }: FrameProps & Pick<Props, "request">): ReactNode {
  const frame = useRef<HTMLElement>(null);
  const close = (): void => {
    onClose();
    request.opener?.focus({ preventScroll: true });
  };
  useEscape(frame, close);
  useEffect(
    () => (request.opener === undefined ? undefined : frame.current?.focus({ preventScroll: true })),
    [request],
  );
  return (
    <section ref={frame} className="wb-watch wb-watch-beside" tabIndex={-1} aria-labelledby={labelledBy}>
      {content(close)}
    </section>
  );
}

function Dialog({ labelledBy, content, onClose }: FrameProps): ReactNode {
  const [dialog, setDialog] = useState<HTMLDialogElement | null>(null);
  useLayoutEffect(() => dialog?.showModal(), [dialog]);
  return createPortal(
    <dialog ref={setDialog} className="studio wb-watch" aria-labelledby={labelledBy} onClose={onClose}>
      {content(() => dialog?.close())}
    </dialog>,
    document.body,
  );
}

interface ReplayContentProps extends Pick<Props, "card" | "request" | "knowsSolution"> {
  readonly session: Session;
  /** Closes the player if a run that started by itself is held back. */
  readonly onSkip: () => void;
}

function ReplayContent({ card, session, request, knowsSolution, onSkip }: ReplayContentProps): ReactNode {
  const latest = useSession(session, (state) => (state.status === "ready" ? state.frame?.demonstration : undefined));
  // Until the worker has begun the requested run, the frame may still show the previous one.
  const isRequestedRun =
    typeof latest?.watched === "number"
      ? request.offered.includes(latest.watched)
      : JSON.stringify(request.first) === JSON.stringify(latest?.watched);
  const shown = isRequestedRun ? latest : undefined;
  const isHeldBack = shown !== undefined && !knowsSolution && revealsSolution(card, shown.inputs);
  useEffect(() => (isHeldBack && request.opener === undefined ? onSkip() : undefined), [isHeldBack, request, onSkip]);
  if (shown !== undefined)
    return (
      <Player
        card={card}
        session={session}
        shown={shown}
        request={withFinding(request, shown.finding)}
        isHeldBack={isHeldBack}
      />
    );
  return (
    <div className="studio-wait">
      <Starting session={session} isRestored={false} onStartOver={() => session.demonstrate(request.first)} />
    </div>
  );
}
