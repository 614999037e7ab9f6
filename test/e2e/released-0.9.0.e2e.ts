// What version 0.9.0 stored in browsers. stored-0.9.0/README.md says what these files must show.
import { join } from "node:path";
import { expect, expectSolved, labOf, screenOf, test, waitForLab } from "./support/page.ts";
import { benchAt, downloadText, labAt, loadWork, readReleased, restore, SOURCES } from "./support/stored-work.ts";
import { testWithLabs } from "./support/teachers-labs.ts";

const STORED = "stored-0.9.0";
const FIRST = "termination/save-the-requests";
const QUESTION = "when a Pod is deleted";

for (const source of SOURCES)
  test(`the ${source} of 0.9.0 opens whole @ci`, async ({ page }) => {
    await loadWork(page, STORED, source);

    await page.goto("/progress/");
    await expect(labOf(page, FIRST)).toContainText("2 of 8 levels");
    await page.goto("/review/");
    await expect(page.locator(".flashcard h2")).toContainText(QUESTION);
    await page.goto(`/answers/?series=${FIRST}`);
    await expect(page.locator(".flashcard h2")).toContainText(QUESTION);
    await page.goto("/questions/?subjects");
    await expect(page.locator("main")).toContainText(QUESTION);
    expect(await downloadText(page, "Save as Markdown")).toContain(QUESTION);

    const dragged = await labAt(page, FIRST);
    await expect(dragged.locator(".wb-text")).toHaveValue(/seconds: 4\n/);
    await expectSolved(dragged);
    const typed = await labAt(page, "termination/catch-it-terminating");
    await expect(screenOf(typed)).toContainText("Endpoints:");
    await expectSolved(typed);
  });

test("a tab of 0.9.0 keeps its round with a series' card, and its cluster", async ({ page }) => {
  await restore(page, STORED, "session-storage");
  await page.goto("/review/");
  await expect(page.locator(".flashcard h2")).toContainText(QUESTION);
  await expectSolved(await labAt(page, "termination/catch-it-terminating"));
});

test("the links in the saved answers of 0.9.0 open their levels and chapters", async ({ page }) => {
  const links = readReleased(`${STORED}/interview-answers.md`).match(/(?<=http:\/\/localhost:3100)[^\s)>]+/g) ?? [];
  expect(links).toHaveLength(10);
  for (const link of links) {
    await page.goto(link);
    const [, level] = link.split("?lab=");
    if (level === undefined) await expect(page.locator("article h1")).toBeVisible();
    else await waitForLab(page, level);
  }
});

const teachersTest = testWithLabs(join(import.meta.dirname, "../released", STORED, "labs"));

teachersTest(
  "a teacher's levels of 0.9.0 keep their cue, their prompt and their marked line",
  async ({ page, baseURL }) => {
    const dragged = await benchAt(page, `${baseURL}/embed/?lab=custom/drag-the-pause`);
    await expect(dragged.locator(".level-cue")).toHaveText("Drag SIGTERM to the right.");

    const marked = await benchAt(page, `${baseURL}/embed/?lab=custom/apply-it`);
    await expect(marked.locator(".wb-marked-line")).toHaveCount(1);
    await expect(screenOf(marked)).toContainText("kubectl apply -f web.yaml");
    await marked.locator(".wb-text").fill(readReleased(`${STORED}/labs/marked/apply-it/solution/web.yaml`));
    await marked.locator(".xterm-helper-textarea").press("Enter");
    await expectSolved(marked);
  },
);
