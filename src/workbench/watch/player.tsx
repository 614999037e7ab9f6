import { lazy, type ReactNode, Suspense, useEffect, useState } from "react";
import type { BenchCard } from "../../runtime/protocol/card.ts";
import { LoadBoundary } from "../../ui/loading/load-boundary.tsx";
import type { DemonstrationFrame, Session } from "../../runtime/protocol/session.ts";
import { watchText } from "../text/watch.ts";
import { Stage } from "../cluster/stage.tsx";
import { Clock, Slider, Time } from "../cluster/time-control.tsx";
import { useViewChoice, type ViewChoice, ViewSelect } from "../cluster/view-choice.tsx";
import { isPassingRun, type ReplayRequest } from "./replay-request.ts";
import { Transcript } from "./transcript.tsx";

const DrawnRun = lazy(async () => ({ default: (await import("./drawn-run.tsx")).DrawnRun }));

interface Props {
  readonly card: BenchCard;
  readonly session: Session;
  readonly shown: DemonstrationFrame;
  readonly request: ReplayRequest;
  /** Whether the run would give the solution away. */
  readonly isHeldBack: boolean;
}

/** How long each step stays on the screen: long enough to read a line, or to see time pass. */
const DWELL_MILLIS = { acting: 1300, waiting: 220 };

/** The runs of a lab: its views above the controls and the transcript. */
export function Player({ card, session, shown, request, isHeldBack }: Props): ReactNode {
  const { offered } = request;
  const position = typeof shown.watched === "number" ? offered.indexOf(shown.watched) : 0;
  // The Object view would follow whichever object changed last, which is seldom the one that a check is about.
  const choice = useViewChoice(card, session, card.views?.[0] === "object" ? "cluster" : undefined);
  const [isRevealed, setRevealed] = useState(false);
  return (
    <div className="wb-watch-body" data-state={shown.state}>
      {offered.length < 2 ? null : (
        <label className="wb-watch-choice">
          <small>{watchText.run({ number: position + 1, of: offered.length })}</small>
          <select
            className="wb-select"
            value={offered[position]}
            onChange={({ target }) => session.demonstrate(Number(target.value))}
          >
            {offered.map((index) => (
              <option key={index} value={index}>
                {card.demonstrations?.[index]?.title}
              </option>
            ))}
          </select>
        </label>
      )}
      {isHeldBack && !isRevealed ? (
        <p className="wb-warning" role="status">
          {watchText.heldBack()}{" "}
          <button type="button" className="button-text" onClick={() => setRevealed(true)}>
            {watchText.watchAnyway()}
          </button>
        </p>
      ) : (
        <Run
          key={offered[position]}
          card={card}
          session={session}
          shown={shown}
          request={request}
          choice={choice}
          next={offered[position + 1]}
        />
      )}
    </div>
  );
}

interface ControlsProps extends Pick<Props, "session" | "shown"> {
  readonly choice: ViewChoice;
  /** The run that follows this one. */
  readonly next: number | undefined;
}

/** A run opens in the lab's drawing if it has one, and otherwise in the cluster's views. */
function Run({ card, request, ...controls }: ControlsProps & Pick<Props, "card" | "request">): ReactNode {
  const { session, shown, choice } = controls;
  const [prefersViews, setPrefersViews] = useState(false);
  const switchLabel = prefersViews ? watchText.showDrawing() : watchText.showViews();
  return (
    <>
      {shown.drawing === undefined || prefersViews ? (
        <>
          <Stage card={card} session={session} choice={choice} head={null} isReplay />
          <Controls {...controls} hasPassed={isPassingRun(request)} />
          <Transcript card={card} request={request} shown={shown} onSeek={(at) => session.seek(at)} />
        </>
      ) : (
        <LoadBoundary>
          <Suspense>
            <DrawnRun card={card} request={request} drawing={shown.drawing} />
          </Suspense>
        </LoadBoundary>
      )}
      {shown.drawing === undefined ? null : (
        <button type="button" className="button-text wb-watch-switch" onClick={() => setPrefersViews(!prefersViews)}>
          {switchLabel}
        </button>
      )}
    </>
  );
}

function Controls({
  session,
  shown,
  choice,
  next,
  hasPassed,
}: ControlsProps & { readonly hasPassed: boolean }): ReactNode {
  const [isPlaying, setPlaying] = useState(() => !matchMedia("(prefers-reduced-motion: reduce)").matches);
  const isOver = shown.state === "over";
  // Each step brings a new frame, so the next one is requested only when the worker has caught up.
  useEffect(() => {
    if (!isPlaying || shown.state === "over") return undefined;
    const timer = setTimeout(() => session.demonstrate("step"), DWELL_MILLIS[shown.state]);
    return () => clearTimeout(timer);
  }, [isPlaying, session, shown]);
  const step = (): void => {
    setPlaying(false);
    session.demonstrate("step");
  };
  const result = hasPassed ? watchText.passedHere() : watchText.over();
  const toggleLabel = isPlaying ? watchText.pause() : watchText.play();
  return (
    <>
      <div className="wb-watch-row">
        <ViewSelect choice={choice} />
        {isOver ? <Clock session={session} /> : <Time session={session} />}
        <Slider session={session} onSeek={() => setPlaying(false)} />
      </div>
      <div className="wb-watch-row">
        <button
          type="button"
          className="button-main"
          onClick={() => (isOver ? session.demonstrate(shown.watched) : setPlaying(!isPlaying))}
        >
          {isOver ? watchText.replay() : toggleLabel}
        </button>
        <button type="button" disabled={isOver} onClick={step}>
          {watchText.step()}
        </button>
        <button
          type="button"
          disabled={isOver && next === undefined}
          onClick={() => session.demonstrate(isOver && next !== undefined ? next : "finish")}
        >
          {isOver && next !== undefined ? watchText.next() : watchText.finish()}
        </button>
        <span role="status">{isOver ? result : ""}</span>
      </div>
    </>
  );
}
