// A page that Back restores from the browser's cache has heard nothing of what happened meanwhile. Playwright turns that
// cache off, so these tests withhold the messages, and send its event. kept-work-elsewhere.e2e.ts uses WebKit's real cache.
import type { Page } from "@playwright/test";
import { drawPaper } from "@workbook/labs";
import curricula from "../../docs/exam.json" with { type: "json" };
import { dataFiles } from "../../src/lab-files/generated.ts";
import { addInitScript } from "./support/init-script.ts";
import { expect, screenOf, test, type, waitForPrompt } from "./support/page.ts";
import { openQuestion } from "./support/quiz.ts";
import { benchAt, labAt } from "./support/stored-work.ts";
import { QUIZ, TERMINATION } from "./support/termination-quiz.ts";

test.beforeEach(({ page }) =>
  addInitScript(page, () => {
    BroadcastChannel.prototype.addEventListener = () => {};
    addEventListener("storage", (event) => event.stopImmediatePropagation());
  }),
);

function restore(page: Page): Promise<boolean> {
  return page.evaluate(() => dispatchEvent(new PageTransitionEvent("pageshow", { persisted: true })));
}

for (const id of ["probes/slow-starter", "project/open"])
  test(
    `a restored ${id} has the newer files`,
    { tag: id === "project/open" ? [] : "@ci" },
    async ({ page, context }) => {
      const file = (await labAt(page, id)).locator(".wb-text");
      await file.fill("# older\n");
      const later = await context.newPage();
      await (await labAt(later, id)).locator(".wb-text").fill("# newer\n");
      await later.close();
      await restore(page);
      await expect(file).toHaveValue("# newer\n");
    },
  );

test("a restored question has the newer draft", async ({ page }) => {
  const question = QUIZ.find(({ kind }) => kind === "command")!;
  const field = (await openQuestion(page, TERMINATION, question)).locator("textarea");
  await field.fill("older");
  // A later page in this tab has the same `sessionStorage`.
  await page.evaluate(() => {
    for (const [key, text] of Object.entries(sessionStorage))
      sessionStorage.setItem(key, text.replace("older", "newer"));
  });
  await restore(page);
  await expect(field).toHaveValue("newer");
});

test("a restored exam has the newer commands", async ({ page, context }) => {
  const id = drawPaper({ exam: "cka", domain: "storage", seed: 1 }, { exams: curricula.exams, source: dataFiles });
  const key = `workbook.exam.${id}`;
  await page.goto(`/exam/?${id.replace("/", "=")}`);
  await page.getByRole("button", { name: "Start the clock" }).click();
  const bench = page.locator("[data-bench]");
  await expect(bench.locator("[data-ready]")).toBeVisible();
  // A cached page runs no timers.
  await page.evaluate(() => Array.from({ length: Number(setTimeout(() => {})) }, (_, timer) => clearInterval(timer)));
  const later = await context.newPage();
  const laterBench = await benchAt(later, page.url());
  await laterBench.getByRole("button", { name: "Log in" }).click();
  await type(laterBench, "echo newer > note");
  await waitForPrompt(laterBench);
  await expect.poll(() => later.evaluate((name) => localStorage.getItem(name), key)).toContain("echo newer");
  await later.close();
  await restore(page);
  await expect(screenOf(bench)).toContainText("echo newer");
  await type(bench, "tr a-z A-Z < note");
  await expect(screenOf(bench)).toContainText("NEWER");
});
