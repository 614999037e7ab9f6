// Photographs the link previews.
//   npm run previews              those of the home page and the subjects, which are committed
//   npm run previews -- --links   those of the explorables, in each language, which go only into build/
import { chromium } from "@playwright/test";
import { existsSync, globSync, readFileSync, writeFileSync } from "node:fs";
import { basename, join, sep } from "node:path";
import { parseArgs } from "node:util";
import { ROOT } from "../../lab-files/chapters.ts";
import { serveStaticSite } from "../../server/static-site.ts";
import { ensureChromium } from "../install/chromium.ts";
import { listStoredPreviews, PREVIEW_SIZE, PREVIEW_SOURCES, previewPageOf } from "./link-previews.ts";
import { addPreviewTags, figurePreviewOf, previewPath, publicUrlOf } from "./preview-tags.ts";

const BUILD = join(ROOT, "build");

const { values } = parseArgs({ options: { links: { type: "boolean" } } });
const browser = await chromium.launch({ executablePath: await ensureChromium(), args: ["--no-sandbox"] });
const card = await browser.newPage({ viewport: PREVIEW_SIZE });
try {
  await (values.links === true ? addFigurePreviews() : storePreviews());
} finally {
  await browser.close();
}

async function storePreviews(): Promise<void> {
  const previews = listStoredPreviews();
  for (const { id, html } of previews) await photograph(html, join(ROOT, "static", previewPath(id)));
  const sources = Object.fromEntries(previews.map(({ id, source }) => [id, source]));
  writeFileSync(PREVIEW_SOURCES, `${JSON.stringify(sources, undefined, 2)}\n`);
  console.log("Wrote the link previews of the home page and the subjects.");
}

/** The pages change only once all images exist. */
async function addFigurePreviews(): Promise<void> {
  if (!existsSync(join(BUILD, "explore"))) throw new Error("There is no built site. Run `npm run build` first.");
  const site = await serveStaticSite({ directory: BUILD, baseUrl: publicUrlOf(BUILD).pathname, port: 0 });
  // With reduced motion, a figure shows its last frame.
  const page = await browser.newPage({ reducedMotion: "reduce", serviceWorkers: "block", bypassCSP: true });
  try {
    for (const file of globSync("{,*/}explore/*/index.html", { cwd: BUILD })) {
      const directory = join(file, "..");
      await page.goto(`${site.url}${directory.replaceAll(sep, "/")}/`);
      await page.locator("[data-status=ready]").waitFor();
      const image = await page.locator(".explore-stage").screenshot();
      const id = figurePreviewOf(basename(directory), readFileSync(join(BUILD, file), "utf8"));
      await photograph(previewPageOf(image, "image/png"), join(BUILD, previewPath(id)));
    }
  } finally {
    site.close();
  }
  addPreviewTags(BUILD);
  console.log(`Added link previews for ${publicUrlOf(BUILD).href} to build/.`);
}

async function photograph(html: string, path: string): Promise<void> {
  await card.setContent(html);
  // An image that cannot be decoded ends the program, instead of leaving the preview blank.
  await card.evaluate(() => Promise.all([document.fonts.ready, ...Array.from(document.images, (one) => one.decode())]));
  await card.screenshot({ path, quality: 82 });
}
