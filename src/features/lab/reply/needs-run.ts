// Decides whether a lab's picture shows a test run in place of the learner's own cluster. A test run is one play of the
// learner's work in a fresh cluster, so it has its own Pods and numbers.
import type { Finding } from "@workbook/labs";
import { type BenchCard, isAidedLevel } from "../../../runtime/protocol/card.ts";
import { findCompleteAnswer } from "../model/steps/parts.ts";
import type { Result } from "../model/grade/state.ts";
import { isQuestion, type QuestionStep } from "../model/steps/steps.ts";
import type { PictureSources } from "./reply.ts";

export function needsRun(sources: PictureSources, result: Result): boolean {
  const { card, state, position, live: clusterDrawing, insteadOfPicture } = sources;
  const { current: step, failure } = position;
  if (insteadOfPicture === "nothing") return false;
  // In a lab about files, the learner has changed the cluster with a command, which no test run includes.
  if (state.isClusterChangedByHand) return false;
  // The caller's `requestDrawing` then follows the level's definition, and drops a run that it does not ask for.
  if (isSetByLevel(card)) return true;
  // With nothing failing, the run shows that the learner's change works, if they have made one.
  if (failure === undefined) return result.isTouched;
  if (isQuestion(step) && wouldSpoilQuestion(card, step, result)) return false;
  const clusterHidesFailure = clusterDrawing?.showsTrouble === false;
  return clusterHidesFailure || showsMoreThanCluster(card, result, failure);
}

/**
 * Whether a level's definition says what to draw. That of an aided level, any in a series but the last, always does.
 */
function isSetByLevel(card: BenchCard): boolean {
  return isAidedLevel(card) || card.level?.draws !== undefined;
}

function wouldSpoilQuestion(card: BenchCard, step: QuestionStep, { submission, action }: Result): boolean {
  // The run would give the answer away.
  const isUnanswered = findCompleteAnswer(submission.answers, step) === undefined;
  if (isUnanswered) return true;
  // The run's numbers would be taken for those of the calculation, unless the run follows an edit or a command.
  return card.kind === "calculation" && action.kind !== "change";
}

/** Whether the test run has something to show that the learner's own cluster does not. */
function showsMoreThanCluster(card: BenchCard, { isTouched }: Result, failure: Finding): boolean {
  const { hasStory: injectsFaults, takesCommands } = card;
  // Changed files are tested in a fresh cluster, which is always worth showing.
  if (!takesCommands) return isTouched || injectsFaults;
  // A run of commands only repeats what the learner has seen, unless it adds faults or requests.
  const hasOwnDrawing = card.picture === "drawn";
  return isTouched && hasOwnDrawing && hadFaultsOrRequests(failure);
}

/**
 * Only a run that injects faults or sends requests has random parameters, which its failure has in one of two fields.
 */
function hadFaultsOrRequests({ drawn: parametersForReplay, unreplayed: parametersWithoutReplay }: Finding): boolean {
  return parametersForReplay !== undefined || parametersWithoutReplay !== undefined;
}
