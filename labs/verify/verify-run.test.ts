import { expect, test } from "vitest";
import { chapterOf } from "../chapters/index.ts";
import type { Quiz } from "../model/quiz.ts";
import { itemTrialsOf } from "./verify-quiz.ts";
import { runTrialsOf } from "./verify-run.ts";

const book = chapterOf("load-balancing")!.quiz;
const item = book.items.find(({ kind }) => kind === "fix")!;

function quizWith(step: string): Quiz {
  const run = {
    files: { "theme.yaml": "color: teal\n" },
    steps: [step],
    marks: ["red"],
    task: { file: "theme.yaml", apply: ["true"], right: [{ teal: "red" }], wrong: [{ teal: "pink" }] },
  };
  return { ...book, items: [item], runs: { [item.id]: run } };
}

const complaintAbout = (step: string): string => itemTrialsOf(quizWith(step), item, {}, "quick")[0]!().complaint;

test("a wrong fix has to show something in the book, but not in a teacher's quiz", () => {
  expect(complaintAbout("grep red theme.yaml")).toMatch(/pink.*`grep red theme.yaml` prints nothing/);
  expect(complaintAbout("cat theme.yaml | grep red")).toBe("");
  expect(runTrialsOf(quizWith("grep red theme.yaml"))).toMatchObject([{ isRight: true }]);
});
