import type { ReactNode } from "react";
import type { Verdict } from "../../../pictures/drawings/contract.ts";
import { measureText } from "../../../pictures/drawings/measure.ts";
import { PLAY_MILLIS } from "../../../runtime/protocol/lab-picture.ts";
import { Player } from "../../../ui/player/player.tsx";
import { usePlayback } from "../../../ui/player/use-playback.ts";
import { WIN_PLAY_MILLIS } from "../model/levels/playing.ts";
import type { Clip, DrawnRun } from "../model/grade/state.ts";
import { loopText } from "../text/loop.ts";
import { ClipView } from "./clip-view.tsx";

interface Props {
  /** Its `clip` is the recording to play, and `before` the drawing of the same run in the untouched lab. */
  readonly run: DrawnRun;
  /** Whether to dim the run, because the learner's work has changed since, or a newer run is on its way. */
  readonly isDimmed: boolean;
  /** Whether it is the run of an earlier answer, because the current one has none. A note then says so. */
  readonly isOfEarlierAnswer: boolean;
  readonly isSolved: boolean;
  /** The goals that the picture may tick. */
  readonly verdict: Verdict | undefined;
  /** Whether a level is solved, and announces that only after this run, which therefore plays quickly. */
  readonly isWinning: boolean;
  /** Whether to show the last frame at once. A winning run is played all the same. */
  readonly startsAtEnd: boolean;
  /** A level does not teach the difference between a test run and the learner's cluster, so it gets no label. */
  readonly isLevel: boolean;
  /** Leaves a command at the prompt, when the learner clicks a "?" in the picture. */
  readonly onLook: (command: string) => void;
  /** Opens a terminal inside the failed run. Absent if that is not possible. */
  readonly onOpenTerminal: (() => void) | undefined;
}

/** A playback's position, its `share`, goes from 0 to 1. */
const LAST_FRAME = 1;

/** A winning run ends just before the level stops waiting for it. */
const WINNING_RUN_MILLIS = 0.9 * WIN_PLAY_MILLIS;

/**
 * Plays a test run of the learner's answer once, and holds its last frame. A solved lab that is not a level also shows
 * the run from before the repair, for comparison.
 */
export function RunPicture(props: Props): ReactNode {
  const {
    run,
    isDimmed,
    isOfEarlierAnswer,
    isSolved,
    verdict,
    isWinning,
    startsAtEnd,
    isLevel,
    onLook,
    onOpenTerminal,
  } = props;
  const { clip, before } = run;
  // Most drawings play in the standard time. One whose motion is its subject sets its own, and needs the whole pane.
  const ownMillis = clip.kind === "picture" ? clip.drawing.playMillis : undefined;
  const needsWholePane = ownMillis !== undefined;
  const isCompared = isSolved && !isLevel && before !== undefined && !needsWholePane;
  const fullMillis = ownMillis ?? PLAY_MILLIS;
  const millis = isWinning ? Math.min(fullMillis, WINNING_RUN_MILLIS) : fullMillis;
  const playback = usePlayback(millis, LAST_FRAME, { startsAtEnd: startsAtEnd && !isWinning });
  return (
    <div className="lab-run" role="group" aria-label={loopText.testRun()} data-outdated={isDimmed}>
      {isCompared ? (
        <div className="lab-comparison">
          <Side side="before" clip={{ kind: "picture", drawing: before }} share={LAST_FRAME} onLook={onLook} />
          <Side side="now" clip={clip} share={playback.share} onLook={onLook} />
        </div>
      ) : (
        <ClipView clip={clip} share={playback.share} verdict={verdict} onLook={onLook} />
      )}
      {isOfEarlierAnswer ? <p className="lab-old">{loopText.oldPicture()}</p> : null}
      <Player playback={playback}>
        {isLevel ? null : (
          <span className="lab-run-label">
            <b>{loopText.testRun()}</b> <span>{loopText.notYourCluster()}</span>
          </span>
        )}
        {isLevel || onOpenTerminal === undefined ? null : (
          <button type="button" className="button-text" onClick={onOpenTerminal}>
            {loopText.openTerminal()}
          </button>
        )}
      </Player>
    </div>
  );
}

interface SideProps extends Pick<Props, "onLook"> {
  readonly side: "before" | "now";
  readonly clip: Clip;
  readonly share: number;
}

/** One half of the comparison of before and now, with the number that the repair has changed. */
function Side({ side, clip, share, onLook }: SideProps): ReactNode {
  // A drawing's measure is its main number with a label, such as the count of lost requests.
  const measure = clip.kind === "picture" ? clip.drawing.measure : undefined;
  const text = measure && measureText(measure);
  return (
    <figure data-side={side}>
      <figcaption className="lab-measure">
        <strong>{loopText[side]()}</strong> {text && <b>{text.value}</b>} {text?.label}
      </figcaption>
      <ClipView clip={clip} share={share} onLook={onLook} />
    </figure>
  );
}
