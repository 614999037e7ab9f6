// What a learner sees on opening a lab.
import type { Locator } from "@playwright/test";
import { labOf } from "@workbook/labs";
import { listMissingThings, type Screen } from "../labs/named-things.ts";
import { listClippedTexts } from "./support/clipped-text.ts";
import { apply, embedPath, expect, openLab, test, type, waitForGrade, waitForLab, write } from "./support/page.ts";

const LAPTOP = { width: 1280, height: 720 };
const PHONE = { width: 390, height: 844 };
const softly = expect.configure({ soft: true, timeout: 5000 });

test.use({ viewport: LAPTOP, reducedMotion: "reduce" });

async function expectWholeText(bench: Locator, id: string): Promise<void> {
  for (const size of [PHONE, LAPTOP]) {
    await bench.page().setViewportSize(size);
    const message = `${id} at ${size.width} px`;
    await softly.poll(() => bench.locator(".lab-guide").evaluate(listClippedTexts), { message }).toEqual([]);
  }
}

async function readScreen(bench: Locator): Promise<Screen> {
  const controls = bench.locator("button:visible, [role=button]:visible, select:visible option");
  return { controls: await controls.allTextContents(), hasTable: (await bench.locator("table:visible").count()) > 0 };
}

/** A level, a finale, a lab with files and a lab with a table. labs.test.ts reads the texts of the others. */
const SAMPLE = ["pods/move-back-in", "components/asleep-on-the-job", "probes/database-down", "glossary/grand-trace"];

for (const id of SAMPLE)
  test(`${id} shows its whole task, and has what it names`, async ({ page }) => {
    await page.goto(`${embedPath}?lab=${id}`);
    const bench = await waitForLab(page, id);
    await expectWholeText(bench, id);
    const wholeTask = bench.getByRole("button", { name: "Whole task" });
    if (await wholeTask.isVisible()) {
      await wholeTask.click();
      await expectWholeText(bench, id);
    }
    await softly.poll(async () => listMissingThings(labOf(id)!, await readScreen(bench))).toEqual([]);
  });

test("a button leads to the end of a long task", async ({ page }) => {
  await page.setViewportSize({ width: 1000, height: 540 });
  const bench = await openLab(page, embedPath, "probes/slow-starter");
  await bench.getByRole("button", { name: "Whole task" }).click();
  const more = bench.locator(".lab-drawer + .lab-more > button");
  await expect(more).toBeVisible();
  await expect(async () => {
    await more.click();
    await expect(more).toBeHidden({ timeout: 1000 });
  }).toPass();
  await expect(bench.locator(".lab-drawer p").last()).toBeInViewport();
});

test("a phone leads to the rest of a shortened label", async ({ page }) => {
  await page.setViewportSize(PHONE);
  const bench = await openLab(page, embedPath, "first-week/find-the-owner");
  await type(bench, "kubectl describe deployment map");
  await bench.getByRole("button", { name: "Widen the picture" }).click();
  await expect(bench.locator(".lab-picture")).toContainText("clusters/south");
  await expect(bench.locator(".lab-picture")).not.toContainText("…");
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(PHONE.width);
});

test("a prediction folds the terminal, and a phone shows the step after a repair", async ({ page }) => {
  await page.setViewportSize(PHONE);
  const bench = await openLab(page, embedPath, "probes/database-down");
  await expect(bench.locator(".wb-stack")).toHaveAttribute("data-folded", "true");
  const starter = await bench.getByLabel("api.yaml", { exact: true }).inputValue();
  await write(bench, "api.yaml", starter.replace("path: /healthz", "path: /livez"));
  await bench.getByRole("button", { name: "Open a terminal", exact: true }).click();
  await bench.locator(".wb-terminal").evaluate((terminal) => terminal.scrollIntoView());
  await apply(bench);
  await waitForGrade(bench);
  await expect(bench.locator('.lab-step [data-step*="withheld"]')).toBeInViewport({ ratio: 0.95 });
});
