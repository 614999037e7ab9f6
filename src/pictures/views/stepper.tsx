import { type ReactNode, useEffect, useState } from "react";
import { networkViewText } from "../text/network-view.ts";

interface Props {
  /** 0 is the overview. */
  readonly number: number;
  readonly count: number;
  readonly onGo: (number: number) => void;
}

const STEP_MILLIS = 1800;

/** Back, next, play and a slider. Nothing advances until the reader presses Play. */
export function Stepper({ number, count, onGo }: Props): ReactNode {
  const [wantsPlay, setPlay] = useState(false);
  const isPlaying = wantsPlay && number < count;
  useEffect(() => {
    if (!isPlaying) return undefined;
    const timer = setTimeout(() => onGo(number + 1), STEP_MILLIS);
    return () => clearTimeout(timer);
    // oxlint-disable-next-line react-hooks/exhaustive-deps -- a new frame must not restart the timer
  }, [isPlaying, number]);
  const go = (to: number): void => {
    setPlay(false);
    onGo(Math.max(0, Math.min(count, to)));
  };
  const toggle = (): void => {
    if (!isPlaying) onGo(number < count ? number + 1 : 1);
    setPlay(!isPlaying);
  };
  const position = number === 0 ? networkViewText.count({ count }) : networkViewText.position({ number, count });
  return (
    <div className="view-stepper" role="group" aria-label={networkViewText.steps()}>
      <button
        type="button"
        aria-label={networkViewText.previous()}
        aria-disabled={number === 0}
        onClick={() => go(number - 1)}
      >
        ←
      </button>
      <button type="button" className="button-main" aria-disabled={number === count} onClick={() => go(number + 1)}>
        {networkViewText.next()}
      </button>
      <button type="button" onClick={toggle}>
        {isPlaying ? networkViewText.pause() : networkViewText.play()}
      </button>
      <input
        type="range"
        aria-label={networkViewText.step()}
        aria-valuetext={number === 0 ? networkViewText.overview() : position}
        min={0}
        max={count}
        value={number}
        onChange={({ target }) => go(Number(target.value))}
      />
      <span className="view-note">{position}</span>
    </div>
  );
}
