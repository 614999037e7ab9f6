// What version 0.3.0 stored in browsers. stored-0.3.0/README.md says what these files must show.
import type { Page } from "@playwright/test";
import type { SavedMoment } from "../../src/runtime/storage/moment-store.ts";
import { packMoment } from "../../src/runtime/protocol/moment.ts";
import { confirmQuestion, expect, labOf, screenOf, test, type, showTools, enlargeTerminal } from "./support/page.ts";
import {
  benchAt,
  downloadText,
  expectClock,
  fill,
  importText,
  openProgress,
  readReleased,
  restore,
} from "./support/stored-work.ts";

const STORED = "stored-0.3.0";
const APP_POD = "app-787c6dc6db-b654r";
const read = (file: string): string => readReleased(`${STORED}/${file}`).trim();

async function expectScores(page: Page): Promise<void> {
  await expect(page.locator('[data-chapter="probes"] > button')).toHaveText(/ 1 of \d+ done$/);
  await expect(labOf(page, "probes/slow-starter")).toContainText("solved, 9 of 9 points");
  await expect(labOf(page, "first-steps/run-a-pod")).toContainText("started, 0 of 5 points");
}

async function expectIncidents(page: Page, shown: string): Promise<void> {
  await page.goto("/incidents/");
  await expect(page.locator(".attempts li")).toContainText([
    /Is the photo service safe to restart\?.*solved/i,
    /Outage of the telemetry pipeline.*in progress/i,
  ]);
  const bench = await benchAt(page, read("incident-link.txt"));
  await expect(screenOf(bench)).toContainText(shown);
  await type(bench, String.raw`kubectl -n sensors get quota compute -o jsonpath='limit={.spec.hard.limits\.memory}'`);
  await expect(screenOf(bench)).toContainText("limit=6Gi");
}

async function expectSlowStarter(page: Page, address = "/embed/?lab=probes/slow-starter"): Promise<void> {
  const bench = await benchAt(page, address);
  await expectClock(bench, 4497);
  await enlargeTerminal(bench);
  await expect(bench.getByLabel("app.yaml", { exact: true })).toHaveValue(/failureThreshold: 21/);
  await expect(screenOf(bench)).toContainText(APP_POD);
  await type(bench, "kubectl get pods -o name");
  await expect(screenOf(bench)).toContainText(`pod/${APP_POD}`);
}

async function expectDock(page: Page): Promise<void> {
  await page.goto("/foundations/first-steps/");
  await page.getByRole("button", { name: "Show the cluster" }).click();
  const dock = page.locator('[data-bench="play/first-steps"] .dock');
  await expect(screenOf(dock)).toContainText("pod/mine created");
  await expect(page.locator(".dock").getByText("No workloads yet")).toHaveCount(0);
  await type(dock, "echo $(kubectl get pods -o name)");
  await expect(screenOf(dock)).toContainText("pod/hello pod/mine");
  await dock.getByRole("button", { name: "Hide the cluster" }).click();
}

async function expectPaper(page: Page): Promise<void> {
  const bench = await benchAt(page, read("exam-link.txt"));
  await expect(bench.getByRole("timer")).toHaveText(/^1:5\d:\d\d left$/);
  await expect(bench.locator("dialog textarea")).toHaveValue("unsaved\n");
  await bench.getByRole("button", { name: "Save and close" }).click();
  await type(
    bench,
    "echo $(cat /tmp/note) $(k -n juniper get pvc orders -o jsonpath={.spec.resources.requests.storage})",
  );
  await expect(screenOf(bench)).toContainText("unsaved 6Gi");
}

// These tests read the clocks of labs.
test.beforeEach(({ page }) => showTools(page));

test("scores, labs and a dock open again @ci", async ({ page }) => {
  await restore(page, STORED, "indexed-db");
  await openProgress(page);
  await expectScores(page);
  await expectSlowStarter(page);
  const begun = await benchAt(page, "/embed/?lab=first-steps/run-a-pod");
  await expectClock(begun, 4165);
  await expect(screenOf(begun)).toContainText(/get pods.*greeter.*leftover.*shop/s);
  await expectDock(page);
});

test("incidents open from the tab's copies, and a paper is finished with its points", async ({ page }) => {
  await restore(page, STORED, "session-storage");
  await expectIncidents(page, "resourcequota/compute patched");
  await expectPaper(page);
  await page.getByRole("button", { name: "Finish" }).click();
  expect(await confirmQuestion(page)).toMatch(/\b16\b.*\b1\b/s);
  await expect(page.locator(".paper-score")).toContainText(/\b5%/);
  await expect(page.getByText("5 of 88 points")).toBeVisible();
});

test("all of it comes back from a new export", async ({ page }) => {
  await restore(page, STORED, "indexed-db");
  await openProgress(page);
  const exported = await downloadText(page, "Export");
  await page.getByRole("button", { name: "Delete all" }).click();
  await confirmQuestion(page);
  expect(await downloadText(page, "Export")).not.toMatch(/incident\/|paper\/|play\/|probes\//);
  await importText(page, exported);
  await expectScores(page);
  expect(JSON.parse(await downloadText(page, "Export"))).toEqual(JSON.parse(exported));
  await expectIncidents(page, "resourcequota/compute patched");
  await expectDock(page);
  await expectPaper(page);
});

test("its own export brings back the scores and the incidents", async ({ page }) => {
  await importText(page, read("kube-workbook-progress.json"));
  await expectScores(page);
  await expectIncidents(page, "patch resourcequota");
});

test("its share link replays", async ({ page }) => {
  await expectSlowStarter(page, read("share-link.txt"));
  await expect(page.getByText("This cluster came with a link.")).toBeVisible();
});

test("a dock keeps its cluster and files after its chapter has changed, until Run replaces it", async ({ page }) => {
  await page.goto("/offline.json");
  await fill(page, "sessionStorage", `${STORED}/changed-chapters.json`);
  const address = "/one-to-ten/isolation/?lab=play/isolation";
  const bench = page.locator("[data-bench]");
  // The second visit opens what the first one saved.
  for (const visit of ["first", "second"]) {
    await benchAt(page, address);
    await type(bench, `echo ${visit} $(ls | wc -l) $(kubectl get pods -A -o name) end`);
    await expect(screenOf(bench)).toContainText(`${visit} 9 pod/mine-748cf488f-gmz47 end`);
  }
  await bench.getByRole("button", { name: "Run", exact: true }).first().click();
  expect(await confirmQuestion(page)).toContain("Discard your saved cluster");
  await expect(screenOf(bench)).toContainText(/namespace\/\S+ created/);
  await expect(screenOf(bench)).not.toContainText("mine");
  await expect(bench.getByRole("button", { name: "same-namespace.yaml" })).toBeVisible();
  await expect(bench.getByRole("button", { name: "dedicated.yaml" })).toHaveCount(0);
});

test("a link to the cluster of a merged chapter opens", { tag: "@walk" }, async ({ page }) => {
  const docks = JSON.parse(read("changed-chapters.json")) as Record<string, string>;
  const { moment } = JSON.parse(docks["workbook.moment.play/in-and-out"]) as SavedMoment;
  const bench = await benchAt(page, `/in-and-out/in-and-out/?lab=${moment.lab}#at=${await packMoment(moment)}`);
  await expect(screenOf(bench)).toContainText("pod/mine-748cf488f-xpvcj");
  await expect(bench.getByRole("button", { name: "named.yaml" })).toBeVisible();
});
