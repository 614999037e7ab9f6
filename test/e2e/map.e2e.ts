// The map on the progress page, and the doors of the practice page.
import { readLevels } from "../../src/lab-files/level-files.ts";
import { PROGRESS_SCHEMA } from "../../src/runtime/storage/progress.ts";
import { SUBJECTS } from "../../src/ui/contents/subjects.ts";
import { axe, AXE, axeInDark, expect, test, waitForLab } from "./support/page.ts";

const WORK = { version: 1, passed: true, points: 1, maxPoints: 1, attempts: 1, hints: 0, files: {}, answers: {} };

test("the map keeps the rules of solved levels, prints them, and opens any level @ci", AXE, async ({ page }) => {
  const [solved, open] = readLevels("components");
  const labs = Object.fromEntries([solved!, ...readLevels("etcd")].map(({ id }) => [id, { ...WORK, savedAt: 1 }]));
  const record = JSON.stringify({ schema: PROGRESS_SCHEMA, labs, items: {} });
  await page.goto("/practice/");
  await page.evaluate((text) => localStorage.setItem("workbook.record", text), record);
  await page.reload();
  await page.getByRole("link", { name: /^Play / }).click();
  await expect(page.locator('.subject-map a[href*="?lab="]')).toHaveCount(SUBJECTS.flatMap(readLevels).length);
  await expect(page.locator("#rules-etcd dfn")).toHaveCount(readLevels("etcd").length);
  await expect(page.locator('[data-chapter="components"] dfn')).toHaveCount(1);
  expect(await axe(page)).toEqual([]);
  expect(await axeInDark(page)).toEqual([]);

  const countPages = async () => (await page.pdf()).toString("latin1").match(/\/Type \/Page\b/g)?.length;
  await page.evaluate(() => (window.print = () => undefined));
  await page.getByRole("button", { name: "Print etcd and Raft" }).click();
  expect(await countPages()).toBe(1);
  // The browser's own command then prints both subjects.
  expect(await countPages()).toBe(2);
  expect(await page.evaluate(() => localStorage.getItem("workbook.record"))).toBe(record);

  await page.locator('[data-chapter="components"] [aria-current]').click();
  await waitForLab(page, open!.id);
});

test("every row of the map reads from left to right, and the heading counts what the cards count @ci", async ({
  page,
}) => {
  await page.goto("/progress/");
  const cards = page.locator(".subject-map > li > .chapter-list-mark");
  await expect(cards).toHaveCount(SUBJECTS.length);
  const total = (await cards.allTextContents()).reduce((sum, text) => sum + Number(/ of (\d+)/.exec(text)![1]), 0);
  await expect(page.locator(".progress-head b").first()).toHaveText(`0 of ${total} done`);

  for (const width of [1280, 900, 390]) {
    await page.setViewportSize({ width, height: 720 });
    const stops = await page
      .locator(".subject-road > li")
      .evaluateAll((items) =>
        items.map((item) => ({ x: item.getBoundingClientRect().x, y: Math.round(item.getBoundingClientRect().y) })),
      );
    expect(stops.length).toBe(total);
    expect(stops.toSorted((a, b) => a.y - b.y || a.x - b.x)).toEqual(stops);
  }
});
