// What version 0.6.0 stored in browsers. stored-0.6.0/README.md says what these files must show.
import type { Locator, Page } from "@playwright/test";
import { addInitScript } from "./support/init-script.ts";
import { expect, screenOf, test, type } from "./support/page.ts";
import { benchAt, fill, importText, readReleased, restore } from "./support/stored-work.ts";

const STORED = "stored-0.6.0";
const STAGE = "/embed/?lab=project/receipts";
const CHAPTER = "/foundations/first-steps/";
const read = (file: string): string => readReleased(`${STORED}/${file}`).trim();

/** Returns the open dialog of the files. */
async function expectProject(bench: Locator): Promise<Locator> {
  await type(bench, "head -1 deploy/web.yaml; cat notes.md; git log --oneline");
  for (const line of ["# Ada wrote this at stage 2.", "茶馆 opens at nine", "d35f10f Take orders"])
    await expect(screenOf(bench)).toContainText(line);
  await bench.getByRole("button", { name: "Files…" }).click();
  const dialog = bench.getByRole("dialog", { name: "Your files" });
  await expect(dialog.locator("[data-path] code")).toHaveText([
    ".gitconfig",
    "deploy/api.yaml",
    "deploy/settings.yaml",
    "deploy/web.yaml",
    "notes.md",
  ]);
  return dialog;
}

async function expectHistory(dialog: Locator): Promise<void> {
  await expect(dialog.getByRole("button", { name: "Stage 2, solved" })).toContainText("idea.txt, notes.md");
  const differences = {
    "Stage 2, before a file was deleted": "+ try three replicas",
    "Stage 1, solved": "+ # Ada wrote this at stage 1.",
  };
  for (const [name, line] of Object.entries(differences)) {
    await dialog.getByRole("button", { name }).click();
    await expect(dialog.locator(".wb-reference")).toContainText(line);
  }
}

async function expectQuiz(page: Page): Promise<void> {
  await page.goto(`${CHAPTER}#quiz-rejected-manifest`);
  for (const mark of ["wrong", "corrected", "right"])
    await expect(page.locator(`.quiz-steps [data-mark="${mark}"]`)).toHaveCount(1);
  for (const [day, due] of Object.entries({ "01": 1, "02": 2, "06": 3 })) {
    // The clock of Playwright would also enter the sandboxed frames, which report that as an error.
    await addInitScript(page, (now) => void (Date.now = () => Date.parse(now)), `2027-01-${day}T20:00:00Z`);
    await page.goto("/review/");
    await expect(page.getByText(`Questions due: ${due}`)).toBeVisible();
    if (due === 1) await expect(page.locator('[data-item="rejected-manifest"]')).toBeVisible();
  }
}

for (const source of ["storage", "export"])
  test(`the ${source} of 0.6.0 opens whole`, { tag: source === "storage" ? "@ci" : [] }, async ({ page }) => {
    if (source === "storage") await restore(page, STORED, "indexed-db");
    else await importText(page, read("kube-workbook-progress.json"));
    await page.goto("/project/");
    await expect(page.getByText("2 of 11 stages solved")).toBeVisible();
    await expectHistory(await expectProject(await benchAt(page, STAGE)));
    await expectQuiz(page);
  });

test("a tab of 0.6.0 keeps its unfinished answer and its files", async ({ page }) => {
  await restore(page, STORED, "indexed-db");
  await fill(page, "sessionStorage", `${STORED}/session-storage.json`);
  await page.goto(`${CHAPTER}#quiz-delete-the-other`);
  const answer = page.locator('[data-item="delete-the-other"] textarea');
  await expect(answer).toHaveValue("kubectl delete pod web --namespace");
  await expectProject(await benchAt(page, STAGE));
});

test("the links of 0.6.0 open whole", async ({ page }) => {
  const bench = await benchAt(page, read("project-link.txt"));
  await expect(bench).toContainText("This cluster came with a link.");
  await expectProject(bench);

  await page.goto(read("year-link.txt"));
  await expect(page.getByText("This result came with the link.")).toBeVisible();
  await page.locator(".year").getByRole("slider").press("End");
  for (const text of ["The reference at stage 3", "54.5%", "My files at stage 4", "62.2%"])
    await expect(page.locator(".year")).toContainText(text);
});
