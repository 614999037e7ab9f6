// A chapter and an open lab in a pseudo-locale. Each catalog and card passes through `JSON.parse` or `Response.json`, so no second build is needed.
import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { type Page, test } from "@playwright/test";
import { words } from "@workbook/labs";
import labText from "../../src/text/en/lab.json" with { type: "json" };
import loopText from "../../src/features/lab/text/en/loop.json" with { type: "json" };
import { top } from "../structure/tree.ts";
import { englishIn, pseudo } from "../translations/pseudo-locale.ts";
import {
  chapter,
  expect,
  hydrateAll,
  labOf,
  waitForPrompt,
  type,
  showTools,
  captionOf,
  waitForGrade,
} from "./support/page.ts";

/** The names of objects, probes, plugins, commands and keys in the chapter and its lab. */
const NAMES = "web liveness readiness startup stuck app bridge apply Tab Ctrl";

/**
 * Code and terminals stay in English, and Docusaurus translates its own parts. The build writes the lines of source notes from docs/claims.json,
 * and an explorable's labels from the chapter's file.
 */
const SKIPPED =
  "pre, code, kbd, samp, .quiz-terminal b, .quiz-keys, .quiz-drawing, textarea, style, .xterm, .view-code, .hash-link, .theme-code-block, .theme-doc-toc-mobile, .claim-line, [data-explorable]";

const read = (path: string): string => readFileSync(join(top, path), "utf8");

/**
 * Runs in the page. It translates each catalog, which it knows by its ids, and the text in the cards of labs and quizzes. It also blanks the
 * simulated Events and API errors that the worker and the views' data quote.
 */
function translate(toPseudo: typeof pseudo, catalogs: readonly string[]): void {
  const visit = (value: unknown, isText: boolean, holder = ""): unknown => {
    if (typeof value === "string") return isText || holder === "title" ? toPseudo(value) : value;
    if (typeof value !== "object" || value === null) return value;
    const all = value as Record<string, unknown>;
    if (all["reason"] === "SyncFailed") all["facts"] = { ...(all["facts"] as object), why: "…" };
    const isCatalog =
      isText ||
      catalogs.includes(Object.keys(all).join()) ||
      /^(?:words|phrases|misconceptions|definitions|rules|mayChange)$/.test(holder);
    for (const [key, inner] of Object.entries(all))
      all[key] = holder === "facts" && key === "message" ? "…" : visit(inner, isCatalog, key);
    return all;
  };
  const { parse } = JSON;
  JSON.parse = (text, reviver) => visit(parse(text, reviver), false);
  Response.prototype.json = async function (this: Response): Promise<unknown> {
    return JSON.parse(await this.text());
  };
  window.Worker = class extends Worker {
    constructor(url: string | URL, options?: WorkerOptions) {
      super(url, options);
      this.addEventListener("message", ({ data }) => visit(data, false));
    }
  };
}

/** The texts and labels within these elements. */
function textsOf(page: Page, selector: string): Promise<readonly string[]> {
  return page.locator(selector).evaluateAll(
    (roots, skipped) =>
      roots
        .flatMap((root) => [root, ...root.querySelectorAll("*")])
        .filter((element) => element.closest(skipped) === null)
        .flatMap((element) => [
          ...[...element.childNodes].map((node) => (node instanceof Text ? node.data : "")),
          ...["aria-label", "title", "placeholder"].map((name) => element.getAttribute(name) ?? ""),
        ])
        .filter((text) => text.trim() !== ""),
    SKIPPED,
  );
}

function leaksIn(texts: readonly string[], names = NAMES): readonly string[] {
  expect(texts.filter((text) => /[ａ-ｚ]/.test(text)).length).toBeGreaterThan(20);
  return [...new Set(texts.filter((text) => englishIn(text, names).length > 0))];
}

async function translatePage(page: Page): Promise<void> {
  const files = globSync(
    ["{src,src/pictures,src/workbench,src/features/*,engine/cluster}/text/en/*.json", "labs/kinds/drill/text/en.json"],
    { cwd: top },
  );
  const catalogs = [words.misconceptions, ...files.map((path) => JSON.parse(read(path)))].map((one) =>
    Object.keys(one).join(),
  );
  await page.addInitScript(`(${String(translate)})(${String(pseudo)}, ${JSON.stringify(catalogs)})`);
}

test("a chapter and a checked lab show no English from outside the catalogs", async ({ page }) => {
  await showTools(page);
  await translatePage(page);
  // The HTML of the first page is in English, so the chapter is opened from another one.
  await page.goto("/map/");
  await expect(page.locator("html")).toHaveAttribute("data-has-hydrated", "true");
  await page.locator('.chapter-list a[href="/deployments/"]').first().click();
  await expect(page.locator(".view-figure .view").first()).toBeVisible();
  // A chapter's views, labs and quizzes show their served HTML until they are hydrated.
  await hydrateAll(page);
  const readViews = (): Promise<readonly string[]> => textsOf(page, ".view-figure .view > :not(.visually-hidden)");
  await expect.poll(async () => (await readViews()).filter((text) => englishIn(text, NAMES).length > 0)).toEqual([]);
  const inViews = await readViews();
  await page.goBack();
  await page.locator(`.chapter-list a[href="${chapter}"]`).first().click();
  const lab = labOf(page, "probes/slow-starter");
  await expect(lab).toContainText(pseudo(words.labs["probes/slow-starter"]?.title ?? ""));
  await page.locator(".chapter-question summary").click();
  await expect(page.locator(".lab-open:disabled, .quiz-served, .chapter-question input:disabled")).toHaveCount(0);

  // A translation replaces the chapter's file, the contents, the glossary and the interview answers as a whole.
  const plain = (text: string): string =>
    text
      .toLowerCase()
      .replace(/[^a-z]+/g, " ")
      .trim();
  const files = ["docs/book/probes.mdx", "docs/book.json", "docs/glossary.json", "docs/questions/3-life-of-a-pod.yaml"];
  const source = plain(files.map(read).join(" "));
  const inText = (await textsOf(page, "article")).filter((text) => !source.includes(plain(text)));
  const inParts = await textsOf(page, "[data-lab], .quiz");
  expect.soft(leaksIn([...inText, ...inParts, ...inViews])).toEqual([]);

  await lab.getByRole("button", { name: pseudo(labText.start) }).click();
  const bench = page.locator('[data-bench="probes/slow-starter"]');
  await expect(bench.locator("[data-ready]")).toBeVisible();
  await type(bench, "kubectl apply -f app.yaml");
  await waitForPrompt(bench);
  await expect(bench.locator(".wb-view svg text", { hasText: /^app/ }).first()).toBeVisible();
  const opened = await textsOf(page, "[data-bench]");
  await waitForGrade(bench);
  await expect(captionOf(bench)).toHaveAttribute("data-tone", "bad");
  await bench.getByRole("button", { name: pseudo(loopText.help), exact: true }).click();
  await expect(bench.locator(".wb-clip svg").first()).toBeVisible();
  expect(leaksIn([...opened, ...(await textsOf(page, "[data-bench]"))])).toEqual([]);
});
