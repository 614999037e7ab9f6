import { expect, test } from "vitest";
import { mergeProgress, noProgress, type Progress } from "../progress.ts";
import { createProgressStore } from "../progress-store.ts";
import { markOf, type Occasion, storedAnswers, withAnswer } from "./quiz-progress.ts";

const question = { id: "cni/q", hash: "h" };

const answer = (progress: Progress, at: number, isRight: boolean, occasion: Occasion = "quiz"): Progress =>
  withAnswer(progress, question, { at, isRight }, occasion);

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

test("of the first attempts in two browsers, the better one counts, whichever came first", () => {
  for (const at of [0, 2]) {
    const elsewhere = answer(noProgress, at, true);
    expect([markIn(mergeProgress(missed, elsewhere)), markIn(mergeProgress(elsewhere, missed))]).toEqual([
      "right",
      "right",
    ]);
  }
});

test("a later miss in the review lowers no mark", () => {
  const marks = [answer(noProgress, 1, true), answer(missed, 2, true, "review")].map((before) =>
    markIn(answer(before, 3, false, "review")),
  );
  expect(marks).toEqual(["right", "corrected"]);
});

test("a rewritten question has a new first attempt", () => {
  const rewritten = { ...question, hash: "new" };
  const progress = withAnswer(missed, rewritten, { at: 2, isRight: true }, "quiz");
  expect(markOf(storedAnswers(progress, rewritten))).toBe("right");
});
