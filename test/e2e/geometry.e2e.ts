// No text in a figure or a running lab overflows its box, overlaps other text or is smaller than 12 px, and no cluster is cut off. `npm run test:all` checks one chapter's
// figures, the drill and one lab. `npm run walk -- geometry` checks all, or the chapters and labs that ONLY lists, and writes its findings to test-results/geometry.txt.
// All labs share one page and one engine, and a stage's solved state is made by storing a passing result, so this does not
// show that its solution passes. The editor and the terminal are not checked. Without a Chinese font, such as
// fonts-wqy-microhei, it only warns.
import { appendFileSync } from "node:fs";
import { join } from "node:path";
import type { Page } from "@playwright/test";
import { type Lab, labOf, labs } from "@workbook/labs";
import { readPages } from "../../src/tools/site-data/book.ts";
import { addressOfLab, pageOfLab } from "../../src/tools/site-data/placement.ts";
import { languages } from "../../src/translations/languages.ts";
import { isAidedLevel } from "../../src/runtime/protocol/card.ts";
import { labsOf } from "../book/course-rules.ts";
import { top } from "../structure/tree.ts";
import { geometryProblems } from "./support/geometry.ts";
import { addInitScript } from "./support/init-script.ts";
import {
  axe,
  AXE,
  axeInDark,
  expect,
  test,
  hydrateAll,
  overflowOf,
  goToLab,
  waitForGrade,
  expectSolved,
} from "./support/page.ts";
import { reuseWorkers, showSolvedStage } from "./support/solved-state.ts";
import { solveLab } from "./support/solve-lab.ts";
import { waitForPicture } from "./support/workspace.ts";

const WIDE = { width: 1280, height: 720 };
const PHONE = { width: 390, height: 844 };

/** The parts of a running lab, except its editor and terminal. They are checked one by one, because some scroll below others. */
const PARTS = ".studio-bar, .lab-guide-head, .lab-step, .lab-caption, .lab-outcome .view, .wb-panel-head";

const pages = readPages(top);

test.use({ viewport: WIDE, reducedMotion: "reduce" });

const baseOf = (language: string): string => (language === "en" ? "" : `/${language}`);

/** Without a font, the browser draws the same narrow box for every character, and any text would fit. */
async function open(page: Page, language: string, path: string): Promise<void> {
  if (language === "zh-Hans" && (await page.evaluate(lookAlike, ["中", "文"]))) {
    const reason = "CHINESE TEXT IS NOT CHECKED: no font has it. On Debian, install fonts-wqy-microhei.";
    console.warn(reason);
    test.info().annotations.push({ type: "warning", description: reason });
  }
  await page.goto(baseOf(language) + path);
}

/** Runs in the page. */
function lookAlike(characters: readonly string[]): boolean {
  const pictures = characters.map((character) => {
    const canvas = document.createElement("canvas");
    canvas.getContext("2d")?.fillText(character, 0, 20);
    return canvas.toDataURL();
  });
  return new Set(pictures).size === 1;
}

/** Records the problems that last, with a screenshot, and lets the test go on. */
async function inspect(
  page: Page,
  what: string,
  find: () => Promise<readonly string[]>,
  timeout = 3000,
): Promise<void> {
  await page.evaluate(() => new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve))));
  let problems: readonly string[] = [];
  const place = `${what} at ${page.viewportSize()?.width} px in ${await page.locator("html").getAttribute("lang")}`;
  await expect
    .configure({ soft: true })
    .poll(async () => (problems = await find()), { message: place, timeout, intervals: [100, 200, 300] })
    .toEqual([]);
  if (problems.length === 0) return;
  const { outputDir } = test.info().project;
  await page.screenshot({ path: join(outputDir, "geometry", `${place.replaceAll(/\W+/g, "-")}.png`) });
  appendFileSync(join(outputDir, "geometry.txt"), problems.map((problem) => `${place}: ${problem}\n`).join(""));
}

/** An outage's page hides its figure and its second lab at first. */
async function revealCauses(page: Page): Promise<void> {
  await page.locator(".reveal").evaluateAll((parts) => parts.map((part) => part.toggleAttribute("open", true)));
}

async function inspectFigures(page: Page, language: string, { id, path }: (typeof pages)[number]): Promise<void> {
  await open(page, language, path);
  await hydrateAll(page);
  await revealCauses(page);
  await expect(page.locator(".lab-open:disabled, .quiz-served")).toHaveCount(0);
  // A large explorable keeps the server's width until the reader reaches it.
  for (const figure of await page.locator("article [data-explorable]:not([data-inline]):visible").all()) {
    await figure.evaluate((element) => element.scrollIntoView({ behavior: "instant", block: "center" }));
    await expect(figure.locator(".explore")).toHaveAttribute("data-status", "ready");
  }
  for (const size of [WIDE, PHONE]) {
    await page.setViewportSize(size);
    await inspect(page, id, () => geometryProblems(page.locator("article figure")));
    if (size === WIDE)
      await inspect(page, id, () => page.locator("article [data-explorable]").evaluateAll(tallFigures));
  }
  if ((await page.locator("article figure").count()) === 0) return;
  expect.soft(await axe(page, "article figure")).toEqual([]);
  // The colors are the same in each language.
  if (language === "en") expect.soft(await axeInDark(page, "article figure")).toEqual([]);
}

/** Runs in the page. An explorable's picture, controls and result must fit below the navigation bar together. */
function tallFigures(figures: readonly HTMLElement[]): readonly string[] {
  const room = innerHeight - (document.querySelector(".navbar")?.clientHeight ?? 0);
  return figures
    .filter(({ offsetHeight }) => offsetHeight > room)
    .map(({ dataset, offsetHeight }) => `${dataset["explorable"]} is ${offsetHeight - room} px too tall`);
}

async function inspectLabs(page: Page, language: string, wanted: readonly Lab[]): Promise<void> {
  await addInitScript(page, reuseWorkers);
  await open(page, language, addressOfLab(pages, wanted[0].id));
  await hydrateAll(page);
  await revealCauses(page);
  await expect(page.locator("[data-lab] .button-main").first()).toBeEnabled();
  // The rest of the chapter would be laid out again for each size.
  await page.addStyleTag({
    content: ".markdown { display: none }",
  });
  for (const lab of wanted) await test.step(lab.id, () => inspectLab(page, lab, language));
}

async function inspectLab(page: Page, lab: Lab, language: string): Promise<void> {
  const frame = await goToLab(page, baseOf(language) + (pageOfLab(pages, lab.id)?.path ?? "/labs/"), lab.id);
  if (lab.stage === undefined) await waitForGrade(frame);
  await waitForPicture(frame);
  const find = () => geometryProblems(frame.locator(PARTS));
  await inspect(page, `${lab.id}, started`, () => frame.evaluate(hiddenWorkIn));
  await inspect(page, `${lab.id}, opened`, find);
  await page.setViewportSize(PHONE);
  await inspect(page, `${lab.id}, opened`, find);
  await (lab.stage === undefined ? solveLab(frame, lab) : showSolvedStage(page, lab));
  await expectSolved(frame);
  await waitForPicture(frame);
  await inspect(page, `${lab.id}, solved`, find);
  await page.setViewportSize(WIDE);
  await inspect(page, `${lab.id}, solved`, find);
}

/** Runs in the page. The first question and Help must be in view without scrolling. */
function hiddenWorkIn(frame: Element): readonly string[] {
  return [".lab-question", ".lab-guide-head > button:last-child"].flatMap((selector) => {
    const element = frame.querySelector(selector);
    if (element === null) return [];
    const { left, top: y } = element.getBoundingClientRect();
    return element.contains(document.elementFromPoint(left + 5, y + 15))
      ? []
      : [`${selector} is out of view ${Math.round(y)}`];
  });
}

test("the geometry check finds each kind of problem", async ({ page }) => {
  await page.setContent(`<figure>
    <svg width="200" height="90"><rect x="40" width="60" height="30" /><text x="20" y="20">much too long</text><text y="60">one</text><text y="62">two</text></svg>
    <svg width="100" viewBox="0 0 200 40"><text y="20">tiny</text></svg>
    <div style="height: 8px; overflow: hidden">half</div>
    <div style="height: 20px"><div class="map-stage"><div data-part style="height: 40px"></div></div></div>
    <div style="display: flex"><b style="width: 40px; overflow: hidden; text-overflow: ellipsis">shortened</b>beside</div>
  </figure>`);
  const problems = [
    '"much too long" overflows its box',
    '"one" overlaps "two"',
    '"tiny" is 8.0 px',
    '"half" overflows its box',
    "the cluster is cut off",
  ];
  expect(await geometryProblems(page.locator("figure"))).toEqual(problems.map((problem) => `figure 1: ${problem}`));
  // No font has the last two characters.
  expect(await page.evaluate(lookAlike, ["a", "b"])).toBe(false);
  expect(await page.evaluate(lookAlike, ["\u{50001}", "\u{50002}"])).toBe(true);
});

const only = process.env["ONLY"]?.split(/[\s,]+/).filter((name) => name !== "");
const unknown = only?.filter((name) => ![...pages, ...labs].some(({ id }) => id === name)) ?? [];
if (unknown.length > 0) throw new Error(`ONLY must list chapters and labs, found ${unknown.join(", ")}`);

const placed = pages.flatMap((chapter) =>
  labsOf(chapter).filter(
    (lab) => !isAidedLevel(lab) && (only?.some((name) => name === lab.id || name === chapter.id) ?? true),
  ),
);
const unplaced = labs.filter(({ id }) => pageOfLab(pages, id) === undefined && (only?.includes(id) ?? true));
const wanted = [...placed, ...unplaced];

for (const language of ["en", ...languages()])
  test.describe(`in ${language}`, () => {
    for (const chapter of pages.filter(({ id }) => only?.includes(id) ?? true))
      test(
        `the figures of ${chapter.id} are tidy`,
        { tag: chapter.id === "kube-proxy" && language === "en" ? AXE.tag : [AXE.tag, "@walk"] },
        ({ page }) => inspectFigures(page, language, chapter),
      );

    if (wanted.length > 0)
      test("the labs are tidy, opened and solved", { tag: "@walk" }, async ({ page }) => {
        test.setTimeout(60_000 * (wanted.length + 1));
        page.setDefaultTimeout(60_000);
        await inspectLabs(page, language, wanted);
      });
  });

test("the drill's page is tidy in Chinese", async ({ page }) => {
  await open(page, "zh-Hans", "/drill/");
  await page.locator(".drill-picture").waitFor();
  for (const size of [WIDE, PHONE]) {
    await page.setViewportSize(size);
    await inspect(page, "drill", () => geometryProblems(page.locator(".drill-source, .drill-summary, .drill-replays")));
    expect(await overflowOf(page.locator("html"))).toBe(0);
  }
});

test("one lab is tidy in Chinese, opened and solved", ({ page }) =>
  inspectLabs(page, "zh-Hans", [labOf("first-steps/fix-two-pods")!]));
