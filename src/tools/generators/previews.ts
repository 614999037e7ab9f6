// `npm run previews -- [ID… | --all]`: photographs the built site's explorables and home page, for the gallery and for link previews. Without ids, it makes the missing ones. It needs ffmpeg.
import { type Browser, chromium, type Page } from "@playwright/test";
import { cpSync, existsSync, mkdirSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import type { ExplorableCard } from "../../session/explorable.ts";
import { findChromium } from "../install/chromium.mjs";
import { serveStaticSite } from "../site/static-site.mjs";
import { readSelection } from "../site-data/gallery.ts";
import { captureLoop, captureStill, openFigure, SCHEMES, writeWebp } from "./capture-figure.ts";

const ROOT = join(import.meta.dirname, "../../..");
const PREVIEWS = join(ROOT, "static/img/previews");
/** By this time, the cluster of the home page has scaled up. */
const HOME_MILLIS = 8400;

const built = join(ROOT, "build/explore");
if (!existsSync(built)) throw new Error("There is no built site. Run `npm run build` first.");
const known = ["home", ...readdirSync(built).filter((name) => !name.includes("."))];
const { featured } = readSelection(ROOT);
const requested = process.argv.includes("--all") ? known : process.argv.slice(2);
const unknown = requested.find((id) => !known.includes(id));
if (unknown !== undefined)
  throw new Error(`The built site has no explorable "${unknown}". It has ${known.join(", ")}.`);

const site = await serveStaticSite({ directory: join(ROOT, "build"), baseUrl: "/", port: 0 });
const executablePath = findChromium();
const browser = await chromium.launch({
  ...(executablePath === undefined ? {} : { executablePath }),
  args: ["--no-sandbox"],
});
mkdirSync(PREVIEWS, { recursive: true });
for (const id of requested.length > 0 ? requested : known.filter(isIncomplete)) {
  await capturePreviews(browser, id);
  console.log(`Wrote the previews of ${id}.`);
}
await browser.close();
site.close();
cpSync(PREVIEWS, join(ROOT, "build/img/previews"), { recursive: true });

function isIncomplete(id: string): boolean {
  const names = [`${id}.jpg`, ...(featured.includes(id) ? [`${id}-loop-dark.webp`] : [])];
  return names.some((name) => !existsSync(join(PREVIEWS, name)));
}

async function capturePreviews(browserInstance: Browser, id: string): Promise<void> {
  const page = await browserInstance.newPage({
    viewport: { width: id === "home" ? 1180 : 660, height: 1000 },
    deviceScaleFactor: 1.5,
    reducedMotion: "reduce",
    serviceWorkers: "block",
    bypassCSP: true,
  });
  const image = await (id === "home" ? captureHome(page) : writeTiles(page, id));
  const title = await page.locator("h1").innerText();
  await page.close();
  await writeLinkPreview(browserInstance, { id, title, source: `data:image/png;base64,${image.toString("base64")}` });
}

async function captureHome(page: Page): Promise<Buffer> {
  await page.emulateMedia({ reducedMotion: "no-preference" });
  await page.goto(site.url);
  await page.waitForFunction(
    (millis) => Number(document.querySelector<HTMLElement>(".demo")?.dataset["now"]) > millis,
    HOME_MILLIS,
  );
  return page.locator(".demo-body").screenshot({ style: ".map-tool { display: none !important }" });
}

/** Writes a figure's stills, and its loops if it is featured. Returns the light still. */
async function writeTiles(page: Page, id: string): Promise<Buffer> {
  const card = page.waitForResponse(`**/explorable-${id}.*.json`);
  await openFigure(page, `${site.url}explore/${id}/`);
  const { spec } = (await (await card).json()) as ExplorableCard;
  const still = await captureStill(page, spec);
  const loop = featured.includes(id) ? await captureLoop(page, spec) : [];
  for (const scheme of SCHEMES) {
    const images = loop.map((frame) => frame[scheme]);
    writeWebp(join(PREVIEWS, `${id}-${scheme}.webp`), [still[scheme]]);
    if (images.length > 0) writeWebp(join(PREVIEWS, `${id}-loop-${scheme}.webp`), images);
  }
  return still.light;
}

async function writeLinkPreview(
  browserInstance: Browser,
  { id, title, source }: Record<"id" | "title" | "source", string>,
): Promise<void> {
  const inline = (path: string, type: string): string =>
    `data:${type};base64,${readFileSync(join(ROOT, path), "base64")}`;
  const page = await browserInstance.newPage({ viewport: { width: 1200, height: 630 } });
  await page.setContent(`<style>
    @font-face { font-family: Book; src: url(${inline("src/css/fonts/newsreader-latin-500.woff2", "font/woff2")}) }
    body { display: grid; grid-template: 1fr auto / 370px 690px; gap: 0 36px; height: 530px; margin: 50px 52px; background: #fbfaf7; color: #1e2430; font: 32px Book }
    h1 { align-self: center; margin: 0; font: 56px / 1.08 Book }
    p { display: flex; gap: 12px; align-items: center; margin: 0 }
    body > img { grid-area: 1 / 2 / 3; box-sizing: border-box; width: 690px; height: 530px; padding: 22px; border: 1px solid #e4e0d6; border-radius: 18px; background: #fff; object-fit: contain }
  </style><h1></h1><p><img src="${inline("static/img/mark.svg", "image/svg+xml")}" width="44">kube-workbook</p><img src="${source}">`);
  await page.locator("h1").evaluate((heading, text) => heading.append(text), title);
  await page.evaluate(() => document.fonts.ready);
  await page.screenshot({ path: join(PREVIEWS, `${id}.jpg`), quality: 82 });
  await page.close();
}
