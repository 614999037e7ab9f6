/**
 * `node test/bench/features.ts [BUILD…]`: times the features beside the levels in Chromium, by default in build/.
 * Each visit has an empty cache and a fast link, and each figure is the median of `RUNS` visits (default: 3).
 * Several builds take turns. `ONLY=TEXT` selects the features whose names contain TEXT.
 */
import { join, resolve } from "node:path";
import { chromium, type Page } from "@playwright/test";
import { drawIncident, drawPaper, INCIDENT_SUBJECTS } from "@workbook/labs";
import curricula from "../../docs/exam.json" with { type: "json" };
import { dataFiles } from "../../src/lab-files/generated.ts";
import { serveStaticSite } from "../../src/server/static-site.ts";
import { findChromium } from "../../src/tools/install/chromium.ts";
import { top } from "../structure/tree.ts";
import { median, runsOr } from "./measure.ts";

/** Each step is timed from the end of the one before it, and the first from the address. */
interface Feature {
  readonly address: string;
  readonly steps: Readonly<Record<string, (page: Page) => Promise<void>>>;
}

const PROMPT = '[data-terminal][data-busy="false"]';
const GRADE = '.lab-caption[data-digest][data-grading="false"][data-outdated="false"]';

const shows = (page: Page, selector: string): Promise<void> => page.locator(selector).first().waitFor();
const prints = (page: Page, text: string): Promise<void> =>
  page.locator("[data-terminal]").getByText(text).first().waitFor({ state: "attached" });
const press = (page: Page, name: string): Promise<void> =>
  page.getByRole("button", { name, exact: true }).first().click();

async function run(page: Page, line: string): Promise<void> {
  await page.locator(".xterm-helper-textarea").last().focus();
  await page.keyboard.insertText(`${line}; echo ended-$?`);
  await page.keyboard.press("Enter");
  await prints(page, "ended-0");
}

function incidentFeature(id: string): Feature {
  return {
    address: `incidents/?${id.replace("/", "=")}`,
    steps: {
      opens: (page) => shows(page, PROMPT),
      "is checked": async (page) => {
        await press(page, "Check my answer");
        await shows(page, ".wb-verdict[data-digest]");
      },
    },
  };
}

const paper = drawPaper({ exam: "cka", seed: 7 }, { exams: curricula.exams, source: dataFiles })!;

const FEATURES: Readonly<Record<string, Feature>> = {
  chapter: {
    address: "first-steps/",
    steps: {
      opens: (page) => shows(page, 'button:enabled:text-is("Run")'),
      "runs its first command": async (page) => {
        await press(page, "Run");
        await prints(page, "pod/hello created");
      },
    },
  },
  search: {
    address: "practice/",
    steps: {
      "finds a term": async (page) => {
        await page.getByRole("searchbox", { name: "Search" }).fill("conntrack");
        await shows(page, ".search-results a");
      },
    },
  },
  progress: { address: "progress/", steps: { opens: (page) => shows(page, 'button:enabled:has-text("Export")') } },
  playground: {
    address: "playground/",
    steps: { opens: (page) => shows(page, PROMPT), "runs a command": (page) => run(page, "kubectl get pods -A") },
  },
  incident: incidentFeature(drawIncident(dataFiles, { seed: 4242, level: 2 })!),
  ...Object.fromEntries(
    INCIDENT_SUBJECTS.map((subject) => [
      `incident on ${subject}`,
      incidentFeature(drawIncident(dataFiles, { subject, seed: 4242, level: 1 })!),
    ]),
  ),
  "full CKA paper": {
    address: `exam/?${paper.replace("/", "=")}`,
    steps: {
      opens: async (page) => {
        await press(page, "Start the clock");
        await shows(page, PROMPT);
      },
      "logs in to a task's host": async (page) => {
        await press(page, "Log in");
        await shows(page, ':text("You are on this host.")');
      },
    },
  },
  "project's last stage": {
    address: "embed/?lab=project/git",
    steps: {
      opens: (page) => shows(page, PROMPT),
      "is checked": async (page) => {
        await page.locator(".wb-apply").click();
        await shows(page, GRADE);
      },
    },
  },
  drill: {
    address: "drill/",
    steps: { "has a first result": (page) => page.getByRole("button", { name: /^Rollout of .*: failed/ }).waitFor() },
  },
};

async function visit(url: string, { address, steps }: Feature): Promise<readonly number[]> {
  const context = await browser.newContext({ viewport: { width: 1280, height: 720 }, serviceWorkers: "block" });
  context.setDefaultTimeout(120_000);
  const page = await context.newPage();
  const moments = [performance.now()];
  await page.goto(url + address, { waitUntil: "commit" });
  for (const step of Object.values(steps)) {
    await step(page);
    moments.push(performance.now());
  }
  await context.close();
  return moments.slice(1).map((moment, index) => moment - moments[index]!);
}

const builds = process.argv.length > 2 ? process.argv.slice(2) : [join(top, "build")];
const sites = await Promise.all(
  builds.map((directory) => serveStaticSite({ directory: resolve(directory), baseUrl: "/", port: 0 })),
);
const browser = await chromium.launch({ executablePath: findChromium() ?? "", args: ["--disable-gpu"] });
for (const [name, feature] of Object.entries(FEATURES)) {
  if (!name.includes(process.env["ONLY"] ?? "")) continue;
  const visits = sites.map((): (readonly number[])[] => []);
  for (let round = 0; round < runsOr(3); round++)
    for (const [index, { url }] of sites.entries()) visits[index]!.push(await visit(url, feature));
  for (const [index, step] of Object.keys(feature.steps).entries()) {
    const seconds = visits.map((own) => (median(own.map((millis) => millis[index]!)) / 1000).toFixed(1));
    console.log(`${name}: ${step}`.padEnd(48), seconds.map((figure) => `${figure} s`).join("  "));
  }
}
await browser.close();
for (const site of sites) site.close();
