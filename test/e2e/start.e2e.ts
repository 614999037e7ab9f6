// `npm start` in a copy of its scripts, without packages. The test plays the part of Docusaurus, one instruction at a time.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { cpSync, mkdirSync, mkdtempSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { test as base, expect } from "@playwright/test";
import { top } from "../structure/tree.ts";
import { freePort } from "./serve.ts";

const DOCUSAURUS = `import fs from "node:fs";
let step = 0;
setInterval(() => {
  if (!fs.existsSync("i18n")) process.exit(1);
  if (fs.existsSync(step + ".mjs")) import("../../../../" + step++ + ".mjs");
}, 20);`;

function makeClone(directory: string, stop: AbortSignal) {
  const write = (path: string, text: string) => {
    mkdirSync(dirname(join(directory, path)), { recursive: true });
    writeFileSync(join(directory, "partial"), text);
    renameSync(join(directory, "partial"), join(directory, path));
  };
  cpSync(join(top, "src/tools"), join(directory, "src/tools"), { recursive: true });
  write("i18n/zh-Hans/code.json", "{}");
  write("node_modules/@docusaurus/core/bin/docusaurus.mjs", DOCUSAURUS);
  let steps = 0;
  const perform = (code: string) => write(`${steps++}.mjs`, code);
  const finish = (path: string, title: string) => {
    write(`${path}/index.html`, `<h1>${title}</h1>`);
    perform(`console.log('[SUCCESS] Generated static files in "${path}".')`);
  };
  const start = async () => {
    const env = { PORT: String(await freePort()) };
    const child = spawn(process.execPath, ["src/tools/site/start.mjs"], { cwd: directory, env });
    stop.addEventListener("abort", () => child.kill());
    let output = "";
    child.stdout.on("data", (data) => (output += data));
    await once(child.stdout, "data");
    return { url: /http:\S+/.exec(output)![0], output: () => output };
  };
  return { perform, finish, start };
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
  await expect(page.locator("[aria-current]")).toContainText("Simulate");
  expect((await fetch(`${url}sw.js`)).status).toBe(503);
  clone.finish("build", "The book");
  await expect(page.getByRole("heading")).toHaveText("The book");
  expect(page.url()).toBe(`${url}#kept`);

  await page.goto(`${url}zh-Hans/`);
  await expect(page.getByRole("heading")).toHaveText("正在准备本书");
  clone.finish("build/zh-Hans", "本书");
  await expect(page.getByRole("heading")).toHaveText("本书");
  clone.perform("console.log('Use `npm run serve`'); process.exit(0)");
  await expect.poll(output).toContain("is ready");
  expect(output()).not.toContain("npm run serve");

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
