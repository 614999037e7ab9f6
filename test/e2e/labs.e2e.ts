import { grade, labs } from "@workbook/labs";
import { readPages } from "../../src/tools/site-data/book.ts";
import { addressOfLab } from "../../src/tools/site-data/placement.ts";
import { top } from "../structure/tree.ts";
import { embedPath, expect, labOf, openLab, waitForPrompt, screenOf, startLab, test, type, write } from "./page.ts";

const pages = readPages(top);

test.describe("a learner solves every lab of the chapter", () => {
  for (const lab of labs.filter(({ id }) => id.startsWith("probes/"))) {
    test(lab.id, { tag: lab.id === "probes/slow-starter" ? "@main" : "@walk" }, async ({ page }) => {
      await page.goto(addressOfLab(pages, lab.id));
      const bench = await startLab(labOf(page, lab.id), lab.solution.answers);
      for (const [path, text] of Object.entries(lab.solution.files)) await write(bench, path, text);
      for (const line of lab.handIn) {
        await type(bench, line);
        await waitForPrompt(bench);
      }
      await type(bench, "kubectl get pods");
      await expect(screenOf(bench)).toContainText(/NAME|No resources/);
      await bench.getByRole("button", { name: "Pause" }).click();
      await bench.getByRole("button", { name: "Next event" }).click();
      await bench.getByRole("button", { name: "Check my answer" }).click();
      await expect(bench.locator(".wb-verdict")).toContainText("All checks passed");
      // The same digest in Chromium and in Node: the same world, to the last draw of chance.
      await expect(bench.locator(".wb-verdict")).toHaveAttribute("data-digest", grade(lab, lab.solution).digest);
      await page.goto("/custom-labs.json");
      await page.goto(addressOfLab(pages, lab.id));
      await expect(labOf(page, lab.id).locator(".lab-solved")).toBeVisible();
    });
  }
});

test("an untouched answer fails, check by check, with what to do next", async ({ page }) => {
  const bench = await openLab(page, embedPath, "probes/slow-starter");
  await bench.getByRole("button", { name: "Check my answer" }).click();
  const failed = bench.locator('[data-state="failed"]').filter({ hasText: "Expected" }).first();
  await expect(failed).toBeVisible();
  await expect(failed).toContainText("Next");
  await expect(bench.locator(".wb-story li").first()).toBeVisible();
});
