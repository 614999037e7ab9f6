// Where a search result, a link, Back and the language switch leave the reader.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import type { Locator, Page } from "@playwright/test";
import { readHeadings } from "../../src/tools/site-data/note-headings.ts";
import { top } from "../structure/tree.ts";
import { expect, test } from "./support/page.ts";
import { pages } from "./support/quiz.ts";

async function visit(page: Page, path: string): Promise<void> {
  await page.goto(path);
  await expect(page.locator("html")).toHaveAttribute("data-has-hydrated", "true");
}

async function search(page: Page, text: string): Promise<Locator> {
  await page.locator(".search input").fill(text);
  const results = page.locator(".search-results a");
  await expect(results.first()).toBeVisible();
  return results;
}

test("a result in a source note shows that note, also after a reload, and stores no choice", async ({ page }) => {
  await visit(page, "/map/");
  await (await search(page, "就绪探针")).first().click();
  const note = page.locator(".source-note p", { hasText: "就绪探针" }).first();
  await expect(note).toBeInViewport();
  await page.reload();
  await expect(note).toBeInViewport();
  await visit(page, "/probes/");
  await expect(note).toBeHidden();
});

test("a link from the source notes lands on their words, which lead to the comment on them", async ({ page }) => {
  await visit(page, "/claims/");
  await page.getByRole("row", { name: "Five sets of certificates" }).getByRole("link").first().click();
  await expect(page.locator("#the-certificates-of-a-cluster")).toBeInViewport();
  const words = page.locator(".markdown").getByRole("link", { name: "Five sets of certificates · 5 套证书" });
  await expect(words).toBeInViewport();
  await words.click();
  await expect(page.getByText("The notes also count five sets")).toBeInViewport();
  await visit(page, "/claims/001/");
  await page
    .locator('[id="001-63"]')
    .getByRole("link", { name: /Certificates/ })
    .click();
  await expect(page.getByText("APIserver间通信", { exact: false }).first()).toBeInViewport();
});

test("every heading of the source notes is quoted below the heading that it links to", () => {
  const html = (path: string): string => readFileSync(join(top, "build", path, "index.html"), "utf8");
  const unquoted = readHeadings(top).filter(({ section, chinese }) => {
    const [id, anchor] = section.split("#");
    if (id === "terms") return false;
    const page = html(pages.find((candidate) => candidate.id === id)!.path);
    const [text = ""] = page.slice(page.indexOf(anchor === "" ? "<h1" : ` id=${anchor}`)).split(/<h[23]/);
    return !(text.includes("note-heading") && text.includes(chinese));
  });
  expect(unquoted).toEqual([]);
});

test("Enter opens a result for the whole text, and the arrow keys go through the results", async ({ page }) => {
  await visit(page, "/map/");
  const field = page.locator(".search input");
  const results = await search(page, "connection refused");
  const wanted = (await results.first().getAttribute("href"))!;
  await field.press("ArrowDown");
  await expect(results.first()).toBeFocused();
  await page.keyboard.press("ArrowDown");
  await expect(results.nth(1)).toBeFocused();
  await page.keyboard.press("Escape");
  await expect(field).toBeFocused();
  await expect(results).toHaveCount(0);
  await expect((await search(page, "connection")).first()).not.toHaveAttribute("href", wanted);
  await page.keyboard.insertText(" refused");
  await page.keyboard.press("Enter");
  await expect(page).toHaveURL(wanted);
});

for (const [path, text, result, target] of [
  ["/glossary/", "taint", "#taint", "#taint"],
  ["/claims/002/", "就绪探针", "002-53", '[id="002-53-says"]'],
] as const)
  test(`the filter of ${path} hides no search result, and returns with Back`, async ({ page }) => {
    await visit(page, path);
    const filter = page.locator(".claim-filter input");
    await filter.fill("etcd");
    await search(page, text);
    await page.locator(`.search-results a[href*="${result}"]`).click();
    await expect(page.locator(target)).toBeInViewport();
    await page.goBack();
    await expect(filter).toHaveValue("etcd");
  });

test("the list of labs keeps its filter through a lab, Back and a reload", async ({ page }) => {
  await visit(page, "/labs/");
  const count = page.locator(".claim-filter output");
  const all = await count.innerText();
  await page.locator(".claim-filter input").fill("probe");
  await page.getByLabel("Difficulty").selectOption({ index: 2 });
  await expect(count).not.toHaveText(all);
  const filtered = await count.innerText();
  await page.locator(".lab-subject h3 a").first().click();
  await expect(page.locator(".chapter-head")).toBeVisible();
  await page.goBack();
  await expect(count).toHaveText(filtered);
  await page.reload();
  await expect(count).toHaveText(filtered);
  await expect(page.locator(".claim-filter input")).toHaveValue("probe");
});

test("the other language opens at the same question, the same term and the open cluster", async ({ page }) => {
  const switchLanguage = async (): Promise<void> => {
    await page.getByRole("link", { name: "中文" }).click();
    await expect(page.locator('html[lang="zh-Hans"]')).toHaveAttribute("data-has-hydrated", "true");
  };
  await visit(page, "/questions/#probes");
  await switchLanguage();
  await expect(page.locator("details[open] #probes")).toBeInViewport();
  await visit(page, "/glossary/#CNI");
  await expect(page.locator("#CNI")).toBeInViewport();
  await page.mouse.wheel(0, 1);
  await page.locator("#taint").evaluate((term) => term.scrollIntoView({ behavior: "instant" }));
  await switchLanguage();
  await expect(page.locator("#taint")).toBeInViewport();
  await visit(page, "/first-steps/");
  await page.getByRole("button", { name: "Show the cluster" }).click();
  await switchLanguage();
  await expect(page.locator("[data-bench] .dock")).toBeVisible();
});

test("after a link inside the site, a chapter's figures are there before their code and data", async ({ page }) => {
  const tops = (): Promise<readonly number[]> =>
    page.locator(".markdown > h2").evaluateAll((all: HTMLElement[]) => all.map(({ offsetTop }) => offsetTop));
  await page.route(/\.json$/, () => undefined);
  await page.goto("/cni/");
  await page.evaluate(() => document.fonts.ready);
  const served = await tops();
  await visit(page, "/map/");
  await page.locator('main a[href="/cni/"]').first().click();
  await expect(page.locator(".explore-frame:visible svg").first()).toBeVisible();
  await expect.poll(tops).toEqual(served);
});
