import { type ReactNode, useEffect } from "react";
import { labelsOf } from "../../ui/answers/answer.ts";
import type { BenchCard } from "../../runtime/protocol/card.ts";
import type { Session } from "../../runtime/protocol/session.ts";
import { watchText } from "../text/watch.ts";
import { RegionSuffix } from "../../ui/region-label.ts";
import { Starting } from "../starting.tsx";
import { useSession } from "../session/use-session.ts";
import { Player } from "./player.tsx";
import { ReplayFrame } from "./replay-frame.tsx";
import { revealsSolution } from "./reveals-solution.ts";
import { type ReplayRequest, withFinding } from "./replay-request.ts";

interface Props {
  readonly card: BenchCard;
  readonly request: ReplayRequest;
  /** A cluster of its own, so that nothing in the run becomes part of the answer. */
  readonly session: Session;
  /** Whether the learner has solved the lab, or has been offered its reference answer. */
  readonly knowsSolution: boolean;
  readonly onClose: () => void;
}

/** Plays a whole run, step by step, in the place of the learner's own cluster. */
export function Replay(props: Props): ReactNode {
  const { card, request, session, onClose } = props;
  useEffect(() => {
    session.demonstrate(request.first);
    // Under reduced motion, a run that the learner did not ask for shows its end instead of waiting for Play.
    if (request.opener === undefined && matchMedia("(prefers-reduced-motion: reduce)").matches)
      session.demonstrate("finish");
  }, [session, request]);
  const title = titleOf(card, request);
  return (
    <ReplayFrame title={title} opener={request.opener} onClose={onClose}>
      <RegionSuffix value={` (${title})`}>
        <ReplayContent {...props} />
      </RegionSuffix>
    </ReplayFrame>
  );
}

function titleOf(card: BenchCard, { first, about }: ReplayRequest): string {
  const [question = "", row] = about?.split("/") ?? [];
  const lab = row === undefined ? card.words.title : labelsOf(card, question)(row).replaceAll("`", "");
  if (typeof first === "number") return watchText.title({ lab });
  const isNumbered = "schedule" in first && card.schedules > 1;
  return isNumbered ? watchText.numberedRun({ number: first.schedule + 1, lab }) : watchText.testRun({ lab });
}

function ReplayContent({ card, session, request, knowsSolution, onClose }: Props): ReactNode {
  const latest = useSession(session, (state) => (state.status === "ready" ? state.frame?.demonstration : undefined));
  // Until the worker has begun the requested run, the frame may still show the previous one.
  const isRequestedRun =
    typeof latest?.watched === "number"
      ? request.offered.includes(latest.watched)
      : JSON.stringify(request.first) === JSON.stringify(latest?.watched);
  const shown = isRequestedRun ? latest : undefined;
  const isHeldBack = shown !== undefined && !knowsSolution && revealsSolution(card, shown.inputs);
  useEffect(() => (isHeldBack && request.opener === undefined ? onClose() : undefined), [isHeldBack, request, onClose]);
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
