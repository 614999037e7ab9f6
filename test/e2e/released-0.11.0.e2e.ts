// What version 0.11.0 stored in browsers.
import type { Locator, Page } from "@playwright/test";
import { expect, expectSolved, screenOf, test, type } from "./support/page.ts";
import { benchAt, fill, labAt, loadWork, readReleased, SOURCES } from "./support/stored-work.ts";
import { OWN_CLOCK } from "./support/warm-profile.ts";

const STORED = "stored-0.11.0";
const RUN_A_POD = "first-steps/run-a-pod";

async function expectNames(bench: Locator, list: string, names: string): Promise<void> {
  await type(bench, `echo names: $(kubectl get ${list} -o name | cut -d/ -f2 | grep -v kube-root).`);
  await expect(screenOf(bench)).toContainText(`names: ${names}.`);
}

async function expectRecord(page: Page): Promise<void> {
  await page.goto("/progress/");
  await expect(page.locator(".progress-head")).toContainText("2 of 82 done");
  const rowOf = (chapter: string) => page.locator(`li[data-chapter="${chapter}"] > .chapter-list-mark`);
  await expect(rowOf("termination")).toContainText("2 of 10 done");
  await expect(rowOf("first-steps")).toContainText("1 of 4 done");
  await expect(page.locator("summary", { hasText: "1 of 14 done" })).toContainText("First steps");
  await expect(page.locator("[data-due]")).toHaveText("Review (8 due)");
  await expect(page.locator(".standing .button-main")).toHaveAttribute("href", "/probes/#four-ways-to-check");
  const earlier = page.locator("#earlier-work summary", { hasText: "Traffic arrives before the Pod listens" });
  await expect(earlier).toContainText("Solved, 2 of 2 points");

  await page.goto("/probes/#quiz");
  const marks = page.locator(".quiz-steps [data-mark]");
  for (const [index, mark] of ["right", "none", "wrong"].entries())
    await expect(marks.nth(index)).toHaveAttribute("data-mark", mark);
  const answer = page.locator(".chapter-question");
  await answer.locator("summary").click();
  await expect(answer.locator("input:checked")).toHaveCount(4);
  await expect(answer.locator("li:nth-of-type(-n + 4) input:checked")).toHaveCount(4);
  await expect(answer).toContainText("2 points will come back in your review.");

  await page.goto("/real-cluster/");
  await expect(page.getByRole("status").filter({ hasText: "Finished" })).toBeVisible();
}

async function expectClusters(page: Page): Promise<void> {
  const bench = await labAt(page, RUN_A_POD);
  await expect(screenOf(bench)).toContainText("kubectl run greeter --image=nginx:1.27");
  await expect(bench.locator(".lab-guide")).toContainText("Your best work earned 5 of 5 points.");
  await expect(screenOf(await labAt(page, "controllers-tour/relabel-a-pod"))).toContainText("label pod web-2 app-");
  await expectNames(await benchAt(page, "/probes/?lab=play/probes"), "configmaps", "mine");

  await page.goto("/playground/");
  await expect(page.getByText("The history from 26.0 s to 1 min 00.3 s was replaced.")).toBeVisible();
  await expectNames(bench, "configmaps", "first third");
  await page.getByRole("button", { name: "Bring it back" }).click();
  await expectNames(bench, "configmaps", "first second");

  await page.goto("/progress/");
  await page.getByRole("link", { name: "Open your saved cluster" }).click();
  await expect(bench.locator("[data-ready]")).toBeVisible();
  await type(bench, "cat mine.txt | tr a-z A-Z");
  await expect(screenOf(bench)).toContainText("MY NOTES ON SERVICES");
}

async function expectKeptCopies(page: Page): Promise<void> {
  await page.goto("/progress/");
  const copies = page.locator(".other-copies fieldset");
  await expect(copies).toHaveCount(3);
  for (const title of ["Catch a Terminating Pod", "Save the requests"])
    await expect(copies.filter({ hasText: title })).toHaveCount(1);
  await copies.filter({ hasText: "Run your first Pod" }).getByRole("button", { name: "Use this copy" }).click();
  await expect(page.getByText("That copy is now your present work.")).toBeVisible();
  await expect(page.locator('li[data-chapter="first-steps"] > .chapter-list-mark')).toContainText("1 of 4 done");
  await expect(screenOf(await labAt(page, RUN_A_POD))).toContainText("kubectl run greeter --image=httpd:2.4");
}

for (const source of SOURCES) {
  const tag = [OWN_CLOCK.tag, ...(source === "storage" ? ["@ci"] : [])];
  test(`the ${source} of 0.11.0 opens whole`, { tag }, async ({ page }) => {
    // The review depends on the date.
    await page.clock.setSystemTime(new Date("2027-01-09T23:00:00Z"));
    await loadWork(page, STORED, source);
    if (source === "storage") await fill(page, "sessionStorage", `${STORED}/session-storage.json`);
    await expectRecord(page);
    await expectClusters(page);
    await expectKeptCopies(page);
  });
}

test("the links of 0.11.0 open their clusters, and store nothing", async ({ page }) => {
  const [solved, begun, chapter] = readReleased(`${STORED}/links.txt`).split("\n");
  const open = async (link: string): Promise<Locator> => {
    const bench = await benchAt(page, link);
    await expect(bench.getByText("This cluster came with a link.")).toBeVisible();
    return bench;
  };
  const bench = await open(solved);
  await expectSolved(bench);
  await expectNames(bench, "pods", "greeter shop");

  await open(begun);
  await expect(bench.locator(".lab-steps > *").first()).toHaveAttribute("data-done", "true");
  await expectNames(bench, "pods -l '!app'", "web-2");
  await type(bench, "echo running: $(kubectl get pods | grep -c Running).");
  await expect(screenOf(bench)).toContainText("running: 4.");

  await expectNames(await open(chapter), "configmaps", "mine");
  expect(await page.evaluate(() => localStorage.getItem("workbook.record"))).toBeNull();
});
