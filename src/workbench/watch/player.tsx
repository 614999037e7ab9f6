import { type ReactNode, useEffect, useRef, useState } from "react";
import type { BenchCard } from "../../components/card.ts";
import type { DemonstrationFrame, Session } from "../../session/session.ts";
import { words } from "../../words/watch.ts";
import { clock } from "../clock.ts";
import { Stage } from "../stage.tsx";
import { TimeControl } from "../time-control.tsx";
import { useFrame } from "../use-session.ts";

interface Props {
  readonly card: BenchCard;
  readonly session: Session;
  readonly shown: DemonstrationFrame;
  /** Whether to offer only this run, because the others would give away rows that are still to be answered. */
  readonly isAlone: boolean;
}

/** How long each step stays on the screen: long enough to read a line, or to see time pass. */
const DWELL_MILLIS = { acting: 1300, waiting: 220 };

/** The runs of a lab: the controls and the transcript beside the lab's views. */
export function Player({ card, session, shown, isAlone }: Props): ReactNode {
  const [isPlaying, setPlaying] = useState(() => !matchMedia("(prefers-reduced-motion: reduce)").matches);
  const runs = card.demonstrations ?? [];
  const { index, state } = shown;
  const isOver = state === "over";
  const hasNext = !isAlone && index + 1 < runs.length;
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
  return (
    <div className="wb-watch-grid" data-state={state}>
      <div className="wb-watch-side">
        {isAlone ? null : (
          <label className="wb-watch-choice">
            <small>{words.run(index + 1, runs.length)}</small>
            <select value={index} onChange={({ target }) => session.demonstrate(Number(target.value))}>
              {runs.map(({ title }, at) => (
                <option key={`${at} ${title}`} value={at}>
                  {title}
                </option>
              ))}
            </select>
          </label>
        )}
        <div className="wb-watch-buttons">
          <button
            type="button"
            className="button-main"
            onClick={() => (isOver ? session.demonstrate(index) : setPlaying(!isPlaying))}
          >
            {isOver ? words.replay() : isPlaying ? words.pause() : words.play()}
          </button>
          <button type="button" disabled={isOver} onClick={step}>
            {words.step()}
          </button>
          <button
            type="button"
            disabled={isOver && !hasNext}
            onClick={() => session.demonstrate(isOver ? index + 1 : "finish")}
          >
            {isOver && hasNext ? words.next() : words.finish()}
          </button>
          <span role="status">{isOver ? words.over() : ""}</span>
        </div>
        <Transcript lines={shown.transcript} />
        <small>{words.separate()}</small>
      </div>
      <div className="wb-watch-time">{isOver ? <TimeControl session={session} /> : <Clock session={session} />}</div>
      <Stage key={index} card={card} session={session} />
    </div>
  );
}

function Clock({ session }: { readonly session: Session }): ReactNode {
  return <span className="wb-clock">{clock(useFrame(session).now)}</span>;
}

function Transcript({ lines }: { readonly lines: DemonstrationFrame["transcript"] }): ReactNode {
  const log = useRef<HTMLDivElement>(null);
  const count = lines.length;
  useEffect(() => {
    if (count > 0) log.current?.scrollTo({ top: log.current.scrollHeight });
  }, [count]);
  return (
    <div ref={log} className="wb-watch-log" role="log" tabIndex={0} aria-label={words.transcript()}>
      {lines.map(({ kind, text }, at) => (
        <div key={`${at} ${kind}`} data-kind={kind}>
          {kind === "command" ? `$ ${text}` : text}
        </div>
      ))}
    </div>
  );
}
