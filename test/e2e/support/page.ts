import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";
import { AxeBuilder } from "@axe-core/playwright";
import { expect, type Locator, type Page } from "@playwright/test";
import { labs, NOT_SURE } from "@workbook/labs";
import { PROGRESS_SCHEMA } from "../../../src/runtime/storage/progress.ts";
import { answerOf } from "../../../src/cards/lab-cards.ts";
import { addInitScript } from "./init-script.ts";
import { slowFrames } from "./slow-frames.ts";
import { test as base } from "./warm-profile.ts";

export const chapter = "/probes/";
/** Its labs are graded in one run. Opening one of `chapter` starts a grade of up to 1,000. */
export const firstChapter = "/first-steps/";
/** Opens a lab without its chapter, which saves over a second of CPU for each load and each axe run. */
export const embedPath = "/embed/";
/** For every test that calls `axe`, so that `--grep @axe` selects them. */
export const AXE = { tag: "@axe" };
/** For a test that examines single frames. The others run with `slowFrames`. */
export const EVERY_FRAME = { tag: "@every-frame" };

/** For a test of what a page fetches while it is idle. In the others the reader saves data, so that a page loads only what it needs. */
export const PREFETCH = { tag: "@prefetch" };

function saveData(): void {
  Object.defineProperty(navigator, "connection", { value: { saveData: true, effectiveType: "4g" } });
}

/** `CPU_SLOWDOWN=4` makes the page four times slower, which brings out races. */
async function slowProcessor(page: Page): Promise<void> {
  const rate = Number(process.env["CPU_SLOWDOWN"] ?? 1);
  if (rate > 1) await (await page.context().newCDPSession(page)).send("Emulation.setCPUThrottlingRate", { rate });
}

/** Fails a test on a console error, a blocked file or a request to another host. */
export const test = base.extend<{ page: Page }>({
  page: async ({ page, baseURL }, use) => {
    const errors: string[] = [];
    page.on("pageerror", (error) => errors.push(error.message));
    page.on("console", (message) => {
      // Playwright's own scripts enter the Browser view's sandboxed frame (microsoft/playwright#33343).
      // browser-view.e2e.ts checks that the frame's content runs none.
      const isFromFrame = message.text().startsWith("Blocked script execution in 'about:srcdoc'");
      if (message.type() === "error" && !isFromFrame) errors.push(message.text());
    });
    page.on("request", (request) => {
      const url = request.url();
      if (/^https?:/.test(url) && !url.startsWith(baseURL ?? "")) errors.push(`foreign request: ${url}`);
    });
    if (!base.info().tags.includes(EVERY_FRAME.tag)) await addInitScript(page, slowFrames);
    if (!base.info().tags.includes(PREFETCH.tag)) await addInitScript(page, saveData);
    await slowProcessor(page);
    await use(page);
    expect(errors).toEqual([]);
  },
});

export { expect };

/** Locates a lab's card in its chapter. */
export function labOf(page: Page, id: string): Locator {
  return page.locator(`[data-lab="${id}"]`).first();
}

/** Hydrates the labs, quizzes and views that are far from the window too, as a search in the page does. */
export async function hydrateAll(page: Page): Promise<void> {
  await expect(page.locator("html")).toHaveAttribute("data-has-hydrated", "true");
  await page.dispatchEvent("body", "keydown", { key: "f", ctrlKey: true });
}

/** Scrolls to a lab or a quiz, and waits until the page's script has taken it over. Before that, it cannot keep what is entered. */
export async function scrollToHydrated(box: Locator): Promise<Locator> {
  await box.evaluate((element) => element.scrollIntoView({ behavior: "instant" }));
  await expect(box.locator(".lab-open, .quiz-buttons .button-text").first()).toBeEnabled();
  return box;
}

/** Starts a lab from its box, and waits for its cluster. Returns the running lab. */
export async function startLab(box: Locator): Promise<Locator> {
  const id = String(await box.getAttribute("data-lab"));
  await scrollToHydrated(box);
  await box.getByRole("button", { name: /Start the lab|Continue the lab|^Play/ }).click();
  return waitForLab(box.page(), id);
}

/** Opens a lab without loading the page again. */
export async function goToLab(page: Page, path: string, id: string): Promise<Locator> {
  await page.evaluate((address) => {
    history.replaceState({}, "", address);
    dispatchEvent(new PopStateEvent("popstate", { state: {} }));
  }, `${path}?lab=${id}`);
  return waitForLab(page, id);
}

export async function waitForLab(page: Page, id: string): Promise<Locator> {
  const bench = page.locator(`[data-bench="${id}"]`);
  await expect(bench.locator("[data-ready]")).toBeVisible();
  return bench;
}

/** The lab at its own address, with saved answers and work. A question without an answer is answered "not sure". */
export async function openLab(
  page: Page,
  path: string,
  id: string,
  {
    answers: savedAnswers = {},
    ...work
  }: { answers?: Readonly<Record<string, unknown>>; hints?: number; attempts?: number } = {},
): Promise<Locator> {
  const lab = labs.find((candidate) => candidate.id === id);
  if (lab === undefined) throw new Error(`there is no lab ${id}`);
  const answers = Object.fromEntries(
    lab.predictions.map((question) => [question.id, answerOf(savedAnswers[question.id] ?? NOT_SURE)]),
  );
  const empty = { passed: false, points: 0, maxPoints: 0, attempts: 0, hints: 0, files: {}, savedAt: 1 };
  const progress = {
    schema: PROGRESS_SCHEMA,
    items: {},
    labs: { [id]: { ...empty, ...work, version: lab.version, answers } },
  };
  await addInitScript(
    page,
    (text) => {
      if (localStorage.getItem("workbook.record") === null) localStorage.setItem("workbook.record", text);
    },
    JSON.stringify(progress),
  );
  await page.goto(`${path}?lab=${id}`);
  return waitForLab(page, id);
}

/** From the next load on, labs have the clock, the views, the latest event, Split and the choice of editor. */
export async function showTools(page: Page): Promise<void> {
  await addInitScript(page, () => localStorage.setItem("workbook.preference.lab.tools", "shown"));
}

export async function apply(lab: Locator): Promise<void> {
  await lab.locator(".wb-apply").click();
}

/** The sentence below the picture. */
export function captionOf(lab: Locator): Locator {
  return lab.locator(".lab-caption");
}

/** Waits for the whole grade of the present work. */
export async function waitForGrade(lab: Locator): Promise<void> {
  await expect(lab.locator('.lab-caption[data-digest][data-grading="false"][data-outdated="false"]')).toBeVisible();
}

export async function expectSolved(lab: Locator): Promise<void> {
  await expect(lab.locator('.lab-guide[data-solved="true"]')).toBeAttached();
}

export async function openHelp(lab: Locator): Promise<void> {
  await lab.getByRole("button", { name: "Help", exact: true }).click();
}

/** Below an editor, the terminal has only a few lines until it is used. */
export async function enlargeTerminal(lab: Locator): Promise<void> {
  await lab.locator(".xterm-helper-textarea").focus();
}

export async function closeLab(bench: Locator): Promise<void> {
  await bench.locator(".studio-back").click();
  await expect(bench).toBeHidden();
}

/** Brings a pane to the front on a screen so small that the panes are tabs. A lab has no tabs. */
export async function showPane(lab: Locator, pane: "task" | "files" | "terminal" | "cluster"): Promise<void> {
  const tab = lab.locator(`[data-pane="${pane}"]`);
  if (await tab.isVisible()) await tab.click();
}

/** Sets the clock, which a lab has after `showTools`. It offers speed and steps only once it has started. */
export async function setPace(lab: Locator, pace: 0 | 1 | 20): Promise<void> {
  const clock = lab.locator(".wb-clock");
  const press = async (name: string, result: number): Promise<void> => {
    await lab.getByRole("button", { name, exact: true }).click();
    await expect(clock).toHaveAttribute("data-pace", String(result));
  };
  const current = Number(await clock.getAttribute("data-pace"));
  if (current === 0) await press("Start the clock", 1);
  await expect(clock).not.toHaveAttribute("data-now", "0");
  if (pace === 0) await press("Pause", 0);
  else if (pace !== (current || 1)) await press("20×", pace);
}

export async function showView(lab: Locator, label: string): Promise<void> {
  await showPane(lab, "cluster");
  await lab.getByLabel("View", { exact: true }).selectOption({ label });
}

/** Confirms the question that the page asks, and returns its text. */
export async function confirmQuestion(page: Page): Promise<string> {
  const dialog = page.locator("dialog.confirm");
  const question = await dialog.innerText();
  await dialog.locator(".button-main").click();
  await expect(dialog).toHaveCount(0);
  return question;
}

export async function openMenu(lab: Locator): Promise<void> {
  await lab.getByRole("button", { name: "Start over or share" }).click();
}

/** Enters a line in the lab's last terminal. It arrives as one piece, because a key event per character is slow; other tests press keys. */
export async function type(lab: Locator, line: string): Promise<void> {
  await showPane(lab, "terminal");
  const input = lab.locator(".xterm-helper-textarea").last();
  await input.focus();
  await lab.page().keyboard.insertText(line);
  await input.press("Enter");
}

/**
 * Waits until the command has finished. Reads `data-busy`, because a prompt on the screen may belong to the previous
 * command.
 */
export async function waitForPrompt(lab: Locator): Promise<void> {
  await expect(lab.locator("[data-terminal]")).toHaveAttribute("data-busy", "false");
}

/** Writes a file of the lab in its editor. */
export async function write(lab: Locator, path: string, text: string): Promise<void> {
  await showPane(lab, "files");
  await lab.getByRole("button", { name: path, exact: true }).click();
  await lab.getByLabel(path, { exact: true }).fill(text);
}

/** What the terminal shows, read as a screen reader would. */
export function screenOf(lab: Locator): Locator {
  return lab.locator("[data-terminal] .xterm-accessibility");
}

/** By how many pixels the content is wider than its element, for the worst of these elements. Poll it, because layout follows a resize later. */
export function overflowOf(elements: Locator): Promise<number> {
  return elements.evaluateAll((all) => Math.max(...all.map((element) => element.scrollWidth - element.clientWidth)));
}

export async function axe(page: Page, within?: string): Promise<readonly string[]> {
  const builder = (await axeFor(page)).withTags([
    "wcag2a",
    "wcag2aa",
    "wcag21a",
    "wcag21aa",
    "wcag22aa",
    "best-practice",
  ]);
  return violationsOf(within === undefined ? builder : builder.include(within));
}

/** Runs the rules about colour in the dark scheme, which changes nothing else, and returns to the light one. */
export async function axeInDark(page: Page, within = "html"): Promise<readonly string[]> {
  const choose = async (colorScheme: "light" | "dark"): Promise<void> => {
    await page.emulateMedia({ colorScheme });
    await expect(page.locator("html")).toHaveAttribute("data-theme", colorScheme);
    // Links fade to their new colour.
    await page.evaluate(() => document.getAnimations().forEach((animation) => animation.cancel()));
  };
  await choose("dark");
  const violations = await violationsOf(
    (await axeFor(page)).include(within).withRules(["color-contrast", "link-in-text-block"]),
  );
  await choose("light");
  return violations;
}

const AXE_SOURCE = createRequire(import.meta.resolve("@axe-core/playwright")).resolve("axe-core/axe.min.js");

/** Legacy mode saves a second page, which only cross-origin frames need. Describing the nodes that pass would take a third of the time. */
async function axeFor(page: Page): Promise<AxeBuilder> {
  // The builder would send 3 MB of script for each run, so it gets an empty one.
  for (const frame of page.frames())
    if (await frame.evaluate(() => !("axe" in window))) await frame.evaluate(readFileSync(AXE_SOURCE, "utf8"));
  return new AxeBuilder({ page, axeSource: ";" }).setLegacyMode().options({ resultTypes: ["violations"] });
}

/** A violation that comes and goes is still a violation, so a file carries it into the second try of the test. */
async function violationsOf(builder: AxeBuilder): Promise<readonly string[]> {
  const { project, testId, retry } = base.info();
  const file = join(project.outputDir, `axe-${testId}.json`);
  if (retry > 0 && existsSync(file)) return JSON.parse(readFileSync(file, "utf8")) as readonly string[];
  const { violations } = await builder.analyze();
  const found = violations.flatMap((violation) =>
    violation.nodes.map((node) => `${violation.id}: ${node.target.join(" ")}: ${node.failureSummary ?? ""}`),
  );
  if (found.length === 0) return found;
  mkdirSync(project.outputDir, { recursive: true });
  writeFileSync(file, JSON.stringify(found));
  return found;
}
