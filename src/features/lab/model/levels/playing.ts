// Decides whether a level's picture is animated after the learner's move, and for how long. A win is announced only
// after that time, so that the learner first sees the repair work.
import { PLAY_MILLIS } from "../../../../runtime/protocol/lab-picture.ts";

/** A winning run plays for at most this long. */
export const WIN_PLAY_MILLIS = 1600;

interface Circumstances {
  /** The length of the drawing's own animation. Set only if the motion is what the drawing is about. */
  readonly playMillis: number | undefined;
  /** Whether the picture shows a test run of the grade, and not the learner's own cluster. */
  readonly isRun: boolean;
  /** Whether the learner has edited or typed anything yet. */
  readonly hasMoved: boolean;
  readonly isDragging: boolean;
  /** Whether the level is solved, and its win waits for the picture. */
  readonly isWinning: boolean;
}

/** How the picture moves. */
export interface PicturePlaying {
  /** `live` follows the cluster, `held` shows a run's outcome at once, and `played` shows the run from its start. */
  readonly kind: "live" | "held" | "played";
  /** How long it takes until the outcome is in view. */
  readonly millis: number;
}

/** How long a picture of the learner's cluster needs to move its parts into place after a grade. */
const SETTLE_MILLIS = 700;

export function choosePlaying({ playMillis, isRun, hasMoved, isDragging, isWinning }: Circumstances): PicturePlaying {
  const play = (millis: number): PicturePlaying => ({
    kind: "played",
    millis: isWinning ? Math.min(millis, WIN_PLAY_MILLIS) : millis,
  });
  if (playMillis !== undefined) return play(playMillis);
  if (!isRun) return { kind: "live", millis: SETTLE_MILLIS };
  // A test run plays when the level opens, and again for a win, unless a drag has already shown the repair.
  const hasJustOpened = !hasMoved;
  const hasRepairToShow = isWinning && !isDragging;
  return hasJustOpened || hasRepairToShow ? play(PLAY_MILLIS) : { kind: "held", millis: 0 };
}
