// `npm run animation`: records a lab of the built site for the README. It needs ffmpeg and an idle machine.
import { chromium, type Page } from "@playwright/test";
import { execFileSync } from "node:child_process";
import { mkdtempSync, readFileSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { removePath } from "../../disk/files.mjs";
import { ensureChromium } from "../install/chromium.mjs";
import { serveStaticSite } from "../../server/static-site.mjs";

const ROOT = join(import.meta.dirname, "../../..");
const LAB = "first-steps/fix-two-pods";
const FRAMES_PER_SECOND = 8;

const site = await serveStaticSite({ directory: join(ROOT, "build"), baseUrl: "/", port: 0 });
const browser = await chromium.launch({ executablePath: await ensureChromium() });
const directory = mkdtempSync(join(tmpdir(), "workbook-animation-"));
try {
  const page = await browser.newPage({
    viewport: { width: 1280, height: 720 },
    serviceWorkers: "block",
    permissions: ["clipboard-read", "clipboard-write"],
  });
  await page.goto(`${site.url}embed/?lab=${LAB}`);
  await page.locator("[data-ready]").waitFor();
  // Monaco loads on the first click in the editor.
  await page.getByLabel("pods.yaml", { exact: true }).click();
  await page.locator(".monaco-editor .view-line").first().waitFor();
  await record(page);
} finally {
  await browser.close();
  site.close();
  removePath(directory);
}

async function record(page: Page): Promise<void> {
  const devTools = await page.context().newCDPSession(page);
  const startedAt = Date.now();
  let count = 0;
  devTools.on("Page.screencastFrame", ({ data, sessionId }) => {
    // The browser sends frames at irregular times, so each one fills the slots that are due.
    const due = ((Date.now() - startedAt) / 1000) * FRAMES_PER_SECOND;
    for (; count < due; count++) writeFileSync(join(directory, `${count}.png`), data, "base64");
    // The last frame can arrive while the browser is closing.
    devTools.send("Page.screencastFrameAck", { sessionId }).catch(() => {});
  });
  await devTools.send("Page.startScreencast", { format: "png" });
  await solveTheLab(page);
  await devTools.send("Page.stopScreencast");

  // A page that stands still sends no frames, so the last one is held.
  const filter =
    "tpad=stop_mode=clone:stop_duration=3,split[a][b];[a]palettegen=128[colors];[b][colors]paletteuse=dither=none";
  const input = ["-framerate", String(FRAMES_PER_SECOND), "-i", join(directory, "%d.png")];
  execFileSync("ffmpeg", ["-y", "-v", "error", ...input, "-vf", filter, join(ROOT, "docs/contributing/demo.gif")]);
}

async function solveTheLab(page: Page): Promise<void> {
  await page.locator(".xterm-helper-textarea").focus();
  await page.keyboard.type("kubectl get pods\n", { delay: 70 });
  await page.waitForTimeout(3000);

  const solution = readFileSync(join(ROOT, "labs/chapters", LAB, "solution/pods.yaml"), "utf8");
  await page.evaluate(`navigator.clipboard.writeText(${JSON.stringify(solution)})`);
  await page.locator(".monaco-editor .view-line").first().click();
  await page.keyboard.press("ControlOrMeta+A");
  await page.keyboard.press("ControlOrMeta+V");
  await page.waitForTimeout(1500);

  await page.getByRole("button", { name: "Apply", exact: true }).click();
  await page.locator('.lab-guide[data-solved="true"]').waitFor();
  await page.locator(':not([data-side="before"]) > .wb-clip[data-held="true"]').waitFor();
  await page.waitForTimeout(3000);
}
