// The task pane: predictions beside observations, tables in steps, the reference answer, the next step and definitions.
import { grade, labOf as findLab, type Lab, words } from "@workbook/labs";
import type { Page } from "@playwright/test";
import { readPages } from "../../src/tools/site-data/book.ts";
import { pageOfLab } from "../../src/tools/site-data/placement.ts";
import { readGlossary } from "../../src/cards/glossary.ts";
import { top } from "../structure/tree.ts";
import { embedPath, axe, AXE, chapter, expect, labOf, openLab, predict, test, write, hydrateAll } from "./page.ts";

function labWith(id: string): Lab {
  const lab = findLab(id);
  if (lab === undefined) throw new Error(`there is no lab ${id}`);
  return lab;
}

function pathOf(lab: string): string {
  return pageOfLab(readPages(top), lab)?.path ?? "";
}

async function storedAnswers(page: Page, id: string): Promise<Record<string, unknown>> {
  const text = await page.evaluate(() => localStorage.getItem("workbook.progress") ?? "");
  return (JSON.parse(text) as { labs: Record<string, { answers: Record<string, unknown> }> }).labs[id]?.answers ?? {};
}

test(
  "a working solution with a “not sure” prediction is solved, one click from all points, and leads on",
  AXE,
  async ({ page }) => {
    const lab = labWith("probes/slow-starter");
    const bench = await openLab(page, chapter, lab.id);
    for (const [path, text] of Object.entries(lab.solution.files)) await write(bench, path, text);
    await bench.getByRole("button", { name: "Check my answer" }).click();
    await expect(bench.locator(".wb-verdict")).toContainText("Your solution works");
    await expect(bench.locator('[data-state="failed"]')).toHaveCount(0);
    await expect(labOf(page, lab.id).locator(".lab-solved")).toBeAttached();
    const [[question, right] = []] = Object.entries(lab.solution.answers);
    const observed = words.labs[lab.id]?.predictions[question ?? ""]?.options?.[String(right)] ?? String(right);
    await expect(bench.locator(".wb-comparison tbody td")).toHaveText([
      words.phrases.notSure,
      observed.replaceAll("`", ""),
    ]);
    await expect(bench.locator(".wb-accept")).toBeInViewport();
    expect(await axe(page)).toEqual([]);
    await bench.getByRole("button", { name: "Use the observed result" }).click();
    await expect(bench.locator(".wb-verdict")).toContainText("All checks passed");
    // The command line gives the stored answers the same grade.
    const report = grade(lab, { ...lab.solution, answers: await storedAnswers(page, lab.id) });
    expect(report.passed).toBe(true);
    await expect(bench.locator(".wb-verdict")).toHaveAttribute("data-digest", report.digest);
    await bench.getByRole("link", { name: "Continue reading" }).click();
    await expect(bench).toBeHidden();
    await expect(labOf(page, lab.id).locator(".lab-end")).toBeInViewport();
  },
);

test("a calculation keeps its result back, and is corrected in place", async ({ page }) => {
  const lab = labWith("etcd/quorum-table");
  const [table = "", number = "", choice = ""] = lab.predictions.map(({ id }) => id);
  const bench = await openLab(page, embedPath, lab.id, { answers: { ...lab.solution.answers, [number]: "987" } });
  await bench.getByRole("button", { name: "Check my answer" }).click();
  const wrong = bench.locator(`[data-question="${number}"]`);
  await expect(wrong.locator("tbody td")).toHaveText([/987/, "?"]);
  for (const id of [table, choice])
    await expect(bench.locator(`[data-question="${id}"]`)).toHaveAttribute("data-state", "passed");
  await wrong.getByRole("button", { name: "Change" }).click();
  await wrong.getByRole("textbox").fill(String(lab.solution.answers[number]));
  await bench.getByRole("button", { name: "Check my answer" }).click();
  await expect(bench.locator(".wb-verdict")).toContainText("All checks passed");
});

test("a calculation without an experiment opens a cluster only on request", async ({ page }) => {
  const bench = await openLab(page, embedPath, "load-balancing/racks-and-hops");
  await expect(bench.locator(".wb-stage, .wb-terminal, .wb-clock")).toHaveCount(0);
  await bench.getByRole("button", { name: "Open a cluster" }).click();
  await expect(bench.locator(".wb-terminal")).toBeVisible();
});

test("a solved lab does not skip the text that teaches the next one", async ({ page }) => {
  const lab = labWith("pod-to-pod-cross-node/six-hops");
  const bench = await openLab(page, pathOf(lab.id), lab.id, { answers: lab.solution.answers });
  await bench.getByRole("button", { name: "Check my answer" }).click();
  await expect(bench.locator(".wb-next a")).toHaveText([/^Continue reading/]);
});

test("a large table is answered row by row, with its experiment and feedback after each", AXE, async ({ page }) => {
  const lab = labWith("cni/six-plugins");
  const [table] = lab.predictions;
  if (table?.kind !== "table") throw new Error("the lab has no table");
  const right = lab.solution.answers[table.id] as Record<string, Record<string, string>>;
  const [first = "", second = "", ...others] = table.rows;
  await page.emulateMedia({ reducedMotion: "reduce" });
  await page.goto(`${embedPath}?lab=${lab.id}`);
  const experiment = page.getByRole("region", { name: /^Experiment: \w+$/ });
  const steps = page.locator(".wb-steps");
  const next = steps.getByRole("button", { name: "Next row" });
  await expect(steps.locator("fieldset")).toHaveCount(table.columns.length);
  await predict(steps, `${lab.id}-${table.id}-${first}`, right[first]);
  await steps.locator("fieldset").last().locator("input:not(:checked)").first().check();
  await steps.getByRole("button", { name: "Check this row" }).click();
  await expect(steps.locator(".wb-comparison tbody tr")).toHaveCount(1);
  await expect(steps.getByRole("columnheader", { name: "Observed" })).toBeVisible();
  await expect(experiment.getByRole("log")).toContainText("ping -c 1");
  await expect(experiment.locator(".net-bridge")).toContainText("cni1");
  expect(await axe(page)).toEqual([]);
  await steps.locator(".wb-accept").click();
  await next.click();
  await expect(experiment).toHaveCount(0);
  await expect(page.locator(".wb-terminal")).toBeVisible();
  await predict(steps, `${lab.id}-${table.id}-${second}`, right[second]);
  await steps.getByRole("button", { name: "Check this row" }).click();
  await expect(steps.getByRole("status")).toContainText("Correct");
  await expect(experiment).toContainText(`Experiment: ${second}`);
  await expect(experiment.getByText("Finished.")).toBeVisible();
  await page.reload();
  for (const row of others) {
    await expect(steps).toHaveAttribute("data-row", row);
    await steps.getByRole("button", { name: words.phrases.notSure }).click();
    await steps.locator(".wb-accept").click();
    await steps.getByRole("button", { name: /Next row|Check all answers/ }).click();
  }
  await expect(page.locator(".wb-verdict")).toContainText("All checks passed");
  await expect.poll(() => storedAnswers(page, lab.id)).toEqual(lab.solution.answers);
});

test("on a phone, a row plays its experiment over the task and returns to the feedback", async ({ page }) => {
  await page.setViewportSize({ width: 360, height: 740 });
  await page.goto(`${embedPath}?lab=cni/six-plugins`);
  await page.locator(".wb-steps").getByRole("button", { name: words.phrases.notSure }).click();
  const player = page.getByRole("region", { name: "Experiment: bridge", exact: true });
  await expect(player.getByRole("log")).toContainText("ssh worker-1");
  await player.getByRole("button", { name: "Back to your cluster" }).click();
  await expect(page.locator(".wb-comparison")).toContainText("a bridge and one end of a veth pair");
  await expect(page.locator(".wb-comparison")).toBeVisible();
});

test("the reference answer appears after the third hint, as a diff against the learner's file", async ({ page }) => {
  const lab = labWith("probes/slow-starter");
  const bench = await openLab(page, embedPath, lab.id, { answers: lab.solution.answers, hints: 2, attempts: 2 });
  await bench.getByText("Hints", { exact: true }).click();
  await expect(bench.locator(".wb-reference")).toHaveCount(0);
  await bench.getByRole("button", { name: "Show hint 3 of 3" }).click();
  await bench.getByText("Show the reference answer").click();
  await expect(bench.locator(".wb-reference ins").filter({ hasText: "startupProbe:" })).toBeVisible();
  await write(bench, "app.yaml", `# mine\n${lab.solution.files["app.yaml"]}`);
  await expect(bench.locator(".wb-reference :is(ins, del)")).toHaveText(["- # mine"]);
});

test.describe("a term shows its definition", () => {
  test.use({ hasTouch: true, viewport: { width: 360, height: 740 } });

  test("on tap, focus and hover, in the text and in a lab", async ({ page }) => {
    const meanings = readGlossary(top).terms.map(({ meaning }) => meaning);
    const tip = page.getByRole("tooltip");
    await page.goto(chapter);
    await hydrateAll(page);
    await expect(page.locator(".lab-open:disabled")).toHaveCount(0);
    await page.locator(".lab-terms .term").last().tap();
    await expect(tip).toBeInViewport({ ratio: 1 });
    expect(meanings).toContain(await tip.textContent());
    await page.keyboard.press("Escape");
    await expect(tip).toHaveCount(0);
    const term = page.locator("strong .term").first();
    await term.focus();
    expect(meanings).toContain(await tip.textContent());
    await term.blur();
    await expect(tip).toHaveCount(0);
    await term.hover();
    await expect(tip).toBeVisible();
    // The page scrolls away from a resting mouse, and back.
    await page.evaluate(() => scrollBy({ top: 200, behavior: "instant" }));
    await expect(term).not.toHaveAttribute("aria-describedby");
    await page.evaluate(() => scrollBy({ top: -200, behavior: "instant" }));
    await expect(page.locator(".term:hover")).toHaveCount(1);
    await expect(tip).toHaveCount(0);
  });
});
