import { type KeyboardEvent, type ReactNode, type RefObject, useEffect, useRef } from "react";
import { drawsRun } from "../../../runtime/protocol/card.ts";
import { LoadBoundary } from "../../../ui/loading/load-boundary.tsx";
import type { RunningLab } from "../state/use-loop.ts";
import { Caption } from "../result/caption.tsx";
import { drawingOf } from "../reply/choose-run.ts";
import { choosePresentation } from "../reply/presentation.ts";
import { useLiveDrawing } from "../state/use-live-drawing.ts";
import { levelText } from "../text/level.ts";
import { loopText } from "../text/loop.ts";
import { bindPicture, type Workplace } from "../model/editing/bindings.ts";
import { verdictOf } from "../model/levels/picture-verdict.ts";
import { Conditions, reportInView } from "../series/conditions.tsx";
import { LevelPicture } from "./level-picture.tsx";
import { Sparks } from "../series/sparks.tsx";
import { LevelMarks } from "../series/level-marks.tsx";
import type { Winning } from "../state/use-winning.ts";
import { reveal } from "../widgets/reveal.ts";

interface Props {
  readonly lab: RunningLab;
  /** The editor and the terminal, on which a drag or a click in the picture acts. */
  readonly workplace: Workplace;
  /** A solved level `isWinning` while its picture plays the repair, and then `isWon`. */
  readonly winning: Winning;
  readonly onPointerDown: () => void;
  readonly onStartOver: () => void;
}

/** Opened hints can uncover parts of a lab's picture, but a level passes none. */
const NO_HINTS: readonly string[] = [];

function hasMoved({ gesture, result }: RunningLab["state"]): boolean {
  const isDraggingOrTyping = gesture !== undefined;
  const hasChangedLevel = result?.isTouched === true;
  return isDraggingOrTyping || hasChangedLevel;
}

/** The result's pane of a level: its goals, its interactive picture, and the sentence about the last move. */
export function LevelOutcome({ lab, workplace, winning, onPointerDown, onStartOver }: Props): ReactNode {
  const { card, session, state, position } = lab;
  const { result, grading } = state;
  const { isWinning, isWon } = winning;
  // The picture is either a test run, in which the grader has played the answer, or the learner's own cluster (`live`).
  const isRun = drawsRun(card);
  const { live, error } = useLiveDrawing({ session, hints: NO_HINTS, first: card.firstPicture, isNeeded: !isRun });
  // The test run, the sentence (`reply`) and any warning (`remark`) are chosen together, so that they agree.
  const shown = choosePresentation({ card, state, position, live, isWinning });
  const drawing = drawingOf(shown.run, live) ?? card.firstPicture;
  const remark = error === undefined ? shown.remark : loopText.cannotDraw({ why: error });
  // An answer that could not run, such as an invalid file, leaves the previous run in view.
  const showsEarlierAnswer = isRun && shown.isOld && drawing !== undefined;
  // Unlike `winning.isWon`, this does not wait for the picture, but only for the learner to stop dragging or typing.
  const hasFinishedWinningMove = state.isWon;
  const pictureBox = useScrollToWin(hasFinishedWinningMove && isWinning);
  return (
    <div
      className="wb-panel lab-outcome level-outcome"
      data-drawing={shown.isDrawing}
      data-won={isWon}
      data-graded={result?.final?.digest}
    >
      <Conditions card={card} report={reportInView(result, winning)} isUnknown={shown.isUnknown} />
      <div
        ref={pictureBox}
        className="level-stage"
        data-outdated={showsEarlierAnswer}
        onPointerDownCapture={onPointerDown}
        onKeyDownCapture={(event) => isWinning && ignoreEnter(event)}
      >
        <LoadBoundary>
          {drawing && (
            <LevelPicture
              drawing={drawing}
              handles={bindPicture(card, drawing.snapshot.values, workplace)}
              verdict={verdictOf(card, result, { ...shown, isOld: showsEarlierAnswer })}
              isRun={isRun}
              hasMoved={hasMoved(state)}
              isDragging={state.gesture?.kind === "dragging"}
              winning={winning}
            />
          )}
        </LoadBoundary>
        {showsEarlierAnswer ? <p className="lab-old">{loopText.oldPicture()}</p> : null}
        {grading && result && (
          <span key={result.action.number} className="level-pending">
            {levelText.checking()}
          </span>
        )}
      </div>
      {remark === undefined ? null : <p className="lab-remark">{remark}</p>}
      {isWon ? <Sparks /> : null}
      <Caption lab={lab} reply={shown.reply} reward={isWon && <LevelMarks card={card} />} onStartOver={onStartOver} />
    </div>
  );
}

/** On a phone, the learner may have scrolled down to the editor or the terminal, and would miss the winning picture. */
function useScrollToWin(isWinPlaying: boolean): RefObject<HTMLDivElement | null> {
  const box = useRef<HTMLDivElement>(null);
  useEffect(() => (isWinPlaying ? reveal(box.current) : undefined), [isWinPlaying]);
  return box;
}

/** Swallows Enter while a win's picture plays, because it would repeat the winning click, which may undo it. */
function ignoreEnter(event: KeyboardEvent): void {
  const isOnPlaybackControls = (event.target as Element).closest(".player") !== null;
  if (event.key !== "Enter" || isOnPlaybackControls) return;
  event.preventDefault();
  event.stopPropagation();
}
