import type { ReactNode } from "react";
import { PLAY_MILLIS } from "../../../runtime/protocol/lab-picture.ts";
import { watchText } from "../../../workbench/text/watch.ts";
import { Scrubber, usePlayback } from "../../../workbench/watch/playback.tsx";
import { ReplayFrame } from "../../../workbench/watch/replay-frame.tsx";
import { ClipView, hasMotion } from "./clip-view.tsx";
import type { Failure } from "./use-loop.ts";

interface Props {
  readonly failure: Failure;
  readonly onClose: () => void;
}

/** Plays the seconds around a failure, and holds the frame that shows its cause. */
export function FailedRun({ failure: { clip }, onClose }: Props): ReactNode {
  const playback = usePlayback(PLAY_MILLIS);
  return (
    <ReplayFrame title={watchText.failedRun()} onClose={onClose} isFailure>
      <ClipView clip={clip} share={hasMotion(clip) ? playback.share : 1} />
      {hasMotion(clip) ? (
        <div className="wb-watch-foot">
          <Scrubber {...playback} />
        </div>
      ) : null}
    </ReplayFrame>
  );
}
