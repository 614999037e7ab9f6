// What version 0.8.0 stored in browsers. stored-0.8.0/README.md says what these files must show.
import { join } from "node:path";
import type { Locator } from "@playwright/test";
import { confirmQuestion, expect, expectSolved, openMenu, screenOf, test, type } from "./support/page.ts";
import { waitForGrade, waitForLab } from "./support/page.ts";
import { benchAt, labAt, loadWork, readReleased, SOURCES } from "./support/stored-work.ts";
import { testWithLabs } from "./support/teachers-labs.ts";

const STORED = "stored-0.8.0";

async function restoreBest(bench: Locator, sentences: readonly string[]): Promise<void> {
  await openMenu(bench);
  const menu = bench.locator(".studio-menu-list");
  for (const sentence of sentences) await expect(menu).toContainText(sentence);
  await menu.getByRole("button", { name: "Restore it" }).click();
  await confirmQuestion(bench.page());
  await expectSolved(bench);
}

async function expectHandleHalfway(bench: Locator): Promise<void> {
  await expect(bench).toContainText("Save the requests");
  await expect(bench.locator(".wb-text")).toHaveValue(/seconds: 2\n/);
  await waitForGrade(bench);
  await expect(bench.locator(".level-win")).toHaveCount(0);
}

for (const source of SOURCES)
  test(`the ${source} of 0.8.0 opens whole @ci`, async ({ page }) => {
    await loadWork(page, STORED, source);

    const battery = await labAt(page, "components/one-battery");
    const solved = battery.locator('.level-list a:has([data-done="true"])');
    // The other solved level has left the book.
    await expect(solved).toHaveCount(1);
    await expect(solved).toHaveAccessibleName(/^Level 1\b/);
    await expect(screenOf(battery)).toContainText("ssh control-plane mv");
    await type(battery, "kubectl get pods");
    await expect(screenOf(battery)).toContainText("Pending");

    const pod = await labAt(page, "first-steps/run-a-pod");
    await expect(screenOf(pod)).toContainText("kubectl delete pods --all");
    await restoreBest(pod, ["2 of 5 points", "Your best work earned 5 of 5 points"]);

    await expectHandleHalfway(await labAt(page, "termination/save-the-requests"));
  });

test("a link of 0.8.0 to a level opens with its handle moved", async ({ page }) => {
  await expectHandleHalfway(await benchAt(page, readReleased(`${STORED}/level-link.txt`).trim()));
});

const teachersTest = testWithLabs(join(import.meta.dirname, "../released", STORED, "labs"));

teachersTest("a teacher's series of 0.8.0 is won by its handle", async ({ page, baseURL }) => {
  await page.goto(`${baseURL}/custom-labs/`);
  await expect(page.locator(".series")).toContainText("2 levels");
  await page.locator(".series .lab-open").click();
  const bench = await waitForLab(page, "custom/drag-the-pause");
  const handle = bench.getByRole("slider", { name: "Seconds until SIGTERM" });
  for (const seconds of ["1", "2", "3"]) {
    await handle.press("ArrowRight");
    await expect(handle).toHaveAttribute("aria-valuenow", seconds);
  }
  await bench.locator(".level-next").click();
  await waitForLab(page, "custom/write-the-hook");
});
