import { readFileSync } from "node:fs";
import { quizzes, variantFor } from "@workbook/labs";
import { VARIANT_SEED } from "../../src/features/quiz/variant-seed.ts";
import { axe, AXE, axeInDark, expect, screenOf, test, type } from "./support/page.ts";
import { answer, openQuestion, pages, questionsOn, solutionOf, storedProgress } from "./support/quiz.ts";

const CHAPTER = "termination";
const { path } = pages.find(({ id }) => id === CHAPTER)!;
const { runs = {} } = quizzes.find(({ chapter }) => chapter === CHAPTER)!;
const items = questionsOn(CHAPTER).map(({ item }) => item);
const choice = items.find((item) => "options" in item && item.id in runs)!;

test("a run plays without the engine, and its cluster opens in a terminal", AXE, async ({ page }) => {
  const form = await openQuestion(page, path, choice);
  await expect(form.locator(".quiz-run")).toHaveCount(0);
  await answer(form, CHAPTER, variantFor(choice, VARIANT_SEED, 0), false);
  await expect(form.locator('[data-mark="wrong"]')).toContainText("Your answer");
  await expect(form.locator(".quiz-run[data-ended] :is(mark, .quiz-drawing svg)").first()).toBeVisible();
  expect(page.workers()).toEqual([]);
  expect([...(await axe(page, ".quiz")), ...(await axeInDark(page, ".quiz"))]).toEqual([]);

  const open = form.getByRole("button", { name: "Open in a terminal" });
  await open.click();
  const cluster = page.getByRole("dialog", { name: "This question's cluster" });
  await type(cluster, "kubectl get pods");
  await expect(screenOf(cluster)).toContainText("RESTARTS");
  expect(await axe(page, "dialog")).toEqual([]);
  await cluster.getByRole("button", { name: "Back to the question" }).click();
  await expect(open).toBeFocused();
});

test("a run that did not load can be fetched again, and starts at its end with reduced motion", async ({ page }) => {
  await page.emulateMedia({ reducedMotion: "reduce" });
  await page.route(/\/run-/, (route) => route.fulfill({ body: "Sign in to this network" }));
  const form = await openQuestion(page, path, choice);
  await answer(form, CHAPTER, variantFor(choice, VARIANT_SEED, 0), true);
  await expect(form.getByRole("alert").first()).toContainText("did not load");
  await page.unrouteAll();
  await form.getByRole("button", { name: "Load it again" }).first().click();
  expect(await form.getByRole("slider").inputValue()).toBe("100");
});

test("Check is disabled while a question's run is missing", async ({ page }) => {
  await page.route(/\/run-/, (route) => route.fulfill({ body: "Sign in to this network" }));
  const item = items.find(({ kind }) => kind === "command")!;
  const form = await openQuestion(page, path, item);
  await expect(form.getByRole("alert")).toContainText("did not load");
  await expect(form.getByRole("button", { name: "Check", exact: true })).toBeDisabled();
});

test("a command shows its real output, costs no attempt unless it is judged, and varies in review", async ({
  page,
}) => {
  const item = items.find(({ kind }) => kind === "command")!;
  const form = await openQuestion(page, path, item);
  await form.locator("textarea").fill("echo 'open");
  await page.keyboard.press("Enter");
  await expect(form.getByRole("status")).toContainText("Not counted.");
  await form.locator("textarea").fill("kubectl get names");
  await page.keyboard.press("Tab");
  await expect(form.locator("textarea")).toHaveValue("kubectl get namespace");
  await expect(form.locator(".quiz-aside samp")).toHaveText(/^namespace\snamespaces$/);
  await page.keyboard.press("Escape");
  await page.keyboard.press("Tab");
  await expect(form.locator("textarea")).not.toBeFocused();
  await form.locator("textarea").fill("kubectl get namespaces");
  await page.keyboard.press("Enter");
  await expect(form.getByRole("status")).toContainText("Look around as much as you like.");
  await page.keyboard.type("kubectl get pdos\n");
  await expect(form.getByRole("status")).toContainText("typing error");
  await expect(form.locator(".quiz-terminal")).toContainText("kube-system");
  expect(await storedProgress(page)).toBeNull();
  await answer(form, CHAPTER, item, false);
  await expect(form).toContainText("configmap/unrelated created");
  // A new visit returns to the unfinished question, in the same variant.
  await page.goto(path);
  await page.getByRole("button", { name: "Continue the quiz" }).click();
  await expect(form.locator("textarea")).toHaveValue("kubectl create configmap unrelated");
  await form.locator("textarea").fill(solutionOf(CHAPTER, variantFor(item, VARIANT_SEED, 0)));
  await page.keyboard.press("Enter");
  await expect(form.getByRole("status")).toHaveText("Correct.");
  const stem = await form.locator(".quiz-stem").innerText();

  await page.goto("/review/");
  await expect(form.locator(".quiz-stem")).not.toHaveText(stem);
  await answer(form, CHAPTER, variantFor(item, VARIANT_SEED, 1), true);
});

test("a manifest is repaired on a phone, and its lines are reached by keyboard", AXE, async ({ page }) => {
  await page.setViewportSize({ width: 360, height: 740 });
  const item = items.find(({ kind }) => kind === "fix")!;
  const form = await openQuestion(page, path, item);
  await form.getByLabel("Line 1", { exact: true }).click();
  await page.keyboard.press("ArrowDown");
  await page.keyboard.type("Secret");
  await expect(form.getByLabel("Line 2", { exact: true })).toHaveValue("kind: Secret");
  expect(await axe(page, ".quiz")).toEqual([]);
  await form.getByLabel("Line 2", { exact: true }).fill(" kind: Pod");
  await page.keyboard.press("Enter");
  await expect(form.locator(".quiz-notice")).toContainText(/line 2/i);
  await form.getByLabel("Line 2", { exact: true }).fill("kind: Pod # unrepaired");
  await page.keyboard.press("Enter");
  await expect(form.getByRole("status")).toContainText("Not quite. Hint: Work out");
  await expect(form.getByRole("status")).toBeInViewport();
  await page.reload();
  await expect(form.getByLabel("Line 2", { exact: true })).toHaveValue("kind: Pod # unrepaired");
  await form.getByRole("button", { name: "Undo my changes" }).click();
  await expect(form.getByRole("button", { name: "Check" })).toBeDisabled();
  await answer(form, CHAPTER, variantFor(item, VARIANT_SEED, 0), true);
  await expect(form.locator("ins").first()).toBeInViewport();
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(360);
});

test("a quiz says when its answers are not being saved, and leads to their export", async ({ page }) => {
  const form = await openQuestion(page, path, choice);
  await page.evaluate(() => {
    Storage.prototype.setItem = () => {
      throw new DOMException("full", "QuotaExceededError");
    };
  });
  await answer(form, CHAPTER, variantFor(choice, VARIANT_SEED, 0), true);
  await expect(form.getByRole("alert")).toContainText("not being saved");
  await form.getByRole("alert").getByRole("link").click();
  const download = page.waitForEvent("download");
  await page.getByRole("button", { name: "Export", exact: true }).click();
  expect(readFileSync(await (await download).path(), "utf8")).toContain(choice.id);
});
