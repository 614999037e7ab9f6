// A Chromium for the browser tests: one found on the machine, else Debian's package when we are root, else Playwright's download.
import { spawnSync } from "node:child_process";
import { existsSync, readdirSync } from "node:fs";
import { homedir } from "node:os";
import { delimiter, join } from "node:path";
import { main, PlainError, root, run } from "../run.ts";

/** The headless shell comes first: the full browser builds a window for every test, which costs more than a second of CPU. */
const names = [
  "chromium-headless-shell",
  "chrome-headless-shell",
  "chromium",
  "chromium-browser",
  "google-chrome",
  "google-chrome-stable",
  "chrome",
];
const macApps = ["Google Chrome", "Chromium", "Microsoft Edge"];
const windowsApps = [
  "Google/Chrome/Application/chrome.exe",
  "Chromium/Application/chrome.exe",
  "Microsoft/Edge/Application/msedge.exe",
];

const isWindows = process.platform === "win32";
const programs = names.map((name) => (isWindows ? `${name}.exe` : name));

/** @returns the path of a Chromium that starts */
export async function ensureChromium(): Promise<string> {
  const found = findChromium();
  if (found !== undefined) return found;
  const chosen = process.env["CHROMIUM"] ?? "";
  if (chosen !== "") throw new PlainError(`CHROMIUM is set to ${chosen}, which does not start as Chromium.`);
  const canUseApt = process.getuid?.() === 0 && existsSync("/usr/bin/apt-get");
  for (const install of canUseApt ? [installWithApt, installWithPlaywright] : [installWithPlaywright]) {
    await install();
    const installed = findChromium();
    if (installed !== undefined) return installed;
  }
  if (process.platform === "linux" && fromPlaywright().some((path) => existsSync(path)))
    throw new PlainError(
      "The downloaded Chromium does not start, so the browser tests cannot run. Install its system libraries with `npx playwright install-deps chromium`, which needs root, or set CHROMIUM to another browser's path.",
    );
  throw new PlainError(
    "The browser tests need Chromium, which could not be downloaded or does not start. Install it (Debian: sudo apt-get install chromium) or set CHROMIUM to its path.",
  );
}

async function installWithApt(): Promise<void> {
  console.log("Installing Chromium with apt-get …");
  const quiet = { DEBIAN_FRONTEND: "noninteractive" };
  await run("apt-get", ["update", "-qq"], quiet);
  for (const name of ["chromium-headless-shell", "chromium"])
    if ((await run("apt-get", ["install", "-y", "-qq", "--no-install-recommends", name], quiet)) === 0) break;
}

async function installWithPlaywright(): Promise<void> {
  console.log(`Downloading Chromium to ${playwrightCache()} …`);
  await run(process.execPath, [
    join(root, "node_modules/@playwright/test/cli.js"),
    "install",
    "chromium-headless-shell",
  ]);
}

export function findChromium(): string | undefined {
  const chosen = process.env["CHROMIUM"];
  if (chosen !== undefined && chosen !== "") return starts(chosen) ? chosen : undefined;
  return [...onPath(), ...fromPlaywright(), ...applications()].find((path) => existsSync(path) && starts(path));
}

function onPath(): readonly string[] {
  const folders = (process.env["PATH"] ?? "").split(delimiter).filter((folder) => folder !== "");
  return programs.flatMap((name) => folders.map((folder) => join(folder, name)));
}

/** Browsers that Playwright has downloaded: headless shells first, and the newest first. */
function fromPlaywright(): readonly string[] {
  const files = [...programs, macProgram("Google Chrome for Testing"), macProgram("Chromium")];
  const builds = entriesOf(playwrightCache(), "chromium").flatMap((revision) => entriesOf(revision, "chrome-"));
  return builds.flatMap((build) => files.map((file) => join(build, file)));
}

/** Source: playwright-core, server/registry. */
function playwrightCache(): string {
  const { PLAYWRIGHT_BROWSERS_PATH: chosen = "", LOCALAPPDATA, XDG_CACHE_HOME } = process.env;
  if (chosen === "0") return join(root, "node_modules/playwright-core/.local-browsers");
  if (chosen !== "") return chosen;
  if (isWindows) return join(LOCALAPPDATA ?? join(homedir(), "AppData/Local"), "ms-playwright");
  if (process.platform === "darwin") return join(homedir(), "Library/Caches/ms-playwright");
  return join(XDG_CACHE_HOME ?? join(homedir(), ".cache"), "ms-playwright");
}

/** @returns the paths of the subdirectories whose names begin so, in descending order */
function entriesOf(directory: string, prefix: string): string[] {
  const entries = existsSync(directory) ? readdirSync(directory, { withFileTypes: true }) : [];
  const matching = entries.filter((entry) => !entry.isFile() && entry.name.startsWith(prefix));
  return matching
    .map(({ name }) => join(directory, name))
    .toSorted()
    .toReversed();
}

/** Where the installers for Windows and macOS put a browser, for one user or for all. */
function applications(): readonly string[] {
  if (process.platform === "linux") return [];
  const directories = isWindows
    ? ["LOCALAPPDATA", "ProgramFiles", "ProgramFiles(x86)"].flatMap((name) => process.env[name] ?? [])
    : [join(homedir(), "Applications"), "/Applications"];
  const files = isWindows ? windowsApps : macApps.map(macProgram);
  return files.flatMap((file) => directories.map((directory) => join(directory, file)));
}

function macProgram(name: string): string {
  return `${name}.app/Contents/MacOS/${name}`;
}

/** A stub (Ubuntu's chromium-browser without snap) exists but does not start. */
function starts(path: string): boolean {
  // On Windows, `--version` opens a window and prints nothing.
  if (isWindows) return existsSync(path);
  const { status, stdout } = spawnSync(path, ["--version"], { encoding: "utf8", timeout: 20_000 });
  return status === 0 && /chrom|edge/i.test(stdout);
}

if (import.meta.main) await main(async () => console.log(await ensureChromium()));
