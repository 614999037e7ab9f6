/**
 * `npm run bench:visit [-- BASELINE]`: opens the first level of each series with an empty cache, in build/ and in the
 * baseline by turns, on a fast link and a slow one. `builds.ts` says what BASELINE can be. `ONLY=TEXT` selects the
 * series whose names contain TEXT, and `RUNS` sets the number of visits on the fast link.
 *
 * It times from the address until the reply to a first move is drawn. The move is an arrow key on the picture's first
 * handle, or else Enter on its first button, and is made as soon as the level has shown the grade of its opening.
 */
import { chromium } from "@playwright/test";
import { serveStaticSite } from "../../src/server/static-site.ts";
import { findChromium } from "../../src/tools/install/chromium.ts";
import { listBuilds, readLevels } from "./builds.ts";
import { median, runsOr } from "./measure.ts";
import { type Link, linkTo } from "./slow-link.ts";

const LINKS = { fast: runsOr(3), slow: 1 };

declare global {
  var repliedAt: number | undefined;
}

/** Runs in the page, so that the time lacks those of the commands to the browser. */
function makeFirstMove(): void {
  let opening: string | undefined;
  const move = (control: Element): void => {
    const arrow = control.ariaValueNow === control.ariaValueMax ? "ArrowLeft" : "ArrowRight";
    const key = control.role === "slider" ? arrow : "Enter";
    control.dispatchEvent(new KeyboardEvent("keydown", { key, bubbles: true }));
  };
  const observer = new MutationObserver(() => {
    const graded = document.querySelector<HTMLElement>('.level-outcome[data-drawing="false"]')?.dataset["graded"];
    const find = (role: string) => document.querySelector(`[data-bench] .lab-picture [role="${role}"]`);
    const control = find("slider") ?? find("button");
    if (graded === undefined || graded === opening || control === null) return;
    if (opening === undefined) setTimeout(() => move(control));
    else {
      observer.disconnect();
      requestAnimationFrame(() => (globalThis.repliedAt = performance.now()));
    }
    opening = graded;
  });
  observer.observe(document, { subtree: true, childList: true, attributeFilter: ["data-graded", "data-drawing"] });
}

async function visit({ url }: Link, address: string): Promise<number> {
  const context = await browser.newContext({ viewport: { width: 1280, height: 720 }, serviceWorkers: "block" });
  const page = await context.newPage();
  await page.addInitScript(makeFirstMove);
  await page.goto(url + address, { waitUntil: "commit" });
  const replied = await page.waitForFunction(() => globalThis.repliedAt, undefined, { polling: 200, timeout: 120_000 });
  const millis = Math.round(Number(await replied.jsonValue()));
  await context.close();
  return millis;
}

async function serve(directory: string) {
  const server = await serveStaticSite({ directory, baseUrl: "/", port: 0 });
  const firstLevels = readLevels(directory).filter(({ level }) => level!.number === 1);
  // The section that explains a level is on the page that plays it.
  const addressOf = (id: string): string => {
    const { explainedAt } = firstLevels.find((card) => card.id === id)!.level!;
    return `${explainedAt!.slice(1, explainedAt!.indexOf("#"))}?lab=${id}`;
  };
  return { server, link: await linkTo(server.port), addressOf, ids: firstLevels.map(({ id }) => id).toSorted() };
}

/** The median of each site. */
async function timeLevel(id: string, runs: number): Promise<number[]> {
  const millis = sites.map((): number[] => []);
  for (let run = 0; run < runs; run++)
    for (const [index, { link, addressOf }] of sites.entries()) millis[index]!.push(await visit(link, addressOf(id)));
  return millis.map(median);
}

function compare([before = 0, now = 0]: readonly number[]): string {
  return `${now} ms against ${before} (${(now / before).toFixed(2)} of the time)`;
}

const sites = await Promise.all(listBuilds(process.argv[2]).map(serve));
const browser = await chromium.launch({ executablePath: findChromium() ?? "", args: ["--disable-gpu"] });
const ids = sites[1]!.ids.filter((id) => id.includes(process.env["ONLY"] ?? ""));
for (const [name, runs] of Object.entries(LINKS)) {
  const medians: number[][] = [];
  for (const { link } of sites) link.isSlow = name === "slow";
  for (const id of ids) {
    medians.push(await timeLevel(id, runs));
    console.log(`  ${id}: ${compare(medians.at(-1)!)}`);
  }
  console.log(`${name} link, median: ${compare(sites.map((_, index) => median(medians.map((pair) => pair[index]!))))}`);
}
await browser.close();
for (const { server } of sites) server.close();
