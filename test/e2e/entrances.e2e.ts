// The ways from the home page into the subjects, the source notes and the life of a packet.
import { labOf } from "@workbook/labs";
import type { Page } from "@playwright/test";
import { readLevels } from "../../src/lab-files/level-files.ts";
import { readPages } from "../../src/tools/site-data/book.ts";
import { top } from "../structure/tree.ts";
import { SUBJECTS } from "../../src/ui/contents/subjects.ts";
import { addInitScript } from "./support/init-script.ts";
import { expect, test, waitForLab } from "./support/page.ts";
import { solveLab } from "./support/solve-lab.ts";

async function markSolved(page: Page, levels: readonly { readonly id: string }[]): Promise<void> {
  const work = { version: 1, passed: true, points: 1, maxPoints: 1, attempts: 1, hints: 0, files: {}, answers: {} };
  const labs = Object.fromEntries(levels.map(({ id }) => [id, { ...work, savedAt: 1 }]));
  const progress = JSON.stringify({ schema: "workbook.progress/v2", labs, items: {} });
  await addInitScript(page, (text) => localStorage.setItem("workbook.record", text), progress);
}

test("a subject offers its first open level, and its end offers the quiz and the next subject", async ({ page }) => {
  const levels = readLevels("pods");
  const { id } = levels[2];
  await markSolved(page, levels.toSpliced(2, 1));
  await page.goto("/");
  await expect(page.getByRole("img", { name: `${levels.length - 1} of ${levels.length} levels` })).toBeVisible();
  await page.getByRole("link", { name: "Pods Play level 3" }).click();
  const bench = await waitForLab(page, id);
  await solveLab(bench, labOf(id)!);
  await bench.locator(".level-next").click();
  await expect(page.getByRole("link", { name: /Next subject.*Probes/ })).toBeVisible();
  await page.getByRole("link", { name: "Take the quiz" }).click();
  await expect(bench).toBeHidden();
  await expect(page.locator("h2#quiz")).toBeInViewport();
});

test("a subject's card opens its chapter, and offers the quiz after the last level", async ({ page }) => {
  await markSolved(page, readLevels("etcd"));
  await page.goto("/");
  await expect(page.locator(".subjects h3")).toHaveCount(SUBJECTS.length);
  await expect(page.getByRole("link", { name: "etcd and Raft Take the quiz" })).toHaveAttribute("href", /etcd\/#quiz$/);
  await page.getByRole("link", { name: /^CNI Read chapter/ }).click();
  await expect(page.locator("h1")).toContainText("CNI");
  await expect(page).toHaveURL(/\/cni\/$/);
  await expect(page.locator(".pagination-nav__link--next").last()).toContainText("The life of a packet");
});

for (const [path, count] of [
  ["/", SUBJECTS.length],
  ["/zh-Hans/progress/", SUBJECTS.length],
  ["/practice/", 3],
] as const)
  test(`each emblem of ${path} fills its frame`, async ({ page }) => {
    await page.goto(path);
    const widths = (): Promise<number[]> =>
      page.locator("main .emblem use").evaluateAll((all: SVGUseElement[]) => all.map((one) => one.getBBox().width));
    await expect.poll(async () => (await widths()).filter((width) => width > 60).length).toBe(count);
  });

test("a chapter is served with the picture of each level", async ({ browser, baseURL }) => {
  const page = await browser.newPage({ javaScriptEnabled: false });
  for (const { path, id } of readPages(top).filter(({ id }) => SUBJECTS.some((subject) => subject === id))) {
    await page.goto(new URL(path, baseURL).href);
    const boxes = page.locator(".level-box");
    expect(await boxes.count(), id).toBeGreaterThan(0);
    await expect(boxes.filter({ hasNot: page.locator(".lab-picture svg text") }), id).toHaveCount(0);
  }
  await page.close();
});

test("a heading of the notes is two clicks from the home page", async ({ page }) => {
  await page.goto("/");
  await page.locator('main a[href$="/claims/"]').click();
  const links = page.getByRole("row", { name: "Ten classes of IP address" }).getByRole("link");
  await links.nth(0).click();
  await expect(page.locator("#classes-are-history")).toBeInViewport();
  await page.goBack();
  await links.nth(2).click();
  await expect(page.locator("details[open] #address-classes")).toBeInViewport();
  await page.goBack();
  await links.nth(1).click();
  await waitForLab(page, "ip-classes/five-classes");
});
