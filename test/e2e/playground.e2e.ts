import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { type Page, test as plainTest } from "@playwright/test";
import { strToU8, zipSync } from "fflate";
import { axe, AXE, axeInDark, expect, screenOf, test, type } from "./support/page.ts";
import { OWN_CLOCK } from "./support/warm-profile.ts";

const NOTE = "apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: note\n";

test("the playground takes a dropped file, forks, shares and keeps its cluster", AXE, async ({ page }) => {
  await page.goto("/playground/");
  const a = page.locator(".pg-branch").first();
  const b = page.locator(".pg-branch").nth(1);
  const dataTransfer = await page.evaluateHandle((text) => {
    const data = new DataTransfer();
    data.items.add(new File([text], "note.yaml"));
    data.items.add(new File([new Uint8Array([255, 0])], "photo.png"));
    return data;
  }, NOTE);
  await a.locator(".wb-files").dispatchEvent("drop", { dataTransfer });
  await expect(a.getByText("Added 2 files.")).toBeVisible();
  await expect(a.getByRole("button", { name: "note.yaml" })).toBeVisible();
  await expect(a.getByRole("button", { name: "photo.png" })).toHaveCount(0);
  await a.getByRole("button", { name: "Apply" }).click();
  await expect(screenOf(a)).toContainText("configmap/note created");

  const width = async (): Promise<number> => (await a.locator(".wb-stage").boundingBox())?.width ?? 0;
  const initial = await width();
  await a.getByRole("separator", { name: /files|editor/i }).press("ArrowLeft");
  await expect.poll(width).toBeGreaterThan(initial + 20);

  await page.getByRole("button", { name: "Fork" }).click();
  await b.getByRole("button", { name: /^Node worker-2/ }).press("Enter");
  await b.getByRole("menuitem", { name: "Crash worker-2" }).press("Enter");
  await page.getByRole("button", { name: "20×" }).click();
  await expect(b.locator(".wb-view")).toContainText("NotReady");
  await page.getByRole("button", { name: "Pause" }).click();
  await expect(a.locator(".wb-view")).toContainText("Running");
  await expect(a.locator(".wb-view")).not.toContainText("NotReady");
  expect(await axe(page)).toEqual([]);
  expect(await axeInDark(page)).toEqual([]);

  await page.locator(".studio-menu > button").click();
  await page.getByRole("button", { name: /Copy/ }).click();
  await expect(page.locator(".studio-menu-list").getByRole("status")).not.toBeEmpty();
  const link = await page.evaluate(() => navigator.clipboard.readText());
  await page.reload();
  await expect(a.getByRole("button", { name: "note.yaml" })).toBeVisible();
  expect(await axe(page)).toEqual([]);

  await page.goto(link.replace("/playground/", "/embed/"));
  await type(a, "kubectl get configmap note -o name");
  await expect(screenOf(a)).toContainText("configmap/note");
  await expect(page.locator(".navbar")).toHaveCount(0);
});

test("the playground takes a large archive, and is still saved without it", async ({ page }) => {
  await page.goto("/playground/");
  const a = page.locator(".pg-branch").first();
  const names = Array.from({ length: 2000 }, (_, index) => `app/files/${index}.txt`);
  const files = { ...Object.fromEntries(names.map((name) => [name, strToU8(name)])), "app/note.yaml": strToU8(NOTE) };
  const buffer = Buffer.from(zipSync({ ...files, "app/.git/HEAD": strToU8("") }));
  await a.getByLabel("Open files").setInputFiles({ name: "app.zip", mimeType: "application/zip", buffer });
  await expect(a.getByText("2001 added files are too large to save or share")).toBeVisible();
  await a.getByText("Skipped files").click();
  await expect(a.getByText("app/.git was skipped")).toBeVisible();
  await type(a, "kubectl apply -f app/note.yaml && kubectl create configmap typed");
  await expect(screenOf(a)).toContainText("configmap/typed created");
  await type(a, "kubectl create configmap kept");
  await expect(screenOf(a)).toContainText("configmap/kept created");
  await page.reload();
  await type(a, "ls app; kubectl get configmap kept -o jsonpath='{.kind}'");
  await expect(screenOf(a)).toContainText(/No such file or directory.*ConfigMap/);
  await type(a, "touch z{1..9}");
  await expect(a.getByLabel("Choose one of 10 files")).toHaveValue("web.yaml");
  await expect(a.getByRole("button", { name: "Apply" })).toBeVisible();
});

test("a cluster whose worker is stuck goes on in another, without the last command", OWN_CLOCK, async ({ page }) => {
  await page.clock.install();
  await page.goto("/playground/");
  const lab = page.locator(".pg-branch").first();
  await type(lab, "kubectl create configmap kept");
  await expect(screenOf(lab)).toContainText("configmap/kept created");
  const engine = page.workers().find((worker) => worker.url().includes("engine-loader"))!;
  await engine.evaluate(() =>
    addEventListener("message", ({ data }) => {
      if (data.line?.includes("stuck")) for (;;);
    }),
  );
  await type(lab, "kubectl create configmap stuck");
  await expect(async () => {
    await page.clock.runFor(10_000);
    await expect(screenOf(lab)).toContainText("made no progress", { timeout: 500 });
  }).toPass();
  await type(lab, "echo left: $(kubectl get configmaps -o name)");
  await expect(screenOf(lab)).toContainText(/left: configmap\/kept configmap\/kube-root-ca.crt\s*\$/);
});

const frameOf = (site: string | undefined, more = ""): string =>
  `<iframe title="Lab" width="1200" height="720" ${more} src="${site}/embed/?lab=first-steps/run-a-pod"></iframe>`;

async function expectRunning(page: Page): Promise<void> {
  const lab = page.frameLocator("iframe").locator("[data-bench]");
  await type(lab, "kubectl get nodes");
  await expect(screenOf(lab)).toContainText("worker-1");
}

plainTest("a lab runs in a frame of another site, or says why it cannot", async ({ page, baseURL }) => {
  const server = createServer(({ url }, response) => {
    const body = frameOf(baseURL, url === "/sandboxed" ? 'sandbox="allow-scripts"' : "");
    response.writeHead(200, { "content-type": "text/html" }).end(body);
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  const course = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  try {
    await page.goto(course);
    await expectRunning(page);
    await page.goto(`${course}/sandboxed`);
    await expect(page.frameLocator("iframe").getByRole("alert")).toContainText("allow-same-origin");
  } finally {
    server.close().closeAllConnections();
  }
  await page.goto("/embed/?lab=nothing");
  await expect(page.getByRole("alert")).toContainText("There is no lab “nothing”");
});

plainTest("a lab runs in a frame whose storage is blocked, as in a private window", async ({ page, baseURL }) => {
  // Chromium does this to a frame of another site, but its headless shell does not.
  await page.addInitScript(() => {
    Object.defineProperty(window, "localStorage", {
      get: () => {
        throw new DOMException("Access is denied for this document.", "SecurityError");
      },
    });
    indexedDB.open = () => new EventTarget() as IDBOpenDBRequest;
  });
  await page.setContent(frameOf(baseURL));
  await expectRunning(page);
});
