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
import { solveLab } from "./support/solve-lab.ts";
import { labAt } from "./support/stored-work.ts";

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

test("a link to a stage offers no year, which would play other files", async ({ page }) => {
  const [id, path] = ["project/open", "deploy/web.yaml"];
  const bench = await openLab(page, embedPath, id);
  await bench.getByLabel(path, { exact: true }).fill(labOf(id)!.solution.files[path]!);
  await openMenu(bench);
  await press(bench, "Copy a link to this moment");
  await expect(bench.getByText("Copied.")).toBeVisible();
  await page.goto(await page.evaluate(() => navigator.clipboard.readText()));
  await expect(bench.getByText("This cluster came with a link")).toBeVisible();
  await apply(bench);
  await expect(bench.locator(".project-reward")).toBeVisible();
  expect(await bench.getByRole("link", { name: /year|Next stage/ }).count()).toBe(0);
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

test("a solution that was open before the win stays closed after Start over", async ({ page }) => {
  const id = "termination/save-the-requests";
  const bench = await openLab(page, embedPath, id);
  await openMenu(bench);
  await press(bench, "Solution");
  await solveLab(bench, labOf(id)!);
  await openMenu(bench);
  await press(bench, "Start over");
  await expect(bench.locator(".level-outcome")).toHaveAttribute("data-won", "false");
  expect(await bench.locator(".level-drawer").count()).toBe(0);
});

test("a reload keeps the step of a stage, an unsent answer and a skipped question", async ({ page }) => {
  const step = page.locator("[data-bench] .lab-steps [aria-current]");
  await press(await labAt(page, "project/orders"), "Next step");
  await page.reload();
  await expect.soft(step).toHaveText("2");

  const bench = await labAt(page, "dns/how-many-queries");
  const field = bench.locator(".lab-question").getByRole("textbox");
  await field.fill("7");
  await page.reload();
  await expect.soft(field).toHaveValue("7");
  await press(bench, "Skip");
  const next = await step.innerText();
  await page.reload();
  await expect.soft(step).toHaveText(next);
  await openMenu(bench);
  await press(bench, "Start over");
  await expect(field).toHaveValue("");
  await page.reload();
  await expect(step).toHaveText("1");
  await expect(field).toHaveValue("");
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

test("an exam that two tabs show begins in the one in which it is started", async ({ page, context }) => {
  await page.goto("/exam/");
  await press(page, "New short exam");
  await expect(page.locator(".paper-cover")).toBeVisible();
  const other = await context.newPage();
  await other.goto(page.url());
  await press(other, "Start the clock");
  await expect(page.getByText("Another tab has opened or changed this paper")).toBeVisible();
  await expect(other.getByRole("timer")).toBeVisible();
  await press(page, "Continue in this tab");
  await expect(other.getByText("Another tab has opened or changed this paper")).toBeVisible();
  await page.reload();
  await expect(page.getByRole("timer")).toBeVisible();
});

test("the list of exams warns of a paper that could not be saved", async ({ page }) => {
  await page.goto("/exam/");
  await press(page, "New short exam");
  await expect(page.locator(".paper-cover")).toBeVisible();
  await page.evaluate(() => {
    Storage.prototype.setItem = () => {
      throw new DOMException("full", "QuotaExceededError");
    };
  });
  await press(page, "Start the clock");
  await page.locator("[data-bench]").getByText("All exams").click();
  await expect(page.getByText("Your work on a paper is not saved")).toBeVisible();
});

test("the next incident's cause comes from the chosen chapters", async ({ page }) => {
  const scope = page.getByLabel("Draw causes from");
  await page.goto("/incidents/");
  // No chapter has been worked on, so no cause fits.
  await scope.selectOption("worked");
  await page.goto(`/incidents/?${drawIncident(dataFiles, { seed: 1, level: 1, cause: 4 }).replace("/", "=")}`);
  await press(page, "Give up");
  await confirmQuestion(page);
  await press(page, "New incident");
  await expect(page.getByText("No incident fits this choice")).toBeVisible();
  await page.goto("/incidents/");
  await expect(scope).toHaveValue("worked");
});

test("an embedded lab that was closed is still there after a reload", async ({ page }) => {
  const id = "first-steps/run-a-pod";
  await page.goto(`/embed/?lab=${id}`);
  await (await waitForLab(page, id)).locator(".studio-back").click();
  await expect(page).toHaveURL(/embed\/$/);
  await page.reload();
  await expect(page.locator(`[data-lab="${id}"]`)).toBeVisible();
});

test("the drill keeps a draft, and asks before other files discard its patches", async ({ page }) => {
  await page.goto("/drill/");
  await press(page, "Apply the patch");
  await press(page, "Paste YAML");
  await page.getByLabel("Manifests as YAML").fill("kind: Draft\n");
  await press(page, "Close");
  await page.locator(".navbar__brand").click();
  await expect(page.locator(".drill")).toHaveCount(0);
  await page.goBack();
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
