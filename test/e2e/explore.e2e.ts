// The explorables in their chapters, the gallery and the home page. test/book/explorables.slow.test.ts checks the results themselves.
import type { Locator, Page } from "@playwright/test";
import { readPages } from "../../src/tools/site-data/book.ts";
import { SUBJECTS } from "../../src/ui/contents/subjects.ts";
import { top } from "../structure/tree.ts";
import { geometryProblems } from "./support/geometry.ts";
import { axe, AXE, axeInDark, chapter, expect, openLab, screenOf, test, type } from "./support/page.ts";

const WIDE = { width: 1280, height: 720 };
const PHONE = { width: 390, height: 844 };

type Change = (figure: Locator) => Promise<unknown>;

const choose =
  (name: string): Change =>
  (figure) =>
    figure.getByLabel(name, { exact: true }).click();
const press =
  (name: string): Change =>
  (figure) =>
    figure.getByRole("button", { name }).click();

/** The page, the first result, and the changes that lead to another. */
const CASES: readonly (readonly [string, string, readonly Change[], string])[] = [
  ["explore/stop-a-component", "cannot connect", [press("Stop Scheduler")], "stays Pending"],
  ["termination", "requests fail", [choose("0.5 s")], "Hardly any fail"],
];

async function reach(page: Page): Promise<Locator> {
  const figure = page.locator("figure[data-explorable]").first();
  // A movement before the page's script has started goes unnoticed.
  await expect(async () => {
    await figure.evaluate((element) => element.scrollIntoView({ behavior: "instant", block: "center" }));
    // The top of a figure that fills a phone is under the navigation bar.
    await figure.hover({ position: { x: 5, y: 100 } });
    await expect(figure.locator("[data-status=ready]")).toBeVisible({ timeout: 1000 });
  }).toPass();
  return figure;
}

test.describe("with reduced motion", () => {
  test.use({ reducedMotion: "reduce" });

  for (const [path, first, changes, second] of CASES)
    test(`the explorable of ${path} has two results, and is tidy and accessible`, AXE, async ({ page }) => {
      await page.goto(`/${path}/`);
      for (const size of [WIDE, PHONE]) {
        await page.setViewportSize(size);
        const figure = await reach(page);
        await expect(figure.getByRole("status")).toContainText(first);
        await expect.poll(() => geometryProblems(figure)).toEqual([]);
        for (const change of changes) await change(figure);
        await expect(figure.getByRole("status")).toContainText(second);
        await expect.poll(() => geometryProblems(figure)).toEqual([]);
        expect(await page.evaluate(() => document.getAnimations().length)).toBe(0);
        if (size === PHONE) expect(await axe(page, "[data-explorable]")).toEqual([]);
        await figure.getByRole("button", { name: "Start again" }).click();
      }
    });

  test("a part is dragged into its place, and a grip along its axis", async ({ page }) => {
    const drag = async (part: Locator, x: number, y: number): Promise<void> => {
      await part.hover();
      const box = (await part.boundingBox())!;
      await page.mouse.down();
      await page.mouse.move(box.x + box.width / 2 + x, box.y + box.height / 2 + y, { steps: 3 });
      await page.mouse.up();
    };
    await page.goto("/explore/connect-a-pod/");
    const figure = await reach(page);
    await drag(figure.getByRole("button", { name: "Cable" }), 0, -140);
    await expect(figure.getByRole("status")).toContainText("has no address");
    await page.goto("/explore/restart-loop/");
    await drag((await reach(page)).getByRole("slider", { name: "Start-up time" }).locator("text"), -130, 0);
    await expect(figure.getByRole("status")).toContainText("No restarts");
  });

  test("the gallery leads to an explorable, whose address holds its settings", AXE, async ({ page }) => {
    await page.goto("/explore/");
    await expect.poll(() => geometryProblems(page.locator(".gallery-page"))).toEqual([]);
    expect([await axe(page), await axeInDark(page)]).toEqual([[], []]);
    await page.getByRole("link", { name: /Divide an address block/ }).click();
    const divider = (await reach(page)).getByRole("slider", { name: "Node prefix" });
    await divider.press("ArrowRight");
    await divider.press("ArrowRight");
    await expect(page).toHaveURL(/\/explore\/pod-cidrs\/\?mask=26$/);
    await page.reload();
    await expect(page.getByRole("status").filter({ hasText: "Only 61 of 110" })).toBeVisible();
  });
});

test("each tile of the gallery draws its figure, in the page's language", async ({ page }) => {
  await page.goto("/zh-Hans/explore/");
  for (const tile of await page.locator(".gallery-picture").all()) {
    await tile.evaluate((element) => element.scrollIntoView({ behavior: "instant" }));
    await expect(tile.locator(".miniature svg text").first()).toBeAttached();
  }
  await expect(page.locator('a[href$="/connect-a-pod/"] .gallery-picture')).toContainText("默认路由");
});

test("the home page and each subject name a link preview of their own", async ({ request }) => {
  const subjects = readPages(top).filter(({ id }) => SUBJECTS.some((subject) => subject === id));
  const images = new Set<string>();
  for (const path of ["/", ...subjects.map((subject) => subject.path)]) {
    const html = await (await request.get(path)).text();
    const [tag = ""] = /<meta[^>]* property="?og:image[" ][^>]*>/.exec(html) ?? [];
    const image = new URL(/content="?([^\s">]+)/.exec(tag)?.[1] ?? "");
    expect((await request.get(image.pathname)).headers()["content-type"]).toBe("image/jpeg");
    images.add(image.pathname);
  }
  expect(images.size).toBe(SUBJECTS.length + 1);
});

test("an explorable loads no engine behind a lab that fills the window", async ({ page }) => {
  const bench = await openLab(page, chapter, "probes/slow-starter");
  await type(bench, "kubectl get nodes");
  await expect(screenOf(bench)).toContainText("worker-1");
  const figure = page.locator("figure[data-explorable=restart-loop] .explore");
  await expect(figure).toHaveAttribute("data-status", "still");
  await bench.locator(".studio-back").click();
  await figure.evaluate((element) => element.scrollIntoView({ behavior: "instant", block: "center" }));
  await expect(figure).toHaveAttribute("data-status", "ready");
});

test("a live figure in a chapter loads the engine only once the reader acts, and keeps a first click", async ({
  page,
}) => {
  await page.setViewportSize(WIDE);
  await page.goto("/etcd/");
  await expect(page.locator("html")).toHaveAttribute("data-has-hydrated", "true");
  await page.waitForLoadState("networkidle");
  const figure = page.locator("figure[data-explorable=raft] .explore");
  await expect(figure).toHaveAttribute("data-status", "still");
  expect(page.workers()).toEqual([]);
  // The figure's code loads only now, so this click comes too early for it.
  const member = figure.getByRole("button", { name: /^\w+ etcd-1$/ });
  await member.dispatchEvent("click");
  await figure.evaluate((element) => element.scrollIntoView({ block: "center" }));
  await expect(figure).toHaveAttribute("data-status", "ready");
  await expect(member).toHaveAccessibleName(/^Restart/);
});

test("a name has the same color in the text and in a small figure, which needs no engine", async ({ page }) => {
  await page.setViewportSize(PHONE);
  await page.emulateMedia({ reducedMotion: "reduce" });
  await page.goto("/probes/");
  const name = page.locator(".markdown > p > code", { hasText: /^wiki$/ }).first();
  await expect(name).toHaveAttribute("data-color", "blue");
  const figure = page.locator("[data-explorable=probe-a-hang]");
  await figure.scrollIntoViewIfNeeded();
  await expect(figure.locator("[data-status=ready]")).toBeVisible();
  await name.hover();
  await expect(figure.locator("[data-pointed]").first()).toHaveAttribute("data-color", "blue");
  await figure.getByRole("switch").click();
  await expect(figure.locator(".explore-result")).toHaveAttribute("data-tone", "good");
  expect(page.workers()).toEqual([]);
});

test("a figure has its first result without scripts", async ({ browser, baseURL }) => {
  const page = await browser.newPage({ javaScriptEnabled: false });
  await page.goto(`${baseURL}/probes/`);
  await expect(page.locator("figure[data-explorable=restart-loop]")).toContainText("Restart loop");
  await expect(page.locator("figure[data-explorable=restart-loop] [data-phase=starting]")).toHaveCount(4);
  await page.close();
});

test("the home page plays without the engine, then kills a Pod and a node and runs a command", async ({ page }) => {
  await page.setViewportSize(WIDE);
  await page.goto("/");
  const demo = page.locator(".demo");
  await expect(demo.locator(".map-dot").first()).toBeVisible();
  expect(page.workers()).toEqual([]);
  await demo.getByRole("button", { name: "Pause" }).click();
  await demo.getByRole("button", { name: "Start again" }).click();
  await expect(demo).toHaveAttribute("data-status", "ready");
  await expect(demo.locator(".map-pod")).toHaveCount(3);
  const name = await demo.locator(".map-pod").first().getAttribute("data-name");
  await demo.locator(".map-pod .map-glyph").first().click();
  await expect(demo.getByRole("log")).toContainText(`pod "${name}" deleted`);
  await demo.locator('.map-node[data-name="worker-2"] .map-base').click();
  await expect(demo.getByRole("status")).toContainText("A node is down");
  await demo.getByRole("textbox").fill("kubectl get nodes");
  await page.keyboard.press("Enter");
  await expect(demo.getByRole("log")).toContainText(/worker-3 +Ready/);
  await page.mouse.move(0, 0);
  for (const size of [WIDE, PHONE]) {
    await page.setViewportSize(size);
    await expect.poll(() => geometryProblems(demo)).toEqual([]);
  }
});
