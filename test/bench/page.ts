/**
 * `node test/bench/page.ts [BUILD [OTHER_BUILD] [--runs N]]`: measures a built site in Chromium, by default build/. With two builds, it compares how fast
 * they open the first lab. Each figure is the median of several runs in new browser contexts.
 */
import { join, resolve } from "node:path";
import { parseArgs } from "node:util";
import { gzipSync } from "node:zlib";
import { chromium, type Locator, type Page } from "@playwright/test";
import { findChromium } from "../../src/tools/install/chromium.ts";
import { serveStaticSite } from "../../src/server/static-site.ts";
import { top } from "../structure/tree.ts";
import { compareFirstLab } from "./first-lab.ts";
import { median } from "./measure.ts";

const CHAPTER = "probes/";
const LAB = "probes/slow-starter";

const { values, positionals } = parseArgs({
  options: { runs: { type: "string", default: "3" } },
  allowPositionals: true,
});
const RUNS = Number(values.runs);
if (!Number.isInteger(RUNS) || RUNS < 1 || positionals.length > 2)
  throw new Error("usage: node test/bench/page.ts [BUILD [OTHER_BUILD]] [--runs N]");

const serve = (directory: string) => serveStaticSite({ directory: resolve(directory), baseUrl: "/", port: 0 });
const site = await serve(positionals[0] ?? join(top, "build"));
const otherSite = positionals[1] === undefined ? undefined : await serve(positionals[1]);
const browser = await chromium.launch({ executablePath: findChromium() ?? "", args: ["--disable-gpu"] });

async function inNewContext<Value>(measure: (page: Page) => Promise<Value>): Promise<Value> {
  const context = await browser.newContext({ viewport: { width: 1280, height: 800 }, serviceWorkers: "block" });
  context.setDefaultTimeout(240_000);
  const value = await measure(await context.newPage());
  await context.close();
  return value;
}

/** CPU milliseconds of all renderer processes, including their workers. */
async function rendererMillis(): Promise<number> {
  const session = await browser.newBrowserCDPSession();
  const { processInfo } = await session.send("SystemInfo.getProcessInfo");
  return 1000 * processInfo.reduce((sum, { type, cpuTime }) => sum + (type === "renderer" ? cpuTime : 0), 0);
}

async function gzipKilobytes(urls: readonly string[]): Promise<number> {
  const bodies = await Promise.all([...new Set(urls)].map(async (url) => (await fetch(url)).arrayBuffer()));
  return bodies.reduce((sum, body) => sum + gzipSync(body).length, 0) / 1024;
}

function loadedResourceUrls(): readonly string[] {
  return performance.getEntriesByType("resource").map(({ name }) => name);
}

/** Opens the chapter and then the lab, without pointing at it first, so the engine is not loaded in advance. */
async function openLab(page: Page): Promise<Readonly<Record<string, number>>> {
  const scripts: string[] = [];
  // Prefetched files for other pages are not of this type.
  page.on("request", (request) => (request.resourceType() === "script" ? scripts.push(request.url()) : undefined));
  await page.goto(site.url + CHAPTER, { waitUntil: "networkidle" });
  const lab = page.locator(`[data-lab="${LAB}"]`).first();
  const pageScripts = [...scripts];
  await lab.evaluate((frame) => frame.scrollIntoView());
  await lab.locator("button.button-main:enabled").waitFor();
  const cpu = await rendererMillis();
  const wall = performance.now();
  await lab.locator("button.button-main").dispatchEvent("click");
  await page.locator(".xterm-helper-textarea").waitFor({ state: "attached" });
  const times = {
    "click to usable lab, wall-clock ms": performance.now() - wall,
    "click to usable lab, renderer CPU ms": (await rendererMillis()) - cpu,
    "loading the chapter, renderer CPU ms": cpu,
  };
  await page.waitForTimeout(1000);
  const workers = page.workers();
  if (workers.length === 0) throw new Error("the lab has no worker");
  const engine = await Promise.all(
    workers.map(async (worker) => [worker.url(), ...(await worker.evaluate(loadedResourceUrls))]),
  );
  return {
    ...times,
    "JavaScript before interaction, gzip KB": await gzipKilobytes(pageScripts),
    "engine loaded for a first lab, gzip KB": await gzipKilobytes(engine.flat()),
  };
}

async function run(page: Page, line: string): Promise<void> {
  await page.locator(".xterm-helper-textarea").focus();
  await page.keyboard.insertText(`${line}; echo ended-$?`);
  await page.keyboard.press("Enter");
  await page.getByText("ended-0").first().waitFor({ state: "attached" });
}

async function speedUp(page: Page): Promise<void> {
  // In the dock, the step buttons and the slider give way to the editor.
  await page.locator(".xterm-helper-textarea").focus();
  for (const name of ["Start the clock", "20×"]) await page.getByRole("button", { name }).click();
}

async function startPlayground(page: Page): Promise<void> {
  await page.goto(`${site.url}${CHAPTER}?lab=play/probes`);
  await speedUp(page);
}

/** The CPU time of the longest task on the page's main thread, from a trace. */
async function longestTask(page: Page, action: () => Promise<void>): Promise<number> {
  await browser.startTracing(page, { categories: ["toplevel"] });
  await action();
  const { traceEvents } = JSON.parse(String(await browser.stopTracing())) as {
    readonly traceEvents: readonly { tid: number; tdur?: number; args?: { name?: string } }[];
  };
  const main = new Set(traceEvents.filter(({ args }) => args?.name === "CrRendererMain").map(({ tid }) => tid));
  return traceEvents.reduce((most, { tid, tdur = 0 }) => (main.has(tid) ? Math.max(most, tdur / 1000) : most), 0);
}

/** From moving the slider until the clock shows that moment, and the next frame is drawn. */
function jump(slider: Locator, share: number): Promise<number> {
  return slider.evaluate(async (input: HTMLInputElement, part) => {
    const at = String(Math.floor((Number(input.max) * part) / 100) * 100);
    const before = performance.now();
    Reflect.set(HTMLInputElement.prototype, "value", at, input);
    input.dispatchEvent(new Event("input", { bubbles: true }));
    while (document.querySelector<HTMLElement>(".wb-clock")?.dataset["now"] !== at)
      await new Promise(requestAnimationFrame);
    return performance.now() - before;
  }, share);
}

async function measureJumps(page: Page): Promise<Readonly<Record<string, number>>> {
  await page.addInitScript(() => localStorage.setItem("workbook.preference.lab.tools", "shown"));
  await openLab(page);
  await speedUp(page);
  await run(page, "kubectl apply -f app.yaml; sleep 300");
  await page.getByRole("button", { name: "Pause" }).click();
  const times = [];
  for (let step = 1; step < 20; step++)
    times.push(await jump(page.locator(".wb-moment input"), ((step * 7) % 20) / 20));
  return { "jump to a moment, median ms": median(times), "jump to a moment, slowest of 19, ms": Math.max(...times) };
}

/** The nodes have room for 220 Pods, so the others stay Pending. All of them are in the Cluster view. */
async function measureRollout(page: Page): Promise<Readonly<Record<string, number>>> {
  await startPlayground(page);
  const line =
    "kubectl create deployment many --image=nginx:1.27 --replicas=1000; sleep 70; kubectl get rs -o wide | grep -E '1000 +1000'";
  return { "longest main-thread task, 1,000 Pods, CPU ms": await longestTask(page, () => run(page, line)) };
}

/** Counts the frames of five seconds in real time, and those of them that show a request. */
async function measureAnimation(page: Page): Promise<Readonly<Record<string, number>>> {
  await startPlayground(page);
  await run(page, TRAFFIC);
  await page.getByRole("button", { name: "20×" }).click();
  await page.locator('.wb-clock[data-pace="1"]').waitFor();
  await page.getByLabel("View", { exact: true }).selectOption({ label: "Cluster" });
  await page.waitForTimeout(3000);
  const { all, withDot } = await page.evaluate(async () => {
    const frames = { all: 0, withDot: 0 };
    for (const end = performance.now() + 5000; performance.now() < end; frames.all++) {
      await new Promise(requestAnimationFrame);
      if (document.querySelector(".map-dot") !== null) frames.withDot++;
    }
    return frames;
  });
  return { "30 Pods under traffic, frames per second": all / 5, "frames with a request, %": (100 * withDot) / all };
}

const TRAFFIC = [
  "kubectl create deployment web --image=nginx:1.27 --replicas=30",
  "kubectl expose deployment web --port 80",
  "kubectl run client --image=busybox:1.37 -- sh -c 'while true; do wget -qO /dev/null web; sleep 0.2; done'",
  "kubectl rollout status deployment web",
].join("; ");

const MEASURES = [
  [openLab, RUNS],
  [measureJumps, 1],
  [measureRollout, 1],
  [measureAnimation, RUNS],
] as const;

if (otherSite !== undefined) await compareFirstLab(browser, [site.port, otherSite.port], RUNS);
for (const [measure, runs] of otherSite === undefined ? MEASURES : []) {
  const results: Readonly<Record<string, number>>[] = [];
  for (let count = 0; count < runs; count++) results.push(await inNewContext(measure));
  for (const name of Object.keys(results[0] ?? {}))
    console.log(name.padEnd(48), Math.round(median(results.map((result) => result[name] ?? Number.NaN))));
}
await browser.close();
site.close();
otherSite?.close();
