import { useEffect, useEffectEvent } from "react";
import { type Playback, usePlayback } from "../../../ui/player/use-playback.ts";
import { useMayMove } from "../../../ui/use-motion.ts";

const CARD_MILLIS = 9000;
/** A card moves for this share of its time, and then holds still to be read. */
const MOVING_SHARE = 0.45;
/** An opened card is near its end, so that Play soon goes on to the next. */
const OPENED_SHARE = 0.9;

interface Options {
  readonly count: number;
  /** How many cards can be shown so far. */
  readonly ready: number;
  readonly isWaiting: boolean;
}

interface Cards {
  readonly playback: Playback;
  readonly index: number;
  /** How much of the card's motion has been played. */
  readonly share: number;
  /** Pauses on a card, with its outcome. */
  readonly open: (index: number) => void;
}

/** Divides one playback among cards. Under reduced motion, it holds the first. */
export function useCards({ count, ready, isWaiting }: Options): Cards {
  const playback = usePlayback(count * CARD_MILLIS, isWaiting ? 0 : ready / count);
  const position = Math.min(playback.share * count, ready);
  const index = Math.max(0, Math.ceil(position) - 1);
  const open = (card: number): void =>
    playback.seek(card >= count - 1 ? 1 : (Math.max(0, card) + OPENED_SHARE) / count);
  const mayMove = useMayMove();
  const holdFirst = useEffectEvent(() => open(0));
  useEffect(() => (mayMove ? undefined : holdFirst()), [mayMove]);
  return { playback, index, share: Math.min(1, (position - index) / MOVING_SHARE), open };
}
