// What makes the book a course: resuming, the contents, rules, hints, and links to what has moved.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { labs } from "@workbook/labs";
import { readLevels } from "../../src/lab-files/level-files.ts";
import { PROGRESS_SCHEMA } from "../../src/runtime/storage/progress.ts";
import { readChapters, readPages } from "../../src/tools/site-data/book.ts";
import { labsIn } from "../../src/lab-files/page-tags.ts";
import { pageOfLab } from "../../src/tools/site-data/placement.ts";
import { top } from "../structure/tree.ts";
import {
  axe,
  AXE,
  chapter,
  closeLab,
  expect,
  hydrateAll,
  labOf,
  startLab,
  test,
  captionOf,
  openHelp,
  waitForLab,
} from "./support/page.ts";
import { solveLab } from "./support/solve-lab.ts";
import { questionsOn } from "./support/quiz.ts";

const pages = readPages(top);

const storedPlace = (page) => page.evaluate(() => JSON.parse(localStorage.getItem("workbook.place") ?? "{}"));

test("the home page resumes where the reader stopped, and the contents show what is solved", async ({ page }) => {
  await page.goto(chapter);
  await expect(async () => {
    await page.locator("h2#summary").evaluate((heading) => heading.scrollIntoView({ behavior: "instant" }));
    expect(await storedPlace(page)).toMatchObject({ page: "probes", heading: "summary" });
  }).toPass();
  await page.goto("/");
  await expect(page.getByRole("link", { name: "Continue: Probes" })).toHaveAttribute("href", `${chapter}#summary`);

  const solved = { version: 1, passed: true, points: 1, maxPoints: 1, attempts: 1, hints: 0, files: {}, answers: {} };
  // The second chapter lacks only its quiz.
  const done = pages
    .slice(0, 2)
    .flatMap(labsIn)
    .map(({ id }) => [id, { ...solved, savedAt: 1 }]);
  const right = [{ at: 1, isRight: true, isFirst: true, hash: null }];
  const items = Object.fromEntries(
    questionsOn(pages[0]!.id).map(({ chapter: quiz, item }) => [`${quiz}/${item.id}`, right]),
  );
  const progress = JSON.stringify({ schema: PROGRESS_SCHEMA, labs: Object.fromEntries(done), items });
  await page.evaluate((text) => localStorage.setItem("workbook.record", text), progress);
  await page.reload();
  await page.locator(".navbar").getByRole("link", { name: "Book", exact: true }).click();
  await expect(page.locator("h1")).toHaveText("Contents");
  await expect(page.locator(".chapter-list > [data-done] > a")).toHaveText([/^First steps/]);
  await expect(page.locator(".chapter-list [aria-current]")).toContainText("Probes");
  const second = readChapters(top)[1]!;
  const solvedLabs = labsIn(second).filter(({ isExtra }) => !isExtra).length;
  await expect(page.locator(`[data-chapter="${second.id}"]`)).toContainText(`${solvedLabs} of ${solvedLabs + 1} done`);

  await page.locator(".progress-link").click();
  await expect(page.locator(".progress-head")).toContainText(/0 of \d+ done/);
  await page.locator(".progress-others summary", { hasText: "First steps" }).click();
  await page.getByRole("button", { name: "First steps Complete" }).click();
  await expect(page.getByRole("dialog", { name: /^First steps/ })).toContainText("solved");
});

test("someone's link to a level does not move Continue", async ({ page }) => {
  await page.goto(chapter);
  await expect.poll(() => storedPlace(page)).toMatchObject({ page: "probes" });
  const link = readFileSync(join(top, "test/released/stored-0.8.0/level-link.txt"), "utf8");
  await page.goto(link.trim().replace("/embed/", "/termination/"));
  await waitForLab(page, "termination/save-the-requests");
  expect(await storedPlace(page)).toMatchObject({ page: "probes" });
});

test("Continue returns to a level, and to the text once the learner has read on", async ({ page }) => {
  const { path } = pages.find(({ id }) => id === "components")!;
  const { id } = readLevels("components")[1]!;
  await page.goto(`${path}?lab=${id}`);
  await closeLab(await waitForLab(page, id));
  await page.locator(".progress-link").click();
  await page.getByRole("link", { name: "Continue: Cluster components, level 2" }).click();
  await closeLab(await waitForLab(page, id));
  await expect(async () => {
    await page.mouse.wheel(0, 400);
    expect(await storedPlace(page)).toMatchObject({ page: "components", heading: expect.any(String) });
  }).toPass();
  await page.goto("/");
  await expect(page.getByRole("link", { name: "Continue: Cluster components", exact: true })).toHaveAttribute(
    "href",
    /\/#[\w-]+$/,
  );
});

test("a phone's first screen has the two ways in, and no other link", async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await page.goto("/");
  const ways = page.locator(".home-first a");
  await expect(ways).toHaveText([/^First steps/, /^How Kubernetes works/]);
  await expect(ways.last()).toBeInViewport({ ratio: 1 });
  await ways.last().click();
  await expect(page.locator(".subjects h3").first()).toHaveText(/^Cluster components Read chapter 5 · \d+ min$/);
  await expect(page.locator(".subjects h3").first()).toBeInViewport();
  await ways.first().click();
  await expect(page).toHaveURL(readChapters(top)[0]!.path);
});

test("old links follow a lab to another chapter", async ({ page }) => {
  const pathOf = (id: string) => pages.find((one) => one.id === id)!.path;
  const guests = pages.flatMap((one) => labsIn(one).filter((lab) => !lab.id.startsWith(`${one.id}/`)));
  const { id } = guests.find((lab) => pages.some((one) => lab.id.startsWith(`${one.id}/`)))!;
  await page.goto(`${pathOf(id.split("/")[0]!)}?lab=${id}`);
  await expect(page.locator("[data-bench]")).toBeVisible();
  expect(new URL(page.url()).pathname).toBe(pageOfLab(pages, id)!.path);
});

test("the index of labs has filters", AXE, async ({ page }) => {
  await page.goto("/labs/");
  await hydrateAll(page);
  const rows = page.locator(".lab-subject .lab-rows > li");
  const levels = labs.filter(({ level }) => level !== undefined).length;
  await expect(page.locator(".lab-index output")).toHaveText(`${labs.length - levels} labs · ${levels} levels`);
  await expect(rows).toHaveCount(new Set(labs.map(({ id, level }) => level?.series ?? id)).size);
  await page.getByLabel("Subject").selectOption("probes");
  await expect(page.locator(".lab-subject > h3")).toHaveText([/^Probes/]);
  expect(await axe(page)).toEqual([]);
  await page.getByLabel("Progress").selectOption("solved");
  await expect(rows).toHaveCount(0);
});

test("the index leads with the labs in lessons, and a link shows its lab's title", async ({ page }) => {
  await page.goto("/labs/");
  await expect(page.getByRole("link", { name: "Start reading" })).toHaveAttribute("href", pages[0]!.path);
  await expect(page.locator('.lab-rows a[href$="run-a-pod"]')).toBeVisible();
  await expect(page.locator('.lab-rows a[href$="four-mechanisms"]')).toBeHidden();
  const expectAtLab = async (id: string) => {
    await page.waitForLoadState("networkidle");
    await expect(page.getByText("Loading…")).toHaveCount(0);
    const topOfTitle = async () => (await labOf(page, id).locator(".lab-head h3").boundingBox())?.y ?? NaN;
    await expect.poll(async () => Math.abs((await topOfTitle()) - 150)).toBeLessThan(70);
  };
  const id = "cni/install-flannel";
  await page.goto("/labs/");
  await hydrateAll(page);
  await page.locator(`.lab-rows a[href$="${id.split("/")[1]}"]`).click();
  await expectAtLab(id);
  const address = page.url();
  await page.goto("about:blank");
  await page.goto(address);
  await expectAtLab(id);
});

test("a lab lists its rules, and says on request what to look at first", async ({ page }) => {
  await page.goto(pageOfLab(pages, "services/fix-a-service")!.path);
  const lab = labOf(page, "services/fix-a-service");
  await expect(lab.locator(".lab-kind")).toContainText(/\d+ min/);
  const bench = await startLab(lab);
  await bench.getByRole("button", { name: "Whole task" }).click();
  await expect(bench.locator(".lab-drawer .wb-task")).toContainText("stay unreachable from outside the cluster");
  await openHelp(bench);
  await bench.getByText("What you may change", { exact: true }).click();
  await expect(bench.locator(".lab-notes [open]")).toContainText("the Service payments");
  await bench.getByRole("button", { name: "What should I look at?" }).click();
  await expect(captionOf(bench).locator(".lab-next")).toBeVisible();
});

test("further practice opens in its chapter, and leads back to the text or on to the next lab", async ({ page }) => {
  const id = "jobs/limited-job";
  await page.goto(pageOfLab(readPages(top), id)!.path);
  const row = page.locator(`.lab-list [data-lab="${id}"]`);
  const bench = await startLab(row);
  await solveLab(
    bench,
    labs.find((lab) => lab.id === id)!,
  );
  await bench.getByRole("link", { name: "Continue reading" }).click();
  await expect(row.locator(".lab-solved")).toBeInViewport();
  await startLab(row);
  await bench.getByRole("link", { name: /^Next lab: / }).click();
  await waitForLab(page, "jobs/overlapping-backups");
});
