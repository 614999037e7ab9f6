import { type ReactNode, useState } from "react";
import { measureText } from "../../../pictures/drawings/measure.ts";
import { PLAY_MILLIS } from "../../../runtime/protocol/lab-picture.ts";
import { Player } from "../../../ui/player/player.tsx";
import { usePlayback } from "../../../ui/player/use-playback.ts";
import { loopText } from "../text/loop.ts";
import { ClipView } from "./clip-view.tsx";
import type { DrawnRun } from "./clips.ts";

interface Props {
  readonly run: DrawnRun;
  readonly isOutdated: boolean;
  readonly onLook: (command: string) => void;
  /** Absent if the run has no failure to step into. */
  readonly onOpenTerminal: (() => void) | undefined;
}

/** Plays a test run once, and holds its last frame. */
export function RunPicture({ run: { clip, before }, isOutdated, onLook, onOpenTerminal }: Props): ReactNode {
  const playback = usePlayback(PLAY_MILLIS);
  const [showsBefore, setShowsBefore] = useState(false);
  const shown = showsBefore && before !== undefined ? ({ kind: "picture", drawing: before } as const) : clip;
  return (
    <div className="lab-run" role="group" aria-label={loopText.testRun()} data-outdated={isOutdated}>
      <ClipView clip={shown} share={playback.share} onLook={onLook} />
      <Player playback={playback}>
        {onOpenTerminal === undefined ? null : (
          <button type="button" className="button-text" onClick={onOpenTerminal}>
            {loopText.openTerminal()}
          </button>
        )}
        {before === undefined ? null : (
          <button type="button" aria-pressed={showsBefore} onClick={() => setShowsBefore(!showsBefore)}>
            {loopText.showBefore()}
          </button>
        )}
      </Player>
    </div>
  );
}

/** The number that the repair has changed. */
export function RepairedMeasure({ run: { clip, before } }: Pick<Props, "run">): ReactNode {
  const measure = clip.kind === "picture" ? clip.drawing.measure : undefined;
  if (measure === undefined || before?.measure === undefined) return null;
  const { value, label } = measureText(measure);
  return (
    <p className="lab-measure">
      <b>{value}</b> <span>{label}</span> <small>{loopText.was({ value: measureText(before.measure).value })}</small>
    </p>
  );
}
