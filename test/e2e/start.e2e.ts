// `npm start` in a copy of its scripts, without packages. The test plays the part of build-site.ts, one instruction at a time.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { cpSync, mkdirSync, mkdtempSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import type { I18n } from "@docusaurus/types";
import { test as base, expect } from "@playwright/test";
import { anchorOf } from "../../src/runtime/protocol/card.ts";
import { emptyPage } from "../../src/tools/site/empty-page.ts";
import { top } from "../structure/tree.ts";
import { freePort } from "./serve.ts";

const BUILD = `import fs from "node:fs";
let step = 0;
setInterval(() => {
  if (!fs.existsSync("i18n")) process.exit(1);
  if (fs.existsSync(step + ".mjs")) import("../../../" + step++ + ".mjs");
}, 20);`;

function makeClone(directory: string, stop: AbortSignal) {
  const write = (path: string, text: string) => {
    mkdirSync(dirname(join(directory, path)), { recursive: true });
    writeFileSync(join(directory, "partial"), text);
    renameSync(join(directory, "partial"), join(directory, path));
  };
  for (const path of ["src/package.json", "src/disk", "src/platform", "src/tools", "src/server"])
    cpSync(join(top, path), join(directory, path), { recursive: true });
  write("i18n/zh-Hans/code.json", "{}");
  write("src/tools/site/build-site.ts", BUILD);
  let steps = 0;
  const perform = (code: string) => write(`${steps++}.mjs`, code);
  const bundle = (directory: string, page: string) =>
    perform(`process.send(${JSON.stringify({ kind: "bundled", directory, page })})`);
  const start = async () => {
    const env = { PORT: String(await freePort()) };
    const child = spawn(process.execPath, ["src/tools/site/start.ts"], { cwd: directory, env });
    stop.addEventListener("abort", () => child.kill());
    let output = "";
    child.stdout.on("data", (data) => (output += data));
    await once(child.stdout, "data");
    return { url: /http:\S+/.exec(output)![0], output: () => output };
  };
  return { write, perform, bundle, start };
}

const test = base.extend<{ clone: ReturnType<typeof makeClone> }>({
  clone: async ({ browserName }, use) => {
    const directory = mkdtempSync(join(tmpdir(), `workbook-start-${browserName}-`));
    const end = new AbortController();
    await use(makeClone(directory, end.signal));
    end.abort();
    rmSync(directory, { recursive: true, force: true });
  },
});

test("the address answers at once and opens each language, and a second start builds nothing", async ({
  page,
  clone,
}) => {
  const { url, output } = await clone.start();
  await page.goto(`${url}#kept`);
  await expect(page.locator("[aria-current]")).toContainText("Read the chapters");
  expect((await fetch(`${url}sw.js`)).status).toBe(503);
  clone.bundle("", "<h1>The book</h1>");
  await expect(page.getByRole("heading")).toHaveText("The book");
  expect(page.url()).toBe(`${url}#kept`);

  await page.goto(`${url}zh-Hans/`);
  await expect(page.getByRole("heading")).toHaveText("正在准备本书");
  clone.bundle("zh-Hans", "<h1>本书</h1>");
  await expect(page.getByRole("heading")).toHaveText("本书");
  clone.write("build/zh-Hans/index.html", "rendered");
  clone.perform("process.exit(0)");
  await expect.poll(output).toContain("is ready");
  expect(await (await fetch(page.url())).text()).toBe("rendered");

  const second = await clone.start();
  await expect.poll(second.output).toContain("is ready");
  expect(second.output()).not.toContain("Building");
});

test("a failed build shows its error at the address, as text", async ({ page, clone }) => {
  await page.goto((await clone.start()).url);
  clone.perform("console.error('pods.mdx:7: <View> is not closed'); process.exit(1)");
  await expect(page.getByRole("heading")).toHaveText("The build failed");
  await expect(page.locator("pre")).toContainText("pods.mdx:7: <View> is not closed");
});

test.describe("with the built site's scripts", () => {
  test.use({ serviceWorkers: "allow" });

  test("an empty page becomes its chapter, and gets the service worker when the build ends", async ({
    page,
    request,
  }) => {
    const path = "/first-steps/";
    const rendered = await (await request.get(path)).text();
    const entries = rendered.match(/assets\/\w+\/(?:styles|runtime~main|main)\.\w+\.\w+/g)!;
    const i18n = { currentLocale: "en", defaultLocale: "en", localeConfigs: {} } as I18n;
    const body = emptyPage({ i18n, headTags: "", preBodyTags: "", postBodyTags: "" }, entries);
    const headers = { "content-type": "text/html", "workbook-build": "running" };
    await page.route(path, (route) => route.fulfill({ body, headers }));
    const errors: string[] = [];
    page.on("console", (message) => message.type() === "error" && errors.push(message.text()));
    await page.goto(`${path}#${anchorOf("first-steps/fix-two-pods")}`);
    await expect(page.locator('[data-lab="first-steps/fix-two-pods"]')).toBeInViewport();

    const notice = page.locator("#build-notice");
    await expect(notice).toBeHidden();
    await page.getByRole("searchbox").focus();
    await notice.getByRole("button", { name: "Close" }).click();
    await expect(notice).toBeHidden();
    headers["workbook-build"] = "failed";
    await expect(notice.getByRole("link", { name: "Show the error" })).toBeVisible();
    expect(await page.evaluate(() => navigator.serviceWorker.getRegistrations())).toEqual([]);

    await page.unrouteAll();
    await expect(notice).toHaveCount(0);
    await page.waitForFunction(() => navigator.serviceWorker.controller !== null);
    expect(errors).toEqual([]);
  });
});
