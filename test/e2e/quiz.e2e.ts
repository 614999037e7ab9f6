import { quizzes, variantFor } from "@workbook/labs";
import type { Locator, Page } from "@playwright/test";
import { VARIANT_SEED } from "../../src/components/variant-seed.ts";
import { readPages } from "../../src/tools/site-data/book.ts";
import { type PlacedQuestion, questionsIn, unplacedQuestions } from "../../src/tools/site-data/placement.ts";
import { top } from "../structure/tree.ts";
import { chapter, expect, test, scrollToHydrated, hydrateAll } from "./page.ts";

const pages = readPages(top);

type Item = (typeof quizzes)[number]["items"][number];

/** Answers one question right or wrong, by its kind. */
async function answer(form: Locator, item: Item, isRight: boolean): Promise<void> {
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
    case "order":
      if (isRight) await sort(form, item);
      break;
  }
  await form.locator('[type="submit"]').first().click();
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

async function showQuestion(form: Locator): Promise<void> {
  await expect(form).not.toHaveClass("quiz-served");
  const index = await form.locator("xpath=../preceding-sibling::li").count();
  await form.page().locator(".quiz:visible .quiz-steps button").nth(index).click();
}

async function answerAll(page: Page, questions: readonly PlacedQuestion[]): Promise<void> {
  for (const { chapter: quiz, item } of questions) {
    const form = page.locator(`[data-chapter="${quiz}"] [data-item="${item.id}"]`);
    await showQuestion(form);
    const attempts = item.kind === "order" ? 0 : 1;
    if (attempts > 0) {
      await answer(form, variantFor(item, VARIANT_SEED, 0), false);
      await expect(form.locator(".quiz-feedback li").first()).toBeVisible();
      await form.getByRole("button", { name: "Try again" }).click();
    }
    await answer(form, variantFor(item, VARIANT_SEED, attempts), true);
    await expect(form.locator(".quiz-feedback.is-right")).toBeVisible();
  }
  await expect(page.locator(".quiz-result:visible")).toHaveText(`${questions.length} of ${questions.length} correct`);
}

async function openExtraQuestions(page: Page, subject: string): Promise<Locator> {
  await page.goto("/labs/");
  await hydrateAll(page);
  await page.getByLabel("Subject").selectOption(subject);
  await page.getByText(/extra question/).click();
  return scrollToHydrated(page.locator(".quiz"));
}

/** The chapter whose quiz has every kind of question: it stands for the others where there is no time for all of them. */
const everyKind = "probes";

const unplaced = unplacedQuestions(pages, quizzes);

for (const shown of pages) {
  const questions = questionsIn(shown, pages, quizzes).filter(({ isNotes }) => !isNotes);
  const extra = unplaced.filter(
    ({ chapter: quiz }) => (pages.find(({ id }) => id === quiz)?.into ?? quiz) === shown.id,
  );
  const total = questions.length + extra.length;
  if (total === 0) continue;
  const title = `every question of ${shown.id} can be got wrong, explained, and got right; the page remembers`;
  test(title, { tag: shown.id === everyKind ? "@main" : "@walk" }, async ({ page }) => {
    if (questions.length > 0) {
      await page.goto(shown.path);
      await hydrateAll(page);
      await answerAll(page, questions);
      await page.reload();
      await expect(page.locator(".quiz-result:visible")).toHaveText(
        `${questions.length} of ${questions.length} correct`,
      );
    }
    if (extra.length > 0) {
      await openExtraQuestions(page, shown.id);
      await answerAll(page, extra);
    }
    await page.goto("/progress/");
    await expect(page.locator(`[data-quiz="${shown.id}"]`)).toContainText(`${total} of ${total} correct`);
  });
}

test("the quiz that stands for all has every kind of question", () => {
  const kindsOf = (chosen: typeof quizzes): readonly string[] =>
    [...new Set(chosen.flatMap(({ items }) => items.map(({ kind }) => kind)))].toSorted();
  expect(kindsOf(quizzes.filter((quiz) => quiz.chapter === everyKind))).toEqual(kindsOf(quizzes));
});

test("the options are shuffled for each visit and attempt, and stay in place while one is judged", async ({ page }) => {
  const orderIn = (part: Locator): Promise<readonly (string | null)[]> =>
    part
      .locator("fieldset .option input[name^=item-]")
      .evaluateAll((all) => all.map((one) => one.getAttribute("value")));
  const box = page.locator(`[data-quiz="${everyKind}"]`);
  const visit = async (): Promise<readonly (string | null)[]> => orderIn(await openExtraQuestions(page, everyKind));
  const first = await visit();
  expect(await visit()).not.toEqual(first);
  // Six options have 720 orders, so four equal ones in a row are no coincidence.
  const form = box.locator('[data-item="mechanisms"]');
  await showQuestion(form);
  const orders = new Set<string>();
  for (let attempt = 0; attempt < 4; attempt++) {
    const shown = await orderIn(form);
    await form.getByRole("button", { name: /^Skip/ }).click();
    expect(await orderIn(form)).toEqual(shown);
    orders.add(shown.join());
    await form.getByRole("button", { name: "Try again" }).click();
  }
  expect(orders.size).toBeGreaterThan(1);
});

test("what is no number is not judged", async ({ page }) => {
  await page.goto(chapter);
  await scrollToHydrated(page.locator(".quiz").first());
  const form = page.locator("[data-item]", { has: page.locator('input[name$="-number"]') }).first();
  await showQuestion(form);
  await form.locator("input[name$='-number']").fill("often");
  await form.locator('[type="submit"]').first().click();
  await expect(form.locator("input:invalid")).toBeFocused();
  await expect(form.locator(".quiz-feedback")).toHaveCount(0);
});

test("a skipped question is explained", async ({ page }) => {
  await page.goto(chapter);
  await scrollToHydrated(page.locator(".quiz").first());
  const form = page.locator("[data-item]").first();
  await form.getByRole("button", { name: /^Skip/ }).click();
  await expect(form.locator(".quiz-feedback li").first()).toBeVisible();
});

test("a link opens its question alone and without the dock, and print has all questions", async ({ page }) => {
  const shown = pages.find(({ id }) => id === everyKind)!;
  const ids = questionsIn(shown, pages, quizzes).flatMap(({ item, isNotes }) => (isNotes ? [] : [`quiz-${item.id}`]));
  const visible = page.locator(".quiz-items > li:visible");
  await page.goto(`${chapter}#${ids[1]}`);
  await expect(visible).toHaveId(ids[1]!);
  await expect(visible).toBeInViewport();
  await expect(page.locator(".dock-early")).toHaveCSS("opacity", "0");
  await visible.getByRole("button", { name: /^Skip/ }).click();
  await visible.getByRole("button", { name: "Next question" }).click();
  await expect(visible).toHaveId(ids[2]!);
  await expect(visible).toBeFocused();
  await page.emulateMedia({ media: "print" });
  await expect(visible).toHaveCount(ids.length);
});
