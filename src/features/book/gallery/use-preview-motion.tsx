import { type ReactNode, useState } from "react";
import { exploreText } from "../../../pictures/text/explore.ts";
import { useMayMove } from "../../../ui/use-motion.ts";
import { useIsHydrated } from "../../../ui/loading/use-is-hydrated.ts";

export function usePreviewMotion(): { readonly isMoving: boolean; readonly pauseButton: ReactNode } {
  const isLive = useIsHydrated();
  const mayMove = useMayMove();
  const [isPaused, setPaused] = useState(false);
  const pauseButton = (
    <button type="button" className="gallery-pause" disabled={!isLive} onClick={() => setPaused(!isPaused)}>
      {isPaused ? exploreText.animatePreviews() : exploreText.stopPreviews()}
    </button>
  );
  return { isMoving: mayMove && !isPaused, pauseButton };
}
