// Reading and doing in one place: the dock beside a chapter, and the sheet below it on a phone.
import { addInitScript } from "./support/init-script.ts";
import { axe, AXE, expect, screenOf, test, type } from "./support/page.ts";

const chapter = "/foundations/first-steps/";

for (const viewport of [
  { width: 1280, height: 720 },
  { width: 390, height: 844 },
]) {
  test.describe(`at ${viewport.width} × ${viewport.height}`, () => {
    test.use({ viewport, hasTouch: viewport.width < 1200, reducedMotion: "reduce" });

    test("Run changes the dock beside its paragraph, catches up, and can be returned to", AXE, async ({ page }) => {
      await page.goto(chapter);
      const block = page.locator(".commands", { hasText: "kubectl run hello" });
      await block.getByRole("button", { name: "Run", exact: true }).click();
      const dock = page.locator('[data-bench="play/first-steps"] .dock');
      await expect(dock.locator('.map-pod[data-tone="good"]')).toHaveCount(1);
      await expect(screenOf(dock)).toContainText("pod/hello created");
      await expect(page.locator(".commands-output")).toHaveCount(0);
      const isUncovered = (paragraph: Element): boolean => {
        const { left, bottom } = paragraph.getBoundingClientRect();
        return paragraph.contains(document.elementFromPoint(left + 5, bottom - 5));
      };
      await expect.poll(() => page.getByText("to start the web server nginx").evaluate(isUncovered)).toBe(true);
      await type(dock, "kubectl run mine --image=nginx");
      await expect(dock.locator(".map-pod")).toHaveCount(2);
      expect(await axe(page, ".dock")).toEqual([]);
      await dock.getByRole("button", { name: "Return to the text's state" }).click();
      await expect(dock.locator(".map-pod")).toHaveCount(1);
      await expect(screenOf(dock)).not.toContainText("mine");
    });
  });
}

test("a figure below the first commands takes the dock when the reader gets there", async ({ page }) => {
  await page.goto("/security/audit/");
  await page.getByRole("button", { name: "Run", exact: true }).first().click();
  await expect(page.locator("[data-bench] .dock")).toBeVisible();
  await page.locator(".figure-slot").evaluate((slot) => slot.scrollIntoView({ behavior: "instant", block: "center" }));
  await expect(page.locator(".figure-panel svg").first()).toBeVisible();
});

test("the first chapter's figure gives way to its commands, and the last of them opens the shop", async ({ page }) => {
  await page.goto(chapter);
  await expect(page.locator(".figure-panel svg").first()).toBeInViewport();
  const block = page.locator(".commands", { hasText: "kubectl port-forward" });
  await block.getByRole("button", { name: "Run", exact: true }).click();
  await expect(page.locator(".figure-panel")).toBeHidden();
  await expect(page.frameLocator(".dock .browser-page").getByRole("heading", { level: 1 })).toHaveText("The Tea Shop");
});

test("a dock that has been used gives way to the quiz, and comes back on request", async ({ page }) => {
  await page.goto(chapter);
  await page.getByRole("button", { name: "Run", exact: true }).first().click();
  const dock = page.locator("[data-bench] .dock");
  await expect(dock).toBeVisible();
  await page
    .locator("[data-quiz]")
    .last()
    .evaluate((quiz) => quiz.scrollIntoView({ behavior: "instant" }));
  await expect(dock).toBeHidden();
  await page.getByRole("button", { name: "Show the cluster" }).click();
  await expect(dock).toBeVisible();
});

test("an outage's story has no cluster beside it until its commands are run", async ({ page }) => {
  await page.goto("/outages/dashboards/");
  const run = page.getByRole("button", { name: "Run", exact: true, includeHidden: true }).first();
  await expect(run).toBeEnabled();
  await expect(page.locator(".dock")).toBeHidden();
  await run.dispatchEvent("click");
  await expect(page.locator("[data-bench] .dock")).toBeVisible();
});

test("the first frame needs no engine, moves nothing, and its prompt queues commands", async ({ page }) => {
  await addInitScript(page, () => {
    new PerformanceObserver((list) => {
      for (const { value } of list.getEntries() as unknown as { value: number }[])
        if (value > 0.01) document.documentElement.dataset["shifted"] = String(value);
    }).observe({ type: "layout-shift", buffered: true });
  });
  await page.goto(chapter, { waitUntil: "networkidle" });
  await expect(page.locator(".dock .map")).toContainText("worker-1");
  expect(await page.locator("html").getAttribute("data-shifted")).toBeNull();
  expect(page.workers()).toEqual([]);
  const { promise: held, resolve: release } = Promise.withResolvers<void>();
  await page.route(/\/assets\/js\//, (route) => held.then(() => route.continue()));
  await page.getByLabel("Command", { exact: true }).pressSequentially("kubectl get nodes -o name\necho half");
  release();
  const dock = page.locator("[data-bench] .dock");
  await expect(screenOf(dock)).toContainText(/node\/worker-2\s*\$ echo half/);
  await page.keyboard.type("way\n");
  await expect(screenOf(dock)).toContainText(/halfway\s*halfway/);
});
