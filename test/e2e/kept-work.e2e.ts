// A second action loses nothing of the first: a link after one's own work, an import after a quiz, a reload after a tick.
import type { Locator, Page } from "@playwright/test";
import { labOf as findLab } from "@workbook/labs";
import { expect, expectSolved, test, waitForGrade, waitForLab } from "./support/page.ts";
import { solveLab } from "./support/solve-lab.ts";
import { downloadText, labAt, openProgress } from "./support/stored-work.ts";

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
