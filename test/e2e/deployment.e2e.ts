// A host that has only the latest deployment, as GitHub Pages does. Failed requests are expected, so the tests allow errors on the console.
import { once } from "node:events";
import { existsSync, readFileSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { extname, join } from "node:path";
import { test as base, type Locator, type Page } from "@playwright/test";
import { top } from "../structure/tree.ts";
import { expect, screenOf, showView, type, showTools, waitForGrade, expectSolved } from "./support/page.ts";

interface Host {
  url: string;
  deployment: number;
  isDown: boolean;
  /** The release whose service worker it serves, in place of the current one. */
  released: string | undefined;
  /** How many more requests it answers, before it leaves all others waiting. */
  answersLeft: number;
  answered: string[];
}

const TYPES: Readonly<Record<string, string>> = { ".html": "text/html", ".js": "text/javascript", ".css": "text/css" };

/** A download leaves out the other pages and labs, which saves time. */
const LISTED = /^\/(?:embed\/|progress\/|offline|assets\/(?:js|css|data\/.*(?:first-steps|common)))/;

/** A file of the built site. Each deployment has its scripts in another directory. */
function fileAt(path: string, { deployment, released }: Host): string | Buffer | undefined {
  const scripts = `assets/js-${deployment}/`;
  const file = join(top, "build", path.replace(scripts, "assets/js/"));
  if (!existsSync(file)) return undefined;
  if (!/\.(?:html|js|json)$/.test(path)) return readFileSync(file);
  const text = readFileSync(file, "utf8").replaceAll("assets/js/", scripts);
  if (path.endsWith("/offline.json")) {
    const urls = (JSON.parse(text).urls as string[]).filter((url) => LISTED.test(url));
    return JSON.stringify({ version: deployment, urls });
  }
  if (path !== "/sw.js" || released === undefined) return text;
  const settings = text.split("\n").filter((line) => line.startsWith("self.site"));
  return [...settings, readFileSync(join(top, `test/released/service-worker-${released}.txt`), "utf8")].join("\n");
}

const test = base.extend<{ host: Host }>({
  host: async ({ context }, use) => {
    const host: Host = {
      url: "",
      deployment: 1,
      isDown: false,
      released: undefined,
      answersLeft: Infinity,
      answered: [],
    };
    const server = createServer(({ url = "", socket }, response) => {
      if (host.isDown) return void socket.destroy();
      // A real download also has the files that this one leaves out, so those never stall.
      if ((LISTED.test(url) || url === "/sw.js") && host.answersLeft-- <= 0) return;
      host.answered.push(url);
      const path = new URL(url, host.url).pathname.replace(/\/$/, "/index.html");
      const body = fileAt(path, host);
      const headers = { "content-type": TYPES[extname(path)] ?? "text/plain", "cache-control": "no-cache" };
      response.writeHead(body === undefined ? 404 : 200, headers).end(body);
    }).listen(0, "127.0.0.1");
    await once(server, "listening");
    host.url = `http://127.0.0.1:${(server.address() as AddressInfo).port}/`;
    await context.addInitScript(() => localStorage.setItem("workbook.preference.editor", "plain"));
    await use(host);
    server.close().closeAllConnections();
  },
});

test.use({ serviceWorkers: "allow" });

async function openProgress(page: Page, { url }: Host): Promise<void> {
  await page.goto(`${url}progress/`);
  await page.waitForFunction(() => navigator.serviceWorker.controller !== null);
}

async function openFirstLab(page: Page, { url }: Host): Promise<Locator> {
  await page.goto(`${url}embed/?lab=first-steps/run-a-pod`);
  await expect(page.locator("[data-ready]")).toBeVisible();
  return page.locator("[data-bench]");
}

async function run(lab: Locator, line: string, output: string): Promise<void> {
  await type(lab, line);
  await expect(screenOf(lab)).toContainText(output);
}

/** The deployments that have scripts in the cache. */
function cachedDeployments(page: Page): Promise<readonly string[]> {
  return page.evaluate(async () => {
    const requests = await (await caches.open("workbook-kept")).keys();
    return [...new Set(requests.flatMap(({ url }) => /assets\/js-(\d)/.exec(url)?.[1] ?? []))].toSorted();
  });
}

/**
 * Lets the current service worker take over, in a page that sends no requests. While Playwright is attached,
 * Chromium never finishes a navigation that reaches the old worker as it stops.
 */
async function updateServiceWorker(page: Page, host: Host): Promise<void> {
  await page.goto(`${host.url}NOTICE.txt`);
  const old = await page.evaluateHandle(() => navigator.serviceWorker.controller);
  host.released = undefined;
  await expect
    .poll(() =>
      old.evaluate(async (former) => {
        const registration = await navigator.serviceWorker.ready;
        await registration.update();
        return registration.active !== former && registration.active?.state;
      }),
    )
    .toBe("activated");
}

for (const [release, deployments] of [
  ["0.3.0", [2]],
  ["0.4.0", [2, 3]],
] as const)
  test(`a book that ${release} downloaded follows each deployment, and works offline`, async ({ page, host }) => {
    host.released = release;
    await openProgress(page, host);
    await page.getByRole("button", { name: "Keep the whole book in this browser" }).click();
    await expect(page.getByText("The book is available offline")).toBeVisible();
    await updateServiceWorker(page, host);
    for (const deployment of deployments) {
      host.deployment = deployment;
      await openProgress(page, host);
      // Listing the cache competes with the download that fills it.
      await expect.poll(() => cachedDeployments(page), { intervals: [3000] }).toEqual([String(deployment)]);
    }
    host.isDown = true;
    await run(await openFirstLab(page, host), "helm version", "BuildInfo");
  });

test("a terminal outlives a failed fetch and a deployment @ci", async ({ page, context, host }) => {
  await showTools(page);
  await openProgress(page, host);
  const lab = await openFirstLab(page, host);
  await run(lab, "kubectl run greeter --image=httpd:2.4", "pod/greeter created");
  await run(lab, "kubectl delete pod leftover", "deleted");
  host.isDown = true;
  await run(lab, "helm version", "Nothing was run");
  host.isDown = false;
  await run(lab, "helm version", "BuildInfo");
  await expectSolved(lab);
  await waitForGrade(lab);
  await expect(lab.locator(".lab-run svg").first()).toBeVisible();

  host.deployment = 2;
  const other = await context.newPage();
  await openProgress(other, host);
  await expect.poll(() => cachedDeployments(other)).toEqual(["1", "2"]);
  await other.close();
  await run(lab, "sleep 2; kubectl describe pod greeter", "The cluster is paused");
  await showView(lab, "Timeline");
  await expect(lab.getByRole("button", { name: "Reload the page" })).toBeVisible();
  await run(lab, "kubectl get pods", "RESTARTS");

  await openFirstLab(page, host);
  await run(lab, "kubectl describe pod greeter | grep Status:", "Running");
  await expect.poll(() => cachedDeployments(page)).toEqual(["2"]);
});
