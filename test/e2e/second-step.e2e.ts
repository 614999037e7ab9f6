// After a second action, a screen shows no outdated verdict, and has discarded nothing without a question.
import type { Locator, Page } from "@playwright/test";
import { drawIncident, generate, labOf } from "@workbook/labs";
import { dataFiles } from "../../src/lab-files/generated.ts";
import { addInitScript } from "./support/init-script.ts";
import {
  apply,
  confirmQuestion,
  embedPath,
  expect,
  openLab,
  openMenu,
  test,
  type,
  waitForLab,
  waitForPrompt,
} from "./support/page.ts";

test.use({ viewport: { width: 1280, height: 720 }, reducedMotion: "reduce" });

test.beforeEach(({ page }) => addInitScript(page, () => localStorage.setItem("workbook.preference.editor", "plain")));

const press = (within: Locator | Page, name: string): Promise<void> =>
  within.getByRole("button", { name, exact: true }).first().click();

const decline = (page: Page): Promise<void> => press(page.getByRole("alertdialog"), "Cancel");

test("an incident's verdict and postmortem are those of the present attempt", async ({ page }) => {
  const id = drawIncident(dataFiles, { seed: 1, level: 1, cause: 4 });
  await page.goto(`/incidents/?${id.replace("/", "=")}`);
  const bench = await waitForLab(page, id);
  const verdict = bench.locator(".wb-verdict");
  await press(bench, "Check my answer");
  await expect(bench.locator(".wb-failure")).toBeVisible();
  await page.reload();
  await expect(verdict).toContainText("checks passed");
  await type(bench, "kubectl create configmap change");
  await expect.soft(verdict).toContainText("since this check");
  await press(bench, "Start over");
  await confirmQuestion(page);
  await expect.soft(verdict).toBeEmpty();
  await page.reload();
  await waitForLab(page, id);
  await expect.soft(bench.locator(".wb-failure")).toHaveCount(0);

  for (const line of generate(id, dataFiles).lab.solution.commands) {
    await type(bench, line);
    await waitForPrompt(bench);
  }
  await press(bench, "Check my answer");
  const heading = bench.locator(".result h3");
  await expect(heading).toHaveText("You solved this incident");
  await page.reload();
  await expect(heading).toHaveText("You solved this incident");
  await press(bench, "Start over");
  await confirmQuestion(page);
  await press(bench, "Postmortem");
  await expect(bench.locator(".result-time")).toContainText("Not repaired");
  await expect(heading).toHaveText("Postmortem");
});

test("a solved stage counts as graded after a reload, until its files change", async ({ page }) => {
  const [id, path] = ["project/open", "deploy/web.yaml"];
  const bench = await openLab(page, embedPath, id);
  const result = bench.locator('[data-stage="1"] [data-result]');
  const editor = bench.getByLabel(path, { exact: true });
  await editor.fill(labOf(id)!.solution.files[path]!);
  await apply(bench);
  await expect(result).toHaveAttribute("data-result", "passed");
  await expect(bench.locator(".wb-next")).toBeVisible();
  await page.reload();
  await expect(result).toHaveAttribute("data-result", "passed");
  await openMenu(bench);
  await expect.soft(bench.locator(".studio-menu-list .lab-score")).toHaveText([/^\d+ of \d+ points/]);
  await page.keyboard.press("Escape");
  await editor.fill("broken");
  await page.reload();
  await expect(result).toHaveText("to be checked");
});

test("Start over in a level asks before it discards an edit", async ({ page }) => {
  const bench = await openLab(page, embedPath, "termination/save-the-requests");
  const editor = bench.locator(".wb-text");
  const edited = `${await editor.inputValue()}# mine\n`;
  await editor.fill(edited);
  await openMenu(bench);
  await press(bench, "Start over");
  await decline(page);
  await expect(editor).toHaveValue(edited);
});

test("Reset file asks before it discards an edit", async ({ page }) => {
  const bench = await openLab(page, embedPath, "probes/slow-starter");
  const editor = bench.locator(".wb-text");
  const starter = await editor.inputValue();
  await editor.fill("# mine\n");
  await press(bench, "Reset file");
  await decline(page);
  await expect(editor).toHaveValue("# mine\n");
  await press(bench, "Reset file");
  await confirmQuestion(page);
  await expect(editor).toHaveValue(starter);
});

test("the drill keeps a draft, and asks before other files discard its patches", async ({ page }) => {
  await page.goto("/drill/");
  await press(page, "Apply the patch");
  await press(page, "Paste YAML");
  await page.getByLabel("Manifests as YAML").fill("kind: Draft\n");
  await press(page, "Close");
  await press(page, "Paste YAML");
  await expect.soft(page.getByLabel("Manifests as YAML")).toHaveValue("kind: Draft\n");
  await press(page, "Run the drills");
  await decline(page);
  await expect(page.locator(".drill-applied")).toBeVisible();
  await press(page, "Paste YAML");
  await press(page, "Run the drills");
  await confirmQuestion(page);
  await expect(page.locator(".drill-applied")).toHaveCount(0);
});
