import { canStepInto } from "@workbook/labs";
import { type ReactNode, useMemo } from "react";
import { LabPicture } from "../../../pictures/drawings/picture.tsx";
import { mainActivityOf } from "../../../runtime/protocol/card.ts";
import type { LabDrawing } from "../../../runtime/protocol/lab-picture.ts";
import { LoadBoundary } from "../../../ui/loading/load-boundary.tsx";
import { Stage } from "../../../workbench/cluster/stage.tsx";
import { type ViewChoice, ViewSelect } from "../../../workbench/cluster/view-choice.tsx";
import { refusalIn } from "../../../workbench/findings/findings.ts";
import type { Result } from "../loop/state.ts";
import { isQuestion, type QuestionStep } from "../loop/steps.ts";
import type { RunningLab } from "../loop/use-loop.ts";
import { findDrawnFailure } from "../predictions/answering-run.ts";
import { answerIn } from "../predictions/parts.ts";
import { reactToAnswer } from "../predictions/react-to-answer.ts";
import { HintButton } from "../hint-button.tsx";
import { Caption } from "./caption.tsx";
import { chooseReaction, findNewGap } from "./reaction.ts";
import { RepairedMeasure, RunPicture } from "./run-picture.tsx";
import { type ShownRun, useDrawnRun } from "./use-drawn-run.ts";
import { useLiveDrawing } from "./use-live-drawing.ts";
import { useLook } from "./use-look.ts";

interface Props {
  readonly lab: RunningLab;
  readonly choice: ViewChoice;
  readonly hasPicture: boolean;
  /** It replaces the picture, unless it is null. */
  readonly replacement: ReactNode;
  readonly hasTools: boolean;
  readonly hasFirstFrame: boolean;
  /** Leaves a command at the prompt. */
  readonly onLook: (command: string) => void;
  readonly onOpenTerminal: () => void;
}

/** The one picture, which is the learner's cluster or a test run of their answer, and the sentence about it. */
export function Outcome(props: Props): ReactNode {
  const { lab, hasPicture } = props;
  const { card, loop, state, position } = lab;
  const { live, run, isDrawing } = usePictures(props);
  const drawing = run?.clip.kind === "picture" ? run.clip.drawing : live;
  const look = useLook(lab, drawing);
  const scene = {
    look,
    card,
    state,
    position,
    showsRun: run !== undefined || isDrawing,
    isCovered: drawing?.hasQuestionMark === true && props.choice.view === "picture",
  };
  const reaction = reactToAnswer(scene) ?? chooseReaction(scene);
  return (
    <div className="wb-panel lab-outcome" data-drawn={hasPicture} data-drawing={isDrawing}>
      {hasPicture ? (props.replacement ?? <Picture {...props} live={live} run={run} />) : null}
      <Caption
        card={card}
        loop={loop}
        state={state}
        reaction={reaction}
        failure={position.failure?.id}
        hint={<HintButton lab={lab} />}
      >
        {run !== undefined && reaction.tone === "good" ? <RepairedMeasure run={run} /> : null}
      </Caption>
    </div>
  );
}

interface Pictures {
  readonly live: LabDrawing | null | undefined;
  readonly run: ShownRun | undefined;
}

function usePictures({ lab, hasPicture, hasFirstFrame }: Props): Pictures & { readonly isDrawing: boolean } {
  const { card, session, attempt, state } = lab;
  const hints = useMemo(() => card.words.hints.slice(0, attempt.hints), [card, attempt.hints]);
  const first = hasFirstFrame ? card.firstPicture : undefined;
  const live = useLiveDrawing({ session, hints, first, isNeeded: card.picture === "drawn" });
  const result = hasPicture && needsRun(lab, live) ? state.result : undefined;
  return { live, ...useDrawnRun({ card, session, hints, result, failure: findDrawnFailure(lab) }) };
}

/** Applied files are shown in their test run. Otherwise the run is needed only for what the learner's cluster does not show. */
function needsRun({ card, state, position }: RunningLab, live: Pictures["live"]): boolean {
  const { result, hasOwnChanges } = state;
  if (result === undefined || hasOwnChanges || mainActivityOf(card) === "answers") return false;
  if (refusalIn(result.report) !== undefined || findNewGap(card, result) !== undefined) return false;
  if (position.failure === undefined) return result.isTouched;
  const { current } = position;
  if (isQuestion(current) && isSpoiledByRun(card, current, result)) return false;
  if (!card.takesCommands && (result.isTouched || card.hasStory)) return true;
  return live?.showsTrouble === false;
}

/** The test run would answer a prediction, and its numbers would be taken for those of a calculation. */
function isSpoiledByRun(card: RunningLab["card"], step: QuestionStep, { submission, action }: Result): boolean {
  return answerIn(submission.answers, step) === undefined || (card.kind === "calculation" && action.kind !== "change");
}

/** A run without faults or trials has nothing that the learner's own cluster lacks. */
function canOpenTerminal({ card, state, position: { failure } }: RunningLab): boolean {
  return failure?.drawn !== undefined && canStepInto(card.id, failure) && !state.isOutdated;
}

function Picture({
  lab,
  choice,
  hasTools,
  hasFirstFrame,
  live,
  run,
  onLook,
  onOpenTerminal,
}: Props & Pictures): ReactNode {
  const { card, session, state } = lab;
  const ownView = card.picture === "drawn" ? "picture" : card.view;
  const showsRun = run !== undefined && (choice.view === ownView || !choice.isChosen);
  const picture = showsRun ? (
    <RunPicture
      key={run.key}
      run={run}
      isOutdated={state.isOutdated || run.isOutdated}
      onLook={onLook}
      onOpenTerminal={canOpenTerminal(lab) ? onOpenTerminal : undefined}
    />
  ) : (
    <LoadBoundary>{live ? <LabPicture drawing={live} onLook={onLook} /> : null}</LoadBoundary>
  );
  return (
    <Stage
      card={card}
      session={session}
      choice={showsRun ? { ...choice, view: "picture" } : choice}
      hasFirstFrame={hasFirstFrame}
      head={hasTools || choice.view !== "picture" ? <ViewSelect choice={choice} /> : null}
      hidesEvents={!hasTools || showsRun}
      picture={showsRun || live !== null ? picture : undefined}
    />
  );
}
