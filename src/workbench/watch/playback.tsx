import { type ReactNode, useEffect, useState } from "react";
import { watchText } from "../text/watch.ts";
import { workbenchText } from "../text/workbench.ts";
import { useMayMove } from "../../ui/use-motion.ts";

const WHOLE_RUN_MILLIS = 7000;

interface Playback {
  readonly share: number;
  readonly isPlaying: boolean;
  readonly seek: (share: number) => void;
  readonly toggle: () => void;
}

/** Plays once and holds the last frame. Under reduced motion, it starts there. It waits at `limit`, while the rest is not known. */
export function usePlayback(millis: number = WHOLE_RUN_MILLIS, limit = 1): Playback {
  const mayMove = useMayMove();
  const [share, setShare] = useState(mayMove ? 0 : 1);
  const [isPaused, setPaused] = useState(false);
  const isPlaying = !isPaused && share < 1;
  useEffect(() => {
    if (!isPlaying || limit === 0) return undefined;
    let last: number | undefined;
    let frame = requestAnimationFrame(function advance(now) {
      const elapsed = now - (last ?? now);
      last = now;
      setShare((before) => Math.min(limit, before + elapsed / millis));
      frame = requestAnimationFrame(advance);
    });
    return () => cancelAnimationFrame(frame);
  }, [isPlaying, millis, limit]);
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

export function Scrubber({ share, isPlaying, seek, toggle }: Playback): ReactNode {
  const playLabel = share === 1 ? watchText.replay() : watchText.play();
  return (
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
  );
}
