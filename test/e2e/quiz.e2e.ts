import { isProduced, quizzes, variantFor } from "@workbook/labs";
import type { Locator, Page } from "@playwright/test";
import { VARIANT_SEED } from "../../src/features/quiz/variant-seed.ts";
import { type PlacedQuestion, unplacedQuestions } from "../../src/tools/site-data/placement.ts";
import { axe, AXE, expect, test, scrollToHydrated, hydrateAll } from "./support/page.ts";
import { answer, pages, questionsOn } from "./support/quiz.ts";

async function showQuestion(form: Locator): Promise<void> {
  await expect(form).not.toHaveClass("quiz-served");
  const index = await form.locator("xpath=../preceding-sibling::li").count();
  await form.page().locator(".quiz:visible .quiz-steps button").nth(index).click();
}

/** Misses each question before getting it right, except for the first. Only that one scores. */
async function answerAll(page: Page, questions: readonly PlacedQuestion[]): Promise<void> {
  await page.emulateMedia({ reducedMotion: "reduce" });
  await page.getByRole("button", { name: "Start the quiz" }).click();
  for (const [index, { chapter, item }] of questions.entries()) {
    const form = page.locator(`[data-chapter="${chapter}"] [data-item="${item.id}"]`);
    await expect(form).not.toHaveClass("quiz-served");
    const isRetried = index > 0 && !isProduced(item);
    if (index > 0) {
      await answer(form, chapter, variantFor(item, VARIANT_SEED, 0), false);
      if (isProduced(item)) await expect(form.getByRole("status")).toContainText(/Hint: \S/);
      else await expect(form.locator(".quiz-why:visible").first()).toBeVisible();
    }
    if (isRetried) await form.getByRole("button", { name: "Try again" }).click();
    await answer(form, chapter, variantFor(item, VARIANT_SEED, isRetried ? 1 : 0), true);
    await form.getByRole("button", { name: /^(Next question|See the result)$/ }).press("Enter");
  }
  await expect(page.locator(".quiz-result")).toContainText(`1 of ${questions.length} correct on the first attempt`);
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

const { path } = pages.find(({ id }) => id === "termination")!;

const unplaced = unplacedQuestions(pages, quizzes);

for (const shown of pages) {
  const questions = questionsOn(shown.id);
  const extra = unplaced.filter(({ chapter: quiz }) => quiz === shown.id || shown.merged.some(({ id }) => id === quiz));
  // A further question counts only once it is answered correctly.
  const total = questions.length + Math.sign(extra.length);
  if (total === 0) continue;
  const title = `every question of ${shown.id} can be got wrong, explained, and got right; the first attempt counts`;
  test(title, { tag: shown.id === everyKind ? "@main" : "@walk" }, async ({ page }) => {
    if (questions.length > 0) {
      await page.goto(shown.path);
      await hydrateAll(page);
      await answerAll(page, questions);
      await page.reload();
      await expect(page.locator(".quiz-result")).toContainText(`1 of ${questions.length} correct`);
    }
    if (extra.length > 0) {
      await openExtraQuestions(page, shown.id);
      await answerAll(page, extra);
    }
    await page.goto("/progress/");
    await expect(page.locator(`[data-quiz="${shown.id}"]`)).toContainText(
      `${Math.sign(questions.length) + Math.sign(extra.length)} of ${total} correct`,
    );
  });
}

// quiz-runs.e2e.ts tests the typed kinds.
test("the quiz that stands for all has every kind of question", () => {
  const kindsOf = (chosen: typeof quizzes): readonly string[] =>
    [
      ...new Set(chosen.flatMap(({ items }) => items.filter((item) => !isProduced(item)).map(({ kind }) => kind))),
    ].toSorted();
  expect(kindsOf(quizzes.filter((quiz) => quiz.chapter === everyKind))).toEqual(kindsOf(quizzes));
});

test("the options are shuffled for each visit and attempt, and stay in place while one is judged", async ({ page }) => {
  const orderIn = (part: Locator): Promise<readonly (string | null)[]> =>
    part
      .locator("fieldset .option input[name^=item-], [data-option]")
      .evaluateAll((all) => all.map((one) => one.getAttribute("value") ?? one.getAttribute("data-option")));
  const box = page.locator(`[data-quiz="${everyKind}"]`);
  const visit = async (): Promise<readonly (string | null)[]> => orderIn(await openExtraQuestions(page, everyKind));
  const first = await visit();
  expect(await visit()).not.toEqual(first);
  // Even three options repeat their order twelve times only once in 300 million runs.
  const id = await box.locator("[data-item]:has(.option:nth-child(3))").first().getAttribute("data-item");
  const form = box.locator(`[data-item="${id}"]`);
  await showQuestion(form);
  const orders = new Set<string>();
  for (let attempt = 0; attempt < 12 && orders.size < 2; attempt++) {
    const shown = await orderIn(form);
    await form.getByRole("button", { name: "Show the answer" }).click();
    expect(await orderIn(form)).toEqual(shown);
    orders.add(shown.join());
    await form.getByRole("button", { name: "Try again" }).click();
  }
  expect(orders.size).toBeGreaterThan(1);
});

test("what is no number is not judged", async ({ page }) => {
  await page.goto(path);
  await scrollToHydrated(page.locator(".quiz").first());
  const form = page.locator("[data-item]", { has: page.locator('input[name$="-number"]') }).first();
  await showQuestion(form);
  await form.locator("input[name$='-number']").fill("often");
  await form.locator('[type="submit"]').first().click();
  await expect(form.locator("input:invalid")).toBeFocused();
  await expect(form.locator("[data-verdict]")).toHaveCount(0);
});

test(
  "skipped questions are explained, and the result leads to their sections, onward, and to a review that counts",
  AXE,
  async ({ page }) => {
    await page.goto(path);
    const quiz = await scrollToHydrated(page.locator(".quiz").first());
    await quiz.getByRole("button", { name: "Start the quiz" }).click();
    for (const { item } of questionsOn("termination")) {
      const form = quiz.locator(`[data-item="${item.id}"]`);
      await form.getByRole("button", { name: "Show the answer" }).click();
      await expect(form.locator(".quiz-why:visible").first()).toBeVisible();
      await page.keyboard.press("Enter");
    }
    await expect(quiz.locator(".quiz-result")).toBeFocused();
    await expect(quiz.getByRole("link", { name: /^Next chapter/ })).toBeVisible();
    expect(await axe(page, ".quiz")).toEqual([]);
    const section = quiz.locator(".quiz-links a").first();
    await section.click();
    await expect(
      page
        .locator("h2, h3")
        .filter({ hasText: await section.innerText() })
        .first(),
    ).toBeInViewport();
    await quiz.getByRole("link", { name: /^Review what you missed/ }).click();
    await expect(page.getByText(`Mistakes to correct: ${questionsOn("termination").length}`)).toBeVisible();
  },
);

test("a link opens its question alone, and print has all questions", async ({ page }) => {
  const ids = questionsOn("termination").map(({ item }) => `quiz-${item.id}`);
  const visible = page.locator(".quiz-items > li:visible");
  await page.goto(`${path}#${ids[1]}`);
  await expect(visible).toHaveId(ids[1]!);
  await expect(visible).toBeInViewport();
  await visible.getByRole("button", { name: "Show the answer" }).click();
  await visible.getByRole("button", { name: "Next question" }).click();
  await expect(visible).toHaveId(ids[2]!);
  await expect(visible.and(page.locator(":focus-within"))).toBeVisible();
  await page.emulateMedia({ media: "print" });
  await expect(visible).toHaveCount(ids.length);
});
