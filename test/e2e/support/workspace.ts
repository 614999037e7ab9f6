// What a started lab must show together, measured in the page.
import { expect, type Locator } from "@playwright/test";
import type { mainActivityOf } from "../../../src/runtime/protocol/card.ts";

/** The pane that a lab is about gets the room. */
const LINES_MIN = {
  files: { editor: 14, terminal: 3 },
  commands: { editor: 8, terminal: 8 },
  answers: { editor: 8, terminal: 3 },
};
const EDITOR_LINE_HEIGHT = 18;

export interface Expected {
  readonly hasFiles: boolean;
  readonly hasPicture: boolean;
  readonly activity: ReturnType<typeof mainActivityOf>;
}

/** What is missing from the workspace of a lab with a cluster, on a laptop. */
export async function workspaceProblems(
  bench: Locator,
  { hasFiles, hasPicture, activity }: Expected,
): Promise<readonly string[]> {
  const heights = await bench.evaluate(visibleHeights, [
    ".lab-step",
    ".lab-caption",
    ".lab-outcome > :not(.lab-caption)",
    ".wb-code",
  ]);
  const [task = 0, caption = 0, picture = 0, editor = 0] = heights;
  const editorLines = Math.floor(editor / EDITOR_LINE_HEIGHT);
  const terminalLines = await bench.locator(".xterm-rows > div").count();
  const least = LINES_MIN[hasFiles ? activity : "commands"];
  return [
    task < 20 ? "the task is out of view" : "",
    caption < 40 ? "the sentence is out of view" : "",
    hasPicture && picture < 240 ? `the picture is ${picture} px tall` : "",
    !hasPicture && (await bench.locator(".wb-stage").isVisible()) ? "the cluster is shown" : "",
    hasFiles && editorLines < least.editor ? `the editor has ${editorLines} lines` : "",
    terminalLines < least.terminal ? `the terminal has ${terminalLines} lines` : "",
  ].filter((problem) => problem !== "");
}

/** Runs in the page. How much of each element is inside the window. */
function visibleHeights(bench: Element, selectors: readonly string[]): readonly number[] {
  return selectors.map((selector) => {
    const element = bench.querySelector(selector);
    if (element?.checkVisibility({ visibilityProperty: true }) !== true) return 0;
    const { top, bottom, right } = element.getBoundingClientRect();
    return right > innerWidth ? 0 : Math.round(Math.min(bottom, innerHeight) - Math.max(top, 0));
  });
}

/** Where the panes are. */
export function placesIn(bench: Locator): Promise<readonly string[]> {
  return bench.locator(".wb-files, .lab-outcome, .wb-terminal").evaluateAll((parts) =>
    parts.map((part) => {
      const { x, y, width, height } = part.getBoundingClientRect();
      return [x, y, width, height].map(Math.round).join(" ");
    }),
  );
}

/** Waits while the picture's pane is empty or shows an earlier run. */
export async function waitForPicture(bench: Locator): Promise<void> {
  await expect(bench.locator('.wb-view:not(:has(.view *)), .lab-outcome[data-drawing="true"]')).toHaveCount(0);
}

/** Runs in the page. The words in view outside the editor, the terminal, code blocks and the drawing. */
export function listProse(bench: Element): readonly string[] {
  const skipped = ".wb-code, .wb-screens, [role=log], pre, svg, .view";
  const isUncut = (element: Element, x: number, y: number): boolean => {
    const { left, right, top, bottom } = element.getBoundingClientRect();
    const { overflow, display } = getComputedStyle(element);
    const isInside = x >= left && x <= right && y >= top && y <= bottom;
    if (element === bench) return isInside;
    return (isInside || overflow === "visible" || display === "contents") && isUncut(element.parentElement!, x, y);
  };
  const words: string[] = [];
  const texts = document.createTreeWalker(bench, NodeFilter.SHOW_TEXT);
  const range = new Range();
  for (let text = texts.nextNode(); text instanceof Text; text = texts.nextNode()) {
    const parent = text.parentElement!;
    if (parent.closest(skipped) !== null || !parent.checkVisibility({ visibilityProperty: true })) continue;
    for (const { 0: word, index } of text.data.matchAll(/[\p{L}\d]\S*/gu)) {
      range.setStart(text, index);
      range.setEnd(text, index + word.length);
      const { x, y, width, height } = range.getBoundingClientRect();
      if (isUncut(parent, x + width / 2, y + height / 2)) words.push(word);
    }
  }
  return words;
}

/** Runs in the page. The picture's share of the window, without its player. Undefined if the lab has no picture. */
export function measurePicture(bench: Element): number | undefined {
  const pane = bench.querySelector(".lab-outcome > :not(.lab-caption)");
  if (pane === null) return undefined;
  const { width, height } = (
    pane.querySelector(".lab-comparison, .wb-clip") ??
    pane.querySelector(".wb-view") ??
    pane
  ).getBoundingClientRect();
  return (width * height) / (innerWidth * innerHeight);
}

/** Runs in the page. The median height of the drawing's labels. Undefined if the lab shows a general view instead. */
export function measureLabels(bench: Element): number | undefined {
  const heights = [...bench.querySelectorAll(".lab-picture text")].map((label) => label.getBoundingClientRect().height);
  return heights.toSorted((one, other) => one - other)[Math.floor(heights.length / 2)];
}
