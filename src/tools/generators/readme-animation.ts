// Records a level of the built site for the README. It needs ffmpeg.
// Each frame waits for the page, so a slow machine records the same animation.
import { chromium } from "@playwright/test";
import { execFileSync } from "node:child_process";
import { join } from "node:path";
import { ensureChromium } from "../install/chromium.ts";
import { serveStaticSite } from "../../server/static-site.ts";

const ROOT = join(import.meta.dirname, "../../..");
const LEVEL = "termination/save-the-requests";
const FRAMES_PER_SECOND = 10;
const DRAG = { pixels: 12, stepsMax: 40 };
/** A screenshot has no pointer, so the page draws one. */
const STYLE = `
  * { transition: none !important }
  html::after {
    content: ""; position: fixed; z-index: 9999; left: var(--pointer-x); top: var(--pointer-y);
    width: 22px; height: 32px; background: #111; pointer-events: none;
    clip-path: polygon(0 0, 100% 62%, 58% 64%, 80% 94%, 62% 100%, 40% 70%, 0 88%);
  }`;

const site = await serveStaticSite({ directory: join(ROOT, "build"), baseUrl: "/", port: 0 });
const browser = await chromium.launch({ executablePath: await ensureChromium() });
const page = await browser.newPage({
  viewport: { width: 1100, height: 660 },
  serviceWorkers: "block",
  bypassCSP: true,
});
const frames: Buffer[] = [];
try {
  page.setDefaultTimeout(120_000);
  await page.goto(`${site.url}embed/?lab=${LEVEL}`);
  await page.addStyleTag({ content: STYLE });
  await page.locator('.level-outcome[data-graded][data-drawing="false"] [data-held="true"]').waitFor();
  await dragToTheGoal();
  await showTheWin();
} finally {
  await browser.close();
  site.close();
}
const input = ["-f", "image2pipe", "-framerate", String(FRAMES_PER_SECOND), "-i", "-"];
const filter = "split[a][b];[a]palettegen=128[colors];[b][colors]paletteuse=dither=none";
execFileSync("ffmpeg", ["-y", "-v", "error", ...input, "-vf", filter, join(ROOT, "docs/contributing/demo.gif")], {
  input: Buffer.concat(frames),
});

async function dragToTheGoal(): Promise<void> {
  const knob = await page.locator(".lab-picture .drawing-knob").boundingBox();
  if (knob === null) throw new Error(`${LEVEL} has nothing to drag.`);
  const x = knob.x + knob.width / 2;
  const y = knob.y + knob.height * 0.7;
  await pointAt(x, y);
  await capture(2 * FRAMES_PER_SECOND);
  await page.mouse.down();
  const file = page.locator(".wb-text");
  const unmet = page.locator('.level-goal li:not([data-state="met"])');
  for (let step = 1; step <= DRAG.stepsMax && (await unmet.count()) > 0; step++) {
    const text = await file.inputValue();
    const graded = await page.locator(".level-outcome").getAttribute("data-graded");
    await pointAt(x + step * DRAG.pixels, y);
    if ((await file.inputValue()) !== text)
      await page.locator(`.level-outcome[data-drawing="false"]:not([data-graded="${graded}"])`).waitFor();
    await capture(2);
  }
}

async function showTheWin(): Promise<void> {
  await page.addStyleTag({ content: "* { animation-play-state: paused !important }" });
  await page.mouse.up();
  await page.locator(".level-win").waitFor();
  for (let frame = 0; frame < 2 * FRAMES_PER_SECOND; frame++) {
    await page.evaluate(
      (millis) => {
        for (const animation of document.getAnimations()) animation.currentTime = millis;
      },
      (1000 * frame) / FRAMES_PER_SECOND,
    );
    await capture(1);
  }
  await capture(2 * FRAMES_PER_SECOND);
}

async function pointAt(x: number, y: number): Promise<void> {
  await page.mouse.move(x, y);
  await page.addStyleTag({ content: `html::after { --pointer-x: ${x}px; --pointer-y: ${y}px }` });
}

async function capture(count: number): Promise<void> {
  const image = await page.screenshot();
  frames.push(...Array.from({ length: count }, () => image));
}
