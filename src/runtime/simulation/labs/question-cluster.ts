// Sets up the cluster of a quiz question as a playground.
import type { World } from "@workbook/engine";
import { quizOfChapter, type QuestionRun, runOf, stageQuestion, variantsOf } from "@workbook/labs";
import { QUESTION_PLAYGROUND } from "../../protocol/playground.ts";

/** `playground` ends with `CHAPTER/QUESTION/VARIANT`. */
export function questionRunOf(playground: string): QuestionRun {
  const [chapter, id, index] = playground.slice(QUESTION_PLAYGROUND.length).split("/");
  const quiz = quizOfChapter(chapter);
  const variant = quiz?.items.filter((item) => item.id === id).flatMap(variantsOf)[Number(index)];
  const run = quiz && variant && runOf(quiz, variant);
  if (run === undefined) throw new Error(`there is no lab ${playground}`);
  return run;
}

export function questionWorldOf(playground: string): World {
  return stageQuestion(questionRunOf(playground)).execution.world;
}
