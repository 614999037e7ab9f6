import type { ExchangeView, NetworkView } from "@workbook/engine";
import { type ReactNode, useEffect, useMemo, useState } from "react";
import { networkViewText } from "../../text/network-view.ts";
import { journeyOf } from "../../worker/explorable/journey/map.ts";
import { progress } from "../drawing/motion.ts";
import { JourneyDrawing } from "../journey/journey.tsx";
import { useFrames, useMayMove } from "../use-motion.ts";

const PLAY_MILLIS = 7000;

interface Props {
  readonly data: NetworkView;
  readonly exchange: ExchangeView;
  readonly showsArp: boolean;
  readonly playsAtOnce: boolean;
  readonly alt: string;
  /** More controls, beside Play. */
  readonly children: ReactNode;
}

/** The Journey of one exchange. Outside an explorable it needs a clock of its own, which rests on the last frame. */
export function JourneyPlayer({ data, exchange, showsArp, playsAtOnce, alt, children }: Props): ReactNode {
  const journey = useMemo(() => journeyOf(data, exchange, { arp: showsArp }), [data, exchange, showsArp]);
  const [endsAt, setEndsAt] = useState(0);
  const share = progress(useFrames(endsAt), endsAt - PLAY_MILLIS, endsAt);
  const startsItself = useMayMove() && playsAtOnce;
  useEffect(() => {
    const frame = requestAnimationFrame((now) => setEndsAt(startsItself ? now + PLAY_MILLIS : 0));
    return () => cancelAnimationFrame(frame);
  }, [startsItself, exchange.id]);
  return (
    <>
      <div role="img" aria-label={alt}>
        <JourneyDrawing journey={journey} options={{}} share={share} />
      </div>
      <div className="view-bar net-bar">
        <button type="button" onClick={() => setEndsAt(share < 1 ? 0 : performance.now() + PLAY_MILLIS)}>
          {share < 1 ? networkViewText.skip() : networkViewText.play()}
        </button>
        {children}
      </div>
    </>
  );
}
