import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import type { Page } from "@playwright/test";
import { DRILL_EXAMPLE } from "@workbook/labs";
import { strFromU8, unzipSync } from "fflate";
import { HARDENED } from "../drill/applications.ts";
import { axe, AXE, axeInDark, confirmQuestion, expect, test } from "./support/page.ts";

const PASSWORD = "correct-horse-battery";
const MANIFESTS = Object.values(DRILL_EXAMPLE.files).join("---\n").replaceAll("shop", "store");

const CHART = {
  "Chart.yaml": "apiVersion: v2\nname: store\nversion: 1.0.0\n",
  "values.yaml": "isEnabled: false\n",
  "values-live.yaml": "isEnabled: true\n",
  "templates/store.yaml": `\ufeff{{ if .Values.isEnabled }}\n${MANIFESTS}{{ end }}\n`.replaceAll("\n", "\r\n"),
  "templates/secret.yaml": `apiVersion: v1\nkind: Secret\nmetadata: { name: db }\nstringData: { password: ${PASSWORD} }\n`,
  ".git/HEAD": "",
  ".helmignore": "*.mp4",
  "demo.mp4": "x".repeat(17 * 2 ** 20),
};

/** A script cannot put a directory into a `DataTransfer`, so the browser itself drags it. */
async function dropDirectory(page: Page, files: Readonly<Record<string, string>>): Promise<void> {
  const directory = test.info().outputPath("store");
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(directory, path)), { recursive: true });
    writeFileSync(join(directory, path), text);
  }
  const browser = await page.context().newCDPSession(page);
  const data = { items: [], files: [directory], dragOperationsMask: 1 };
  for (const type of ["dragEnter", "dragOver", "drop"] as const)
    await browser.send("Input.dispatchDragEvent", { type, x: 400, y: 400, data });
}

test.use({ reducedMotion: "reduce" });

test("a dropped directory leads to a failure, its replay, the patch and a pass", AXE, async ({ page }) => {
  const requests: string[] = [];
  page.on("request", (request) => requests.push(`${request.method()} ${new URL(request.url()).search}`));
  await page.goto("/drill/");
  const detail = page.locator(".drill-detail");
  const cell = (status: string) => page.getByRole("button", { name: `Rollout of deployment/store: ${status}` });
  await expect(page.getByRole("button", { name: "Rollout of deployment/shop: failed" })).toBeVisible();

  await dropDirectory(page, CHART);
  await expect(page.getByText("There is nothing to try")).toBeVisible();
  await page.getByRole("checkbox", { name: "store/values-live.yaml" }).press("Space");
  await expect(cell("failed")).toBeVisible();
  await expect(detail).toContainText("has no readiness probe");
  await expect(detail.locator(".drill-cause a").first()).toHaveAttribute("href", "/probes/");
  await expect(detail.locator(".drill-count")).toHaveText(/^[1-9]\d* lost$/);
  await expect(detail.locator(".drill-picture")).toContainText("not listening");
  await detail.getByRole("slider").press("Home");
  await expect(detail.locator(".drill-count")).toHaveText("0 lost");
  await page.getByText(/^Skipped/).click();
  await expect(page.getByText("store/.git was skipped")).toBeVisible();
  expect(await axe(page)).toEqual([]);

  await detail.getByRole("button", { name: "Apply the patch" }).press("Enter");
  await expect(cell("passed")).toBeVisible();
  await expect(detail.locator(".drill-count")).toHaveText([/^[1-9]\d* lost$/, "0 lost"]);
  const ticks = (side: number) => detail.locator(`.drill-picture[data-side="${side}"] text`, { hasText: /^\d+ s$/ });
  expect(await ticks(0).allTextContents()).toEqual(await ticks(1).allTextContents());
  expect(await ticks(0).count()).toBeGreaterThan(1);
  expect(await axeInDark(page)).toEqual([]);
  const download = page.waitForEvent("download");
  await page.getByRole("button", { name: "Download the changes" }).click();
  expect(readFileSync(await (await download).path(), "utf8")).toMatch(/preStop.*readinessProbe/s);
  const zip = page.waitForEvent("download");
  await page.getByRole("button", { name: "Download for Kustomize or Helm" }).click();
  const exported = unzipSync(readFileSync(await (await zip).path()));
  const [plugin] = /drill-patch\/drill-store-[\da-f]{6}/.exec(Object.keys(exported).join()) ?? [];
  const component = exported[`${plugin}/component/kustomization.yaml`] ?? new Uint8Array();
  expect(strFromU8(component)).toContain("readinessProbe");
  await expect(page.getByText(`helm plugin install ${plugin}`)).toBeVisible();

  await detail.getByRole("button", { name: "Copy" }).click();
  expect(await page.evaluate(() => navigator.clipboard.readText())).toContain("readinessProbe");
  const stored = await page.evaluate(() => JSON.stringify(localStorage));
  expect(page.url() + stored + (await page.content())).not.toContain(PASSWORD);
  expect([...new Set(requests)]).toEqual(["GET "]);

  await page.getByRole("checkbox", { name: "Clients keep their connections" }).check();
  await expect(detail).toContainText("only a change to the program helps");
  await page.getByLabel("On SIGTERM").selectOption("close");
  await expect(cell("passed")).toBeVisible();
});

test("the field for a chart's release shows the name in use after the chart is dropped again", async ({ page }) => {
  await page.goto("/drill/");
  await expect(page.locator(".drill-source")).toBeVisible();
  const { "demo.mp4": _, ...chart } = CHART;
  const field = page.getByPlaceholder("release-name");
  await dropDirectory(page, chart);
  await field.fill("live");
  await field.press("Enter");
  await expect(field).toHaveValue("live");
  await dropDirectory(page, chart);
  await expect(field).toHaveValue("");
});

const SECRET = `---\napiVersion: v1\nkind: Secret\nmetadata: { name: db }\nstringData: { password: ${PASSWORD} }\n`;

async function paste(page: Page, text: string): Promise<void> {
  await page.getByRole("button", { name: "Paste YAML" }).click();
  await page.locator(".drill textarea").fill(text);
  await page.locator(".drill-source .button-main").click();
  await expect(page.locator(".drill-overview h2")).toHaveText("pasted.yaml");
}

test("the tab keeps the text, the patches and the assumptions until Delete all", { tag: "@ci" }, async ({ page }) => {
  await page.goto("/drill/");
  await paste(page, MANIFESTS + SECRET);
  await page.getByLabel("On SIGTERM").selectOption("exit");
  await page.getByRole("button", { name: "Apply the patch" }).click();
  const expectWork = async (): Promise<void> => {
    await expect(page.locator(".drill-overview h2")).toHaveText("pasted.yaml");
    await expect(page.locator(".drill-applied")).toBeVisible();
    await expect(page.locator(".drill-assumptions select")).toHaveValue("exit");
  };
  await page.reload();
  await expectWork();
  await expect(page.locator(".drill-count")).toHaveText([/^[1-9]\d* lost$/, "0 lost"]);
  await page.goto("/zh-Hans/drill/");
  await expectWork();
  await page.goBack();
  await expectWork();
  expect(await page.evaluate(() => JSON.stringify(localStorage))).not.toContain(PASSWORD);

  const other = await page.context().newPage();
  await other.goto("/progress/");
  await other.getByRole("button", { name: "Delete all" }).click();
  await confirmQuestion(other);
  await expect(page.locator(".drill-overview h2")).toContainText("Example");
  expect(await page.evaluate(() => JSON.stringify(sessionStorage))).not.toContain(PASSWORD);
});

test("files that the tab cannot keep are not lost silently", async ({ page }) => {
  await page.goto("/drill/");
  await paste(page, MANIFESTS);
  const files = [1, 2, 3].map((number) => [`${number}.yaml`, `${MANIFESTS}# ${"x".repeat(900_000)}\n`]);
  await dropDirectory(page, Object.fromEntries(files));
  await expect(page.locator(".drill-source")).toContainText("a reload would lose it");
  const question = page.waitForEvent("dialog").then((dialog) => dialog.accept());
  await Promise.all([question, page.reload()]);
  await expect(page.locator(".drill-source")).toContainText("had no room");
  await expect(page.locator(".drill-overview h2")).toContainText("Example");
});

test("a wrong port and a mistyped reference are named beside the verdict", async ({ page }) => {
  await page.goto("/drill/");
  const typo = "$&\n          envFrom: [{ secretRef: { name: dbb } }]";
  await paste(page, HARDENED.replaceAll("ort: http", "ort: 80").replace(/image: .*/, typo) + SECRET);
  await expect(page.locator(".drill-overview .warning")).toContainText(/port 80.*only 8080.*secret\/dbb.*secret\/db/);
});

test("the top bar leads to the page, which shows test runs, accepted failures and withheld patches", async ({
  page,
}) => {
  await page.goto("/glossary/");
  await page.getByRole("navigation").getByRole("link", { name: "Practice", exact: true }).click();
  await page.getByRole("main").getByRole("link", { name: "Drill", exact: true }).click();
  await expect(page.getByRole("button", { name: "Rollout of deployment/shop: failed" })).toBeVisible();
  const runs = page.getByRole("radiogroup", { name: "Test runs" }).getByRole("radio");
  await runs.first().check();
  await page.keyboard.press("ArrowDown");
  await expect(runs.nth(1)).toBeChecked();
  await expect(page.locator(".drill-verdict")).toHaveAttribute("data-status", "failed");

  await dropDirectory(page, {
    "store.yaml": MANIFESTS.replace(/image: .*/, "image: redis").replace("replicas: 2", "replicas: 1"),
    "known.yaml": `accepted:
  - { subject: deployment/store, drill: node-loss, reason: Only a cache }
  - { subject: deployment/gone, drill: drain, reason: Old }`,
  });
  await page.getByRole("button", { name: "Node loss of deployment/store: accepted" }).click();
  await expect(page.locator(".drill-detail")).toContainText(/store\/known.yaml:2: Only a cache.*There is no patch/);
  await expect(page.locator(".drill-overview")).toContainText(/1 of these is accepted.*deployment\/gone No failure/);
  await expect(page.getByText(/^Failures without a patch/)).toBeVisible();
});

test("a run can be cancelled, and bad YAML gets its line", async ({ page }) => {
  // A worker that never starts keeps the run from ending first.
  await page.route("**/engine-loader*", () => undefined);
  await page.goto("/drill/");
  await page.getByRole("button", { name: "Cancel" }).click();
  await expect(page.getByRole("button", { name: "Run again" })).toBeFocused();
  await page.unrouteAll({ behavior: "ignoreErrors" });
  await page.getByRole("button", { name: "Paste YAML" }).click();
  await page.keyboard.insertText("apiVersion: v1\nkind: Service\nmetadata:\n\tname: web\n");
  await page.getByRole("button", { name: "Run the drills" }).click();
  await expect(page.locator(".drill-overview .warning")).toContainText(/pasted\.yaml:4.*not valid YAML/);
});
