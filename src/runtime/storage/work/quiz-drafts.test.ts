import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { latestQuizDraft, storeQuizDraft } from "./quiz-drafts.ts";

const drain = { id: "maintenance/drain", hash: "a", occasion: "quiz", turn: 0, text: "kubectl drain" } as const;
const cordon = { ...drain, id: "maintenance/cordon", text: "kubectl cordon" };

beforeEach(() => {
  const items = new Map<string, string>();
  vi.stubGlobal("sessionStorage", {
    getItem: (key: string) => items.get(key) ?? null,
    setItem: (key: string, text: string) => items.set(key, text),
    removeItem: (key: string) => items.delete(key),
  });
});
afterEach(() => vi.unstubAllGlobals());

test("a quiz returns to the unsolved question that was edited last", () => {
  for (const draft of [drain, cordon]) storeQuizDraft(draft);
  expect(latestQuizDraft([drain, cordon], "quiz")).toEqual(cordon);
  storeQuizDraft({ ...cordon, text: "" });
  expect(latestQuizDraft([drain, cordon], "quiz")).toEqual(drain);
});

test("a draft reaches neither the review nor a changed question", () => {
  storeQuizDraft(drain);
  expect(latestQuizDraft([drain], "review")).toBeUndefined();
  expect(latestQuizDraft([{ ...drain, hash: "b" }], "quiz")).toBeUndefined();
});

test.each(["{", "7", "[null]", JSON.stringify([{ ...drain, text: 7 }])])(
  "the damaged drafts %s are left out",
  (text) => {
    sessionStorage.setItem("workbook.quiz-drafts", text);
    expect(latestQuizDraft([drain], "quiz")).toBeUndefined();
  },
);
