// Reading and doing in one place: the dock beside a chapter, and the sheet below it on a phone.
import type { Locator, Page } from "@playwright/test";
import { addInitScript } from "./support/init-script.ts";
import { axe, AXE, confirmQuestion, expect, hydrateAll, screenOf, test, type } from "./support/page.ts";

const chapter = "/first-steps/";

test.describe("on a phone", () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, reducedMotion: "reduce" });

  test("Run changes the dock beside its paragraph, catches up, and can be returned to", AXE, async ({ page }) => {
    await page.goto(chapter);
    const block = page.locator(".commands", { hasText: "kubectl run hello" });
    await block.getByRole("button", { name: "Run", exact: true }).click();
    const dock = page.locator('[data-bench="play/first-steps"] .dock');
    await expect(dock.locator('.map-pod[data-tone="good"]')).toHaveCount(1);
    await expect(screenOf(dock)).toContainText("pod/hello created");
    const isUncovered = (paragraph: Element): boolean => {
      const { left, bottom } = paragraph.getBoundingClientRect();
      return paragraph.contains(document.elementFromPoint(left + 5, bottom - 5));
    };
    await expect.poll(() => page.getByText("to start the web server nginx").evaluate(isUncovered)).toBe(true);
    await type(dock, "kubectl run mine --image=nginx");
    await expect(dock.locator(".map-pod")).toHaveCount(2);
    expect(await axe(page, ".dock")).toEqual([]);
    await dock.getByRole("button", { name: "Return to the text's state" }).click();
    await confirmQuestion(page);
    await expect(dock.locator(".map-pod")).toHaveCount(1);
    await expect(screenOf(dock)).not.toContainText("mine");
    await dock.getByRole("button", { name: "Hide the cluster" }).click();
    await expect(dock).toBeHidden();
    await page.getByRole("button", { name: "Show the cluster" }).click();
    await expect(screenOf(dock)).toContainText("pod/hello created");
  });

  test("the closed sheet is a bar below the text, and covers no part of a line", async ({ page }) => {
    await page.goto(chapter);
    const opener = page.getByRole("button", { name: "Show the cluster" });
    await opener.click();
    await page.getByRole("button", { name: "Hide the cluster" }).first().click();
    await page.evaluate(() => scrollTo({ top: document.body.scrollHeight, behavior: "instant" }));
    const bar = (await opener.boundingBox())!;
    expect([bar.x, bar.width, bar.y + bar.height]).toEqual([0, 390, 844]);
    const footer = (await page.locator(".footer").boundingBox())!;
    expect(footer.y + footer.height).toBeLessThanOrEqual(bar.y + 1);
  });
});

test("a chapter has its figure in the text, and the last of its commands opens the shop", async ({ page }) => {
  await page.goto(chapter);
  const figure = (await page.locator("figure[data-explorable]").first().boundingBox())!;
  const text = (await page.locator(".markdown > p").first().boundingBox())!;
  expect(figure.width).toBeGreaterThan(text.width);
  expect(figure.x + figure.width / 2).toBeCloseTo(text.x + text.width / 2, 0);
  await expect(page.locator(".dock")).toHaveCount(0);
  const block = page.locator(".commands", { hasText: "kubectl port-forward" });
  await block.getByRole("button", { name: "Run", exact: true }).click();
  await expect(page.frameLocator(".dock .browser-page").getByRole("heading", { level: 1 })).toHaveText("The Tea Shop");
});

async function topOf(element: Locator): Promise<number> {
  return (await element.boundingBox())!.y;
}

/** Lets the figures draw themselves at their new width. */
async function settle(page: Page): Promise<void> {
  await page.waitForLoadState("networkidle");
  await page.waitForTimeout(500);
}

test("opening and closing the cluster keeps the reader's place", async ({ page }) => {
  await page.goto("/probes/");
  await hydrateAll(page);
  // Safari has no scroll anchoring, which would hide a part of the error.
  await page.addStyleTag({ content: "* { overflow-anchor: none }" });
  const heading = page.locator("#troubleshooting");
  await settle(page);
  await heading.evaluate((element) => scrollBy(0, element.getBoundingClientRect().top - innerHeight / 3));
  const expectKept = async (element: Locator, button: Locator): Promise<void> => {
    const [top, scrolled] = [await topOf(element), await page.evaluate(() => scrollY)];
    await button.click();
    await settle(page);
    expect(await page.evaluate(() => scrollY), "the text above has another height").not.toBe(scrolled);
    expect(Math.abs((await topOf(element)) - top)).toBeLessThan(2);
  };
  const hide = page.locator("[data-bench]").getByRole("button", { name: "Hide the cluster" });
  await expectKept(heading, page.getByRole("button", { name: "Show the cluster" }));
  await expectKept(heading, hide);
  const run = page.locator(".commands-run:visible").last();
  await run.evaluate((element) => element.scrollIntoView({ block: "center", behavior: "instant" }));
  await expectKept(run, run);
});

test("the cluster stays open after a reload, but not in the next chapter", async ({ page }) => {
  await page.goto(chapter);
  await page.getByRole("button", { name: "Show the cluster" }).click();
  await page.reload();
  await expect(page.locator("[data-bench] .dock")).toBeVisible();
  await page.locator(".pagination-nav__link--next").click();
  await expect(page.getByRole("button", { name: "Show the cluster" })).toBeVisible();
  await expect(page.locator(".dock")).toHaveCount(0);
  await page.goBack();
  await page.locator("[data-bench]").getByRole("button", { name: "Hide the cluster" }).click();
  await expect(page.getByRole("button", { name: "Show the cluster" })).toBeFocused();
  await page.reload();
  await expect(page.getByRole("button", { name: "Show the cluster" })).toBeEnabled();
  await expect(page.locator(".dock")).toHaveCount(0);
});

test("a chapter needs no engine and moves nothing, and the opening dock queues commands", async ({ page }) => {
  await addInitScript(page, () => {
    new PerformanceObserver((list) => {
      for (const { value } of list.getEntries() as unknown as { value: number }[])
        if (value > 0.01) document.documentElement.dataset["shifted"] = String(value);
    }).observe({ type: "layout-shift", buffered: true });
  });
  await page.goto(chapter, { waitUntil: "networkidle" });
  expect(await page.locator("html").getAttribute("data-shifted")).toBeNull();
  expect(page.workers()).toEqual([]);
  const { promise: held, resolve: release } = Promise.withResolvers<void>();
  await page.route(/\/assets\/js\//, (route) => held.then(() => route.continue()));
  await page.getByRole("button", { name: "Show the cluster" }).click();
  await expect(page.getByLabel("Command", { exact: true })).toBeFocused();
  await page.keyboard.type("kubectl get nodes -o name\necho half");
  release();
  const dock = page.locator("[data-bench] .dock");
  await expect(screenOf(dock)).toContainText(/node\/worker-2\s*\$ echo half/);
  await page.keyboard.type("way\n");
  await expect(screenOf(dock)).toContainText(/halfway\s*halfway/);
});
