// The site in its second language: what the two share, and the way from one to the other.
import redirects from "../../docs/redirects.json" with { type: "json" };
import { globSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import type { Page } from "@playwright/test";
import { top } from "../structure/tree.ts";
import { chapter, expect, labOf, openLab, screenOf, test, type, captionOf, expectSolved } from "./support/page.ts";

const CHINESE = "/zh-Hans";

function listOf(base: string): readonly string[] {
  return (JSON.parse(readFileSync(join(top, "build", base, "offline.json"), "utf8")) as { urls: string[] }).urls;
}

async function hydrated(page: Page, language: string): Promise<void> {
  await expect(page.locator(`html[lang="${language}"]`)).toHaveAttribute("data-has-hydrated", "true");
}

test("every page exists in Chinese, with the notice, and its links and files resolve", () => {
  const english = listOf("");
  const chinese = new Set(listOf(CHINESE));
  const pages = english.filter((url) => url.endsWith("/"));
  expect(pages.length).toBeGreaterThan(100);
  const problems = pages.flatMap((path) => {
    const html = readFileSync(join(top, "build", CHINESE, path, "index.html"), "utf8");
    const addresses = [...html.matchAll(/<(?:a|img|script|link)\s[^>]*?(?:href|src)="?(\/[^\s"#?>]*)[^>]*>/g)];
    const stray = addresses.filter(([tag, url = ""]) => !chinese.has(url) && !/hreflang=/i.test(tag));
    // These two are a workbench without text or footer.
    const hasNotice =
      ["/embed/", "/playground/", ...Object.keys(redirects)].includes(path) || html.includes("未经中文母语者审校");
    return [...stray.map(([, url]) => `${path}: ${url}`), ...(hasNotice ? [] : [`${path}: no notice`])];
  });
  expect(problems).toEqual([]);
});

test("no page shows the asterisks of bold text", () => {
  const pages = globSync("build/**/*.html", { cwd: top });
  expect(pages.length).toBeGreaterThan(200);
  const found = pages.flatMap((path) => {
    const text = readFileSync(join(top, path), "utf8").replace(/<(code|pre|script)\b.*?<\/\1>/gs, "");
    const index = text.indexOf("**");
    return index < 0 ? [] : [`${path}: ${text.slice(index, index + 60)}`];
  });
  expect(found).toEqual([]);
});

test("the engine, the editor, the pictures and the runs exist once", () => {
  const large = /\/(?:engine-(?!text-)[^/]+|monaco\..+|\w+\.worker\..+|(?:views|first|frame)-.+\.json|.+\.webp)$/;
  const [english = [], chinese = []] = ["", CHINESE].map((base) => listOf(base).filter((url) => large.test(url)));
  expect(english.filter((url) => /engine-core|monaco/.test(url))).toHaveLength(2);
  expect(chinese.toSorted()).toEqual(english.toSorted());
  expect(readdirSync(join(top, "build", CHINESE))).not.toContain("assets");
});

test("the switch keeps the page, the position and the color scheme", async ({ page }) => {
  await page.goto(chapter);
  await hydrated(page, "en");
  await page.getByRole("button", { name: /Switch between dark and light/ }).click();
  const id = await page.locator("article h2").nth(3).getAttribute("id");
  /** How much of the section is above the window, after scrolling to `wanted`. */
  const share = (wanted?: number): Promise<number> =>
    page.locator(`[id="${id}"]`).evaluate((heading, to) => {
      const headings = [...document.querySelectorAll(".anchor")];
      const [start = 0, end = 0] = [heading, headings[headings.indexOf(heading) + 1]].map(
        (one) => one?.getBoundingClientRect().top,
      );
      if (to !== undefined) scrollBy({ top: start + to * (end - start), behavior: "instant" });
      return -start / (end - start);
    }, wanted);
  await share(0.5);
  await page.getByRole("link", { name: "中文" }).click();
  await hydrated(page, "zh-Hans");
  await expect(page).toHaveURL(`${CHINESE}${chapter}#${id}`);
  await expect.poll(() => share()).toBeCloseTo(0.5, 1);
  await expect(page.locator("html")).toHaveAttribute("data-theme-choice", "light");
});

test("a lab that is solved in Chinese is solved in English @ci", async ({ page }) => {
  const id = "first-steps/run-a-pod";
  const path = "/first-steps/";
  const bench = await openLab(page, CHINESE + path, id);
  await captionOf(bench).locator(".button-text").click();
  await expect(captionOf(bench)).toContainText("没有名为 greeter");
  for (const line of ["kubectl run greeter --image=httpd:2.4", "kubectl delete pod leftover"]) await type(bench, line);
  await expect(screenOf(bench)).toContainText('pod "leftover" deleted');
  await expectSolved(bench);
  await expect(captionOf(bench).getByRole("status")).toHaveText("✓ leftover 已删除完成了。");
  await bench.getByText("返回本章").click();
  await page.getByRole("link", { name: "English" }).click();
  await hydrated(page, "en");
  await expect(page).toHaveURL((url) => url.pathname === path);
  await expect(labOf(page, id).locator(".lab-solved")).toContainText("solved");
});

test("a missing Chinese page says so in Chinese", async ({ context }) => {
  // Without the fixture's page, which fails on the status.
  const page = await context.newPage();
  await page.goto(`${CHINESE}/no-such-page/`, { waitUntil: "commit" });
  await expect(page.getByRole("heading", { level: 1 })).toHaveText("这个页面不存在");
});

test.describe("offline", () => {
  test.use({ serviceWorkers: "allow" });

  test("the Chinese book is kept without the English one", { tag: "@walk" }, async ({ page, context }) => {
    await page.goto(`${CHINESE}/progress/`);
    await page.getByRole("button", { name: "离线保存全书" }).click();
    await expect.poll(() => page.evaluate(async () => (await caches.match("/zh-Hans/offline.json"))?.ok)).toBe(true);
    expect(await page.evaluate(() => caches.match("/glossary/"))).toBeUndefined();
    await context.setOffline(true);
    await page.goto(`${CHINESE}${chapter}?lab=probes/slow-starter`);
    const lab = page.locator("[data-bench]").filter({ has: page.locator("[data-ready]") });
    await type(lab, "kubectl get nodes");
    await expect(screenOf(lab)).toContainText("worker-1");
  });
});
