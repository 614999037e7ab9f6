// What version 0.5.0 stored in browsers. stored-0.5.0/README.md lists it. The stages' copies are now versions of one project.
import type { Locator, Page } from "@playwright/test";
import { expect, screenOf, test, type } from "./support/page.ts";
import { benchAt, importText, readReleased, restore } from "./support/stored-work.ts";

const STORED = "stored-0.5.0";
const read = (file: string): string => readReleased(`${STORED}/${file}`).trim();
const SAVED_SET = "Stage 2, before you took other files";

async function expectProject(bench: Locator, versions: readonly string[]): Promise<void> {
  await bench.getByRole("button", { name: "Files…" }).click();
  const dialog = bench.getByRole("dialog", { name: "Your files" });
  await expect(dialog.locator("[data-path] code")).toHaveText([
    "deploy/api.yaml",
    "deploy/config/settings.yaml",
    "deploy/web.yaml",
  ]);
  for (const name of versions) {
    await dialog.getByRole("button", { name }).click();
    await expect(dialog.locator(".wb-reference")).toContainText("+ # Ada wrote this at stage 1.");
    await expect(dialog.locator(".wb-reference")).toContainText("Ada's 茶馆");
  }
}

async function expectRepository(page: Page, address: string): Promise<void> {
  const bench = await benchAt(page, address);
  await type(bench, "echo $(git log --format=%h) $(git status --short) $(flux get kustomizations | grep -c c35c7a49)");
  await expect(screenOf(bench)).toContainText("8539fc8 c35c7a4 M notes.txt 1");
}

for (const source of ["storage", "export"])
  test(`the ${source} of 0.5.0 opens whole`, { tag: source === "storage" ? "@ci" : [] }, async ({ page }) => {
    if (source === "storage") await restore(page, STORED, "indexed-db");
    else await importText(page, read("kube-workbook-progress.json"));
    await page.goto("/project/");
    await expect(page.getByText("2 of 11 stages solved")).toBeVisible();
    await expect(page.locator(".year .year-actions")).toContainText("My files at stage 2");
    const stage = source === "storage" ? "orders" : "receipts";
    await expectProject(await benchAt(page, `/embed/?lab=project/${stage}`), ["Stage 1, as you left it", SAVED_SET]);
    await expectRepository(page, "/playground/");
    await page.goto("/incidents/?incident=61q4edc9f40zty");
    await expect(page.getByText("Your report was right to name deployment/recommender.")).toBeVisible();
  });

test("the links of 0.5.0 open whole, and a friend's link can be left for good", async ({ page }) => {
  const bench = await benchAt(page, read("project-link.txt"));
  await expectProject(bench, [SAVED_SET]);
  await bench.getByRole("button", { name: "Copy these files to my history" }).click();
  await page.keyboard.press("Escape");
  await bench.getByRole("button", { name: "Open my own work" }).click();
  await expect(page).not.toHaveURL(/#at=/);
  await expect(bench.locator(".wb-files option", { hasText: "deploy/" })).toHaveText(["deploy/web.yaml"]);
  await bench.getByRole("button", { name: "Files…" }).click();
  await expect(bench.getByRole("button", { name: "Stage 2, from a link" })).toHaveCount(2);
  await bench.getByRole("button", { name: "Stage 2, from a link" }).first().click();
  const difference = bench.locator(".wb-reference figure", { hasText: "deploy/api.yaml" });
  await difference.getByRole("button", { name: "Use only this file" }).click();
  await expect(difference).toHaveCount(0);
  await expect(bench.locator("dialog [data-path] code")).toHaveText(["deploy/api.yaml", "deploy/web.yaml"]);

  await expectRepository(page, read("git-link.txt"));
  await page.goto(read("year-link.txt"));
  await expect(page.getByText("This result came with the link.")).toBeVisible();
  await page.locator(".year").getByRole("slider").press("End");
  await expect(page.locator(".year")).toContainText("54.5%");
  await expect(page.locator(".year-last")).toContainText("My files at stage 1");
  await expect(page.locator(".year-letter")).toHaveCount(0);
});
