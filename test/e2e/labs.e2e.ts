import { grade, labs } from "@workbook/labs";
import { readPages } from "../../src/tools/site-data/book.ts";
import { addressOfLab } from "../../src/tools/site-data/placement.ts";
import { top } from "../structure/tree.ts";
import { expect, labOf, startLab, test, captionOf } from "./support/page.ts";
import { solveLab } from "./support/solve-lab.ts";

const pages = readPages(top);

test.describe("a learner solves every lab of the chapter", () => {
  for (const lab of labs.filter(({ id, level }) => id.startsWith("probes/") && (level === undefined || level.finale))) {
    test(lab.id, { tag: lab.id === "probes/slow-starter" ? "@main" : "@walk" }, async ({ page }) => {
      await page.goto(addressOfLab(pages, lab.id));
      const bench = await startLab(labOf(page, lab.id));
      await solveLab(bench, lab);
      // The same digest in Chromium and in Node: the same world, to the last draw of chance.
      await expect(captionOf(bench)).toHaveAttribute("data-digest", grade(lab, lab.solution).digest);
      await page.goto("/custom-labs.json");
      await page.goto(addressOfLab(pages, lab.id));
      await expect(labOf(page, lab.id).locator(".lab-solved")).toBeVisible();
    });
  }
});
