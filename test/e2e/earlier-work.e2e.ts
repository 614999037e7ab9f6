// Work on labs that have left the book.
import { readFileSync } from "node:fs";
import { strFromU8, unzipSync } from "fflate";
import retired from "../../labs/catalog/retired.json" with { type: "json" };
import { AXE, axe, chapter, embedPath, expect, overflowOf, test, waitForLab } from "./support/page.ts";
import { importText, loadWork, readReleased } from "./support/stored-work.ts";

const LAB = "termination/not-ready-yet";

for (const [stored, source] of [
  ["stored-0.7.0", "storage"],
  ["stored-0.8.0", "storage"],
  ["stored-0.9.0/cni-class", "export"],
  ["stored-0.10.0", "export"],
] as const)
  test(`the download has each file, answer and command of ${stored} @ci`, async ({ page }) => {
    const { labs } = JSON.parse(readReleased(`${stored}/kube-workbook-progress.json`));
    const ids = Object.keys(labs).filter((id) => id in retired);
    expect(ids).not.toEqual([]);
    await loadWork(page, stored, source);
    await page.goto("/progress/");
    await expect(page.locator(".earlier-work details")).toHaveCount(ids.length);
    const download = page.waitForEvent("download");
    await page.getByRole("button", { name: "Download earlier work" }).click();
    const entries = Object.entries(unzipSync(readFileSync(await (await download).path())));
    for (const id of ids) {
      const own = entries.filter(([name]) => name.replaceAll(".", "/").includes(id));
      const text = own.map(([, bytes]) => strFromU8(bytes)).join("\n");
      expect(own.filter(([name]) => name.endsWith("workbook.yaml"))).toHaveLength(1);
      for (const { files, answers, commands = [] } of [labs[id], labs[id].best ?? labs[id]]) {
        const forms = Object.entries(answers).map(([name, answer]) => `${name}: ${JSON.stringify(answer)}`);
        for (const part of [...Object.values(files), ...forms, ...commands]) expect(text).toContain(part);
      }
    }
  });

test("a link to a retired lab shows its work beside the learner's, and leads on @ci", async ({ page }) => {
  await loadWork(page, "stored-0.10.0", "storage");
  await page.goto(readReleased("stored-0.10.0/links.txt").split("\n")[2]!);
  const lab = page.locator(".earlier-work details[open]");
  await expect(lab.locator("summary")).toContainText("Solved, 2 of 2 points");
  await expect(lab.locator("summary")).toBeInViewport();
  await expect(lab.locator('[data-copy="link"]')).toContainText("readinessProbe");
  await expect(lab.locator('[data-copy="best"]')).toContainText("readinessProbe");
  await page.reload();
  await lab.getByRole("link").click();
  await waitForLab(page, retired[LAB]);
});

test("answers are shown in the words of their questions", AXE, async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  const work = { version: 1, passed: false, points: 1, maxPoints: 9, attempts: 1, hints: 0, files: {}, savedAt: 1 };
  const labs = { "api-server/five-refusals": { ...work, answers: { stages: { anna: "authorization" } } } };
  await importText(page, JSON.stringify({ schema: "workbook.progress/v1", labs, items: {}, chapters: {} }));
  const lab = page.locator(".earlier-work details");
  await lab.getByText("1 of 9 points").click();
  await expect(lab.locator("dt")).toHaveText("Which stage rejects each command?");
  await expect(lab.locator("dd")).toHaveText("kubectl get pods --as=anna: Authorization");
  expect(await overflowOf(lab)).toBe(0);
  expect(await axe(page, ".earlier-work")).toEqual([]);
});

test("a bookmark, a damaged link and a frame say what became of the lab", async ({ page }) => {
  const lab = page.locator(".earlier-work details[open]");
  for (const path of [chapter, "/labs/"]) {
    await page.goto(`${path}#lab-probes-detection-time`);
    await expect(lab.getByRole("link")).toBeVisible();
  }
  await expect(page.getByRole("button", { name: "Download earlier work" })).toHaveCount(0);
  await page.goto(`${chapter}?dock=${LAB}`);
  await expect(lab).toBeVisible();
  await page.goto(`${embedPath}?lab=${LAB}#at=damaged`);
  await expect(lab.getByRole("alert")).toBeVisible();
  await expect(lab.getByRole("link")).toHaveAttribute("target", "_blank");
});
