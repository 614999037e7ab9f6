import { readFileSync } from "node:fs";
import { quizzes } from "@workbook/labs";
import { noProgress } from "../../src/runtime/storage/progress.ts";
import { readProgress } from "../../src/runtime/storage/read-progress.ts";
import { makeQuestionIndex } from "../../src/tools/site-data/question-index.ts";
import { addInitScript } from "./support/init-script.ts";
import { axe, AXE, axeInDark, confirmQuestion, expect, test } from "./support/page.ts";
import { answer, openQuestion, pages, questionsOn, storedProgress } from "./support/quiz.ts";
import { OWN_CLOCK } from "./support/warm-profile.ts";

const index = makeQuestionIndex(pages);

const [old, sure, recent] = quizzes.flatMap(({ chapter, items }) =>
  items.flatMap((item) =>
    item.kind === "single" && item.variants === undefined && index[`${chapter}/${item.id}`]?.needsOptions !== true
      ? [{ key: `${chapter}/${item.id}`, id: item.id, right: item.options.find(({ isRight }) => isRight)?.id }]
      : [],
  ),
);

test("the review asks what is due, mistakes first, keeps its round, and exports the answers", AXE, async ({ page }) => {
  if (old === undefined || sure === undefined || recent === undefined) throw new Error("too few questions");
  const right = { at: Date.now(), isRight: true, isFirst: true, hash: null };
  const items = { [old.key]: [{ ...right, at: 1 }], [sure.key]: [{ ...right, isRight: false }], [recent.key]: [right] };
  await addInitScript(
    page,
    (text) => localStorage.getItem("workbook.record") ?? localStorage.setItem("workbook.record", text),
    JSON.stringify({ ...noProgress, items }),
  );
  await page.goto("/practice/");
  await expect(page.getByRole("link", { name: "Review 2 due" })).toBeVisible();
  await page.locator(".progress-link").click();
  await expect(page.locator(".progress-link")).toContainText("Reviews due 2");
  await page.getByRole("link", { name: "Review (2 due)" }).click();
  await expect(page.getByText("Questions due: 2")).toBeVisible();
  await page.locator(`[data-item="${sure.id}"]`).getByRole("button", { name: "Show the answer" }).click();
  await expect(page.getByText("Returns in this round")).toBeVisible();
  expect(await axe(page)).toEqual([]);
  expect(await axeInDark(page)).toEqual([]);
  for (const { id, right: option } of [old, sure]) {
    if (id === old.id) await page.reload();
    else await page.getByRole("button", { name: "Next question" }).click();
    await expect(page.locator(`[data-item="${id}"] .quiz-recall`)).toBeVisible();
    await expect(page.getByRole("radio")).toHaveCount(0);
    await page.getByRole("button", { name: "Show the options" }).click();
    await page.locator(`[data-item="${id}"] input[value="${option}"]`).check();
    await page.locator(`[data-item="${id}"] [type="submit"]`).first().click();
    await expect(page.getByText(id === old.id ? /Returns in \d+ days/ : "Returns tomorrow")).toBeVisible();
  }
  await page.getByRole("button", { name: "See the result" }).click();
  await expect(page.locator(".quiz-result")).toBeFocused();
  await expect(page.locator(".quiz-result")).toContainText(/1 of 2 correct.*corrected 1 mistake.*Worth rereading/);
  await page.reload();
  await expect(page.getByText(/^The next question is due on/)).toBeVisible();

  await page.goto("/progress/");
  const [download] = await Promise.all([
    page.waitForEvent("download"),
    page.getByRole("button", { name: "Export" }).click(),
  ]);
  const read = readProgress(readFileSync(await download.path(), "utf8"));
  const history = read.kind === "read" ? read.progress.items[sure.key] : undefined;
  expect(history?.map(({ isRight }) => isRight)).toEqual([false, false, true]);
});

test("cramming asks the chosen chapters, keeps its round, and stores no answers", AXE, async ({ page }) => {
  await page.goto("/review/?chapters=nonsense");
  await expect(page.getByRole("alert")).toContainText("no quiz: nonsense");
  await page.getByText("Cram chosen chapters").click();
  await page.locator('input[value="cni"]').check();
  expect(await axe(page, "main")).toEqual([]);
  await page.getByRole("button", { name: "Start cramming" }).click();
  await expect(page.getByText(`Cramming ${questionsOn("cni").length} questions`)).toBeVisible();
  await page.getByRole("button", { name: "Show the answer" }).click();
  await expect(page.locator('.quiz-steps [data-mark="wrong"]')).toHaveCount(1);
  await page.reload();
  await expect(page.locator(".quiz-steps [aria-current]")).toHaveText("2");
  expect(await storedProgress(page)).toBeNull();
});

test("an empty review asks a question that is missed in another tab", async ({ page, context }) => {
  await page.goto("/review/");
  await expect(page.getByText("Nothing is due")).toBeVisible();
  const { item } = questionsOn("probes")[0]!;
  const form = await openQuestion(await context.newPage(), "/probes/", item);
  await form.getByRole("button", { name: "Show the answer" }).click();
  await expect(page.locator(`[data-item="${item.id}"]`)).toBeVisible();
});

test("a review that stays open overnight counts what has become due", OWN_CLOCK, async ({ page }) => {
  const items = { [sure!.key]: [{ at: Date.now(), isRight: true, isFirst: true, hash: null }] };
  const record = JSON.stringify({ ...noProgress, items });
  await addInitScript(page, (text) => localStorage.setItem("workbook.record", text), record);
  await page.goto("/review/");
  await expect(page.getByText("Nothing is due")).toBeVisible();
  await page.clock.setFixedTime(Date.now() + 30 * 86_400_000);
  await page.dispatchEvent("body", "visibilitychange");
  await expect.soft(page.locator(".progress-link")).toContainText("Reviews due 1");
  await expect(page.locator(`[data-item="${sure!.id}"]`)).toBeVisible();
});

test("Delete all in another tab takes back the verdicts of a quiz and a round", async ({ page, context }) => {
  const { path } = pages.find(({ id }) => id === "probes")!;
  await openQuestion(page, path, questionsOn("probes")[0]!.item);
  await page.locator("[data-current] .quiz-buttons .button-text").click();
  await expect(page.locator(".quiz-bar[data-verdict]")).toHaveCount(1);
  const review = await context.newPage();
  await review.goto("/review/");
  await expect(review.locator("[data-item]")).toBeVisible();
  const other = await context.newPage();
  await other.goto("/progress/");
  await other.getByRole("button", { name: "Delete all" }).click();
  await confirmQuestion(other);
  await expect(page.locator(".quiz-bar[data-verdict]")).toHaveCount(0);
  await expect(review.locator("[data-item]")).toHaveCount(0);
});

test("a quiz's result leads to the review of its own mistakes, which raises its score", async ({ page }) => {
  const questions = questionsOn("probes").map(({ chapter, item }) => ({ key: `${chapter}/${item.id}`, item }));
  const { key, item } = questions.find((one) => one.item.kind === "single" && one.item.variants === undefined)!;
  const answered = (isRight: boolean) => [{ at: Date.now(), isRight, isFirst: true, hash: null }];
  const items = Object.fromEntries(questions.map((one) => [one.key, answered(one.key !== key)]));
  const record = JSON.stringify({ ...noProgress, items: { [sure!.key]: answered(false), ...items } });
  await addInitScript(page, (text) => (localStorage["workbook.record"] ??= text), record);
  await page.goto("/probes/#quiz");
  await page.getByRole("link", { name: "Review what you missed (1)" }).click();
  await expect(page.getByText("Mistakes to correct: 1")).toBeVisible();
  const form = page.locator(`[data-item="${item.id}"]`);
  if (index[key]?.needsOptions !== true) await form.getByRole("button", { name: "Show the options" }).click();
  await answer(form, key.split("/")[0], item, true);
  await page.getByRole("link", { name: "Back to the quiz" }).click();
  await expect(page.locator(".quiz-score")).toContainText("You have corrected 1 mistake since.");
  await expect(page.getByRole("link", { name: "Open the review" })).toBeInViewport();
});
