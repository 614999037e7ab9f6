// A lab before its engine and its workbench have loaded.
import { gzipSync } from "node:zlib";
import type { Locator, Page } from "@playwright/test";
import { assertWithinBudget } from "../site/size-budgets.ts";
import { embedPath, axe, AXE, expect, labOf, waitForPrompt, scrollToHydrated, screenOf, test } from "./support/page.ts";
import { scriptsWith } from "./support/scripts.ts";
import { storedCluster } from "./support/stored-work.ts";

const id = "first-steps/run-a-pod";

/** The Cluster view or the lab's own picture. */
const PICTURE = ".map-stage > svg:not([data-unmeasured]), .lab-picture svg";

/** Holds back the engine, the terminal and the workbench. Returns the addresses of all other scripts, and a function that lets go. */
async function holdBack(page: Page) {
  const held = scriptsWith("wb-latest-line");
  const loaded = new Set<string>();
  const { promise, resolve: release } = Promise.withResolvers<void>();
  await page.context().route(/\.js$/, async (route) => {
    const url = route.request().url();
    if (/\/(?:engine-|terminal\.)/.test(url) || held.some((name) => url.endsWith(name))) await promise;
    else loaded.add(url);
    await route.continue();
  });
  return { loaded, release };
}

async function boxesOf(lab: Locator, parts: readonly string[]) {
  // A picture is replaced once its room has been measured.
  await expect(lab.locator(PICTURE).first()).toBeAttached();
  const boxes = await Promise.all(parts.map((part) => lab.locator(part).first().boundingBox()));
  return boxes.map(
    (box, index) =>
      `${parts[index]} ${Object.values(box ?? {})
        .map(Math.round)
        .join(" ")}`,
  );
}

for (const viewport of [
  { width: 1280, height: 720 },
  { width: 390, height: 844 },
]) {
  test(`at ${viewport.width} pixels, the first lab's task, picture and prompt keep their budget, and nothing moves afterward`, async ({
    page,
  }) => {
    await page.setViewportSize(viewport);
    const { loaded, release } = await holdBack(page);
    // At the top of the page, the opening figure would load its scripts if it started before the scrolling.
    await page.goto("/first-steps/#lab-first-steps-run-a-pod", { waitUntil: "domcontentloaded" });
    const box = await scrollToHydrated(labOf(page, id));
    await box.getByRole("button", { name: "Start the lab" }).click();
    const lab = page.getByRole("dialog");
    await expect(lab.locator(".lab-step")).toBeInViewport();
    await expect(lab.locator(".wb-view svg text", { hasText: "leftover" })).toBeInViewport();
    if (viewport.width < 1000) await lab.getByLabel("Command", { exact: true }).click();
    await expect(lab.getByLabel("Command", { exact: true })).toBeFocused();
    const bodies = await Promise.all([...loaded].map(async (url) => (await page.request.get(url)).body()));
    const bytes = bodies.reduce((sum, body) => sum + gzipSync(body).length, 0);
    expect(bytes).toBeGreaterThan(100 * 1024);
    assertWithinBudget("firstFrame", bytes, [...loaded].join(" "));

    await page.evaluate(() => navigator.clipboard.writeText("echo no\n".repeat(10_000)));
    await page.keyboard.press("ControlOrMeta+v");
    await expect(lab.getByRole("alert")).toContainText("Nothing was pasted");
    await page.evaluate(() => navigator.clipboard.writeText("kubectl get pods -o name\necho one\n"));
    await page.keyboard.press("ControlOrMeta+v");
    await page.keyboard.type("echo t");
    await page.keyboard.press("Tab");
    await page.keyboard.type("wo\necho the");
    await page.keyboard.press("ArrowLeft");
    const parts = [".lab-guide", ".lab-outcome", ".wb-view", PICTURE, ".wb-screens"];
    const before = await boxesOf(lab, parts);
    release();
    await expect(screenOf(lab)).toContainText(/pod\/shop\s*\$ echo one\s*one\s*\$ echo two\s*two\s*\$ echo the/);
    await expect.poll(() => boxesOf(lab, parts)).toEqual(before);
    await page.keyboard.type("re\n");
    await expect(screenOf(lab)).toContainText(/echo three\s*three/);
  });
}

test(
  "a link's first frame hands over its editor, and a stored cluster gets no picture from the build",
  AXE,
  async ({ page }) => {
    const { release } = await holdBack(page);
    await page.goto(`${embedPath}?lab=first-steps/fix-two-pods`, { waitUntil: "domcontentloaded" });
    const first = page.locator("[data-first-frame]");
    const bench = page.locator("[data-bench]");
    await expect(first.locator(PICTURE).first()).toBeVisible();
    expect(await axe(page)).toEqual([]);
    await first.getByLabel("Command", { exact: true }).pressSequentially("kubectl create namespace early\n");
    await first.getByLabel("pods.yaml", { exact: true }).fill("# end\n");
    await page.keyboard.press("Control+Home");
    await page.keyboard.type("# be");
    const parts = [".lab-guide", ".wb-code", ".lab-outcome", ".wb-screens"];
    const before = await boxesOf(first, parts);
    release();
    await expect(screenOf(bench)).toContainText("namespace/early created");
    await waitForPrompt(bench);
    await expect.poll(() => boxesOf(bench, parts)).toEqual(before);
    await page.keyboard.type("fore\n");
    await expect(bench.getByLabel("pods.yaml", { exact: true })).toHaveValue("# before\n# end\n");
    await expect(page.locator("#__docusaurus")).toHaveAttribute("inert");

    await expect.poll(() => storedCluster(page, "first-steps/fix-two-pods")).toContain("early");
    await holdBack(page);
    await page.reload({ waitUntil: "domcontentloaded" });
    await expect(first).toContainText("Restoring your cluster");
    await expect(first.locator(".map, .lab-picture")).toHaveCount(0);
  },
);

test("a queued command reads the edits that were made while the cluster started", async ({ page }) => {
  const { promise, resolve: release } = Promise.withResolvers<void>();
  await page.context().route(/\/engine-.*\.js$/, (route) => promise.then(() => route.continue()));
  const scripts = scriptsWith("wb-latest-line");
  const workbench = page.waitForResponse((response) => scripts.some((name) => response.url().endsWith(name)));
  await page.goto(`${embedPath}?lab=first-steps/fix-two-pods`, { waitUntil: "domcontentloaded" });
  await (await workbench).finished();
  const first = page.locator("[data-first-frame]");
  await first.getByLabel("Command", { exact: true }).pressSequentially("cat pods.yaml\n");
  await first.getByLabel("pods.yaml", { exact: true }).fill("# edited\n");
  release();
  await expect(screenOf(page.locator("[data-bench]"))).toContainText("# edited");
});

test("a level asks for a drag only once it has the handle", async ({ page }) => {
  const { release } = await holdBack(page);
  await page.goto(`${embedPath}?lab=probes/frozen-shop`, { waitUntil: "domcontentloaded" });
  await expect(page.locator("[data-first-frame] .level-cue")).toHaveCSS("visibility", "hidden");
  release();
  await expect(page.locator("[data-bench] .level-cue")).toBeVisible();
  await expect(page.locator('.lab-picture [role="slider"]')).toBeVisible();
});
