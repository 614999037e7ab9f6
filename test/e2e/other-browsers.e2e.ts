// Needs Debian's firefox-esr, webkit2gtk-driver, xvfb and xauth.
import { existsSync } from "node:fs";
import { expect, test } from "@playwright/test";
import { labOf } from "@workbook/labs";
import { controlsOf } from "./support/browser-controls.ts";
import { type Browser, withFirefox, withWebKit } from "./support/other-browsers.ts";
import { embedPath } from "./support/page.ts";
import { pages, questionsOn } from "./support/quiz.ts";
import { readReleased } from "./support/stored-work.ts";

const ENTER = "\uE007";
const ARROW_RIGHT = "\uE014";

async function solveLab(browser: Browser): Promise<void> {
  const { find, waitFor, click, type } = controlsOf(browser);
  await browser.goto("/first-steps/#lab-first-steps-run-a-pod");
  await click('[data-lab="first-steps/run-a-pod"] .lab-open:enabled');
  await click('[data-bench="first-steps/run-a-pod"] .xterm-screen');
  for (const line of labOf("first-steps/run-a-pod")?.solution.commands ?? []) await type(line + ENTER);
  await waitFor('.lab-guide[data-solved="true"]');
  expect(await browser.evaluate(`getComputedStyle(${find("strong .term, .term")}).textDecorationLine`)).toBe(
    "underline",
  );

  await browser.goto("/probes/?dock=probes/slow-starter");
  await click("[data-bench] .wb-text");
  await waitFor(".monaco-editor .view-line");
  await click(".wb-apply");
  await waitFor('.lab-caption[data-tone="bad"] .lab-next');
  await waitFor(".lab-run .lab-picture svg");
  expect(await browser.errors()).toEqual([]);

  // This proves that a violation of the Content Security Policy would have been noticed.
  await browser.evaluate(`void document.head.append(Object.assign(document.createElement("script"), { text: "1" }))`);
  await expect.poll(async () => (await browser.errors()).join()).toMatch(/Content.Security.Policy/);
}

/** Follows a link, wins that level, answers a quiz's choices, and imports an export of 0.10.0. */
async function keepWork(browser: Browser): Promise<void> {
  const { find, waitFor, expectText, click, type, chooseFile } = controlsOf(browser);
  const row = 'li[data-chapter="termination"]';

  await browser.goto(readReleased("stored-0.10.0/links.txt").split("\n")[0]);
  await waitFor(".level-win");
  await click(".studio-notice button");
  await waitFor('[data-won="false"]');
  await waitFor('.lab-caption[data-grading="false"]');
  expect(await browser.evaluate(`${find('.level-list [data-done="true"]')} === null`)).toBe(true);
  await browser.evaluate(`${find(".lab-outcome [role=slider]")}.focus()`);
  await type(ARROW_RIGHT.repeat(4));
  await waitFor(".level-win");

  const { path } = pages.find(({ id }) => id === "termination")!;
  const choices = questionsOn("termination").filter(({ item }) => "options" in item && item.kind !== "multiple");
  for (const { item } of choices) {
    const form = `[role=dialog] [data-current] [data-item="${item.id}"]:not(.quiz-served)`;
    await browser.goto(`${path}#quiz-${item.id}`);
    await click(`${form} label:has(input[value="${item.options.find(({ isRight }) => isRight).id}"])`);
    await click(`${form} .quiz-bar .button-main`);
    await waitFor(`${form} .quiz-bar[data-verdict="good"]`);
  }
  await browser.goto("/progress/");
  await expectText(row, "1 of 10 done");
  await expectText(row, `quiz: ${choices.length} of`);

  await chooseFile(readReleased("stored-0.10.0/kube-workbook-progress.json"));
  await expectText("#backups", "Imported.");
  await browser.goto("/progress/");
  await expectText(row, "2 of 10 done");
  await expectText(row, `quiz: ${choices.length} of`);
  expect(await browser.errors()).toEqual([]);
}

test("work is kept in Firefox", { tag: "@walk" }, async ({ baseURL }, info) => {
  await withFirefox(String(baseURL), info.outputPath("profile"), keepWork);
});

test("work is kept in WebKit", { tag: "@walk" }, async ({ baseURL }) => {
  await withWebKit(String(baseURL), keepWork);
});

test("a lab is solved in Firefox without console errors", { tag: "@walk" }, async ({ baseURL }, info) => {
  expect(existsSync("/usr/bin/firefox-esr"), "install firefox-esr").toBe(true);
  await withFirefox(String(baseURL), info.outputPath("profile"), solveLab);
});

test("a lab is solved in WebKit without console errors", { tag: "@walk" }, async ({ baseURL }) => {
  await withWebKit(String(baseURL), solveLab);
});

test("in WebKit, a part of a magnified drawing moves as far as the pointer", { tag: "@walk" }, async ({ baseURL }) => {
  await withWebKit(String(baseURL), async ({ goto, evaluate, perform }) => {
    const knob = `document.querySelector("[data-bench] .lab-picture [role=slider] .drawing-knob")`;
    const centerOfKnob = async () => {
      const box = JSON.parse(String(await evaluate(`JSON.stringify(${knob}.getBoundingClientRect())`)));
      return { x: Math.round(box.x + box.width / 2), y: Math.round(box.y + box.height / 2) };
    };
    await goto(`${embedPath}?lab=termination/save-the-requests`);
    await expect.poll(() => evaluate(`${knob} !== null`)).toBe(true);
    const zoom = await evaluate(`getComputedStyle(${knob}).getPropertyValue("--zoom")`);
    expect(Number(zoom)).toBeGreaterThan(1.2);
    const from = await centerOfKnob();
    const to = { x: from.x + 200, y: from.y };
    const actions = [
      { type: "pointerMove", ...from },
      { type: "pointerDown", button: 0 },
      { type: "pointerMove", ...to },
      { type: "pointerUp", button: 0 },
    ];
    await perform({ type: "pointer", id: "mouse", actions });
    // The knob snaps to whole seconds.
    await expect.poll(async () => Math.abs((await centerOfKnob()).x - to.x), { timeout: 20_000 }).toBeLessThan(30);
  });
});

for (const isIos of [true, false])
  test(`the zoom on a focused field is ${isIos ? "limited on iOS" : "left alone elsewhere"}`, async ({ page }) => {
    if (isIos)
      await page.addInitScript(() => {
        const { supports } = CSS;
        CSS.supports = (...query) => query[0] === "-webkit-touch-callout" || supports(...query);
      });
    await page.goto("/glossary/");
    await page.locator('html[data-has-hydrated="true"] .navbar__brand').click();
    await expect(page.locator(".demo-terminal")).toBeVisible();
    const content = await page.locator('meta[name="viewport"]').last().getAttribute("content");
    expect(content?.includes("maximum-scale=1")).toBe(isIos);
  });
