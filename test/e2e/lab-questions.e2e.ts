import type { Page } from "@playwright/test";
import { labOf } from "@workbook/labs";
import { answerQuestions, answerStep, formOf } from "./support/lab-questions.ts";
import { AXE, axe, confirmQuestion, embedPath, expect, openMenu, overflowOf, test } from "./support/page.ts";

const TABLE = labOf("glossary/grand-trace")!;

async function open(page: Page, id: string): Promise<void> {
  await page.emulateMedia({ reducedMotion: "reduce" });
  await page.goto(`${embedPath}?lab=${id}`);
  await expect(page.locator(".lab-caption[data-action]")).toBeVisible();
}

test("a prediction is skipped or answered by its run, and can be corrected", AXE, async ({ page }) => {
  await open(page, "pods/a-name-others-can-use");
  const caption = page.locator(".lab-caption");
  const form = page.locator(".lab-question");
  const experiment = page.locator(".wb-experiment");
  await expect(caption).toContainText("Make a prediction");
  await form.getByRole("button", { name: "Skip" }).press("Enter");
  await expect(page.locator(".lab-step")).toBeFocused();
  await expect(experiment).toHaveCount(0);

  await answerStep(page, "resolves", "all-pods");
  await expect(caption).toContainText("Surprise!");
  await expect(form.getByRole("button", { pressed: true })).toBeFocused();
  await expect(experiment.getByRole("log")).toContainText("kubectl");
  expect(await axe(page, ".lab-grid")).toEqual([]);
  await form.getByRole("button", { name: "Continue" }).click();
  await expect(experiment).toHaveCount(0);

  await answerStep(page, "resolves", "itself");
  await expect(caption).toContainText("Just as you predicted.");
});

test("a wrong answer is corrected by keyboard on a phone, also after a reload", AXE, async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await open(page, TABLE.id);
  await answerQuestions(page, { ...TABLE.solution.answers, connections: "9" });
  await page.reload();
  const field = formOf(page, "connections").getByRole("textbox");
  await expect(field).toHaveValue("9");
  expect(await overflowOf(page.locator("[data-bench]"))).toBe(0);
  expect(await axe(page, ".lab-grid")).toEqual([]);
  await field.fill(String(TABLE.solution.answers["connections"]));
  await page.keyboard.press("Enter");
  await expect(page.locator(".lab-caption")).toContainText("Solved.");
  await page.keyboard.press("Enter");
  await expect(page.locator(".lab-guide")).toHaveAttribute("data-solved", "true");
});

test("starting over empties the forms of a lab of questions", async ({ page }) => {
  await open(page, TABLE.id);
  const bench = page.locator("[data-bench]");
  await answerStep(page, "name", "door");
  await openMenu(bench);
  await bench.getByRole("button", { name: "Start over", exact: true }).click();
  await confirmQuestion(page);
  await expect(formOf(page, "name")).toBeVisible();
  await expect(formOf(page, "name").getByRole("button", { pressed: true })).toHaveCount(0);
});
