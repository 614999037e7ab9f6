import { useEffect, useState } from "react";
import { clamp } from "../../pictures/views/geometry.ts";
import { useMayMove } from "../../ui/use-motion.ts";
import type { Replay } from "./diagram-layout.ts";
import { SLOW_MILLIS } from "./replay-moment.ts";

export interface Playhead {
  readonly time: number;
  readonly isPlaying: boolean;
  /** How much of the replay's time a dot takes for one wire, or 0 with reduced motion. */
  readonly wireMillis: number;
  readonly toggle: () => void;
  readonly seek: (time: number) => void;
}

const USUAL_SPEED = 12;
const PLAY_MILLIS = { min: 6000, max: 25_000 } as const;
const WIRE_REAL_MILLIS = 380;
/** A hidden tab gets no frames, and must not skip ahead when it returns. */
const FRAME_MILLIS_MAX = 100;

/** Plays once by itself. With reduced motion it rests on the last failed or slow request, or at the end if there is none. */
export function usePlayhead({ from, to, requests, gauge }: Replay): Playhead {
  const mayMove = useMayMove();
  const still =
    gauge?.readings.findLast(({ kind }) => kind !== "good")?.at ??
    requests.findLast(({ failure }) => failure !== undefined)?.at ??
    requests.findLast(({ millis }) => millis >= SLOW_MILLIS)?.at ??
    to;
  const [{ time, isPlaying }, setState] = useState({ time: mayMove ? from : still, isPlaying: mayMove });
  const speed = Math.max(1, (to - from) / clamp((to - from) / USUAL_SPEED, PLAY_MILLIS.min, PLAY_MILLIS.max));
  useEffect(() => {
    if (!isPlaying) return undefined;
    let last = performance.now();
    let frame = requestAnimationFrame(function play(now) {
      const passed = clamp(now - last, 0, FRAME_MILLIS_MAX) * speed;
      last = now;
      setState((state) =>
        state.isPlaying ? { time: Math.min(to, state.time + passed), isPlaying: state.time + passed < to } : state,
      );
      frame = requestAnimationFrame(play);
    });
    return () => cancelAnimationFrame(frame);
  }, [isPlaying, speed, to]);
  return {
    time,
    isPlaying,
    wireMillis: mayMove ? WIRE_REAL_MILLIS * speed : 0,
    toggle: () => setState({ time: time >= to ? from : time, isPlaying: !isPlaying }),
    seek: (target) => setState({ time: clamp(target, from, to), isPlaying: false }),
  };
}
