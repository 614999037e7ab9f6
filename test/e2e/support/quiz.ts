// Answers quiz questions as a learner would, with the keys from their data.
import type { Locator, Page } from "@playwright/test";
import { type Item, quizzes, referenceAnswerOf, runOf } from "@workbook/labs";
import { answerOfSample } from "../../../labs/format/question-run.ts";
import { readPages } from "../../../src/tools/site-data/book.ts";
import { type PlacedQuestion, questionsIn } from "../../../src/tools/site-data/placement.ts";
import { top } from "../../structure/tree.ts";
import { expect } from "./page.ts";

export const pages: ReturnType<typeof readPages> = readPages(top);

export function questionsOn(id: string): readonly PlacedQuestion[] {
  const page = pages.find((candidate) => candidate.id === id)!;
  return questionsIn(page, pages, quizzes).filter(({ isNotes }) => !isNotes);
}

export async function openQuestion(page: Page, path: string, { id }: Item): Promise<Locator> {
  await page.goto(`${path}#quiz-${id}`);
  const form = page.locator(`[data-item="${id}"]:not(.quiz-served)`);
  await expect(form.locator(".quiz-bar")).toBeVisible();
  return form;
}

export function storedProgress(page: Page): Promise<string | null> {
  return page.evaluate(() => localStorage.getItem("workbook.record"));
}

export function solutionOf(chapter: string, variant: Item): string {
  const quiz = quizzes.find((candidate) => candidate.chapter === chapter)!;
  return referenceAnswerOf(runOf(quiz, variant)!);
}

function wrongFix(chapter: string, variant: Item): string {
  const quiz = quizzes.find((candidate) => candidate.chapter === chapter)!;
  const run = runOf(quiz, variant)!;
  return answerOfSample(run, run.task!.wrong[0]!);
}

/** The last field takes any lines that the new text adds. */
async function editManifest(form: Locator, text: string): Promise<void> {
  const fields = form.locator("textarea");
  await expect(fields.first()).toBeVisible();
  const before = await fields.evaluateAll((all: HTMLTextAreaElement[]) => all.map(({ value }) => value));
  const after = text.trimEnd().split("\n");
  for (const [index, line] of before.entries()) {
    const wanted = after.slice(index, index === before.length - 1 ? undefined : index + 1).join("\n");
    if (wanted !== line) await fields.nth(index).fill(wanted);
  }
}

/** Answers one question right or wrong, by its kind. */
export async function answer(form: Locator, chapter: string, item: Item, isRight: boolean): Promise<void> {
  await enterAnswer(form, chapter, item, isRight);
  await form.getByRole("button", { name: "Check", exact: true }).click();
  await expect(form.locator(".quiz-bar")).toHaveAttribute("data-verdict", isRight ? "good" : "bad");
}

export async function enterAnswer(form: Locator, chapter: string, item: Item, isRight: boolean): Promise<void> {
  switch (item.kind) {
    case "single":
    case "predict-output":
    case "predict-run":
      await form.locator(`input[value="${item.options.find((option) => option.isRight === isRight)?.id}"]`).check();
      break;
    case "multiple":
      for (const option of item.options)
        if (option.isRight === isRight) await form.locator(`input[value="${option.id}"]`).check();
      break;
    case "number":
      await form.locator('input[type="text"]').fill(isRight ? String(item.right) : "987654");
      break;
    case "text":
      await form.locator('input[type="text"]').fill(isRight ? (item.accepted[0] ?? "") : "nonsense");
      break;
    case "match":
      for (const left of item.left) {
        const wrong = item.right.find((id) => id !== item.pairs[left]);
        await form
          .locator(`select[name="item-${item.id}-${left}"]`)
          .selectOption((isRight ? item.pairs[left] : wrong) ?? "");
      }
      break;
    case "command":
      await form.locator("textarea").fill(isRight ? solutionOf(chapter, item) : "kubectl create configmap unrelated");
      break;
    case "fix":
      await editManifest(form, isRight ? solutionOf(chapter, item) : wrongFix(chapter, item));
      break;
    case "order":
      if (isRight) await sort(form, item);
      break;
  }
}

/** Moves whatever stands too early down, one place at a time, until every pair stands in its order. */
async function sort(form: Locator, item: Extract<Item, { kind: "order" }>): Promise<void> {
  const order = await form
    .locator('button[data-side="up"]')
    .evaluateAll((buttons) => buttons.map((button) => button.dataset["step"] ?? ""));
  for (let moves = 0; moves < order.length ** 3; moves++) {
    const broken = item.before.find(([first, second]) => order.indexOf(first) > order.indexOf(second));
    if (broken === undefined) return;
    const at = order.indexOf(broken[1]);
    await form
      .locator(".order-answer li")
      .nth(at)
      .getByRole("button", { name: /^Move down/ })
      .click();
    order.splice(at, 2, order[at + 1] ?? "", order[at] ?? "");
  }
}
