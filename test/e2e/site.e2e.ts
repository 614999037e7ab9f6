import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { gzipSync } from "node:zlib";
import type { Page, Response } from "@playwright/test";
import { labs, variantFor } from "@workbook/labs";
import { VARIANT_SEED } from "../../src/features/quiz/variant-seed.ts";
import { assertWithinBudget } from "../site/size-budgets.ts";
import { top } from "../structure/tree.ts";
import {
  embedPath,
  axe,
  AXE,
  axeInDark,
  chapter,
  expect,
  labOf,
  openLab,
  overflowOf,
  screenOf,
  showView,
  startLab,
  test,
  type,
  hydrateAll,
  write,
  showTools,
  captionOf,
  waitForGrade,
  expectSolved,
  waitForPrompt,
} from "./support/page.ts";
import { answer, openQuestion, questionsOn } from "./support/quiz.ts";
import { FIRST_VISIT } from "./support/warm-profile.ts";

/** Every page of the site. The pages of the source notes share one template, so one of them is enough. */
const PAGES = [...readFileSync(join(top, "build/sitemap.xml"), "utf8").matchAll(/<loc>(.*?)<\/loc>/g)]
  .map(([, address = ""]) => new URL(address).pathname)
  .filter((path) => !/^\/claims\/(?!002)./.test(path));

for (const path of PAGES) {
  const isQuick = ["/", "/progress/", chapter].includes(path);
  test(`axe finds nothing on ${path}`, { tag: isQuick ? AXE.tag : [AXE.tag, "@walk"] }, async ({ page }) => {
    await openFully(page, path);
    expect(await axe(page)).toEqual([]);
    expect(await axeInDark(page)).toEqual([]);
  });
}

test("axe finds nothing in a lab in use", AXE, async ({ page }) => {
  await showTools(page);
  const expectAccessible = async (): Promise<void> => {
    expect(await axe(page)).toEqual([]);
    expect(await axeInDark(page)).toEqual([]);
  };
  const lab = await openLab(page, embedPath, "probes/slow-starter");
  await type(lab, "kubectl apply -f app.yaml");
  await waitForPrompt(lab);
  await waitForGrade(lab);
  await expect(captionOf(lab)).toHaveAttribute("data-tone", "bad");
  // The failure plays first, and axe would measure its labels halfway.
  await expect(lab.locator('.lab-run[data-outdated="false"] .wb-clip').last()).toHaveAttribute("data-held", "true");
  await expectAccessible();
  await showView(lab, "Cluster");
  await lab.locator(".map-pod .map-name").first().click();
  await expect(lab.locator(".wb-chain li").first()).toBeVisible();
  // The panel fades in, and axe would measure the contrast halfway.
  await lab.locator(".wb-why").evaluate((why) => Promise.all(why.getAnimations().map(({ finished }) => finished)));
  await expectAccessible();
});

test("with reduced motion, nothing moves until the reader asks", async ({ page }) => {
  await page.emulateMedia({ reducedMotion: "reduce" });
  const animations = (): Promise<number> => page.evaluate(() => document.getAnimations().length);
  await page.goto("/", { waitUntil: "networkidle" });
  expect(await animations()).toBe(0);
  await expect(page.locator(".demo")).toHaveAttribute("data-now", "0");
  await showTools(page);
  const lab = await openLab(page, embedPath, "probes/slow-starter");
  await showView(lab, "Cluster");
  await expect(lab.locator(".map")).toBeVisible();
  await expect(lab.locator(".wb-clock")).toHaveAttribute("data-pace", "0");
  await type(lab, "kubectl apply -f app.yaml");
  await lab.locator(".map-pod .map-name").first().click();
  await page.waitForFunction(() => document.querySelector(".wb-why") !== null);
  expect(await lab.locator(".wb-why").evaluate((why) => getComputedStyle(why).animationName)).toBe("none");
  expect(await animations()).toBe(0);
});

test("search leads into the chapter, and is out of the way when it is left", async ({ page }) => {
  await page.goto("/");
  const field = page.getByRole("searchbox", { name: "Search" });
  const results = page.locator(".search-results a");
  await field.fill("startup probe");
  await expect(results.first()).toContainText("Probes");
  await page.getByRole("heading", { level: 1 }).click();
  await expect(results).toHaveCount(0);
  await field.focus();
  await expect(results.first()).toBeVisible();
  await field.press("Enter");
  await expect(page).toHaveURL(/\/probes\/\?mark=.*#/);
  await expect(results).toHaveCount(0);
});

test("commands and their output can be read to their end at any width", async ({ page }) => {
  for (const path of ["/", chapter]) {
    await page.goto(path);
    for (const width of [1280, 360]) {
      await page.setViewportSize({ width, height: 740 });
      const commands = page.locator(".home-more pre, pre.language-sh, pre.language-text:not(:has(.table-row))");
      await expect(commands).not.toHaveCount(0);
      await expect.poll(() => overflowOf(commands), `${path} at ${width}`).toBe(0);
    }
  }
});

test("a wide table keeps each row on one line, and wraps on request", async ({ page }) => {
  await openFully(page, "/first-steps/");
  const table = page.locator(".theme-code-block", { hasText: "NOMINATED NODE" }).first();
  await table.scrollIntoViewIfNeeded();
  await expect.poll(() => overflowOf(table.locator("pre"))).toBeGreaterThan(0);
  await table.getByRole("button", { name: "Toggle word wrap" }).press("Enter");
  await expect.poll(() => overflowOf(table.locator("pre"))).toBe(0);
});

test("a folded wait is copied with its block, and shown on request", async ({ page, context }) => {
  await context.grantPermissions(["clipboard-read", "clipboard-write"]);
  await openFully(page, "/first-steps/");
  const block = page.locator(".commands", { hasText: "kubectl apply -f web.yaml" }).first();
  const lines = page.locator(".token-line:visible", { hasText: /Ready pod\/web$|pod\/web condition met/ });
  await expect(lines).toHaveCount(0);
  await block.getByRole("button", { name: "Copy code" }).press("Enter");
  await expect
    .poll(() => page.evaluate(() => navigator.clipboard.readText()))
    .toBe("kubectl apply -f web.yaml\nkubectl wait --for=condition=Ready pod/web");
  await block.getByRole("button", { name: "Show 1 hidden line" }).click();
  await expect(lines).toHaveCount(2);
});

test("a phone can wrap a long line of code, and open the sidebar", async ({ page }) => {
  await page.setViewportSize({ width: 320, height: 740 });
  await openFully(page, "/guide/install/");
  const wrap = page.getByRole("button", { name: "Toggle word wrap" });
  const block = page.locator(".theme-code-block", { has: wrap }).first();
  await block.locator(wrap).press("Enter");
  await expect.poll(() => overflowOf(block.locator("pre"))).toBe(0);
  await block.locator(wrap).press("Enter");
  await expect.poll(() => overflowOf(block.locator("pre"))).toBeGreaterThan(0);
  await page.getByRole("button", { name: "Toggle navigation bar" }).click();
  await expect(page.locator(".navbar-sidebar .theme-doc-sidebar-menu")).toBeInViewport();
});

test("nothing runs over the edge at 360 pixels", async ({ page }) => {
  await page.setViewportSize({ width: 360, height: 740 });
  for (const path of ["/", "/progress/", chapter]) {
    await page.goto(path);
    await page.waitForLoadState("networkidle");
    await expect.poll(() => overflowOf(page.locator("html")), path).toBe(0);
  }
});

/** The network may be idle while a page hydrates, before it has asked for its labs. */
async function openFully(page: Page, path: string): Promise<void> {
  await page.goto(path);
  await hydrateAll(page);
  await page.waitForLoadState("networkidle");
  await expect(page.locator("[data-lab] .button-main:disabled, .quiz-served, .demo :disabled")).toHaveCount(0);
}

/** What a page's own programs weigh on the wire, in bytes. */
async function scriptBytes(page: Page, load: () => Promise<unknown>): Promise<{ code: number; all: number }> {
  // By address, because a second worker gets the engine from the cache.
  const bodies = new Map<string, Promise<Buffer>>();
  const data: (readonly [url: string, body: Promise<Buffer>])[] = [];
  const weigh = (response: Response): void => {
    // What is fetched ahead, for pages that may come next, is no script yet.
    if (response.request().resourceType() === "script") bodies.set(response.url(), response.body());
    else if (response.url().includes("/assets/data/")) data.push([response.url(), response.body()]);
  };
  page.on("response", weigh);
  await load();
  page.off("response", weigh);
  const all = await Promise.all(bodies.values());
  // `openFully` loads every figure, whereas a reader loads the later ones only on nearing them: see figures.e2e.ts.
  const later = await page
    .locator("[data-explorable]")
    .evaluateAll((figures: HTMLElement[]) =>
      figures
        .filter((figure) => figure.getBoundingClientRect().top + scrollY > 1.5 * innerHeight)
        .map(({ dataset }) => `/explorable-${dataset["explorable"]}.`),
    );
  const firstData = data.filter(([url]) => !later.some((name) => url.includes(name))).map(([, body]) => body);
  const sizeOf = (some: readonly Buffer[]): number => some.reduce((sum, body) => sum + gzipSync(body).length, 0);
  // The bundler also delivers JSON as scripts: the sidebar and the catalogs.
  return {
    code: sizeOf(all.filter((body) => !body.subarray(0, 160).includes("exports=JSON.parse"))),
    all: sizeOf([...all, ...(await Promise.all(firstData))]),
  };
}

for (const [path, budget] of [
  ["/", "home"],
  [chapter, "chapter"],
] as const) {
  test(`${path} keeps its size budgets @ci`, FIRST_VISIT, async ({ page }) => {
    const { code, all } = await scriptBytes(page, async () => {
      await openFully(page, path);
      if (path !== chapter) return;
      const opening = page.locator("figure[data-explorable]").first();
      await opening.evaluate((figure) => figure.scrollIntoView({ behavior: "instant", block: "center" }));
      await expect(opening.locator(".explore")).toHaveAttribute("data-status", "ready");
    });
    expect(code).toBeGreaterThan(50 * 1024);
    assertWithinBudget(budget, code);
    assertWithinBudget("pageWithData", all);
    expect(await page.locator("link[rel=prefetch]").count()).toBe(0);
  });
}

/** The matching addresses that the page and its workers request from now on. */
function collectRequests(page: Page, pattern: RegExp): ReadonlySet<string> {
  const urls = new Set<string>();
  page.context().on("request", (request) => void (pattern.test(request.url()) && urls.add(request.url())));
  return urls;
}

async function gzippedBytes(page: Page, urls: ReadonlySet<string>): Promise<number> {
  const bodies = await Promise.all([...urls].map(async (url) => (await page.request.get(url)).body()));
  return bodies.reduce((sum, body) => sum + gzipSync(body).length, 0);
}

test("a lab's engine, graders and terminal keep their size budget @ci", FIRST_VISIT, async ({ page }) => {
  await openFully(page, chapter);
  const urls = collectRequests(page, /\/assets\/(?:js|data)\//);
  await startLab(labOf(page, "probes/slow-starter"));
  expect([...urls].join(" ")).toContain("engine-core");
  const bytes = await gzippedBytes(page, urls);
  assertWithinBudget("lab", bytes);
});

test("probes/slow-starter and its replay keep the engine's size budget @ci", FIRST_VISIT, async ({ page }) => {
  const urls = collectRequests(page, /\/assets\/js\/engine-/);
  const { id, solution, handIn } = labs.find((one) => one.id === "probes/slow-starter")!;
  const lab = await openLab(page, embedPath, id, { answers: solution.answers });
  for (const [path, text] of Object.entries(solution.files)) await write(lab, path, text);
  for (const line of [...handIn, "kubectl get pods"]) await type(lab, line);
  await expect(screenOf(lab)).toContainText("RESTARTS");
  await expectSolved(lab);
  await expect(lab.locator(".lab-comparison")).toBeVisible();
  await expect(lab.locator(".lab-run .wb-clip svg").first()).toBeAttached();
  expect([...urls].join(" ")).not.toContain("engine-explorables");
  const engine = await gzippedBytes(page, urls);
  expect(engine).toBeGreaterThan(300 * 1024);
  assertWithinBudget("engine", engine, [...urls].join(" "));
});

test("damaged progress is said, kept and can be dropped", async ({ page }) => {
  await page.goto("/progress/");
  await page.evaluate(() => localStorage.setItem("workbook.record", "{broken"));
  await page.reload();
  await expect(page.getByRole("alert")).toContainText("could not be read");
  const download = page.waitForEvent("download");
  await page.getByRole("button", { name: "Export the damaged copy" }).click();
  expect((await download).suggestedFilename()).toBe("progress-damaged.txt");
  await page.getByRole("button", { name: "Delete the damaged copy" }).click();
  await expect(page.getByRole("alert")).toHaveCount(0);
});

test.describe("offline", () => {
  test.use({ serviceWorkers: "allow" });

  test("a book that was kept opens without a network, and so do its labs and quizzes", async ({ page, context }) => {
    await page.goto("/progress/");
    await page.getByRole("button", { name: "Keep the whole book in this browser" }).click();
    // A busy machine needs minutes for the whole book.
    await expect(page.getByText("The book is available offline")).toBeVisible({ timeout: 180_000 });
    const kept = await page.evaluate(async () =>
      (await (await caches.open("workbook-kept")).keys()).map(({ url }) => url),
    );
    const core = kept.find((url) => url.includes("engine-core")) ?? "";
    expect((await page.request.get(core)).headers()["content-encoding"]).toBe("br");
    expect(kept.filter((url) => url.endsWith(".br"))).toEqual([]);
    await context.setOffline(true);
    const lab = await openLab(page, chapter, "probes/slow-starter");
    await type(lab, "kubectl get nodes");
    await expect(screenOf(lab)).toContainText("worker-1");
    for (const [id, evidence] of [
      ["never-policy", "The application in the Pod app hangs."],
      ["time-to-start", "1/1"],
    ] as const) {
      const { item } = questionsOn("probes").find((question) => question.item.id === id)!;
      const form = await openQuestion(page, chapter, item);
      await answer(form, "probes", variantFor(item, VARIANT_SEED, 0), true);
      await expect(form.locator(".quiz-run")).toContainText(evidence);
      await expect(form.locator(".quiz-run .quiz-drawing svg").first()).toBeVisible();
    }
    await context.setOffline(false);
  });
});

// Chromium merges the targets of all such rules, and restyles them at each change below any element that a `:has()` tests.
// One rule for `:first-child` or `span` thus makes each change in a terminal or a picture ten times as slow.
test("a rule that depends on an ancestor's :has() names its target by a class or a rare tag", { tag: "@ci" }, () => {
  const sheets = globSync("build/assets/css/*.css", { cwd: top }).map((path) => readFileSync(join(top, path), "utf8"));
  const selectors = sheets.flatMap((sheet) => sheet.match(/[^{}]*:has\([^{]*(?={)/g) ?? []);
  const withoutArguments = (text: string): string =>
    text.includes("(") ? withoutArguments(text.replaceAll(/\([^()]*\)/g, "")) : text;
  const hasBroadTarget = (text: string): boolean => /:has.*[ >+~](?:span|div|\*|(?=:))[^ >+~.[]*$/.test(text);
  expect(selectors.length).toBeGreaterThan(10);
  expect(selectors.filter((text) => withoutArguments(text).split(",").some(hasBroadTarget))).toEqual([]);
});
