import { type ReactNode, useState } from "react";
import { drawsRun } from "../../../runtime/protocol/card.ts";
import type { LabDrawing } from "../../../runtime/protocol/lab-picture.ts";
import { LoadBoundary } from "../../../ui/loading/load-boundary.tsx";
import { refusalIn } from "../../../workbench/findings/findings.ts";
import { isSame } from "../loop/submission.ts";
import type { RunningLab } from "../loop/use-loop.ts";
import { Caption } from "../result/caption.tsx";
import { drawingOf, type Presentation } from "../result/presentation.ts";
import type { Reaction } from "../result/reaction.ts";
import { useKept } from "../result/use-kept.ts";
import { useLiveDrawing } from "../result/use-live-drawing.ts";
import { usePresentation } from "../result/use-presentation.ts";
import { levelText } from "../text/level.ts";
import { loopText } from "../text/loop.ts";
import { bindPicture, type Workplace } from "./bindings.ts";
import { Conditions, useDrawnResult } from "./conditions.tsx";
import { LevelPicture } from "./level-picture.tsx";
import { Sparks } from "./sparks.tsx";
import type { Moves } from "./use-moves.ts";
import { useOnward } from "./use-onward.ts";
import { Win } from "./win.tsx";

interface Props {
  readonly lab: RunningLab;
  readonly moves: Moves;
  readonly place: Workplace;
}

const NO_HINTS: readonly string[] = [];

/** A level's goal, its picture, and the reply or the win. */
export function LevelOutcome(props: Props): ReactNode {
  const { lab, moves } = props;
  const { card, session, loop, state, position } = lab;
  const isLive = !drawsRun(card);
  const { live, error } = useLiveDrawing({ session, hints: NO_HINTS, first: card.firstPicture, isNeeded: isLive });
  const shown = usePresentation(lab, { hints: NO_HINTS, live });
  const reaction = useSteadyReply(shown, moves.unfinished);
  const result = useDrawnResult(state, shown);
  const remark = error === undefined ? shown.remark : loopText.cannotDraw({ why: error });
  const onward = useOnward(card);
  const isWon = useIsWon(lab, moves.unfinished === undefined && !shown.isDrawing);
  return (
    <div
      className="wb-panel lab-outcome level-outcome"
      data-drawing={shown.isDrawing}
      data-won={isWon}
      data-graded={state.result?.final?.digest}
    >
      <Conditions card={card} result={result} />
      <LevelStage {...props} latest={isLive ? live : drawingOf(shown.run, undefined)} isDrawing={shown.isDrawing} />
      {remark === undefined ? null : <p className="lab-remark">{remark}</p>}
      {isWon ? <Sparks /> : null}
      {isWon ? (
        <Win lab={lab} onward={onward} />
      ) : (
        <Caption card={card} loop={loop} state={state} reaction={reaction} failure={position.failure?.id} />
      )}
    </div>
  );
}

interface StageProps extends Props, Pick<Presentation, "isDrawing"> {
  readonly latest: LabDrawing | null | undefined;
}

/** The last picture stays, dimmed, while the file is not valid or its run is not drawn yet. */
function LevelStage({ lab: { card, state }, moves, place, latest, isDrawing }: StageProps): ReactNode {
  const { result, grading } = state;
  const drawing = useKept(latest, () => card.firstPicture, isSame);
  const isRun = drawsRun(card);
  const isPending = isDrawing || (grading !== undefined && result !== undefined);
  const isOutdated = (isRun && isPending && moves.hasMoved) || refusalIn(result?.report) !== undefined;
  return (
    <div className="level-stage" data-outdated={isOutdated} onPointerDownCapture={moves.onPointerDown}>
      <LoadBoundary>
        {drawing && (
          <LevelPicture
            drawing={drawing}
            handles={bindPicture(card, drawing.snapshot.values, place)}
            isRun={isRun}
            isStill={moves.hasMoved || result?.isTouched === true}
          />
        )}
      </LoadBoundary>
      {isPending ? <span className="level-pending">{levelText.checking()}</span> : null}
    </div>
  );
}

/** A win begins once the move has ended and is drawn. It outlasts a look, which must not lose the focus to it again. */
function useIsWon({ state }: RunningLab, isAtRest: boolean): boolean {
  const [wasWon, setWon] = useState(false);
  const isWon = state.result?.isSolved === true && (wasWon || (isAtRest && !state.isOutdated));
  if (isWon !== wasWon) setWon(isWon);
  return isWon;
}

const SILENCE: Reaction = { tone: "plain" };

/** A level's grade takes only a moment, so the reply changes with the picture. Half-typed text gets none. */
function useSteadyReply({ reaction, isDrawing }: Presentation, unfinished: Moves["unfinished"]): Reaction {
  const [steady, setSteady] = useState(reaction);
  const due = reaction.isInterim === true || isDrawing ? steady : reaction;
  const shown = unfinished === "typing" ? SILENCE : due;
  if (!isSame(shown, steady)) setSteady(shown);
  return shown;
}
