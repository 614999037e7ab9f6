// What a phone must have room for.
import type { Locator } from "@playwright/test";
import { variantFor } from "@workbook/labs";
import { VARIANT_SEED } from "../../src/features/quiz/variant-seed.ts";
import { embedPath, expect, openLab, screenOf, test, type } from "./support/page.ts";
import { answer, openQuestion, pages, questionsOn } from "./support/quiz.ts";

const UPRIGHT = { width: 390, height: 720 };
const SIDEWAYS = { width: 844, height: 390 };

test.use({ viewport: UPRIGHT, hasTouch: true, reducedMotion: "reduce" });

/** How many of these elements are in the window, and are neither cut off nor covered. */
function countInSight(elements: Locator, within: string): Promise<number> {
  return elements.evaluateAll(
    (all, selector) =>
      all.filter((element) => {
        const { left, top, bottom } = element.getBoundingClientRect();
        return [top + 2, bottom - 2].every((y) => document.elementFromPoint(left + 12, y)?.closest(selector));
      }).length,
    within,
  );
}

for (const [viewport, rows, chapter] of [
  [UPRIGHT, 8, "pods"],
  [SIDEWAYS, 5, "cni"],
] as const)
  test(`at ${viewport.width} px, ${chapter} has ${rows} rows of terminal, and a picture that scrolls`, async ({
    page,
  }) => {
    await page.setViewportSize(viewport);
    await page.goto(`/${chapter}/`);
    await page.locator(".commands-run:visible").first().click();
    const bench = page.locator("[data-bench]");
    const expectRows = (): Promise<void> =>
      expect.poll(() => countInSight(bench.locator(".xterm-rows > div"), ".wb-xterm")).toBeGreaterThanOrEqual(rows);
    await expect(screenOf(bench)).toContainText("condition met");
    await expectRows();
    await type(bench, "kubectl run mine --image=nginx");
    await expect(bench.locator(".dock-own")).toBeInViewport({ ratio: 0.9 });
    await expectRows();
    const picture = bench.locator(".wb-view");
    expect((await picture.boundingBox())!.height).toBeGreaterThan(140);
    const more = bench.locator(".wb-stage").getByRole("button", { name: "More" });
    await expect(more).toBeInViewport();
    await more.click();
    await expect.poll(() => picture.evaluate(({ scrollTop }) => scrollTop)).toBeGreaterThan(0);
    await bench.locator(".wb-files .wb-tabs button").first().click();
    await expect(bench.locator(".wb-code")).toBeInViewport();
    await expectRows();
    await bench.locator(".wb-focus").click();
    await bench.locator('[data-pane="terminal"]').click();
    await expectRows();
  });

test("the explanation of a wrong answer is above the quiz's bar", async ({ page }) => {
  const { path } = pages.find(({ id }) => id === "termination")!;
  const choices = questionsOn("termination").filter(({ item }) => "options" in item);
  for (const { chapter, item } of choices.slice(0, 2)) {
    const form = await openQuestion(page, path, item);
    await answer(form, chapter, variantFor(item, VARIANT_SEED, 0), false);
    const why = form.locator('.quiz-marked [data-mark="wrong"] .quiz-why').first();
    await expect.poll(() => countInSight(why, ".quiz-marked"), { message: item.id }).toBe(1);
  }
});

test("the time labels of an incident do not overlap", async ({ page }) => {
  await page.goto("/incidents/?incident=0vavhzj2fj1sqkef8r9wf007n");
  const labels = page.locator(".requests-axis :is(small, .time-axis span:not(:first-child)):visible");
  await expect(labels.first()).toBeVisible();
  for (const width of [360, 390, 600, 844]) {
    await page.setViewportSize({ width, height: 720 });
    const boxes = await labels.evaluateAll((all) => all.map((label) => label.getBoundingClientRect().toJSON()));
    const sorted = (boxes as readonly DOMRect[]).toSorted((one, other) => one.left - other.left);
    expect(sorted.length, `at ${width} px`).toBeGreaterThan(1);
    expect(sorted.slice(1).filter(({ left }, at) => left < sorted[at]!.right)).toEqual([]);
  }
});

test("the search field takes the bar while it is used", async ({ page }) => {
  await page.goto("/map/");
  const field = page.locator(".search input");
  await field.tap();
  expect((await field.boundingBox())!.width).toBeGreaterThan(300);
  await expect(field).toBeInViewport({ ratio: 1 });
});

test("a finger can tell the levels of a series apart", async ({ page }) => {
  const bench = await openLab(page, embedPath, "packet/way-out");
  for (const link of await bench.locator(".level-list a").all()) {
    const { width, height } = (await link.boundingBox())!;
    expect(Math.min(width, height)).toBeGreaterThanOrEqual(40);
    await expect(link).toBeInViewport({ ratio: 1 });
  }
});
