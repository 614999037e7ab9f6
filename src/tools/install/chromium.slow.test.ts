// The search runs in a copy of the tools, as a user who is not root. A script takes the place of Playwright's download.
import { spawnSync } from "node:child_process";
import { cpSync, mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { afterEach, beforeEach, expect, test } from "vitest";

const BROWSER = "#!/bin/sh\necho Chromium 156\n";
const INSTALLER = "node_modules/@playwright/test/cli.js";

let home = "";
beforeEach(() => {
  home = realpathSync(mkdtempSync(join(tmpdir(), "workbook-chromium-")));
  for (const path of ["package.json", "disk", "platform", "tools/run.ts", "tools/install"])
    cpSync(join(import.meta.dirname, "../..", path), join(home, "src", path), { recursive: true });
});
afterEach(() => rmSync(home, { recursive: true }));

function write(name: string, text: string): void {
  mkdirSync(dirname(join(home, name)), { recursive: true });
  writeFileSync(join(home, name), text, { mode: 0o755 });
}

function outputOn(platform: string): string {
  const script = `await import("node:child_process");
    Object.defineProperties(process, { platform: { value: "${platform}" }, getuid: { value: () => 1000 } });
    console.log(await (await import("./src/tools/install/chromium.ts")).ensureChromium());`;
  const env = {
    HOME: home,
    PATH: join(home, "bin"),
    LOCALAPPDATA: join(home, "local"),
    "ProgramFiles(x86)": join(home, "x86"),
  };
  const { stdout, stderr } = spawnSync(process.execPath, ["--input-type=module", "-e", script], {
    cwd: home,
    env,
    encoding: "utf8",
  });
  return stdout + stderr;
}

test.each([
  ["linux", ".cache/ms-playwright/chromium-1/chrome-linux-arm64/chrome"],
  [
    "darwin",
    "Library/Caches/ms-playwright/chromium_headless_shell-1/chrome-headless-shell-mac-arm64/chrome-headless-shell",
  ],
  [
    "darwin",
    "Library/Caches/ms-playwright/chromium-1/chrome-mac-x64/Google Chrome for Testing.app/Contents/MacOS/Google Chrome for Testing",
  ],
  ["darwin", "Applications/Google Chrome.app/Contents/MacOS/Google Chrome"],
  ["win32", "bin/chrome.exe"],
  ["win32", "local/ms-playwright/chromium-1/chrome-win64/chrome.exe"],
  ["win32", "local/Google/Chrome/Application/chrome.exe"],
  ["win32", "x86/Microsoft/Edge/Application/msedge.exe"],
])("%s finds %s", (platform, path) => {
  write(path, platform === "win32" ? "" : BROWSER);
  expect(outputOn(platform)).toBe(`${join(home, path)}\n`);
});

test("Playwright installs a missing browser, and its failure is explained", () => {
  write(INSTALLER, "process.exit(1);");
  expect(outputOn("linux")).toContain("set CHROMIUM to its path");
  const path = "ms-playwright/chromium_headless_shell-1/chrome-headless-shell-linux64/chrome-headless-shell";
  write(`download/${path}`, BROWSER);
  write(INSTALLER, 'require("node:fs").renameSync("download", ".cache");');
  expect(outputOn("linux")).toContain(join(home, ".cache", path));
});

test("a downloaded browser that does not start gets the command that installs its libraries", () => {
  write(".cache/ms-playwright/chromium-1/chrome-linux64/chrome", "#!/bin/sh\nexit 127\n");
  write(INSTALLER, "");
  expect(outputOn("linux")).toContain("playwright install-deps");
});
