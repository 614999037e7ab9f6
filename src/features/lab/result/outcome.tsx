import { type ReactNode, useRef, useState } from "react";
import { lazyComponent } from "../../../ui/loading/lazy-component.tsx";
import type { ResultPicture } from "../model/grade/state.ts";
import { choosePresentation, type Presentation, type PresentationSources } from "../reply/presentation.ts";
import { Conditions, reportInView } from "../series/conditions.tsx";
import { Sparks } from "../series/sparks.tsx";
import { useClip } from "../state/use-clip.ts";
import { useLiveDrawing } from "../state/use-live-drawing.ts";
import { loopText } from "../text/loop.ts";
import { HintButton } from "../widgets/hint-button.tsx";
import { Caption } from "./caption.tsx";
import { OutcomePicture, type OutcomePictureProps } from "./outcome-picture.tsx";
import { WidenButton } from "./widen-button.tsx";

const LevelMarks = lazyComponent(async () => (await import("../series/level-marks.tsx")).LevelMarks);

interface Props extends OutcomePictureProps {
  /** If false, the pane has only the reply. */
  readonly hasPicture: boolean;
  /** Shown in place of the picture, such as the file that a question is about. Null if there is nothing. */
  readonly replacement: ReactNode;
}

/**
 * The result's pane of a lab, or of a finale, which is the last level of a series. It has a picture of the learner's
 * cluster or of a test run of their answer, and the reply below it.
 */
export function Outcome(props: Props): ReactNode {
  const { lab, hasPicture, replacement, isWinning } = props;
  const { card, state } = lab;
  const { presentation, clusterDrawing, warning } = usePaneContent(props);
  const pane = useRef<HTMLDivElement>(null);
  const isFinale = card.level !== undefined;
  // While a finale `isWinning`, its picture still plays the run that passed. The celebration follows that.
  const celebrates = isFinale && state.isWon && !isWinning;
  // A finale has its Hint button beside the task.
  const hint = isFinale ? undefined : <HintButton lab={lab} />;
  const picture = <OutcomePicture {...props} presentation={presentation} clusterDrawing={clusterDrawing} />;
  return (
    <div ref={pane} className="wb-panel lab-outcome" data-drawn={hasPicture} data-drawing={presentation.isDrawing}>
      <Conditions card={card} report={reportInView(state.result, { isWinning })} isUnknown={presentation.isUnknown} />
      {celebrates ? <Sparks /> : null}
      {hasPicture ? (replacement ?? picture) : null}
      <WidenButton pane={pane} />
      {warning === undefined || replacement ? null : <p className="lab-remark">{warning}</p>}
      <Caption lab={lab} reply={presentation.reply} hint={hint} reward={celebrates && <LevelMarks card={card} />} />
    </div>
  );
}

interface PaneContent {
  /** The test run to show, if any, and the reply. */
  readonly presentation: Presentation;
  /** The lab's drawing of the learner's own cluster. */
  readonly clusterDrawing: PresentationSources["live"];
  /** Shown below the picture, such as that it could not be drawn. */
  readonly warning: string | undefined;
}

/** Fetches the drawings that the pane needs, and chooses what it shows. */
function usePaneContent(props: Props): PaneContent {
  const { lab, hasFirstFrame, isWinning } = props;
  const { card, session, state, position, hints } = lab;
  const hasOwnDrawing = card.picture === "drawn";
  // The prepared picture of the untouched lab fills the time until the `live` drawing of the cluster arrives.
  const first = hasFirstFrame ? card.firstPicture : undefined;
  const { live, error } = useLiveDrawing({ session, hints, first, isNeeded: hasOwnDrawing });

  // A lab without a drawing of its own gets a clip: a recording of the failed test run in the Cluster view. The
  // presentation asks for it, and shows it in a later render, once it is recorded.
  const [clip, setClip] = useState<ResultPicture>();
  const insteadOfPicture = findShownInstead(props);
  const { isSolved } = lab.checked;
  const presentation = choosePresentation({ card, state, position, live, clip, insteadOfPicture, isWinning, isSolved });
  useClip(card.id, presentation.clipRequest, setClip);

  const showsCluster = presentation.run === undefined;
  const warning = showsCluster && error !== undefined ? loopText.cannotDraw({ why: error }) : presentation.remark;
  return { presentation, clusterDrawing: live, warning };
}

/** What the pane shows if that is not the lab's own picture. */
function findShownInstead({ hasPicture, choice }: Props): PresentationSources["insteadOfPicture"] {
  if (!hasPicture) return "nothing";
  return choice.view === "picture" ? undefined : "another view";
}
