// What is wrong with the pictures on the page of `npm run pictures`.
import type { AxeBuilder } from "@axe-core/playwright";
import type { Page } from "@playwright/test";
import { createRequire } from "node:module";
import { problemsIn } from "../e2e/support/geometry.ts";

const AXE_SOURCE = createRequire(import.meta.resolve("@axe-core/playwright")).resolve("axe-core/axe.min.js");
const AXE_TAGS = ["wcag2a", "wcag2aa", "wcag21a", "wcag21aa", "wcag22aa", "best-practice"];

/** The checks stay in the page, because sending them for each picture takes longer than running them. */
export async function loadChecks(page: Page): Promise<void> {
  await page.addScriptTag({ path: AXE_SOURCE });
  await page.addScriptTag({ content: [problemsIn, textsOutside, geometryFaults, outlineOf, axeFaults].join("\n") });
  await page.evaluate("globalThis.accepted = new Set()");
}

export function faultsOn(page: Page): Promise<readonly string[]> {
  return page.evaluate(`axeFaults(${JSON.stringify(AXE_TAGS)}).then((faults) => [...geometryFaults(), ...faults])`);
}

function geometryFaults(): readonly string[] {
  return [...document.querySelectorAll("[data-box]:not(:empty)")].flatMap((box) => {
    const problems = [...problemsIn([...box.children]), ...textsOutside(box)];
    return problems.length === 0 ? [] : `${box.getAttribute("data-box")}: ${problems.join("; ")}`;
  });
}

declare const axe: { readonly run: (boxes: readonly Element[], options: object) => ReturnType<AxeBuilder["analyze"]> };
/** The outlines in which axe has found nothing. */
declare const accepted: Set<string>;

async function axeFaults(tags: readonly string[]): Promise<readonly string[]> {
  const all = [...document.querySelectorAll("[data-box]:not(:empty)")];
  const boxes = new Map(all.map((box) => [outlineOf(box), box] as const).filter(([outline]) => !accepted.has(outline)));
  if (boxes.size === 0) return [];
  const { violations } = await axe.run([...boxes.values()], { runOnly: tags, resultTypes: ["violations"] });
  if (violations.length === 0) for (const outline of boxes.keys()) accepted.add(outline);
  return violations.flatMap(({ id, nodes }) => nodes.map(({ html }) => `axe ${id}: ${html.slice(0, 120)}`));
}

/**
 * A box's markup without what axe cannot judge: the wording of a description, and a hidden SVG with only shapes and
 * text, whose contrast it leaves undecided. Most pictures have the same outline, and axe is slow.
 */
function outlineOf(box: Element): string {
  const copy = box.cloneNode(true) as Element;
  for (const svg of copy.querySelectorAll('svg[aria-hidden="true"]:not([tabindex])'))
    if (svg.querySelector("a, foreignObject, [role], [tabindex]") === null) svg.remove();
  if (copy.textContent !== "" || copy.querySelector("svg") !== null)
    return `${box.clientWidth} ${box.getAttribute("data-theme")} ${box.innerHTML}`;
  return copy.innerHTML.replaceAll(/(aria-label|data-view|data-trouble)="\s*[^\s"][^"]*"/g, "$1");
}

/** These are no faults, because a name or a command may be of any length. The strip of a phone has many. */
export function shortenedTextsOn(page: Page): Promise<readonly string[]> {
  return page.evaluate(() => {
    const texts = [...document.querySelectorAll("[data-box] text")]
      .filter((text) => text.textContent.endsWith("…") && (text.closest("[data-box]")?.clientHeight ?? 0) > 200)
      .map(({ textContent }) => `"${textContent}"`);
    return texts.length === 0 ? [] : [`shortens ${[...new Set(texts)].join(", ")}`];
  });
}

/** It runs in the page. A drawing's SVG does not clip, so `problemsIn` finds no box for these texts. */
function textsOutside(box: Element): readonly string[] {
  const { left, right, top, bottom } = box.getBoundingClientRect();
  return [...box.querySelectorAll("text")].flatMap((text) => {
    const own = text.getBoundingClientRect();
    const excess = Math.max(left - own.left, own.right - right, top - own.top, own.bottom - bottom);
    return own.width > 0 && excess > 2 ? [`"${text.textContent}" leaves the picture`] : [];
  });
}
