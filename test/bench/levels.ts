/**
 * `npm run bench:levels [-- BASELINE]`: plays the levels before each finale in Chromium, in build/ and in the baseline,
 * series by series. `builds.ts` says what BASELINE can be. `ONLY=TEXT` selects the series whose names contain TEXT.
 *
 * A move is an arrow key on a grip, an edit or a command. Each gives an answer that was not tried before, and takes until
 * its result is drawn, including the command's own time. Only a move that both sites have is compared, because commands
 * differ in their work. A drag moves a grip across its range without a pause. `EACH=1` prints each move's times.
 * In both sites, a series' first move comes equally long after its address. `first-visit.ts` times an earlier one.
 */
import { chromium, type Locator, type Page } from "@playwright/test";
import type { BenchCard } from "../../src/runtime/protocol/card.ts";
import { serveStaticSite } from "../../src/server/static-site.ts";
import { findChromium } from "../../src/tools/install/chromium.ts";
import { listBuilds, readLevels } from "./builds.ts";
import { median } from "./measure.ts";

/** A learner reads the task, and later what they have learned. */
const READING_MILLIS = 2000;
const DRAG = { steps: 40, stepMillis: 30 };

const KINDS = ["arrow key", "edit", "command", "next level"] as const;

interface Site {
  readonly url: string;
  readonly page: Page;
  readonly levels: readonly BenchCard[];
  /** By the level, and what was done in it. */
  readonly millis: Record<(typeof KINDS)[number], Map<string, number>>;
  /** For each drag, its level and the pictures that it showed in a second. */
  readonly drags: (readonly [id: string, rate: number])[];
}

declare global {
  var timings: { inputAt: number; drawnAt: number[]; readyAt: number[] };
}

/** Runs in the page, so that the times lack those of the commands to the browser. */
function recordTimings(): void {
  globalThis.timings = { inputAt: 0, drawnAt: [], readyAt: [] };
  for (const type of ["keydown", "input"]) addEventListener(type, () => (timings.inputAt = performance.now()), true);
  let shown: string | undefined;
  let bar: Element | undefined;
  const observer = new MutationObserver(() => {
    const ready = document.querySelector("[data-bench] [data-ready]") ?? bar;
    if (ready !== bar) requestAnimationFrame(() => timings.readyAt.push(performance.now()));
    bar = ready;
    const graded = document.querySelector<HTMLElement>('.level-outcome[data-drawing="false"]')?.dataset["graded"];
    if (graded === undefined || graded === shown) return;
    shown = graded;
    requestAnimationFrame(() => timings.drawnAt.push(performance.now()));
  });
  observer.observe(document, { subtree: true, childList: true, attributeFilter: ["data-graded", "data-drawing"] });
}

async function timeMove(
  { page }: Site,
  act: () => Promise<void>,
  until: "drawnAt" | "readyAt" = "drawnAt",
): Promise<number> {
  await page.evaluate((key) => void (timings[key] = []), until);
  await act();
  await page.waitForFunction((key) => timings[key].length > 0, until, { polling: 50 });
  return page.evaluate((key) => Math.round(timings[key][0]! - timings.inputAt), until);
}

/** Moves towards the farther end, and returns whether that is the upper one. */
async function stepGrip(site: Site, grip: Locator, name: string): Promise<boolean> {
  const read = async (end: string): Promise<number> => Number(await grip.getAttribute(`aria-value${end}`));
  const isLow = (await read("now")) - (await read("min")) < (await read("max")) - (await read("now"));
  // The last value is left for the drag.
  const countLeft = async (): Promise<number> => Math.abs((await read("now")) - (await read(isLow ? "max" : "min")));
  const press = () => grip.press(isLow ? "ArrowRight" : "ArrowLeft");
  for (let step = 1; step <= 2 && (await countLeft()) > 1; step++)
    site.millis["arrow key"].set(`${name}, step ${step}`, await timeMove(site, press));
  return isLow;
}

/** Runs in the page. A grip need not fill its box, so this is the lowest point on the box's axis that hits it. */
function findHold(grip: Element): readonly [x: number, y: number] {
  const { left, width, top, bottom } = grip.getBoundingClientRect();
  const x = left + width / 2;
  for (let y = bottom - 12; y > top; y -= 4) if (grip.contains(document.elementFromPoint(x, y))) return [x, y];
  throw new Error("A grip is covered.");
}

async function dragGrip({ page }: Site, grip: Locator, isUpward: boolean): Promise<number> {
  const stage = await page.locator(".level-stage").boundingBox();
  const [x, y] = await grip.evaluate(findHold);
  const end = isUpward ? stage!.x + stage!.width : stage!.x;
  await page.mouse.move(x, y);
  await page.mouse.down();
  const from = await page.evaluate(() => ((timings.drawnAt = []), performance.now()));
  for (let step = 1; step <= DRAG.steps; step++)
    await Promise.all([page.mouse.move(x + ((end - x) * step) / DRAG.steps, y), page.waitForTimeout(DRAG.stepMillis)]);
  const rate = await page.evaluate((start) => (1000 * timings.drawnAt.length) / (performance.now() - start), from);
  await page.mouse.up();
  return rate;
}

async function play(site: Site, { id, reference, takesCommands }: BenchCard): Promise<void> {
  const { page, millis } = site;
  await page.waitForTimeout(READING_MILLIS);
  for (const [index, grip] of (await page.locator('.lab-picture [role="slider"]').all()).entries()) {
    const isUpward = await stepGrip(site, grip, `${id}, grip ${index + 1}`);
    site.drags.push([id, await dragGrip(site, grip, isUpward)]);
    await page.waitForTimeout(READING_MILLIS);
  }
  for (const text of Object.values(reference!.files)) {
    // A drag may have passed the reference itself.
    const edit = () => page.locator(".wb-text").fill(`${text}\n`);
    if (takesCommands) await edit();
    else millis.edit.set(id, await timeMove(site, edit));
  }
  for (const line of takesCommands ? reference!.commands : []) {
    await page.locator(".xterm-helper-textarea").press("Control+u");
    await page.keyboard.insertText(line);
    millis.command.set(`${id}: ${line}`, await timeMove(site, () => page.keyboard.press("Enter")));
  }
  await page.locator(".level-next").waitFor();
  await page.waitForTimeout(READING_MILLIS);
  millis["next level"].set(id, await timeMove(site, () => page.locator(".level-next").press("Enter"), "readyAt"));
}

/** Returns how long the first level took to open. The learner begins no sooner than after `openMillisMin`. */
async function playSeries(site: Site, series: string, openMillisMin = 0): Promise<number> {
  const levels = site.levels.filter(({ level }) => level!.series === series);
  if (levels.length === 0) return 0;
  await site.page.goto(`${site.url}embed/?lab=${levels[0]!.id}`);
  await site.page.locator(".lab-caption[data-digest]").waitFor();
  const openMillis = await site.page.evaluate(() => performance.now());
  await site.page.waitForTimeout(Math.max(0, openMillisMin - openMillis));
  for (const card of levels) await play(site, card);
  await site.page.goto("about:blank");
  return openMillis;
}

function ninthOf(values: readonly number[]): number {
  return values.toSorted((one, other) => one - other)[Math.ceil(0.9 * values.length) - 1] ?? Number.NaN;
}

const browser = await chromium.launch({ executablePath: findChromium() ?? "", args: ["--disable-gpu"] });
const sites: Site[] = [];
const closers = [() => browser.close()];
for (const directory of listBuilds(process.argv[2])) {
  const server = await serveStaticSite({ directory, baseUrl: "/", port: 0 });
  const page = await browser.newPage({ viewport: { width: 1280, height: 720 }, serviceWorkers: "block" });
  await page.addInitScript(recordTimings);
  const millis = { "arrow key": new Map(), edit: new Map(), command: new Map(), "next level": new Map() };
  sites.push({ url: server.url, page, levels: readLevels(directory), millis, drags: [] });
  closers.push(async () => server.close());
}
const [before, now] = sites as [Site, Site];
for (const series of new Set(now.levels.map(({ level }) => level!.series)))
  if (series.includes(process.env["ONLY"] ?? "")) await playSeries(now, series, await playSeries(before, series));
for (const kind of KINDS.filter((one) => now.millis[one].size > 0)) {
  const all = [...now.millis[kind].values()];
  console.log(`${kind}, all ${all.length}: median ${median(all)} ms, nine in ten ${ninthOf(all)} ms`);
  const shared = [...now.millis[kind].keys()].filter((name) => before.millis[kind].has(name));
  const compare = (read: (values: readonly number[]) => number): string => {
    const readOf = ({ millis }: Site): number => read(shared.map((name) => millis[kind].get(name)!));
    return `${readOf(now)} ms against ${readOf(before)} (${(readOf(before) / readOf(now)).toFixed(2)} times as fast)`;
  };
  if (shared.length > 0)
    console.log(`  the ${shared.length} of both: median ${compare(median)}, nine in ten ${compare(ninthOf)}`);
  for (const [name, own] of process.env["EACH"] === undefined ? [] : now.millis[kind])
    console.log(`  ${own} ms against ${before.millis[kind].get(name) ?? "none"}: ${name}`);
}
for (const [id, rate] of now.drags) {
  const [[, old] = []] = before.drags.splice(before.drags.findIndex(([other]) => other === id) >>> 0, 1);
  console.log(`drag in ${id}: ${rate.toFixed(1)} pictures a second against ${old?.toFixed(1) ?? "no such level"}`);
}
for (const close of closers) await close();
if (now.drags.some(([, rate]) => rate === 0)) throw new Error("A picture did not change during a drag.");
