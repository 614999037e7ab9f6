// The chapter and the quiz on which the tests of kept work are done.
import { quizzes } from "@workbook/labs";
import { storedHashesById } from "../../../src/cards/stored-hashes.ts";
import { pages, questionsOn } from "./quiz.ts";

export const TERMINATION = pages.find(({ id }) => id === "termination")!.path;
export const QUIZ = questionsOn("termination").map(({ item }) => item);

/** An export in which the whole quiz was answered once, with this many mistakes. */
export function exportOfQuiz(mistakes: number): string {
  const hashes = storedHashesById(quizzes);
  const items = QUIZ.map((item, index) => {
    const isRight = index >= mistakes;
    const id = `termination/${item.id}`;
    return [id, { isRight, wasRightFirst: isRight, attempts: 1, savedAt: 1, hash: hashes[id] }];
  });
  return JSON.stringify({ schema: "workbook.progress/v1", labs: {}, items: Object.fromEntries(items) });
}
