// Needs Debian's firefox-esr, webkit2gtk-driver, xvfb and xauth.
import { existsSync, globSync } from "node:fs";
import { expect, test } from "@playwright/test";
import { labOf } from "@workbook/labs";
import { type Browser, withFirefox, withWebKit } from "./support/other-browsers.ts";
import { embedPath } from "./support/page.ts";

const ENTER = "\uE007";

async function solveLab(browser: Browser): Promise<void> {
  const find = (selector: string): string => `document.querySelector(${JSON.stringify(selector)})`;
  const waitFor = (selector: string) =>
    expect.poll(() => browser.evaluate(`${find(selector)} !== null`), { message: selector }).toBe(true);
  const click = async (selector: string): Promise<void> => {
    await waitFor(selector);
    await browser.evaluate(`${find(selector)}.scrollIntoView({ block: "nearest", behavior: "instant" })`);
    const { x, y } = JSON.parse(
      String(await browser.evaluate(`JSON.stringify(${find(selector)}.getBoundingClientRect())`)),
    );
    const move = { type: "pointerMove", x: Math.round(x + 12), y: Math.round(y + 12) };
    const presses = ["pointerDown", "pointerUp"].map((type) => ({ type, button: 0 }));
    await browser.perform({ type: "pointer", id: "mouse", actions: [move, ...presses] });
  };
  const type = (text: string): Promise<unknown> => {
    const actions = text.split("").flatMap((value) => ["keyDown", "keyUp"].map((kind) => ({ type: kind, value })));
    return browser.perform({ type: "key", id: "keyboard", actions });
  };

  await browser.goto("/foundations/first-steps/#lab-first-steps-run-a-pod");
  await click('[data-lab="first-steps/run-a-pod"] .lab-open:enabled');
  await click('[data-bench="first-steps/run-a-pod"] .xterm-screen');
  for (const line of labOf("first-steps/run-a-pod")?.solution.commands ?? []) await type(line + ENTER);
  await waitFor('.lab-guide[data-solved="true"]');
  expect(await browser.evaluate(`getComputedStyle(${find("strong .term, .term")}).textDecorationLine`)).toBe(
    "underline",
  );

  await browser.goto("/life-of-a-pod/probes/?dock=probes/slow-starter");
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

test("a lab is solved in Firefox without console errors", { tag: "@walk" }, async ({ baseURL }, info) => {
  expect(existsSync("/usr/bin/firefox-esr"), "install firefox-esr").toBe(true);
  await withFirefox(String(baseURL), info.outputPath("profile"), solveLab);
});

function findWebKit(): string {
  const [binary = ""] = globSync("/usr/lib/*/webkit2gtk-*/MiniBrowser");
  expect(binary, "install webkit2gtk-driver").not.toBe("");
  return binary;
}

test("a lab is solved in WebKit without console errors", { tag: "@walk" }, async ({ baseURL }) => {
  await withWebKit(String(baseURL), findWebKit(), solveLab);
});

test("in WebKit, a part of a magnified drawing moves as far as the pointer", { tag: "@walk" }, async ({ baseURL }) => {
  await withWebKit(String(baseURL), findWebKit(), async ({ goto, evaluate, perform }) => {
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
