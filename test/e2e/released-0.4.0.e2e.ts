// What version 0.4.0 stored in browsers. stored-0.4.0/README.md says what these files must show.
import type { Locator, Page } from "@playwright/test";
import { confirmQuestion, expect, labOf, screenOf, test, type, waitForPrompt, showTools } from "./support/page.ts";
import {
  benchAt,
  downloadText,
  expectClock,
  importText,
  openProgress,
  readReleased,
  restore,
} from "./support/stored-work.ts";

const STORED = "stored-0.4.0";
const UNFINISHED_INCIDENT = "/incidents/?incident=0x58b0p4f8k8fhqbq5a4";
const read = (file: string): string => readReleased(`${STORED}/${file}`).trim();

async function expectOutput(bench: Locator, line: string, output: string | RegExp): Promise<void> {
  await type(bench, line);
  await expect(screenOf(bench)).toContainText(output);
}

async function expectScores(page: Page): Promise<void> {
  await expect(page.locator('[data-chapter="probes"] > button')).toHaveText(/ 1 of \d+ done$/);
  await expect(page.locator(".progress-details .lab-solved")).toHaveCount(2);
  await expect(labOf(page, "probes/slow-starter")).toContainText("solved, 9 of 9 points");
  await expect(labOf(page, "first-steps/run-a-pod")).toContainText("started, 0 of 5 points");
}

async function expectSlowStarter(page: Page, address: string): Promise<void> {
  const bench = await benchAt(page, address);
  await expectClock(bench, 5798);
  await expectOutput(
    bench,
    "echo $(grep -c 'failureThreshold: 21' app.yaml) $(kubectl get pods -o name)",
    /1 pod\/app-/,
  );
}

async function expectPlayground(page: Page, address: string): Promise<void> {
  const line = "echo $(sha256sum site/logo.bin | cut -c1-8) $(kubectl get configmap note -o name)";
  await expectOutput(await benchAt(page, address), line, "10c7f80e configmap/note");
}

async function expectUnfinishedIncident(page: Page): Promise<void> {
  const bench = await benchAt(page, UNFINISHED_INCIDENT);
  await expect(bench.locator("dialog textarea")).toHaveValue("unsaved in nano\n");
  await bench.getByRole("button", { name: "Save and close" }).click();
  await waitForPrompt(bench);
  await expect(screenOf(bench)).toContainText("configmap/seen created");
  await expect(page.getByText("could not be restored")).toHaveCount(0);
  await expectOutput(
    bench,
    "echo $(cat notes) $(kubectl get configmap seen -o name)",
    "unsaved in nano configmap/seen",
  );
}

// These tests read the clocks of labs.
test.beforeEach(({ page }) => showTools(page));

test("scores, labs, a dock, the playground and an outage open again @ci", async ({ page }) => {
  await restore(page, STORED, "indexed-db");
  await openProgress(page);
  await expectScores(page);
  await expectSlowStarter(page, "/embed/?lab=probes/slow-starter");
  const begun = await benchAt(page, "/embed/?lab=first-steps/run-a-pod");
  await expect(begun.locator(".wb-vim")).toContainText("unsaved in vi");
  const dock = await benchAt(page, "/foundations/first-steps/?lab=play/first-steps");
  await expectOutput(dock, "echo $(cat mine.txt) $(kubectl get pods -o name)", "kept pod/mine");
  await expectPlayground(page, "/playground/");
  await expect(screenOf(await benchAt(page, read("outage-link.txt")))).toContainText(/coredns\s+2\/2/);
});

test("the incidents open, and a paper is finished with its points", async ({ page }) => {
  await restore(page, STORED, "session-storage");
  await expectUnfinishedIncident(page);
  await page.goto(read("incident-link.txt"));
  await expect(page.getByText("You solved this incident").first()).toBeVisible();
  const bench = await benchAt(page, read("exam-link.txt"));
  await expect(bench.locator("dialog textarea")).toHaveValue(/^unsaved/);
  await bench.getByRole("button", { name: "Save and close" }).click();
  await page.getByRole("button", { name: "Finish" }).click();
  expect(await confirmQuestion(page)).toMatch(/\b14\b.*\b1\b/s);
  await expect(page.getByText("5 of 73 points")).toBeVisible();
});

test("a new export has the clusters of the incidents", async ({ page }) => {
  await restore(page, STORED, "indexed-db");
  await openProgress(page);
  const exported = await downloadText(page, "Export");
  await page.getByRole("button", { name: "Delete all" }).click();
  await confirmQuestion(page);
  await importText(page, exported);
  await expectUnfinishedIncident(page);
});

test("its own export brings back the scores, and rebuilds an incident from its commands", async ({ page }) => {
  await importText(page, read("kube-workbook-progress.json"));
  await expectScores(page);
  await expectOutput(await benchAt(page, UNFINISHED_INCIDENT), "kubectl get configmap seen -o name", "configmap/seen");
});

test("its links replay", async ({ page }) => {
  await expectSlowStarter(page, read("share-link.txt"));
  await expect(page.getByText("This cluster came with a link.")).toBeVisible();
  await expectPlayground(page, read("playground-link.txt"));
});
