// The worker's side of a quiz: it judges typed answers, and sets up a question's cluster as a playground.
import type { World } from "@workbook/engine";
import { quizOfChapter, judgeTypedAnswer, type QuestionRun, runOf, stageQuestion, variantsOf } from "@workbook/labs";
import { QUESTION_PLAYGROUND } from "../../session/playground.ts";
import type { JudgedAnswer } from "../../session/quiz-run.ts";
import { drawAnswer } from "./draw-run.ts";

export function serveJudge(run: QuestionRun, answer: string): JudgedAnswer {
  const judged = judgeTypedAnswer(run, answer);
  // In the page, the learner can correct the character before the answer counts.
  if (judged.lookalike !== undefined) return { kind: "lookalike", lookalike: judged.lookalike };
  const drawing = run.picture === undefined ? undefined : drawAnswer(run, judged);
  return { ...judged.verdict, transcript: judged.transcript, shortfall: judged.shortfall, drawing };
}

/** `playground` ends with `CHAPTER/QUESTION/VARIANT`. */
export function questionRunOf(playground: string): QuestionRun {
  const [chapter = "", id, index] = playground.slice(QUESTION_PLAYGROUND.length).split("/");
  const quiz = quizOfChapter(chapter);
  const variant = quiz?.items.filter((item) => item.id === id).flatMap(variantsOf)[Number(index)];
  const run = quiz && variant && runOf(quiz, variant);
  if (run === undefined) throw new Error(`there is no lab ${playground}`);
  return run;
}

export function questionWorldOf(playground: string): World {
  return stageQuestion(questionRunOf(playground)).execution.world;
}
