// A second action loses nothing of the first: a link after one's own work, an import after a quiz, a reload after a tick.
// kept-work-elsewhere.e2e.ts repeats the tests that are tagged @ci in Firefox and WebKit.
import type { Locator, Page } from "@playwright/test";
import { labOf as findLab } from "@workbook/labs";
import { expect, expectSolved, test, waitForGrade, waitForLab } from "./support/page.ts";
import { answer, openQuestion } from "./support/quiz.ts";
import { solveLab } from "./support/solve-lab.ts";
import { downloadText, exhaustStorage, importText, labAt, openProgress } from "./support/stored-work.ts";
import { exportOfQuiz, QUIZ, TERMINATION } from "./support/termination-quiz.ts";

async function copyLink(bench: Locator): Promise<string> {
  await bench.locator(".studio-menu > button").click();
  await bench.getByRole("button", { name: "Copy a link to this moment" }).click();
  await expect(bench.getByText("Copied.")).toBeVisible();
  return bench.page().evaluate(() => navigator.clipboard.readText());
}

async function deleteAll(page: Page): Promise<void> {
  await openProgress(page);
  await page.getByRole("button", { name: /^Delete all/ }).click();
  await page.locator("dialog.confirm .button-main").click();
}

async function exportedWork(page: Page) {
  await openProgress(page);
  return JSON.parse(await downloadText(page, "Export"));
}

/** A classmate solves the lab, and leaves nothing in this browser. */
async function linkToSolved(page: Page, id: string): Promise<string> {
  const bench = await labAt(page, id);
  await solveLab(bench, findLab(id)!);
  const link = await copyLink(bench);
  await deleteAll(page);
  return link;
}

for (const id of ["termination/save-the-requests", "termination/slow-proxy"])
  test(`a link to a solved ${id} changes nothing of one's own attempt @ci`, async ({ page }) => {
    const { path, text } = findLab(id)!.files.find(({ isEditable }) => isEditable)!;
    const link = await linkToSolved(page, id);
    const bench = await labAt(page, id);
    const file = bench.locator(".wb-text");
    await file.fill(`${text}# mine\n`);
    await waitForGrade(bench);
    for (const leave of [() => bench.getByRole("button", { name: "Open my own work" }).click(), () => page.goBack()]) {
      await page.goto(link);
      await expectSolved(bench);
      await leave();
      await expect(file).toHaveValue(`${text}# mine\n`);
      await waitForGrade(bench);
    }
    const work = (await exportedWork(page)).labs[id];
    expect(work).toMatchObject({ passed: false, files: { [path]: `${text}# mine\n` } });
    expect(work.best?.passed).not.toBe(true);
  });

test("a link to a lab brings the sender's answers, and stores none of them @ci", async ({ page }) => {
  const id = "probes/slow-starter";
  await page.goto(await linkToSolved(page, id));
  const bench = await waitForLab(page, id);
  await expect(bench.locator(".lab-guide")).toContainText("9 of 9 points");
  expect(await exportedWork(page)).toMatchObject({
    labs: expect.not.objectContaining({ [id]: expect.anything() }),
    clusters: [],
  });
});

const continueLink = (page: Page) => page.locator(".standing .button-main");

async function openAnswer(page: Page): Promise<Locator> {
  const box = page.locator(".chapter-question");
  if (!(await box.getByRole("checkbox").first().isVisible())) await box.locator("summary").click();
  await expect(box.getByRole("checkbox").first()).toBeEnabled();
  return box;
}

test("a mistake from another browser lowers no score @ci", async ({ page }) => {
  await answer(await openQuestion(page, TERMINATION, QUIZ[0]), "termination", QUIZ[0], false);
  const withMistake = JSON.stringify(await exportedWork(page));
  await deleteAll(page);
  for (const text of [exportOfQuiz(0), withMistake]) await importText(page, text);
  await page.goto(`${TERMINATION}#quiz`);
  await expect(page.locator(".quiz-score strong")).toContainText(`${QUIZ.length} of ${QUIZ.length}`);
});

test("ticks outlast a link and a reload, and can be corrected after they were saved @ci", async ({ page }) => {
  await page.goto(`${TERMINATION}#summary`);
  const box = await openAnswer(page);
  const points = box.getByRole("checkbox");
  for (const index of [0, 1]) await points.nth(index).check();
  await box.getByRole("link", { name: /^Read/ }).nth(2).click();
  await page.goto(`${TERMINATION}#summary`);
  await page.reload();
  await openAnswer(page);
  await expect(box.locator("input:checked")).toHaveCount(2);
  for (const index of [2, 3]) await points.nth(index).check();
  await box.getByRole("button", { name: "Add 2 missed points" }).click();
  await page.reload();
  await openAnswer(page);
  await expect(box.getByRole("status")).toHaveText("2 points will come back in your review.");
  await points.nth(4).check();
  await expect(box.getByRole("status")).toHaveText("1 point will come back in your review.");
  const exported = JSON.stringify(await exportedWork(page));
  await deleteAll(page);
  await importText(page, exported);
  await expect(page.locator("[data-due]")).toHaveText("Review (1 due)");
});

test("the reader's place travels with the export, and goes with Delete @ci", async ({ page }) => {
  await page.goto(`${TERMINATION}?lab=termination/slow-proxy`);
  await waitForLab(page, "termination/slow-proxy");
  const exported = JSON.stringify(await exportedWork(page));
  await deleteAll(page);
  await expect(continueLink(page)).toHaveText("Start reading");
  await importText(page, exported);
  await expect(continueLink(page)).toHaveAttribute("href", `${TERMINATION}?lab=termination/slow-proxy`);
});

test("Continue returns to a quiz's open question, and Progress says what the quiz still needs @ci", async ({
  page,
}) => {
  await openQuestion(page, TERMINATION, QUIZ[0]);
  for (const [index, item] of QUIZ.slice(0, 2).entries()) {
    await answer(page.locator(`[data-current] [data-item="${item.id}"]`), "termination", item, true);
    if (index === 1) await page.locator(".quiz-close").click();
    await openProgress(page);
    await continueLink(page).click();
    await expect(page.getByRole("dialog").locator(`[data-item="${QUIZ[index + 1].id}"]`)).toBeVisible();
  }
  const row = page.locator('li[data-chapter="termination"]');
  await openProgress(page);
  await expect(row).toContainText(`${QUIZ.length - 2} quiz questions left`);
  await importText(page, exportOfQuiz(6));
  await expect(row.getByRole("link", { name: "Review 4 missed questions" })).toBeVisible();
});

test("with full storage, ticks are not called saved", async ({ page }) => {
  await page.goto(`${TERMINATION}#summary`);
  const box = await openAnswer(page);
  await exhaustStorage(page);
  await box.getByRole("button", { name: "Add 6 missed points" }).click();
  await expect(box.getByRole("alert")).toBeVisible();
  await expect(box).not.toContainText(/Saved|will come back/);
});

test("a round's summary has the points that were missed", async ({ page }) => {
  await page.goto("/review/?interview=subjects");
  const card = page.locator(".flashcard");
  const missed = new Set<string>();
  // The first of ten cards is missed, and missed again when it returns.
  for (const isMissed of [true, ...Array(9).fill(false), true]) {
    await card.getByRole("button", { name: "Show the answer" }).click();
    await expect(card.locator("input:checked")).toHaveCount(0);
    const points = await card.locator("label").all();
    if (isMissed) missed.add(await points.pop()!.innerText());
    for (const point of points) await point.getByRole("checkbox").check();
    await card.locator(".answer-points button").click();
  }
  expect(missed.size).toBe(1);
  await expect(page.locator(".review-recap")).toContainText([...missed][0]);
});
