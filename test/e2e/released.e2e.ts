// The released routes, and what versions 0.1.0 and 0.2.0 stored in browsers.
import { join } from "node:path";
import type { Locator, Page } from "@playwright/test";
import {
  chapter,
  closeLab,
  expect,
  labOf,
  screenOf,
  startLab,
  test,
  type,
  showTools,
  enlargeTerminal,
} from "./support/page.ts";
import { benchAt, expectClock, fill, readReleased as read, restore } from "./support/stored-work.ts";
import { OWN_CLOCK } from "./support/warm-profile.ts";

const released = join(import.meta.dirname, "../released");

async function expectScores(page: Page): Promise<void> {
  await expect(page.locator('[data-chapter="probes"] > button')).toHaveText(/ 1 of \d+ done$/);
  await expect(labOf(page, "probes/slow-starter")).toContainText("solved, 9 of 9 points");
  await expect(labOf(page, "probes/database-down")).toContainText("started, 1 of 12 points");
  await expect(page.locator('[data-quiz="probes"]')).toContainText(/\b1 of \d+/);
}

// These tests read the clocks of labs.
test.beforeEach(({ page }) => showTools(page));

test("every released route is served @ci", async ({ request }) => {
  const missing: string[] = [];
  for (const route of read("routes.txt").trim().split("\n")) if (!(await request.get(route)).ok()) missing.push(route);
  expect(missing).toEqual([]);
});

test("a released address leads to today's with its query and hash, in each language @ci", async ({ page }) => {
  for (const language of ["", "/zh-Hans"]) {
    await page.goto("/map/");
    await page.goto(`${language}/one-to-ten/cni/?from=mail#quiz`);
    await expect(page).toHaveURL(`${language}/cni/?from=mail#quiz`);
    await page.goBack();
    await expect(page).toHaveURL("/map/");
  }
});

test("a link to a former heading leads to the section that replaced it", async ({ page }) => {
  for (const [former, path, id] of [
    ["/ingress-l4/#why-the-pod-sees-a-nodes-address", "/in-and-out/", "#a-load-balancer-in-front-of-the-nodes"],
    ["/zh-Hans/pod-to-service/#the-reply-connection-tracking", "/zh-Hans/packet/", "#conntrack"],
  ]) {
    await page.goto(former);
    await expect(page).toHaveURL(path + id);
    await expect(page.locator(id)).toBeInViewport();
  }
});

test("a missing page offers search and the contents", async ({ page }) => {
  await page.goto("/404.html");
  await expect(page.locator("html")).toHaveAttribute("data-has-hydrated", "true");
  const main = page.locator("main");
  await expect(main.getByRole("link", { name: "Contents" })).toHaveAttribute("href", "/map/");
  await main.getByRole("searchbox").fill("preStop");
  await expect(main.locator(".search-results a").first()).toBeInViewport({ ratio: 1 });
});

test("stored progress, files and clusters open again @ci", async ({ page }) => {
  await page.goto("/start/");
  await fill(page, "localStorage", "stored/local-storage.json");
  await fill(page, "sessionStorage", "stored/session-storage.json");
  await page.goto("/progress/");
  await expectScores(page);

  await page.goto(chapter);
  await expect(labOf(page, "probes/slow-starter").locator(".lab-result")).toContainText("solved");
  const solved = await startLab(labOf(page, "probes/slow-starter"));
  await expect(solved.getByLabel("app.yaml", { exact: true })).toHaveValue(/startupProbe:.*failureThreshold: 21/s);
  await enlargeTerminal(solved);
  await expect(screenOf(solved)).toContainText(/kubectl apply -f app\.yaml.*sleep 3; kubectl get pods/s);
  await expectClock(solved, 6774);
  await type(solved, "kubectl get pods -o name");
  await expect(screenOf(solved)).toContainText("pod/app-787c6dc6db-b654r");

  await page.goto(chapter);
  const begun = await startLab(labOf(page, "probes/database-down"));
  await expect(begun.getByLabel("api.yaml", { exact: true })).toHaveValue(/^# half done/);
  await expectClock(begun, 611);
  await type(begun, "echo count=$(kubectl get pods -o name | grep -c pod/api-58cf75f8ff-)");
  await expect(screenOf(begun)).toContainText("count=4");

  await closeLab(begun);
  const notes = { "startup-again": "was correct", "startup-how-often": "You missed", "no-probes": "You missed" };
  for (const [id, note] of Object.entries(notes)) {
    // The link follows a question that has left the chapter.
    await page.goto(`${chapter}#quiz-${id}`);
    await expect(page.locator(`[data-item="${id}"] .quiz-label`)).toContainText(note);
  }

  await page.goto("/progress/");
  await expectScores(page);
});

test("an exported file is imported", async ({ page }) => {
  await page.goto("/progress/");
  await expect(page.getByRole("button", { name: "Keep the whole book" })).toBeEnabled();
  await page.getByLabel("Import a file").setInputFiles(join(released, "stored/kube-workbook-progress.json"));
  await expect(page.getByText(/^Imported\./)).toBeVisible();
  await expectScores(page);
});

test("a share link replays", async ({ page }) => {
  await page.goto(read("stored/share-link.txt").trim());
  const bench = page.locator('[data-bench="probes/slow-starter"]');
  await expect(bench.getByText("This cluster came with a link.")).toBeVisible();
  await expectClock(bench, 6774);
  await type(bench, "kubectl get pods -o name");
  await expect(screenOf(bench)).toContainText("pod/app-787c6dc6db-b654r");
});

// stored-0.2.0/README.md says what these files must show.
test.describe("stored by 0.2.0", OWN_CLOCK, () => {
  const SLOW = "probes/slow-starter";
  const APP_POD = "app-787c6dc6db-b654r";
  // cspell:disable-next-line
  const WEB_PODS = /web-5d79f54576-8c78l.*web-5d79f54576-rhbf9.*web-5d79f54576-tq7nq/s;

  async function expectProgress(page: Page): Promise<void> {
    await expect(page.locator('[data-chapter="probes"] > button')).toHaveText(/ 1 of \d+ done$/);
    await expect(labOf(page, SLOW)).toContainText("solved, 9 of 9 points");
    await expect(labOf(page, "first-steps/run-a-pod")).toContainText("started, 3 of 5 points");
    await expect(page.locator('[data-quiz="probes"]')).toContainText(/\b2 of \d+ correct/);
    await page.clock.setFixedTime("2026-12-26T12:00:00Z");
    await page.goto("/review/");
    await expect(page.getByText("Questions due: 1")).toBeVisible();
    await expect(page.getByText("A container needs 22 seconds to start")).toBeVisible();
  }

  async function expectSlowStarter(page: Page): Promise<void> {
    const bench = await benchAt(page, `/embed/?lab=${SLOW}`);
    await expectClock(bench, 7475);
    await enlargeTerminal(bench);
    await expect(bench.getByLabel("app.yaml", { exact: true })).toHaveValue(/startupProbe:.*failureThreshold: 21/s);
    await expect(screenOf(bench)).toContainText(
      new RegExp(`apply -f app.yaml.*sleep 3; kubectl get pods.*${APP_POD}`, "s"),
    );
  }

  async function expectPlayground(bench: Locator): Promise<void> {
    await expectClock(bench, 49_790);
    await expect(bench.getByText("note.yaml").first()).toBeVisible();
    await type(bench, "clear; kubectl get pods -o name; echo note=$(kubectl get cm note -o jsonpath={.data.greeting})");
    await expect(screenOf(bench)).toContainText("note=hello");
    await expect(screenOf(bench)).toContainText(WEB_PODS);
    await expect(bench.getByRole("button", { name: /^Node worker-2\. down/ })).toBeVisible();
  }

  test.use({ timezoneId: "UTC" });

  test("progress, preferences and clusters open again @ci", async ({ page }) => {
    await restore(page, "stored-0.2.0", "indexed-db");
    await expectSlowStarter(page);
    const begun = await benchAt(page, "/embed/?lab=first-steps/run-a-pod");
    await expectClock(begun, 7877);
    await expect(screenOf(begun)).toContainText(/run greeter --image=httpd:2\.4.*sleep 3.*greeter.*leftover.*shop/s);
    const playground = await benchAt(page, "/playground/");
    await expect(screenOf(playground)).toContainText(/kubectl apply -f \..*sleep 5; kubectl get pods/s);
    await expect(playground.getByText("web.yaml").first()).toBeVisible();
    await expectPlayground(playground);
    await page.goto(chapter);
    await expect(page.getByLabel("Show source notes")).toBeChecked();
    await page.goto("/progress/");
    await expectProgress(page);
  });

  test("the tab's copy of a cluster opens without the database", async ({ page }) => {
    await restore(page, "stored-0.2.0", "session-storage");
    await expectSlowStarter(page);
  });

  test("the exported file is imported, and its commands rebuild a cluster", async ({ page }) => {
    await page.goto("/progress/");
    await expect(page.getByRole("button", { name: "Keep the whole book" })).toBeEnabled();
    await page.getByLabel("Import a file").setInputFiles(join(released, "stored-0.2.0/kube-workbook-progress.json"));
    await expect(page.getByText("Imported. Where both copies had a result, the better one was kept.")).toBeVisible();
    const bench = await benchAt(page, "/embed/?lab=first-steps/run-a-pod");
    await expect(screenOf(bench)).toContainText(/run greeter.*sleep 2\.689.*sleep 3; kubectl get pods/s);
    await type(bench, "kubectl get pods -o name");
    await expect(screenOf(bench)).toContainText("pod/greeter");
    await page.goto("/progress/");
    await expectProgress(page);
  });

  test("the links of a lab and of the playground replay", async ({ page }) => {
    const lab = await benchAt(page, read("stored-0.2.0/share-link.txt").trim());
    await expect(lab.getByText("This cluster came with a link.")).toBeVisible();
    await expectClock(lab, 7475);
    await enlargeTerminal(lab);
    await expect(screenOf(lab)).toContainText("kubectl apply -f app.yaml");
    await type(lab, "kubectl get pods -o name");
    await expect(screenOf(lab)).toContainText(APP_POD);
    // The digest covers internal state, which has changed since. What the sender saw has not.
    await expect(lab.getByText("result differs")).toHaveCount(0);

    const playground = await benchAt(page, read("stored-0.2.0/playground-link.txt").trim());
    await expect(page.getByText("This cluster came with a link.")).toBeVisible();
    await expectPlayground(playground);
  });
});
