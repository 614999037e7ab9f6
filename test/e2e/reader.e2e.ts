// What an impatient reader does: runs what the text says, goes back and forward, reloads, opens another tab, sends a link, uses only the keyboard.
import {
  embedPath,
  chapter,
  confirmQuestion,
  expect,
  labOf,
  openLab,
  openMenu,
  waitForPrompt,
  screenOf,
  showView,
  startLab,
  test,
  type,
  scrollToHydrated,
  firstChapter,
  showTools,
  openHelp,
} from "./support/page.ts";
import { storedCluster } from "./support/stored-work.ts";

const id = "first-steps/run-a-pod";

test("Back leads to the chapter, and Forward to the cluster as it was left", async ({ page }) => {
  await page.goto(firstChapter);
  const bench = await startLab(labOf(page, id));
  await type(bench, "kubectl create namespace left-behind");
  await waitForPrompt(bench);
  await page.goBack();
  await expect(bench).toBeHidden();
  await expect(labOf(page, id).getByRole("button", { name: "Continue the lab" })).toBeFocused();
  await page.goForward();
  await expect(screenOf(bench)).toContainText("left-behind created");
});

test("a reload in the middle loses nothing", async ({ page }) => {
  const bench = await openLab(page, embedPath, id);
  await type(bench, "kubectl create namespace kept");
  await waitForPrompt(bench);
  await expect.poll(() => storedCluster(page, id)).toContain("namespace/kept created");
  await page.reload();
  await expect(screenOf(bench)).toContainText("namespace/kept created");
  await type(bench, "kubectl get namespace kept -o name");
  await expect(screenOf(bench)).toContainText("$ kubectl get namespace kept -o name namespace/kept");
  await bench.locator(".xterm-helper-textarea").press("ArrowUp");
  await bench.locator(".xterm-helper-textarea").press("ArrowUp");
  await expect(screenOf(bench)).toContainText(/\$ kubectl create namespace kept\s*$/);
});

test("a link shows somebody else the same cluster, and leaves their own answer alone", async ({ page, browser }) => {
  await showTools(page);
  const bench = await openLab(page, firstChapter, id);
  await type(bench, "kubectl create configmap seen --from-literal=by=you");
  await waitForPrompt(bench);
  await showView(bench, "Events");
  await openMenu(bench);
  await bench.getByRole("button", { name: "Copy a link to this moment" }).click();
  await expect(bench.getByText("Copied.")).toBeVisible();
  const link = await page.evaluate(() => navigator.clipboard.readText());
  expect(link.length).toBeLessThan(2_048);
  const other = await browser.newContext({ serviceWorkers: "block" });
  const there = await other.newPage();
  await there.goto(link);
  const seen = there.locator(`[data-bench="${id}"]`);
  await expect(seen.getByText("This cluster came with a link.")).toBeVisible();
  await expect(screenOf(seen)).toContainText(/\$ kubectl create configmap seen.*configmap\/seen created/s);
  await expect(seen.getByLabel("View", { exact: true })).toHaveValue("events");
  await type(seen, "kubectl get configmap seen -o jsonpath={.data.by}");
  await expect(screenOf(seen)).toContainText("you$");
  expect(await there.evaluate(() => localStorage.getItem("workbook.record"))).toBeNull();
  await other.close();
});

test("what one tab deletes, another does not bring back", async ({ page, context }) => {
  await openLab(page, embedPath, id);
  const other = await context.newPage();
  await other.goto("/progress/");
  const line = other.locator(`[data-lab="${id}"]`);
  await expect(line).toContainText("started");
  await other.getByRole("button", { name: "Delete all" }).click();
  await confirmQuestion(other);
  await expect(line).toContainText("not started");
  const stored = (): Promise<string | null> => page.evaluate(() => localStorage.getItem("workbook.record"));
  await expect.poll(stored).toBeNull();
  await page.getByRole("button", { name: "Continue in this tab" }).click();
  await openHelp(page.locator("[data-bench]"));
  await page.getByRole("button", { name: "Show hint 1 of 3" }).click();
  await expect.poll(stored).toContain(id);
  await expect(line).toContainText("started");
});

test("the keyboard starts a lab, leaves its terminal, and stays in the lab", async ({ page }) => {
  await page.goto(firstChapter);
  const card = await scrollToHydrated(labOf(page, id));
  await card.getByRole("button", { name: "Start the lab" }).focus();
  await page.keyboard.press("Enter");
  const bench = page.locator(`[data-bench="${id}"]`);
  await expect(bench.locator("[data-ready]")).toBeVisible();
  await bench.locator(".xterm-helper-textarea").focus();
  await page.keyboard.type("kubectl get nodes\n");
  await expect(screenOf(bench)).toContainText("worker-1");
  await page.keyboard.press("Escape");
  await page.keyboard.press("Tab");
  await expect(bench.locator(".xterm-helper-textarea")).not.toBeFocused();
  // Nothing behind the lab can be reached.
  for (let step = 0; step < 60; step++) {
    await page.keyboard.press("Tab");
    expect(await page.evaluate(() => document.querySelector("#__docusaurus")?.contains(document.activeElement))).toBe(
      false,
    );
  }
});

test(
  "the commands of a chapter run in a cluster of their own, each block on those before it",
  { tag: "@walk" },
  async ({ page }) => {
    await page.goto(chapter);
    await page.getByRole("button", { name: "Run", exact: true }).nth(1).click();
    const bench = page.locator('[data-bench="play/probes"]');
    await bench.getByRole("button", { name: "Fill the window" }).click();
    await expect(bench.locator(".wb-commands .is-done")).toHaveCount(2);
    await waitForPrompt(bench);
    await expect(screenOf(bench)).toContainText("statuscode: 404");
    await openMenu(bench);
    await bench.getByRole("button", { name: "Copy a link to this moment" }).click();
    await expect(bench.getByText("Copied.")).toBeVisible();
    const link = await page.evaluate(() => navigator.clipboard.readText());
    await expect.poll(() => storedCluster(page, "play/probes")).toContain("statuscode: 404");
    await page.reload();
    await expect(screenOf(bench)).toContainText("statuscode: 404");
    await page.goto("/");
    await page.goto(link);
    await expect(bench.getByText("This cluster came with a link.")).toBeVisible();
    await expect(bench.locator(".map-pod")).toHaveCount(1);
  },
);
