import { type RefObject, useRef, useState } from "react";
import type { Playback } from "../../../ui/player/use-playback.ts";

/** Holds a verdict back until the run has shown it. */
export interface Decision {
  readonly isPending: boolean;
  readonly setPending: (isPending: boolean) => void;
  /** The run that is playing, once it has loaded. */
  readonly playbackRef: RefObject<Playback | null>;
  readonly skip: () => void;
}

/** A run that failed to load holds nothing back. */
export function useDecision(hasFailed: boolean): Decision {
  const [isPending, setPending] = useState(false);
  if (hasFailed && isPending) setPending(false);
  const playbackRef = useRef<Playback>(null);
  const skip = (): void => {
    playbackRef.current?.seek(1);
    setPending(false);
  };
  return { isPending, setPending, playbackRef, skip };
}
