// A learner's work survives a closed tab, a second tab, full storage, an updated lab and a lost connection.
import { type Page, test as testWithErrors } from "@playwright/test";
import { packMoment, unpackMoment } from "../../src/runtime/protocol/moment.ts";
import {
  embedPath,
  expect,
  labOf,
  openLab,
  openMenu,
  waitForPrompt,
  screenOf,
  startLab,
  test,
  type,
  write,
  scrollToHydrated,
  firstChapter,
} from "./support/page.ts";
import { downloadText, exhaustStorage, importText } from "./support/stored-work.ts";

const id = "first-steps/fix-two-pods";
const commandLab = "controllers-tour/relabel-a-pod";

test("typed commands outlive their tab, and travel with the export @ci", async ({ page, context, browser }) => {
  const expectWork = async (tab: Page): Promise<void> => {
    const bench = await openLab(tab, embedPath, commandLab);
    await type(bench, "kubectl get configmap mine -o jsonpath='{.metadata.name} is here'");
    await expect(screenOf(bench)).toContainText("mine is here");
  };
  const first = await context.newPage();
  const bench = await openLab(first, embedPath, commandLab);
  await type(bench, "kubectl create configmap mine");
  await waitForPrompt(bench);
  await first.close();
  await page.goto("/progress/");
  await expect(labOf(page, commandLab)).toContainText(/(?<!not )started/);
  const exported = await downloadText(page, "Export");
  expect(exported).toContain("kubectl create configmap mine");
  await expectWork(page);

  const other = await browser.newContext({ serviceWorkers: "block" });
  const there = await other.newPage();
  await importText(there, exported);
  await expectWork(there);
  await other.close();
});

test("a second tab takes the lab over with its files and cluster, and can hand it back @ci", async ({
  page,
  context,
}) => {
  const first = await openLab(page, embedPath, id);
  await write(first, "pods.yaml", "# first tab\n");
  await type(first, "kubectl create configmap shared");
  await waitForPrompt(first);
  const second = await openLab(await context.newPage(), firstChapter, id);
  await expect(first.getByText("Another tab has opened or changed this task")).toBeVisible();
  await expect(second.getByLabel("pods.yaml", { exact: true })).toHaveValue("# first tab\n");
  await expect(screenOf(second)).toContainText("configmap/shared created");
  await write(second, "pods.yaml", "# second tab\n");
  await first.getByRole("button", { name: "Continue in this tab" }).click();
  await expect(first.getByLabel("pods.yaml", { exact: true })).toHaveValue("# second tab\n");
  await expect(second.getByText("Another tab has opened or changed this task")).toBeVisible();
});

test("full storage is reported in the lab, which offers the work as a file @ci", async ({ page }) => {
  const bench = await openLab(page, firstChapter, id);
  await exhaustStorage(page);
  await write(bench, "pods.yaml", `# not stored\n${"#\n".repeat(100)}`);
  await expect(bench.getByRole("alert").filter({ hasText: "storage is full" })).toBeInViewport();
  expect(await downloadText(page, "Download my work")).toContain("# not stored");
});

test("a lab works without any storage, and says that nothing is saved", async ({ page }) => {
  await page.addInitScript(() => {
    for (const name of ["localStorage", "sessionStorage", "indexedDB"]) {
      Object.defineProperty(window, name, {
        get: () => {
          throw new DOMException("denied", "SecurityError");
        },
      });
    }
  });
  await page.goto(firstChapter);
  const bench = await startLab(labOf(page, id));
  await expect(bench.getByRole("alert").filter({ hasText: "blocks storage" })).toBeInViewport();
});

test("an updated lab keeps the earlier files and result @ci", async ({ page }) => {
  const work = { version: 0, passed: true, points: 7, maxPoints: 7, attempts: 1, hints: 0, savedAt: 1, answers: {} };
  const labs = { [id]: { ...work, files: { "pods.yaml": "# earlier\n", "gone.yaml": "" } } };
  await page.goto("/map/");
  const stored = JSON.stringify({ schema: "workbook.progress/v1", items: {}, labs });
  await page.evaluate((text) => localStorage.setItem("workbook.progress", text), stored);
  await page.goto(firstChapter);
  const bench = await startLab(labOf(page, id));
  await expect(bench.getByText("This task has been updated")).toBeVisible();
  await expect(bench.getByLabel("pods.yaml", { exact: true })).toHaveValue("# earlier\n");
  await write(bench, "pods.yaml", "# later\n");
  await expect(labOf(page, id)).toContainText("solved (earlier version)");
  await page.goto("/progress/");
  await expect(labOf(page, id)).toContainText("solved, 7 of 7 points (earlier version)");
  expect(await downloadText(page, "Export")).toMatch(/# later.*# earlier/s);
});

test("a link with another digest says so, and leaving it keeps the learner's own cluster", async ({ page }) => {
  const bench = await openLab(page, embedPath, id);
  await type(bench, "kubectl create configmap mine");
  await waitForPrompt(bench);
  await openMenu(bench);
  await bench.getByRole("button", { name: "Copy a link to this moment" }).click();
  await expect(bench.getByText("Copied.")).toBeVisible();
  const [address, text = ""] = (await page.evaluate(() => navigator.clipboard.readText())).split("#at=");
  const moment = await unpackMoment(text);
  if (moment === undefined) throw new Error("the link holds no moment");
  await page.goto(`${address}#at=${await packMoment({ ...moment, digest: "0000000000000000" })}`);
  await expect(bench.getByText("may not be what the sender saw")).toBeVisible();
  await page.keyboard.press("Escape");
  await openMenu(bench);
  await bench.getByRole("button", { name: "Start over", exact: true }).click();
  await expect(screenOf(bench)).toContainText("configmap/mine created");
});

test("an enormous paste is refused by the editor and the terminal", async ({ page }) => {
  const bench = await openLab(page, embedPath, id);
  const editor = bench.getByLabel("pods.yaml", { exact: true });
  const before = await editor.inputValue();
  await page.evaluate(() => navigator.clipboard.writeText("a: b\n".repeat(400_000)));
  await editor.press("ControlOrMeta+v");
  await expect(bench.getByRole("alert").filter({ hasText: "exceeds the simulation limit" })).toBeVisible();
  await expect(editor).toHaveValue(before);
  await bench.locator(".xterm-helper-textarea").press("ControlOrMeta+v");
  await expect(screenOf(bench)).toContainText("simulation limit");
  await expect(bench.locator(".xterm-helper-textarea")).toHaveValue("");
});

/** Opens the chapter and waits until the lab's button works. Returns a function that starts the lab. */
async function readyToStart(page: Page): Promise<() => Promise<void>> {
  await page.goto(firstChapter);
  const start = (await scrollToHydrated(labOf(page, id))).getByRole("button", { name: "Start the lab" });
  return () => start.click();
}

// The browser reports each failed request on the console, so these tests allow errors there.
testWithErrors("offline, a lab and the search say what they need, and work again online", async ({ page, context }) => {
  const start = await readyToStart(page);
  await context.setOffline(true);
  await page.getByRole("searchbox").fill("probe");
  await expect(page.getByText("You are offline, and the search index")).toBeVisible();
  await start();
  const alert = labOf(page, id).getByRole("alert").filter({ hasText: "You are offline" });
  await expect(alert).toBeInViewport();
  await context.setOffline(false);
  await page.getByRole("searchbox").fill("probes");
  await expect(page.locator(".search-results")).toBeVisible();
  await labOf(page, id).getByRole("button", { name: "Reload the page" }).press("Enter");
  await expect(page.locator("[data-ready]")).toBeVisible();
});
