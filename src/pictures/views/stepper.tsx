import type { ReactNode } from "react";
import { networkViewText } from "../text/network-view.ts";

interface Props {
  /** 0 is the overview. */
  readonly number: number;
  readonly count: number;
  readonly onGo: (number: number) => void;
}

/** Steps through a packet's hops, which each need reading. */
export function Stepper({ number, count, onGo }: Props): ReactNode {
  const go = (to: number): void => onGo(Math.max(0, Math.min(count, to)));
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
