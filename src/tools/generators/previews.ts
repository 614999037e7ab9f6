// Makes images from the built site.
//   npm run previews -- [ID… | --all]   the gallery's pictures, which are committed; without ids, the missing ones. Needs ffmpeg.
//   npm run previews -- series-etcd     the same for a subject of the home page
//   npm run previews -- link-previews   the link previews of the home page and the subjects, which are committed too
//   npm run previews -- --links         those of the explorables, which go only into build/
import { chromium } from "@playwright/test";
import { cpSync, existsSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { parseArgs } from "node:util";
import type { ExplorableCard } from "../../runtime/protocol/explorable.ts";
import { SUBJECTS, type SubjectId } from "../../ui/contents/subjects.ts";
import { ensureChromium } from "../install/chromium.ts";
import { serveStaticSite } from "../../server/static-site.ts";
import { readSelection } from "../site-data/gallery.ts";
import { captureLoop, captureStill, type CapturedFrame, openFigure, SCHEMES, writeWebp } from "./capture-figure.ts";
import { captureLevel } from "./capture-level.ts";
import { addLinkPreviews, storeLinkPreviews } from "./link-previews.ts";
import { publicUrlOf } from "./preview-tags.ts";

const ROOT = join(import.meta.dirname, "../../..");
const BUILD = join(ROOT, "build");
const PREVIEWS = join(ROOT, "static/img/previews");
/** They are made from the subjects' pictures, so they come last. */
const LINK_PREVIEWS = "link-previews";

const built = join(BUILD, "explore");
if (!existsSync(built)) throw new Error("There is no built site. Run `npm run build` first.");
const explorables = readdirSync(built).filter((name) => !name.includes("."));
const subjects = new Map(SUBJECTS.map((subject) => [`series-${subject}`, subject]));
const pictures = [...explorables, ...subjects.keys()];
const known = [...pictures, LINK_PREVIEWS];
const { featured } = readSelection(ROOT);
const { values, positionals } = parseArgs({
  options: { all: { type: "boolean" }, links: { type: "boolean" } },
  allowPositionals: true,
});
const requested = values.all === true ? known : positionals;
if (values.links === true && requested.length > 0) throw new Error("--links takes no other argument.");
const unknown = requested.find((id) => !known.includes(id));
if (unknown !== undefined)
  throw new Error(`The built site has no explorable or series "${unknown}". It has ${known.join(", ")}.`);

const browser = await chromium.launch({ executablePath: await ensureChromium(), args: ["--no-sandbox"] });
const site = await serveStaticSite({ directory: BUILD, baseUrl: publicUrlOf(BUILD).pathname, port: 0 });
if (values.links === true) {
  await addLinkPreviews(browser, BUILD, explorables);
  console.log(`Added link previews for ${publicUrlOf(BUILD).href} to build/.`);
} else {
  for (const id of pictures.filter((one) => (requested.length > 0 ? requested.includes(one) : isIncomplete(one)))) {
    const subject = subjects.get(id);
    await (subject === undefined ? writeTiles(id) : writeSubject(subject));
  }
  if (requested.includes(LINK_PREVIEWS)) {
    await storeLinkPreviews(browser, { directory: BUILD, url: site.url });
    console.log("Wrote the link previews of the home page and the subjects.");
  }
  cpSync(PREVIEWS, join(BUILD, "img/previews"), { recursive: true });
}
await browser.close();
site.close();

function isIncomplete(id: string): boolean {
  return !existsSync(
    join(PREVIEWS, featured.includes(id) || subjects.has(id) ? `${id}-loop-dark.webp` : `${id}-dark.webp`),
  );
}

/** Writes a figure's stills, and its loops if it is featured. */
async function writeTiles(id: string): Promise<void> {
  const page = await browser.newPage({
    viewport: { width: 660, height: 1000 },
    deviceScaleFactor: 1.5,
    reducedMotion: "reduce",
    serviceWorkers: "block",
    bypassCSP: true,
  });
  const card = page.waitForResponse(`**/explorable-${id}.*.json`);
  await openFigure(page, `${site.url}explore/${id}/`);
  const { spec } = (await (await card).json()) as ExplorableCard;
  const still = await captureStill(page, spec);
  const loop = featured.includes(id) ? await captureLoop(page, spec) : [];
  await page.close();
  writeImages(id, still, loop);
}

async function writeSubject(subject: SubjectId): Promise<void> {
  const page = await browser.newPage({ reducedMotion: "reduce", serviceWorkers: "block", bypassCSP: true });
  const { still, loop } = await captureLevel(page, { siteUrl: site.url, subject });
  await page.close();
  writeImages(`series-${subject}`, still, loop);
}

function writeImages(id: string, still: CapturedFrame, loop: readonly CapturedFrame[]): void {
  for (const scheme of SCHEMES) {
    const images = loop.map((frame) => frame[scheme]);
    writeWebp(join(PREVIEWS, `${id}-${scheme}.webp`), [still[scheme]]);
    if (images.length > 0) writeWebp(join(PREVIEWS, `${id}-loop-${scheme}.webp`), images);
  }
  console.log(`Wrote the previews of ${id}.`);
}
