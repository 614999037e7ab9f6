// Connects the player of a test run to the lab's state. A test run is one play of the learner's work in a fresh
// cluster.
import { canStepInto } from "@workbook/labs";
import type { ReactNode } from "react";
import { keepsRun } from "../../../runtime/protocol/card.ts";
import { verdictOf } from "../model/levels/picture-verdict.ts";
import type { DrawnRun } from "../model/grade/state.ts";
import type { Presentation } from "../reply/presentation.ts";
import type { RunningLab } from "../state/use-loop.ts";
import { RunPicture } from "./run-picture.tsx";

interface Props {
  readonly lab: RunningLab;
  readonly run: DrawnRun;
  /** What is known about the run: whether it is of earlier work (`isOld`), or a newer one is coming (`isDrawing`). */
  readonly presentation: Presentation;
  /** Whether a level is solved, and announces that once this run has played. */
  readonly isWinning: boolean;
  /** Leaves a command at the prompt, when the learner clicks a "?" in the picture. */
  readonly onLook: (command: string) => void;
  readonly onOpenTerminal: () => void;
}

export function OutcomeRun({ lab, run, presentation, isWinning, onLook, onOpenTerminal }: Props): ReactNode {
  const { card, state } = lab;
  // Some levels cannot draw the learner's own cluster, so the end of a run has to stand for it.
  const drawsOnlyRuns = keepsRun(card);
  // Such a level opens with the run of the untouched lab, which needs no grade to be up to date.
  const isInitialRun = drawsOnlyRuns && !hasBegun(lab);
  const isBehindWork = state.isOutdated || presentation.isDrawing || presentation.isOld;
  return (
    <RunPicture
      key={presentation.key}
      run={run}
      isDimmed={isBehindWork && !isInitialRun}
      isOfEarlierAnswer={presentation.isOld}
      startsAtEnd={drawsOnlyRuns}
      isLevel={card.level !== undefined}
      isSolved={state.result?.isSolved === true}
      verdict={verdictOf(card, state.result, presentation)}
      isWinning={isWinning}
      onLook={onLook}
      onOpenTerminal={canOpenTerminal(lab) ? onOpenTerminal : undefined}
    />
  );
}

/** Whether the learner has changed anything: in the editor, in the last grade, or in the one that is under way. */
function hasBegun({ state }: RunningLab): boolean {
  return state.isEdited || state.result?.isTouched === true || state.grading?.action.kind === "change";
}

/** Whether to offer a terminal inside the failed test run. */
function canOpenTerminal({ state, position: { failure } }: RunningLab): boolean {
  if (failure === undefined || state.isOutdated) return false;
  // Random parameters are `drawn` only for a run that adds faults or requests. Any other is like the learner's cluster.
  const differsFromOwnCluster = failure.drawn !== undefined;
  return differsFromOwnCluster && canStepInto(failure);
}
