// A lab's guide: the reference answer, the way onward and definitions.
import { labOf as findLab, type Lab } from "@workbook/labs";
import { readGlossary } from "../../src/cards/glossary.ts";
import { top } from "../structure/tree.ts";
import { embedPath, chapter, expect, openLab, test, write, hydrateAll, openHelp } from "./support/page.ts";

function labWith(id: string): Lab {
  const lab = findLab(id);
  if (lab === undefined) throw new Error(`there is no lab ${id}`);
  return lab;
}

test("a solved lab in a frame does not lead on to the book", async ({ page }) => {
  const lab = labWith("glossary/grand-trace");
  const bench = await openLab(page, embedPath, lab.id, { answers: lab.solution.answers });
  await expect(bench.locator(".wb-next a")).toHaveText([/^Continue reading/]);
});

test("the reference answer appears after the third hint, as a diff against the learner's file", async ({ page }) => {
  const lab = labWith("first-steps/fix-two-pods");
  const bench = await openLab(page, embedPath, lab.id, { hints: 2 });
  await openHelp(bench);
  await expect(bench.locator(".wb-reference")).toHaveCount(0);
  await bench.getByRole("button", { name: "Show hint 3 of 3" }).click();
  await bench.getByText("Show the reference answer").click();
  await expect(bench.locator(".wb-reference ins").filter({ hasText: "POSTGRES_PASSWORD" })).toBeVisible();
  await write(bench, "pods.yaml", `# mine\n${lab.solution.files["pods.yaml"]}`);
  await expect(bench.locator(".wb-reference :is(ins, del)")).toHaveText(["- # mine"]);
});

test.describe("a term shows its definition", () => {
  test.use({ hasTouch: true, viewport: { width: 360, height: 740 } });

  test("on tap, focus and hover, in the text and in a lab", async ({ page }) => {
    const meanings = readGlossary(top).terms.map(({ meaning }) => meaning);
    const tip = page.getByRole("tooltip");
    await openHelp(await openLab(page, embedPath, "first-steps/run-a-pod"));
    await page.locator(".lab-terms .term").first().tap();
    await expect(tip).toBeInViewport({ ratio: 1 });
    expect(meanings).toContain(await tip.textContent());
    await page.keyboard.press("Escape");
    await expect(tip).toHaveCount(0);
    await page.goto(chapter);
    await hydrateAll(page);
    await expect(page.locator(".lab-open:disabled")).toHaveCount(0);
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
