// Each misconception names a run that disproves it. Most are runs of a question, which `quizTrialsOf` compares with the
// question's key. This file runs the others, and counterexamples.txt has the result of each beside its misconception.
import { expect, test } from "vitest";
import { experiments, misconceptions, quizzes } from "../catalog/contents.ts";

const questions = quizzes.flatMap(({ chapter, items, runs = {} }) =>
  items
    .filter(({ id, key }) => key.from === "engine" || id in runs)
    .map(({ id, key }) => ({
      run: key.from === "engine" ? key.experiment : `${chapter}-${id}`,
    })),
);
const withoutQuestion = misconceptions.filter(
  ({ counterexample }) => !questions.some(({ run }) => run === counterexample),
);

test("every experiment confirms a key or disproves a misconception", () => {
  const used = new Set([
    ...questions.map(({ run }) => run),
    ...withoutQuestion.map(({ counterexample }) => counterexample),
  ]);
  expect(Object.keys(experiments).filter((name) => !used.has(name))).toEqual([]);
});

test("a counterexample that no question runs still has the result that disproves its misconception", async () => {
  expect(withoutQuestion.filter(({ counterexample }) => !(counterexample in experiments))).toEqual([]);
  const lines = withoutQuestion.map(
    ({ id, counterexample }) => `${id}: ${counterexample} → ${experiments[counterexample]?.({})}\n`,
  );
  await expect(lines.toSorted().join("")).toMatchFileSnapshot("./counterexamples.txt");
});
