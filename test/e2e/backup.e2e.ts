// Unfinished work survives a reload, and the export is a backup. test/compatibility/kinds-of-work.test.ts tries each kind of work without a browser.
import type { Locator, Page } from "@playwright/test";
import { type DataSource, drawIncident } from "@workbook/labs";
import { dataFiles } from "../../src/lab-files/generated.ts";
import { addInitScript } from "./support/init-script.ts";
import { axe, AXE, confirmQuestion, expect, waitForPrompt, screenOf, test, type } from "./support/page.ts";
import {
  benchAt,
  downloadText,
  exhaustStorage,
  importText,
  openProgress,
  readReleased,
} from "./support/stored-work.ts";

const PAPER = readReleased("stored-0.3.0/exam-link.txt").trim();
const INCIDENT = drawIncident(dataFiles as DataSource, { seed: 1, level: 1 }) ?? "";

test.beforeEach(async ({ page }) => {
  await addInitScript(page, () => {
    StorageManager.prototype.persist = async () => document.documentElement.toggleAttribute("data-persisted", true);
  });
});

async function expectOutput(bench: Locator, line: string, output: string): Promise<void> {
  await type(bench, line);
  await expect(screenOf(bench)).toContainText(output);
  await waitForPrompt(bench);
}

for (const [place, address] of Object.entries({
  "a new incident": `/incidents/?incident=${INCIDENT.replace("incident/", "")}`,
  "the playground": "/playground/",
  "a dock": "/first-steps/",
})) {
  test(`text in nano survives a reload in ${place}`, async ({ page }) => {
    await page.goto(address);
    await expect(page.locator("html")).toHaveAttribute("data-has-hydrated", "true");
    if (place === "a dock") await page.getByRole("button", { name: "Show the cluster" }).click();
    const bench = page.locator("[data-bench]");
    await type(bench, "nano note");
    await bench.locator("dialog textarea").fill("unsaved\n");
    await page.reload();
    await expect(bench.locator("dialog textarea")).toHaveValue("unsaved\n");
    await expect(bench.locator("dialog textarea")).toBeFocused();
    await bench.getByRole("button", { name: "Save and close" }).click();
    await expect(bench.locator(".xterm-helper-textarea")).toBeFocused();
    await expectOutput(bench, "echo note=$(cat note)", "note=unsaved");
    await expect(page.locator("html")).toHaveAttribute("data-persisted");
  });
}

test("vi in a lab keeps its text across a reload, and knows what was written", async ({ page }) => {
  const bench = await benchAt(page, "/embed/?lab=first-steps/run-a-pod");
  await type(bench, "vi note");
  await expect(bench.locator(".wb-vim-status")).toContainText("NORMAL");
  for (const key of [..."ione", "Escape", ...":w", "Enter", ..."A two"]) await page.keyboard.press(key);
  await expect(bench.locator(".wb-vim")).toContainText("one two");
  await page.reload();
  await expect(bench.locator(".wb-vim")).toContainText("one two");
  await page.keyboard.type(":q!\n");
  await waitForPrompt(bench);
  await expectOutput(bench, "echo note=$(cat note).", "note=one.");
});

async function startPaper(page: Page): Promise<Locator> {
  await page.getByRole("button", { name: "Start the clock" }).click();
  const bench = page.locator("[data-bench]");
  await bench.getByRole("button", { name: "Log in" }).click();
  await expect(bench.getByText("You are on this host.")).toBeVisible();
  return bench;
}

test("an exam keeps a command that its worker never received", async ({ page }) => {
  await page.goto(PAPER);
  const bench = await startPaper(page);
  await page.evaluate(() => void (Worker.prototype.postMessage = () => undefined));
  await type(bench, "kubectl create configmap last");
  await page.reload();
  await expect(screenOf(bench)).toContainText("configmap/last created");
  await expect(page.locator("html")).toHaveAttribute("data-persisted");
});

test("an exam with full storage offers a download, from which it continues", async ({ page }) => {
  await page.goto(PAPER);
  await exhaustStorage(page);
  await expectOutput(await startPaper(page), "kubectl create configmap mine", "created");
  const exported = await downloadText(page, "Download my work");
  await importText(page, exported, /some of the imported work will be lost/);
  await page.evaluate(() => localStorage.clear());
  await importText(page, exported);
  await expectOutput(await benchAt(page, PAPER), "echo found $(k get cm mine -o name)", "found configmap/mine");
});

test("playground files come back from an export, but replace newer ones only on request @ci", AXE, async ({ page }) => {
  const exportNote = async (text: string): Promise<string> => {
    await expectOutput(await benchAt(page, "/playground/"), `echo ${text} > note; wc -l note`, "1 note");
    await openProgress(page);
    return downloadText(page, "Export");
  };
  const older = await exportNote("older");
  await page.getByRole("button", { name: "Delete all" }).click();
  await confirmQuestion(page);
  const newer = await exportNote("newer");
  await importText(page, JSON.stringify({ ...JSON.parse(older), papers: [{}] }), /not imported.*papers\[0\]/);
  await importText(page, older);
  const clustersNow = async (): Promise<unknown> => JSON.parse(await downloadText(page, "Export")).clusters;
  expect(await clustersNow()).toEqual(JSON.parse(newer).clusters);
  await openProgress(page);
  await page.reload();
  const choice = page.getByRole("group", { name: "Playground" });
  await expect(choice).toBeVisible();
  expect(await axe(page, ".other-copies")).toEqual([]);
  await choice.getByRole("button", { name: "Use this copy" }).click();
  await expect(page.getByText("That copy is now your present work.")).toBeVisible();
  expect(await clustersNow()).toEqual(JSON.parse(older).clusters);
  await expectOutput(await benchAt(page, "/playground/"), "echo note=$(cat note)", "note=older");
});

test("an oversized file is refused", async ({ page }) => {
  await openProgress(page);
  await page.getByLabel("Import a file").evaluate((input: HTMLInputElement) => {
    const transfer = new DataTransfer();
    transfer.items.add(new File([new Uint8Array(32 * 1024 * 1024 + 1)], "large.json"));
    input.files = transfer.files;
    input.dispatchEvent(new Event("change", { bubbles: true }));
  });
  await expect(page.getByText("exceeds the limit of 32 MiB")).toBeVisible();
});
