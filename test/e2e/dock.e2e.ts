// Reading and doing in one place: the dock beside a chapter, and the sheet below it on a phone.
import { labOf as findLab } from "@workbook/labs";
import { axe, AXE, expect, labOf, waitForPrompt, screenOf, startLab, test, type, write } from "./page.ts";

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
      await expect(screenOf(dock)).toContainText(/hello\s+1\/1\s+Running/);
      await expect(page.locator(".commands-output")).toHaveCount(0);
      const isUncovered = (paragraph: Element): boolean => {
        const { left, bottom } = paragraph.getBoundingClientRect();
        return paragraph.contains(document.elementFromPoint(left + 5, bottom - 5));
      };
      await expect.poll(() => page.getByText("The following commands start a Pod").evaluate(isUncovered)).toBe(true);
      await type(dock, "kubectl run mine --image=nginx");
      await expect(dock.locator(".map-pod")).toHaveCount(2);
      expect(await axe(page, ".dock")).toEqual([]);
      await dock.getByRole("button", { name: "Return to the text's state" }).click();
      await expect(dock.locator(".map-pod")).toHaveCount(1);
      await expect(screenOf(dock)).not.toContainText("mine");
    });

    test("a lab is solved without the chapter disappearing, and stays solved", AXE, async ({ page }) => {
      const lab = findLab("first-steps/run-a-pod");
      await page.goto(chapter);
      const box = labOf(page, lab?.id ?? "");
      const bench = await startLab(box);
      await expect(box.locator(".lab-task")).toBeInViewport();
      await expect(bench.getByText("Hints", { exact: true })).toBeInViewport();
      for (const line of lab?.solution.commands ?? []) {
        await type(bench, line);
        await waitForPrompt(bench);
      }
      await bench.getByRole("button", { name: "Check my answer" }).click();
      await expect(bench.locator(".wb-verdict")).toContainText("All checks passed");
      await expect(bench.locator(".wb-before-after")).toContainText("greeter does not exist");
      await expect(page.getByText("Now it is your turn")).toBeVisible();
      await expect(page.locator("#__docusaurus")).not.toHaveAttribute("inert");
      expect(await axe(page)).toEqual([]);
      await page.reload();
      await expect(bench.locator(".wb-verdict")).toHaveText("You have solved this lab.");
    });
  });
}

test("a check ticks as soon as it holds, and a failure names what is not simulated", async ({ page }) => {
  await page.goto(chapter);
  const bench = await startLab(labOf(page, "first-steps/run-a-pod"));
  await type(bench, "kubectl run greeter --image=httpd:2.4");
  await expect(bench.locator('[data-check="running"]')).toHaveAttribute("data-state", "passed");
  await expect(bench.locator('[data-check="deleted"]')).toHaveAttribute("data-state", "not-yet");
  await type(bench, "strace ls");
  await bench.getByRole("button", { name: "Check my answer" }).click();
  await expect(bench.locator('[data-state="not-simulated"]')).toBeInViewport({ ratio: 1 });
  await expect(bench.locator(".wb-verdict")).toContainText("not simulated");
});

test("a small laptop has room to edit and to read the terminal, and Check reveals no untouched prediction", async ({
  page,
}) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  await page.goto("/life-of-a-pod/probes/");
  const bench = await startLab(labOf(page, "probes/slow-starter"));
  await expect.poll(async () => (await bench.locator(".wb-code").boundingBox())?.height).toBeGreaterThan(20 * 18);
  await expect(bench.locator(".map-stage")).toBeInViewport({ ratio: 1 });
  await bench.getByRole("button", { name: "Apply", exact: true }).click();
  for (const pane of [".wb-view", ".wb-code", ".wb-xterm"])
    await expect(bench.locator(pane)).toBeInViewport({ ratio: 0.9 });
  await bench.locator(".xterm-helper-textarea").focus();
  await expect.poll(() => bench.locator(".xterm-rows > div").count()).toBeGreaterThanOrEqual(12);
  await expect(bench.locator(".wb-code")).toBeVisible();
  await bench.getByRole("button", { name: "Check my answer" }).click();
  const question = bench.locator(".wb-question");
  await expect(question).toHaveAttribute("data-state", "unanswered");
  await expect(question.locator(".wb-comparison")).toHaveCount(0);
  await question.getByLabel("Not sure").check();
  await bench.getByRole("button", { name: "Check my answer" }).click();
  await expect(question.locator("[data-observed]")).toContainText("restarted");
});

test("a phone shows the task and the editor together, and the first failure after a check", async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await page.goto("/life-of-a-pod/probes/");
  const box = labOf(page, "probes/slow-starter");
  const bench = await startLab(box);
  await write(bench, "app.yaml", "kind: Nothing\n");
  await expect(box.locator(".lab-task p").first()).toBeInViewport();
  await expect(bench.locator(".wb-code")).toBeInViewport({ ratio: 1 });
  await bench.getByRole("button", { name: "Check my answer" }).click();
  await expect(bench.locator('[data-state="failed"]').first()).toBeInViewport();
});

test("the first frame needs no engine, moves nothing, and its prompt queues commands", async ({ page }) => {
  await page.addInitScript(() => {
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
