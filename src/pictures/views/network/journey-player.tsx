import type { ExchangeView, NetworkView } from "@workbook/engine";
import { type ReactNode, useMemo } from "react";
import { journeyOf } from "../../drawings/network/journey/map.ts";
import { JourneyDrawing } from "../../drawings/network/journey/map-drawing.tsx";
import { Player } from "../../../ui/player/player.tsx";
import { usePlayback } from "../../../ui/player/use-playback.ts";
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
  const playback = usePlayback(PLAY_MILLIS, 1, { startsAtEnd: !playsAtOnce || isInStream(exchange, data) });
  return (
    <>
      <div role="img" aria-label={alt}>
        <JourneyDrawing journey={journey} options={{}} share={playback.share} />
      </div>
      <Player playback={playback} />
    </>
  );
}

/** In steady traffic, the next exchange would replace this one before it has played, so it opens on its last frame. */
function isInStream(exchange: ExchangeView, { exchanges }: NetworkView): boolean {
  return exchanges.some(({ at }) => exchange.at - at > SAME_COMMAND_MILLIS && exchange.at - at < PLAY_MILLIS);
}
