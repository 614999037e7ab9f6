import type { ExchangeView, NetworkView } from "@workbook/engine";
import { type ReactNode, useEffect, useMemo, useState } from "react";
import { networkViewText } from "../../text/network-view.ts";
import { journeyOf } from "../../drawings/journey/map.ts";
import { Icon } from "../../explorable/tools.tsx";
import { JourneyDrawing } from "../../drawings/journey/map-drawing.tsx";
import { useMayMove } from "../../../ui/use-motion.ts";
import "../../explorable/controls.css";
import "../../explorable/explorable.css";

const PLAY_MILLIS = 7000;
const SAME_COMMAND_MILLIS = 100;

interface Props {
  readonly data: NetworkView;
  readonly exchange: ExchangeView;
  readonly showsArp: boolean;
  readonly playsAtOnce: boolean;
  readonly alt: string;
}

/** The Journey of one exchange. Outside an explorable it needs a clock of its own, which rests on the last frame. */
export function JourneyPlayer({ data, exchange, showsArp, playsAtOnce, alt }: Props): ReactNode {
  const journey = useMemo(() => journeyOf(data, exchange, { arp: showsArp }), [data, exchange, showsArp]);
  const { share, isPlaying, toggle, seek } = useClock(useMayMove() && playsAtOnce && !isInStream(exchange, data));
  const label = isPlaying ? networkViewText.stopPacket() : networkViewText.followPacket();
  return (
    <>
      <div role="img" aria-label={alt}>
        <JourneyDrawing journey={journey} options={{}} share={share} />
      </div>
      <div className="explore-scrubber">
        <button type="button" className="explore-tool" aria-label={label} title={label} onClick={toggle}>
          <Icon name={isPlaying ? "pause" : "play"} />
        </button>
        <input
          type="range"
          min={0}
          max={100}
          aria-label={networkViewText.progress()}
          value={Math.round(share * 100)}
          style={{ "--share": share } as object}
          onChange={({ target }) => seek(target.valueAsNumber / 100)}
        />
      </div>
    </>
  );
}

/** In steady traffic, the next exchange would replace this one before it has played, so it opens on its last frame. */
function isInStream(exchange: ExchangeView, { exchanges }: NetworkView): boolean {
  return exchanges.some(({ at }) => exchange.at - at > SAME_COMMAND_MILLIS && exchange.at - at < PLAY_MILLIS);
}

interface Clock {
  readonly share: number;
  readonly isPlaying: boolean;
  readonly toggle: () => void;
  readonly seek: (share: number) => void;
}

function useClock(startsItself: boolean): Clock {
  const [share, setShare] = useState(startsItself ? 0 : 1);
  const [wantsPlay, setWantsPlay] = useState(startsItself);
  const isPlaying = wantsPlay && share < 1;
  useEffect(() => {
    if (!isPlaying) return undefined;
    let last: number | undefined;
    let frame = requestAnimationFrame(function advance(now) {
      const step = (now - (last ?? now)) / PLAY_MILLIS;
      last = now;
      setShare((before) => Math.min(1, before + step));
      frame = requestAnimationFrame(advance);
    });
    return () => cancelAnimationFrame(frame);
  }, [isPlaying]);
  const toggle = (): void => {
    if (share === 1) setShare(0);
    setWantsPlay(!isPlaying);
  };
  const seek = (to: number): void => {
    setWantsPlay(false);
    setShare(to);
  };
  return { share, isPlaying, toggle, seek };
}
