// The picture in the result's pane. It shows a test run, which is one play of the learner's work in a fresh cluster, or
// else the learner's own cluster. Either is inside `Stage`, the panel that can also show other views of the cluster.
import type { ReactNode } from "react";
import { LabPicture } from "../../../pictures/drawings/picture.tsx";
import { keepsRun } from "../../../runtime/protocol/card.ts";
import type { LabDrawing } from "../../../runtime/protocol/lab-picture.ts";
import { LoadBoundary } from "../../../ui/loading/load-boundary.tsx";
import { Stage } from "../../../workbench/cluster/stage.tsx";
import { type ViewChoice, ViewSelect } from "../../../workbench/cluster/view-choice.tsx";
import { verdictOf } from "../model/levels/picture-verdict.ts";
import type { Presentation } from "../reply/presentation.ts";
import { useIsLongCommandRunning } from "../state/use-long-command.ts";
import type { RunningLab } from "../state/use-loop.ts";
import { OutcomeRun } from "./outcome-run.tsx";

export interface OutcomePictureProps {
  readonly lab: RunningLab;
  /** The selected view of the cluster. The view `picture` is the lab's own drawing, or a test run. */
  readonly choice: ViewChoice;
  /** Whether the learner has switched on the clock and the other views. */
  readonly hasTools: boolean;
  /** Whether a prepared picture of the untouched lab may be shown until the cluster's own arrives. */
  readonly hasFirstFrame: boolean;
  /** Whether a level is solved, and its picture has yet to play the run that passed. */
  readonly isWinning: boolean;
  /** Leaves a command at the prompt, when the learner clicks a "?" in the picture. */
  readonly onLook: (command: string) => void;
  /** Opens a terminal inside the failed test run. */
  readonly onOpenTerminal: () => void;
}

interface Props extends OutcomePictureProps {
  /** Has the test `run` to show, if there is one. */
  readonly presentation: Presentation;
  /** The lab's drawing of the learner's cluster. Null if it has none, and undefined until that is known. */
  readonly clusterDrawing: LabDrawing | null | undefined;
}

export function OutcomePicture(props: Props): ReactNode {
  const { lab, choice, hasTools, hasFirstFrame, presentation } = props;
  const { card, session } = lab;
  const { run } = presentation;
  const stageProps = { card, session, hasFirstFrame };
  // The menu of views is left out above the lab's own drawing, unless the tools are on.
  const viewMenu = (isOwnDrawing: boolean): ReactNode =>
    isOwnDrawing && !hasTools ? null : <ViewSelect choice={choice} />;

  // During a long command, such as a drain, the learner watches what it does to their own cluster.
  const isLongCommandRunning = useIsLongCommandRunning(lab);
  if (run === undefined || isLongCommandRunning || hasChosenOtherView(lab, choice)) {
    const head = viewMenu(choice.view === "picture");
    return <Stage {...stageProps} choice={choice} head={head} hidesEvents={!hasTools} picture={drawCluster(props)} />;
  }

  // In a level that can draw only test runs, the run is the lab's own drawing, whichever view is selected.
  const drawsOnlyRuns = keepsRun(card);
  return (
    <Stage
      {...stageProps}
      choice={{ ...choice, view: "picture" }}
      head={viewMenu(choice.view === "picture" || drawsOnlyRuns)}
      hidesEvents
      picture={<OutcomeRun {...props} run={run} />}
    />
  );
}

/** Whether the learner has selected a view other than the lab's default. A test run does not replace that. */
function hasChosenOtherView({ card }: RunningLab, { view, isChosen }: ViewChoice): boolean {
  const hasOwnDrawing = card.picture === "drawn";
  const defaultView = hasOwnDrawing ? "picture" : card.view;
  return isChosen && view !== defaultView;
}

/** Returns undefined if the lab has no drawing of the cluster, and `Stage` then shows one of its general views. */
function drawCluster({ lab, presentation, clusterDrawing, onLook }: Props): ReactNode {
  if (clusterDrawing === null) return undefined;
  // The verdict says which goals the drawing may tick. Unlike a run, the cluster is always up to date.
  const verdict = verdictOf(lab.card, lab.state.result, { ...presentation, isOld: false });
  return (
    <LoadBoundary>
      {clusterDrawing ? <LabPicture drawing={clusterDrawing} verdict={verdict} onLook={onLook} /> : null}
    </LoadBoundary>
  );
}
