import "../../views/views.css";
import { type ComponentType, createElement, type ReactNode, useEffect, useState } from "react";
import type { BenchCard } from "../../components/card.ts";
import { Inline } from "../../components/prose.tsx";
import type { ReplayDrawing } from "../../session/session.ts";
import { watchText } from "../../text/watch.ts";
import { workbenchText } from "../../text/workbench.ts";
import { PICTURES } from "../../views/explorable/picture-components.ts";
import type { PictureProps } from "../../views/explorable/picture-props.ts";
import { useMayMove } from "../../views/use-motion.ts";
import { formatClock } from "../clock.ts";
import { storyLine } from "../findings.ts";
import { isPassingRun, type ReplayRequest } from "./replay-request.ts";
import { Moment } from "./transcript.tsx";

interface Props {
  readonly card: BenchCard;
  readonly request: ReplayRequest;
  readonly drawing: ReplayDrawing;
}

const PLAY_MILLIS = 7000;

const ignore = (): void => undefined;

/** A run in the chapter's own drawing. The picture, the faults and the result all follow one share of the run. */
export function DrawnRun({ card, request, drawing }: Props): ReactNode {
  const { options, snapshot, faults, marks } = drawing;
  const { share, isPlaying, seek, toggle } = usePlayback();
  const hasHappened = ({ atMillis }: { readonly atMillis: number }): boolean => atMillis <= timeAt(drawing, share);
  const picture = PICTURES[options.view] as ComponentType<PictureProps<unknown>>;
  const playLabel = share === 1 ? watchText.replay() : watchText.play();
  return (
    <>
      <div className="view wb-drawing" data-view={options.view}>
        {createElement(picture, { data: snapshot.pictures[0], options, snapshot, share, speed: 0, onClick: ignore })}
      </div>
      <div className="wb-watch-row wb-scrubber">
        <button type="button" onClick={toggle}>
          {isPlaying ? watchText.pause() : playLabel}
        </button>
        <input
          type="range"
          aria-label={workbenchText.moment()}
          max={100}
          step="any"
          value={share * 100}
          onChange={({ target }) => seek(target.valueAsNumber / 100)}
        />
      </div>
      <div className="wb-drawn-log" role="log" aria-label={watchText.transcript()}>
        {drawing.isSample ? <small>{watchText.sample()}</small> : null}
        {faults.filter(hasHappened).map((event, index) => (
          <p key={index}>
            <span className="wb-story-at">{formatClock(event.atMillis)}</span> <Inline text={storyLine(card, event)} />
          </p>
        ))}
        {marks.filter(hasHappened).map((mark, index) => (
          <Moment key={index} card={card} request={request} {...mark} onSeek={undefined} />
        ))}
        {share === 1 && isPassingRun(request) ? (
          <div data-mark="passed">
            <strong>{watchText.passedHere()}</strong>
          </div>
        ) : null}
      </div>
    </>
  );
}

/** Beside a picture without a time axis, all events wait for its end. */
function timeAt({ window, snapshot }: ReplayDrawing, share: number): number {
  if (share === 1) return snapshot.length;
  return window === undefined ? -1 : window.from + share * (window.to - window.from);
}

interface Playback {
  readonly share: number;
  readonly isPlaying: boolean;
  readonly seek: (share: number) => void;
  readonly toggle: () => void;
}

/** Plays once and holds the last frame. Under reduced motion, it starts there. */
function usePlayback(): Playback {
  const mayMove = useMayMove();
  const [share, setShare] = useState(mayMove ? 0 : 1);
  const [isPaused, setPaused] = useState(false);
  const isPlaying = !isPaused && share < 1;
  useEffect(() => {
    if (!isPlaying) return undefined;
    let last: number | undefined;
    let frame = requestAnimationFrame(function advance(now) {
      const elapsed = now - (last ?? now);
      last = now;
      setShare((before) => Math.min(1, before + elapsed / PLAY_MILLIS));
      frame = requestAnimationFrame(advance);
    });
    return () => cancelAnimationFrame(frame);
  }, [isPlaying]);
  return {
    share,
    isPlaying,
    seek: (next) => {
      setPaused(true);
      setShare(next);
    },
    toggle: () => {
      setPaused(isPlaying);
      if (share === 1) setShare(0);
    },
  };
}
