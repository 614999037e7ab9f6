import { quizzes, variantFor } from "@workbook/labs";
import { VARIANT_SEED } from "../../src/features/quiz/variant-seed.ts";
import { expect, scrollToHydrated, test } from "./support/page.ts";
import { enterAnswer, openQuestion, pages, questionsOn, storedProgress } from "./support/quiz.ts";

const LAPTOP = { width: 1280, height: 720 };
const PHONE = { width: 390, height: 844 };
const SAMPLE = "autoscaling";
const { path } = pages.find(({ id }) => id === SAMPLE)!;

function listRuns(page: string): ReturnType<typeof questionsOn> {
  return questionsOn(page).filter(({ chapter, item }) =>
    quizzes.some((quiz) => quiz.chapter === chapter && quiz.runs?.[item.id] !== undefined),
  );
}

/** Runs in the page. Lists the parts that the window or a scrolling pane cuts off. */
function listCutOff(form: Element, isOnlySideways: boolean): readonly string[] {
  const parts = [...form.querySelectorAll(".quiz-stem, .quiz-run mark, .quiz-run .quiz-drawing, .quiz-file ins")];
  const isCutOff = (part: Element): boolean => {
    const box = part.getBoundingClientRect();
    const panes = [".quiz-terminal", ".quiz-stage", ".quiz"].flatMap((selector) => part.closest(selector) ?? []);
    return panes.some((pane) => {
      const { top, bottom } = pane.getBoundingClientRect();
      const isOutside = box.top < top - 1 || box.bottom > bottom + 1;
      return pane.scrollWidth > pane.clientWidth + 1 || (isOutside && !isOnlySideways);
    });
  };
  return parts.filter(isCutOff).map((part) => part.className || part.textContent);
}

test.use({ viewport: LAPTOP });

for (const { id, path: address } of pages.filter((one) => one.isCore || one.id === SAMPLE)) {
  const questions = listRuns(id);
  if (questions.length === 0) continue;
  const tag = id === SAMPLE ? [] : ["@walk"];
  test(`each question of ${id} is in view with its evidence, which fits a phone`, { tag }, async ({ page }) => {
    await page.emulateMedia({ reducedMotion: "reduce" });
    const softly = expect.configure({ soft: true, timeout: 5000 });
    for (const [viewport, isFirst] of [
      [LAPTOP, true],
      [PHONE, false],
    ] as const) {
      await page.setViewportSize(viewport);
      for (const { item } of questions) {
        const form = await openQuestion(page, address, item);
        if (isFirst) await form.getByRole("button", { name: "Show the answer" }).click();
        await expect(form.locator(".quiz-run[data-ended]")).toBeVisible();
        const message = `${item.id} at ${viewport.width}`;
        await softly.poll(() => form.evaluate(listCutOff, viewport === PHONE), { message }).toEqual([]);
      }
    }
  });
}

test("a started quiz has the window, keeps it through a reload, and gives it back", async ({ page }) => {
  await page.goto(path);
  const quiz = await scrollToHydrated(page.locator(".quiz").first());
  const start = quiz.getByRole("button", { name: "Start the quiz" });
  await start.click();
  await quiz.getByRole("button", { name: /^Question 2 of/ }).click();
  await page.reload();
  await expect(page.getByRole("dialog", { name: "Quiz" }).locator("[aria-current]")).toHaveText("2");
  expect(await quiz.boundingBox()).toEqual({ x: 0, y: 0, ...LAPTOP });
  await expect(page.locator(".navbar")).toHaveAttribute("inert");
  await page.goBack();
  await expect(start).toBeInViewport();
  await start.click();
  await quiz.getByRole("button", { name: "Close" }).press("Escape");
  await expect(start).toBeInViewport();
  await expect(page.locator(".navbar")).not.toHaveAttribute("inert");
});

test("the run plays before the options are marked, and can be skipped", async ({ page }) => {
  const { chapter, item } = listRuns(SAMPLE).find((question) => "options" in question.item)!;
  const form = await openQuestion(page, path, item);
  await enterAnswer(form, chapter, variantFor(item, VARIANT_SEED, 0), false);
  // Pausing from the test could come after the run's end on a busy machine.
  await form.evaluate((element) => {
    new MutationObserver((_, observer) => {
      const pause = element.querySelector<HTMLElement>('[aria-label="Pause"]');
      pause?.click();
      if (pause !== null) observer.disconnect();
    }).observe(element, { childList: true, subtree: true });
  });
  await form.getByRole("button", { name: "Check", exact: true }).click();
  await expect(form.getByRole("button", { name: "Play", exact: true })).toBeVisible();
  await expect(form.locator("[data-mark], [data-verdict], [data-ended]")).toHaveCount(0);
  expect(await storedProgress(page)).toContain(item.id);
  await expect(form.getByRole("button", { name: "Skip to the result" })).toBeFocused();
  await page.keyboard.press("Enter");
  await expect(form.locator('[data-mark="wrong"]').first()).toContainText("Your answer");
  await expect(form.getByRole("slider")).toHaveValue("100");
});
