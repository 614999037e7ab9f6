import { type ReactNode, useEffect, useEffectEvent, useLayoutEffect } from "react";
import type { Handles, Verdict } from "../../../pictures/drawings/contract.ts";
import { LabPicture } from "../../../pictures/drawings/picture.tsx";
import { type LabDrawing, PLAY_MILLIS } from "../../../runtime/protocol/lab-picture.ts";
import { Player } from "../../../ui/player/player.tsx";
import { type Playback, usePlayback } from "../../../ui/player/use-playback.ts";
import { choosePlaying, type PicturePlaying } from "../model/levels/playing.ts";
import type { Winning } from "../state/use-winning.ts";
import { loopText } from "../text/loop.ts";

interface Props {
  readonly drawing: LabDrawing;
  /** What the learner can drag and click. */
  readonly handles?: Handles;
  /** The goals that the picture may tick. */
  readonly verdict?: Verdict | undefined;
  /** Whether it shows a test run, in which the grader has played the answer, and not the learner's live cluster. */
  readonly isRun: boolean;
  /** Whether the learner has changed the level. */
  readonly hasMoved: boolean;
  readonly isDragging?: boolean;
  /** A solved level `isWinning` until this picture has shown the repair. */
  readonly winning?: Winning;
}

/** A playback's position, its `share`, goes from 0 to 1. */
const LAST_FRAME = 1;

/**
 * Draws a level's picture, animates it when it changes, and tells `winning` when the animation has ended. It stays
 * mounted from one run to the next, so that a part which is being dragged keeps the pointer and the focus.
 */
export function LevelPicture(props: Props): ReactNode {
  const { drawing, handles, verdict, isRun, hasMoved, isDragging = false, winning } = props;
  const isWinning = winning?.isWinning === true;
  // Its `kind` is `played` for an animation, `held` for a run's last frame, and `live` for the cluster as it is now.
  const motion = choosePlaying({ playMillis: drawing.playMillis, isRun, hasMoved, isDragging, isWinning });
  const playback = useAnimation(drawing, motion, isWinning);
  useReportPlayed(winning, motion, playback);
  return (
    <div className="lab-run">
      <div className="wb-clip" data-held={playback.share === LAST_FRAME}>
        <LabPicture drawing={drawing} handles={handles} verdict={verdict} share={playback.share} />
      </div>
      {motion.kind !== "live" ? (
        <Player playback={playback}>
          {isRun ? <span className="lab-run-label">{loopText.testRun()}</span> : null}
        </Player>
      ) : null}
    </div>
  );
}

/** Plays each new drawing from its start if it is animated, and otherwise shows its last frame. */
function useAnimation(drawing: LabDrawing, { kind, millis }: PicturePlaying, isWinning: boolean): Playback {
  const isAnimated = kind === "played";
  // The learner can also start a picture that does not play by itself, which then takes the default time.
  const playback = usePlayback(isAnimated ? millis : PLAY_MILLIS, LAST_FRAME, { startsAtEnd: true });
  const show = useEffectEvent(() => (isAnimated ? playback.replay() : playback.seek(LAST_FRAME)));
  // A drawing with an animation of its own plays whenever it is new, so it counts as new only if its data differs.
  const hasOwnAnimation = drawing.playMillis !== undefined;
  const content = hasOwnAnimation ? JSON.stringify(drawing.snapshot.pictures) : drawing;
  useLayoutEffect(() => show(), [content, kind]);
  // A win plays the drawing again. But the drawing may arrive before the grade, and is not restarted while it plays.
  const showRepair = useEffectEvent(() => (playback.isPlaying ? undefined : show()));
  useLayoutEffect(() => (isWinning ? showRepair() : undefined), [isWinning]);
  return playback;
}

/** Tells `winning` when the picture has come to rest, so that the win can be announced. */
function useReportPlayed(winning: Winning | undefined, { kind, millis }: PicturePlaying, playback: Playback): void {
  const onPlayed = useEffectEvent(() => winning?.onPlayed());
  // The cleanup runs when the animation ends, or when the learner pauses it.
  useEffect(() => (playback.isPlaying ? () => onPlayed() : undefined), [playback.isPlaying]);
  // A picture without an animation only needs `millis` to move its parts into place.
  const isSettling = winning?.isWinning === true && kind !== "played";
  useEffect(() => {
    const timer = isSettling ? setTimeout(() => onPlayed(), millis) : undefined;
    return () => clearTimeout(timer);
  }, [isSettling, kind, millis]);
}
