// The addresses of a search and of its results.
import type { Locator, Page } from "@playwright/test";
import { expect, test } from "./support/page.ts";

const resultsOn = (page: Page): Locator => page.locator(".search-results a");

async function search(page: Page, path: string, text: string): Promise<void> {
  await page.goto(path);
  await expect(page.locator("html")).toHaveAttribute("data-has-hydrated", "true");
  await page.locator(".search input").fill(text);
  await expect(resultsOn(page).first()).toBeVisible();
}

/** The marked text that is in the window, and that nothing covers or hides. */
async function expectMarked(page: Page, words: RegExp): Promise<void> {
  const shown = (): string =>
    Array.from(CSS.highlights.get("search-words") ?? [], (range) => {
      const { x, y, width, height } = (range as Range).getBoundingClientRect();
      const element = document.elementFromPoint(x + width / 2, y + height / 2);
      return width > 0 && element?.contains(range.startContainer) ? String(range) : "";
    }).join(" ");
  await expect.poll(() => page.evaluate(shown)).toMatch(words);
}

for (const [path, text, result, words] of [
  ["/", "CrashLoopBackOff", "/probes/", /CrashLoopBackOff/],
  ["/probes/", "CrashLoopBackOff", "/debugging/", /CrashLoopBackOff/],
  ["/zh-Hans/map/", "退出码 137", "/termination/", /退出.*137/],
] as const)
  test(`from ${path}, a result shows its words, and Back the results, also after a reload`, async ({ page }) => {
    await search(page, path, text);
    const link = page.locator(`.search-results a[href*="${result}"]`).first();
    await link.click();
    await expectMarked(page, words);
    await page.goBack();
    await link.click();
    await expectMarked(page, words);
    await page.reload();
    await expectMarked(page, words);
    await page.goBack();
    await expect(link).toBeVisible();
    await page.reload();
    await expect(resultsOn(page).first()).toBeFocused();
    await expect(page.locator(".search input")).toHaveValue(text);
    await page.keyboard.press("Escape");
    await expect(page).toHaveURL(path);
  });

test("a pasted link unfolds its passage, and its marks go with the next link", async ({ page, context }) => {
  await search(page, "/map/", "finish open requests keep-alive SIGTERM");
  const address = await page.locator('.search-results a[href*="/questions/"]').getAttribute("href");
  const other = await context.newPage();
  await other.goto(address!);
  await expectMarked(other, /SIGTERM/);
  await other.goto("/termination/?mark=keep-alive&from=keep-alive#summary");
  await expectMarked(other, /keep alive/);
  await other.evaluate(() => location.assign("#prestop-hook"));
  await expect(other.locator("#prestop-hook")).toBeInViewport();
  await expect.poll(() => other.evaluate(() => CSS.highlights.get("search-words")?.size ?? 0)).toBe(0);
});

test("words in a lab's task are marked, below the heading of the section around it", async ({ page }) => {
  await page.goto("/addressing/?mark=settings&from=Correct+their+network+settings#when-the-mask-is-wrong");
  await expectMarked(page, /settings/);
});

test("a search that was closed stays closed when the page changes its own address", async ({ page }) => {
  await page.goto("/termination/?search=probe#quiz");
  await expect(resultsOn(page).first()).toBeFocused();
  await page.keyboard.press("Escape");
  await page.getByRole("button", { name: "Start the quiz" }).click();
  await expect(page).toHaveURL(/\/termination\/#quiz-/);
  await expect(resultsOn(page)).toHaveCount(0);
});
