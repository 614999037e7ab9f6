// Which run answers the current question in the lab's picture.
import { type BenchCard, mainActivityOf } from "../../../runtime/protocol/card.ts";
import { isOnlyAbout, type ReplayRequest, replayRequestFor } from "../../../workbench/watch/replay-request.ts";
import { isGuess, isQuestion, type QuestionStep } from "../loop/steps.ts";
import type { Scene } from "../result/reaction.ts";
import { answerIn, rowsOf } from "./parts.ts";
import { judgeStep } from "./verdict.ts";

/** The experiment to play. Undefined before the answer, and where the lab's own picture shows it. */
export function findExperiment(scene: Pick<Scene, "card" | "state" | "position">): ReplayRequest | undefined {
  const { card, position } = scene;
  const { result } = scene.state;
  const step = position.current;
  if (!isQuestion(step) || result === undefined || !position.isChosen) return undefined;
  const { question } = step;
  const verdict = judgeStep(card, step, result);
  if (verdict.kind === "open" || card.observations?.includes(question.id) === true) return undefined;
  // The run would do the calculation for the learner.
  if (verdict.kind !== "right" && card.kind === "calculation") return undefined;
  if (!result.isTouched && isAboutStarter(card, step)) return undefined;
  const request = replayRequestFor(card, step.id, verdict.kind === "wrong" ? verdict.findings : []);
  const isComplete = rowsOf(question).every((row) => answerIn(result.submission.answers, { question, row }));
  return request !== undefined && (isComplete || isOnlyAbout(card, request)) ? request : undefined;
}

/** Whether the lab's only experiment is the bad day of its starter files, which its picture draws. */
function isAboutStarter(card: BenchCard, step: QuestionStep): boolean {
  const { picture, hasStory, demonstrations = [] } = card;
  const drawsBadDay = picture === "drawn" && hasStory && mainActivityOf(card) === "files";
  return drawsBadDay && isGuess(card, step) && demonstrations.length === 1;
}
