// A level whose engine has not arrived yet.
import type { Page } from "@playwright/test";
import { captionOf, embedPath, expect, test, waitForGrade, waitForPrompt } from "./support/page.ts";

/** Opens a level, and returns a function that lets its engine load. */
async function openWithoutEngine(page: Page, id: string) {
  const { promise, resolve: release } = Promise.withResolvers<void>();
  await page.context().route(/\/engine-.*\.js$/, (route) => promise.then(() => route.continue()));
  await page.goto(`${embedPath}?lab=${id}`, { waitUntil: "domcontentloaded" });
  const bench = page.locator("[data-bench]");
  await waitForGrade(bench);
  return { bench, release };
}

test(
  "a handle is answered without the engine, and only the engine stores its win",
  { tag: "@ci" },
  async ({ page }) => {
    const { bench, release } = await openWithoutEngine(page, "termination/save-the-requests");
    const opening = await captionOf(bench).textContent();
    const grip = bench.locator(".lab-picture").getByRole("slider");
    await grip.press("ArrowRight");
    await expect(captionOf(bench)).not.toHaveText(opening!);
    for (let step = 0; step < 4; step++) await grip.press("ArrowRight");
    await expect(captionOf(bench)).toContainText("Trying it");
    await expect(bench.locator('.level-list [data-done="true"]')).toHaveCount(0);
    release();
    await expect(bench.locator(".level-rule")).toBeVisible();
    await expect(bench.locator('.level-list [data-done="true"]')).toHaveCount(1);
  },
);

test("a click is answered without the engine, and later lines wait for it", { tag: "@ci" }, async ({ page }) => {
  const { bench, release } = await openWithoutEngine(page, "etcd/spare-members");
  const opening = await captionOf(bench).textContent();
  const picture = bench.locator(".lab-picture");
  await picture.getByRole("button", { name: /etcd-5 systemctl stop/ }).click();
  await expect(picture.getByRole("button", { name: /etcd-5 systemctl start/ })).toBeVisible();
  await expect(captionOf(bench)).not.toHaveText(opening!);
  await picture.getByRole("button", { name: /etcd-4 systemctl stop/ }).click();
  await picture.getByRole("button", { name: /put teapots/ }).click();
  await expect(bench.locator(".wb-wait")).toHaveText("Starting the cluster…");
  release();
  await expect(bench.locator(".level-rule")).toBeVisible();
  await waitForPrompt(bench);
  await expect(bench.locator(".xterm-rows")).toHaveText(
    /^[^$]*\$ [^$]*etcd-5[^$]*\$ [^$]*etcd-4[^$]*\$ [^$]*OK\s*\$\s*$/,
  );
});
