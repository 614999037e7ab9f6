// Turns a result into the picture and the sentence. Both are about the one finding that the position has chosen.
import { type Finding, SCOPE_REASONS } from "@workbook/labs";
import { drawsRun, isAidedLevel, mainActivityOf } from "../../../runtime/protocol/card.ts";
import type { LabDrawing, RunRequest } from "../../../runtime/protocol/lab-picture.ts";
import { findingsOf, refusalIn } from "../../../workbench/findings/findings.ts";
import type { Result } from "../loop/state.ts";
import { isQuestion, type QuestionStep } from "../loop/steps.ts";
import { hasStarterFiles } from "../loop/submission.ts";
import { findDrawnFailure } from "../predictions/answering-run.ts";
import { answerIn } from "../predictions/parts.ts";
import { reactToAnswer } from "../predictions/react-to-answer.ts";
import { loopText } from "../text/loop.ts";
import type { DrawnRun } from "./clips.ts";
import { findNewGap } from "./gaps.ts";
import { chooseReaction, type Reaction, type Scene } from "./reaction.ts";

type Shown = Pick<Scene, "card" | "state" | "position">;

export interface Sources extends Shown {
  /** The picture of the learner's cluster. */
  readonly live: LabDrawing | null | undefined;
  /** The worker's latest answer to a `request`. It has no run if the lab cannot draw one. */
  readonly drawn?: Drawn | undefined;
  /** The latest result of `findOpening`. */
  readonly opening?: Finding | undefined;
  /** By the last grade, or else on an earlier visit. */
  readonly isSolved?: boolean;
  /** What the pane shows in place of the lab's picture. */
  readonly instead?: "nothing" | "another view" | undefined;
}

export interface Drawn {
  readonly key: string;
  readonly run?: DrawnRun | undefined;
  readonly error?: string;
}

export interface Presentation {
  /** The test run that the sentence is about, unless that is about the learner's cluster. Its key changes with its numbers. */
  readonly request: (RunRequest & { readonly key: string }) | undefined;
  readonly run: DrawnRun | undefined;
  /** Whether the request is still open. Until then, `run` is the previous one. */
  readonly isDrawing: boolean;
  /** What the learner must know about the picture. */
  readonly remark: string | undefined;
  readonly reaction: Reaction;
}

export function present(sources: Sources): Presentation {
  const { card, state, position, drawn, instead } = sources;
  const request = requestRun(sources);
  const run = request && drawn?.run;
  const isDrawing = request !== undefined && request.key !== drawn?.key;
  const isCovered = instead === undefined && drawingOf(run, sources.live)?.hasQuestionMark === true;
  const found = sources.live?.found;
  const scene = { card, state, position, found, isCovered, showsRun: run !== undefined || isDrawing };
  const runRemark = request === undefined || isDrawing ? undefined : remarkOn(card, request, drawn);
  const remark = request === undefined ? remarkOnCluster(sources) : runRemark;
  const reaction = reactToAnswer(scene) ?? chooseReaction(scene);
  return { request, run, isDrawing, remark, reaction };
}

/** A check may also judge what no drawing has, such as a setting that would fail with other timings. A level may fail for a lack of trouble. */
function remarkOn(
  card: Shown["card"],
  { failure }: RunRequest,
  { run, error }: Partial<Drawn> = {},
): string | undefined {
  if (error !== undefined) return loopText.cannotDraw({ why: error });
  const drawing = drawingOf(run, undefined);
  const isBlank = drawing?.showsTrouble === false && drawing.hasQuestionMark !== true;
  return failure !== undefined && isBlank && !isAidedLevel(card) ? loopText.notDrawn() : undefined;
}

/** Files are graded in a fresh cluster, whereas the learner's Pods may still have the settings of an earlier attempt. */
function remarkOnCluster({ card, state, live, instead, isSolved }: Sources): string | undefined {
  const isShown = instead === undefined && mainActivityOf(card) === "files" && card.level === undefined;
  const disagrees = isSolved === true && live?.showsTrouble === true && !state.hasOwnChanges;
  return isShown && disagrees ? loopText.leftOver() : undefined;
}

export function drawingOf(run: DrawnRun | undefined, live: Sources["live"]): Sources["live"] {
  return run?.clip.kind === "picture" ? run.clip.drawing : live;
}

/** The failure that is told for the untouched lab, which the ending shows again as "Before". */
export function findOpening({ card, state: { result }, position }: Shown): Finding | undefined {
  if (result === undefined || refusalIn(result.report) !== undefined) return undefined;
  const isUntouched = card.takesCommands ? !result.isTouched : hasStarterFiles(card, result.submission);
  return isUntouched ? position.failure : undefined;
}

function requestRun(sources: Sources): Presentation["request"] {
  const { result } = sources.state;
  if (result === undefined || !hasRun(sources, result) || !needsRun(sources, result)) return undefined;
  const failure = findDrawnFailure(sources);
  const key = JSON.stringify([result.action.number, failure?.id, failure?.reason, failure?.facts, failure?.drawn]);
  const { submission } = result;
  return { key, submission, failure, opening: sources.opening, hasOtherFaults: hasOtherFaults(sources, result) };
}

/** Refused files and changes beyond the task's scope are judged before any run begins. */
function hasRun({ card, state, position: { failure }, instead }: Sources, result: Result): boolean {
  if (instead === "nothing" || state.hasOwnChanges || mainActivityOf(card) === "answers") return false;
  if (failure?.facts["what"] !== undefined && SCOPE_REASONS.includes(failure.reason)) return false;
  return refusalIn(result.report) === undefined && findNewGap(card, result) === undefined;
}

/**
 * A run that only repeats the learner's commands and waits is their own cluster, once that has caught up with it. Any
 * other has its own Pods and numbers: it applies files to a fresh cluster, injects faults, or sends requests.
 */
function needsRun({ card, position: { current, failure }, live }: Sources, result: Result): boolean {
  if (isAidedLevel(card) || card.level?.draws !== undefined) return drawsRun(card);
  if (failure === undefined) return result.isTouched;
  if (isQuestion(current) && isSpoiledByRun(card, current, result)) return false;
  const isOwnRun = card.takesCommands
    ? result.isTouched && (failure.drawn ?? failure.unreplayed) !== undefined && card.picture === "drawn"
    : result.isTouched || card.hasStory;
  return isOwnRun || live?.showsTrouble === false;
}

/** The test run would answer a prediction, and its numbers would be taken for those of a calculation. */
function isSpoiledByRun(card: Shown["card"], step: QuestionStep, { submission, action }: Result): boolean {
  return answerIn(submission.answers, step) === undefined || (card.kind === "calculation" && action.kind !== "change");
}

/** Whether a command has broken a guard while a goal is still open. In a file, one mistake often fails both. */
function hasOtherFaults({ card, position: { failure } }: Shown, { report }: Result): boolean {
  const isGuard = ({ id }: Finding): boolean => card.guards?.includes(id) === true;
  const own = findingsOf(card, report).filter(({ passed, blockedBy }) => !passed && blockedBy === undefined);
  return card.takesCommands && failure !== undefined && isGuard(failure) && !own.every(isGuard);
}
