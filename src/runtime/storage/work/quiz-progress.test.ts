import { expect, test } from "vitest";
import { mergeProgress, noProgress, type Progress, readProgress } from "../progress.ts";
import { createProgressStore } from "../progress-store.ts";
import { markOf, type Occasion, storedAnswers, withAnswer } from "./quiz-progress.ts";

const question = { id: "cni/q", hash: "h" };

const answer = (progress: Progress, at: number, isRight: boolean, occasion: Occasion = "quiz"): Progress =>
  withAnswer(progress, question, { at, isRight, wasSure: false }, occasion);

const markIn = (progress: Progress): string | undefined => markOf(storedAnswers(progress, question));

const missed = answer(noProgress, 1, false);

test("a retry and practice change nothing, and a review corrects a mistake without erasing it", () => {
  expect(answer(missed, 2, true)).toEqual(missed);
  expect(answer(missed, 2, true, "practice")).toEqual(missed);
  expect(answer(noProgress, 2, true, "practice")).toEqual(noProgress);
  expect(markIn(answer(missed, 2, true, "review"))).toBe("corrected");
});

test("a tab that has not heard of the first attempt cannot replace it", () => {
  const texts = new Map<string, string>();
  const storage = {
    getItem: (key: string) => texts.get(key) ?? null,
    setItem: (key: string, text: string) => void texts.set(key, text),
    removeItem: (key: string) => void texts.delete(key),
  };
  const staleTab = createProgressStore(storage);
  createProgressStore(storage).update((progress) => answer(progress, 1, false));
  staleTab.update((progress) => answer(progress, 2, true));
  expect(createProgressStore(storage).state().progress).toEqual(missed);
});

test.each([
  ["today's", missed.items[question.id]],
  ["the first release's", { isRight: false, wasRightFirst: false, attempts: 1, savedAt: 1, hash: "h" }],
])("a mistake in %s format survives an export and a merge with a later right answer", (_, item) => {
  const read = readProgress(JSON.stringify({ ...noProgress, items: { [question.id]: item } }));
  const imported = read.kind === "read" ? read.progress : noProgress;
  const elsewhere = answer(noProgress, 2, true);
  expect(markIn(imported)).toBe("wrong");
  expect(markIn(mergeProgress(imported, elsewhere))).toBe("corrected");
  expect(markIn(mergeProgress(elsewhere, imported))).toBe("corrected");
});

test("a rewritten question has a new first attempt", () => {
  const rewritten = { ...question, hash: "new" };
  const progress = withAnswer(missed, rewritten, { at: 2, isRight: true, wasSure: false }, "quiz");
  expect(markOf(storedAnswers(progress, rewritten))).toBe("right");
});
