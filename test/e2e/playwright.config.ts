import { join } from "node:path";
import { defineConfig } from "@playwright/test";
import { findChromium } from "../../src/tools/install/chromium.ts";

const baseURL = process.env["E2E_URL"] ?? "http://localhost:4173";
const skipped = process.env["WALK"] === undefined ? [/@walk/] : [];

// The workers inherit the variable, so the search runs once.
const executablePath = (process.env["CHROMIUM"] ??= findChromium() ?? "/usr/bin/chromium");

/** The browser tests: a built site (`npm run build`) and the machine's Chromium. What is tagged `@walk` runs with `npm run walk` only. */
export default defineConfig({
  testDir: ".",
  testMatch: "*.e2e.ts",
  globalSetup: "./serve.ts",
  // Node.js strips the types of these two thousand files much faster than Babel. It also lets the site's tools,
  // which Babel turns into CommonJS, require the ES modules of these folders of src.
  build: {
    external: ["engine", "labs", "src/lab-files", "src/translations", "src/disk"].map((name) =>
      join(import.meta.dirname, "../..", name, "**").replaceAll("\\", "/"),
    ),
  },
  outputDir: "../../test-results",
  workers: 2,
  fullyParallel: true,
  grepInvert: skipped,
  // A second try never hides an accessibility violation: see `violationsOf` in page.ts.
  retries: 1,
  // A busy machine can be ten times slower, so these timeouts are generous and do not test performance.
  timeout: 240_000,
  expect: { timeout: 90_000 },
  forbidOnly: true,
  reporter: "list",
  use: {
    baseURL,
    // Loading Monaco for every lab would be slow. input.e2e.ts tests it.
    storageState: {
      cookies: [],
      origins: [
        { origin: new URL(baseURL).origin, localStorage: [{ name: "workbook.preference.editor", value: "plain" }] },
      ],
    },
    viewport: { width: 1280, height: 860 },
    serviceWorkers: "block",
    permissions: ["clipboard-read", "clipboard-write"],
    trace: "on-first-retry",
    launchOptions: {
      executablePath,
      args: [
        ...["--no-sandbox", "--disable-gpu", "--disable-quic", "--no-first-run"],
        ...["--disable-background-networking", "--disable-component-update", "--disable-sync"],
        // A page lives for seconds here. So it takes over the process of the page before.
        "--process-per-site",
      ],
    },
  },
});
