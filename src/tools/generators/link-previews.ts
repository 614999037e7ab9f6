// A link preview is the image that other sites show beside a link. They take no SVG, so a browser photographs it from a small page.
// The page's title is not in the image, because those sites print it themselves, in the page's language.
import { hash } from "node:crypto";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { ROOT } from "../../lab-files/chapters.ts";
import { SUBJECTS } from "../../ui/contents/subjects.ts";
import type { EmblemName } from "../../ui/emblem-names.ts";
import { HOME } from "./preview-tags.ts";

export const PREVIEW_SIZE = { width: 1200, height: 630 };

/** For each committed image, the hash of the page that it was photographed from. */
export const PREVIEW_SOURCES: string = join(import.meta.dirname, "preview-sources.json");

interface StoredPreview {
  readonly id: string;
  readonly html: string;
  readonly source: string;
}

/** The images that are committed, because the build has no browser. Each shows an emblem. */
export function listStoredPreviews(): readonly StoredPreview[] {
  const emblems = [[HOME, "cluster"] as const, ...SUBJECTS.map((subject) => [`series-${subject}`, subject] as const)];
  return emblems.map(([id, emblem]) => {
    const html = previewPageOf(standaloneEmblem(emblem), "image/svg+xml");
    return { id, html, source: hash("sha256", html).slice(0, 12) };
  });
}

/** Shows an image beside the book's name. */
export function previewPageOf(image: Buffer | string, type: string): string {
  const font = dataUrl(readFileSync(join(ROOT, "src/css/fonts/newsreader-latin-500.woff2")), "font/woff2");
  const style = [
    `@font-face { font-family: Book; src: url(${font}) }`,
    "body { display: grid; grid-template: 530px / 1fr 742px; gap: 36px; margin: 50px; background: var(--paper); color: var(--ink); font: 46px Book }",
    "p { display: grid; gap: 16px; place-content: center; justify-items: center; margin: 0 }",
    "body > img { box-sizing: border-box; width: 100%; height: 100%; padding: 24px; border: 1px solid var(--line); border-radius: 18px; background: var(--surface); object-fit: contain }",
  ];
  const mark = dataUrl(readText("static/img/mark.svg"), "image/svg+xml");
  return `<style>${inLightColors(style.join(" "))}</style><p><img src="${mark}" width="96">kube-workbook</p><img src="${dataUrl(image, type)}">`;
}

/** An SVG file with only this emblem, so that a change to another one leaves its image valid. */
export function standaloneEmblem(name: EmblemName): string {
  const sprite = readText("static/img/emblems.svg");
  const [shared = ""] = /<defs>.*<\/defs>/s.exec(sprite) ?? [];
  const [, shapes] = new RegExp(`<symbol id="${name}" viewBox="0 0 140 100">(.*?)</symbol>`, "s").exec(sprite) ?? [];
  if (shapes === undefined) throw new Error(`static/img/emblems.svg has no symbol "${name}" of 140 × 100.`);
  return inLightColors(`<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 140 100">${shared}${shapes}</svg>`);
}

/** The light scheme comes first in the theme. */
function inLightColors(text: string): string {
  const theme = readText("src/css/theme.css");
  return text.replaceAll(/var\((--[\w-]+)\)/g, (_, name: string) => {
    const [, color] = new RegExp(`${name}: (#\\w+);`).exec(theme) ?? [];
    if (color === undefined) throw new Error(`src/css/theme.css has no color ${name}.`);
    return color;
  });
}

/** Indentation and line ends do not change an image. */
function readText(path: string): string {
  return readFileSync(join(ROOT, path), "utf8").replaceAll(/\s+/g, " ");
}

function dataUrl(content: Buffer | string, type: string): string {
  return `data:${type};base64,${Buffer.from(content).toString("base64")}`;
}
