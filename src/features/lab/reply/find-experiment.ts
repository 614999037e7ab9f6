// Chooses the experiment: the simulation that is played after the learner has answered a question, to show what really
// happens.
import { areRelated } from "@workbook/labs";
import type { BenchCard } from "../../../runtime/protocol/card.ts";
import {
  isOnlyAbout,
  listObserved,
  type ReplayRequest,
  replayRequestFor,
} from "../../../workbench/watch/replay-request.ts";
import { STARTER_RUNS } from "../model/evaluator/starter-runs.ts";
import type { Result } from "../model/grade/state.ts";
import { isQuestion, type QuestionStep } from "../model/steps/steps.ts";
import type { Situation } from "./reply.ts";
import { findCompleteAnswer, rowsOf } from "../model/steps/parts.ts";
import { judgeStep } from "../model/steps/verdict.ts";

/** Returns the request to play the experiment. Undefined if it is not needed, or would give an answer away. */
export function findExperiment(situation: Situation): ReplayRequest | undefined {
  const { card, position, state } = situation;
  const { result } = state;
  // `isChosen` means that the learner has just answered the current step, or has gone back to it.
  const { current: step, isChosen } = position;
  if (!isQuestion(step) || result === undefined || !isChosen) return undefined;
  const verdict = judgeStep(card, step, result);
  const isUnanswered = verdict.kind === "open";
  if (isUnanswered || isShownElsewhere(card, step, result)) return undefined;
  // The learner should try a calculation again, and the experiment would do it for them.
  if (card.kind === "calculation" && verdict.kind !== "right") return undefined;
  const mistakes = verdict.kind === "wrong" ? verdict.findings : [];
  const request = replayRequestFor(card, step.id, mistakes);
  if (request === undefined) return undefined;
  const givesAnswerAway = revealsOtherRows(card, step, result, request) || revealsLaterCalculation(situation, request);
  return givesAnswerAway ? undefined : request;
}

/** Whether the learner sees the true answer without an experiment. */
function isShownElsewhere(card: BenchCard, { question }: QuestionStep, result: Result): boolean {
  const isLookedUpInCluster = card.observations?.includes(question.id) === true;
  // `STARTER_RUNS` has the labs whose picture answers their questions, until the learner changes something.
  const isInLabPicture = !result.isTouched && STARTER_RUNS.has(card.id);
  return isLookedUpInCluster || isInLabPicture;
}

/** A question may be a table, with one step for each row. Whether the experiment shows other rows too early. */
function revealsOtherRows(
  card: BenchCard,
  { question }: QuestionStep,
  result: Result,
  request: ReplayRequest,
): boolean {
  const areAllRowsAnswered = rowsOf(question).every((row) =>
    findCompleteAnswer(result.submission.answers, { question, row }),
  );
  return !areAllRowsAnswered && !isOnlyAbout(card, request);
}

/** Whether the experiment shows a value that a later, unanswered question asks the learner to calculate. */
function revealsLaterCalculation({ card, position: { steps, current } }: Situation, request: ReplayRequest): boolean {
  if (card.kind !== "calculation") return false;
  const currentIndex = steps.findIndex(({ id }) => id === current?.id);
  const unanswered = steps.slice(currentIndex + 1).filter((step) => isQuestion(step) && !step.isAnswered);
  // An id is `question` or `question/row`. Two are related if they are equal, or one is a row of the other.
  const shownIds = listObserved(card, request);
  return unanswered.some(({ id }) => shownIds.some((shownId) => areRelated(shownId, id)));
}
