// The site under the path in BASE_URL. `npm run test:hosting` builds it for that path and runs this file.
import { once } from "node:events";
import { createServer } from "node:http";
import { join } from "node:path";
import { serveStaticSite } from "../../src/server/static-site.ts";
import { expect, test, type } from "./support/page.ts";

const BASE = process.env["BASE_URL"] ?? "/";

test.use({ serviceWorkers: "allow" });

test(
  "pages, search, a lab and the service worker stay under the base URL",
  { tag: "@walk" },
  async ({ page, context }) => {
    const stray: string[] = [];
    context.on("response", (response) => {
      const { protocol, pathname } = new URL(response.url());
      if (protocol === "http:" && (response.status() >= 400 || !pathname.startsWith(BASE))) stray.push(response.url());
    });
    const linksOutside = async (): Promise<readonly string[]> => {
      const links = await page
        .locator('a[href^="/"]')
        .evaluateAll((all) => all.map((one) => one.getAttribute("href") ?? ""));
      return links.filter((link) => !link.startsWith(BASE));
    };

    await page.goto(BASE);
    expect(await linksOutside()).toEqual([]);
    expect(await page.evaluate(async () => (await navigator.serviceWorker.ready).scope)).toBe(page.url());
    await page.goto(`${BASE}custom-labs/`);
    await expect(page.getByText("This site has no custom labs")).toBeVisible();

    await page.goto(`${BASE}probes/`);
    expect(await linksOutside()).toEqual([]);
    await page.getByRole("searchbox", { name: "Search" }).fill("startup probe");
    await expect(page.locator(".search-results a").first()).toHaveAttribute("href", new RegExp(`^${BASE}\\w`));

    await page.goto(`${BASE}embed/?lab=first-steps/run-a-pod`);
    const bench = page.locator("[data-bench]");
    await expect(bench.locator("[data-ready]")).toBeVisible();
    await type(bench, "kubectl explain pod.spec.nodeName");
    await expect(bench.locator("[data-terminal]")).toContainText("FIELD:");
    await bench.getByRole("button", { name: "What should I look at?" }).click();
    await expect(bench).toContainText("No Pod named greeter");

    await page.goto(`${BASE}probes/`);
    await page.getByRole("link", { name: "中文" }).click();
    await expect(page).toHaveURL(`${BASE}zh-Hans/probes/`);
    await expect(page.locator("html")).toHaveAttribute("data-has-hydrated", "true");
    expect(await linksOutside()).toEqual([]);
    await page.goto(`${BASE}zh-Hans/embed/?lab=first-steps/run-a-pod`);
    await expect(bench.locator("[data-ready]")).toBeVisible();
    expect(stray).toEqual([]);
  },
);

test("the service worker serves a stopped site, and leaves its port to the next application", async ({ context }) => {
  // Without the fixture's page, which fails on a request that is not answered.
  const page = await context.newPage();
  const site = await serveStaticSite({ directory: join(import.meta.dirname, "../../build"), baseUrl: BASE, port: 0 });
  await page.goto(site.url);
  await page.waitForFunction(() => navigator.serviceWorker.controller !== null);
  await page.goto(`${site.url}glossary/`);
  await expect.poll(() => page.evaluate(async () => (await caches.match(location.href))?.ok)).toBe(true);
  site.close();
  await page.goto(`${site.url}glossary`);
  await expect(page.getByRole("heading", { level: 1 })).toHaveText("Glossary");

  const next = createServer(({ url }, response) => {
    if (url === "/events") response.writeHead(200, { "content-type": "text/event-stream" }).write("data: first\n\n");
    else response.writeHead(url === BASE ? 200 : 404, { "content-type": "text/html" }).end("Another application");
  }).listen(site.port, "127.0.0.1");
  try {
    await once(next, "listening");
    await page.goto(site.url);
    const event = page.evaluate(
      () =>
        new Promise((resolve) => new EventSource("/events").addEventListener("message", ({ data }) => resolve(data))),
    );
    const left = async (): Promise<number> =>
      (await navigator.serviceWorker.getRegistrations()).length +
      (await (await caches.open("workbook-kept")).keys()).length;
    await expect.poll(() => page.evaluate(left)).toBe(0);
    expect(await event).toBe("first");
  } finally {
    next.close().closeAllConnections();
  }
});
