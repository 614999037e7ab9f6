import { readdirSync, readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { ROOT } from "../../lab-files/chapters.ts";
import { EMBLEMS } from "../../ui/emblem-names.ts";
import { listStoredPreviews, PREVIEW_SOURCES, standaloneEmblem } from "./link-previews.ts";
import { previewPath } from "./preview-tags.ts";

/** With an empty frame beside the book's name, an image has about 14,000 bytes. */
const BYTES_MIN = 20_000;

const previews = listStoredPreviews();

test.each(EMBLEMS)("the emblem %s has shapes that exist, and no words", (name) => {
  const svg = standaloneEmblem(name);
  const shapes = svg.slice(svg.indexOf("</defs>")).match(/<(?:path|rect|circle|use) /g) ?? [];
  expect(shapes.length).toBeGreaterThanOrEqual(3);
  const used = svg.match(/(?<=href="#)[^"]+/g) ?? [];
  expect(used.filter((id) => !svg.includes(`id="${id}"`))).toEqual([]);
  expect(svg).not.toContain("<text");
});

test("each link preview shows the present emblem (npm run previews renews them)", () => {
  const sources = Object.fromEntries(previews.map(({ id, source }) => [id, source]));
  expect(JSON.parse(readFileSync(PREVIEW_SOURCES, "utf8"))).toEqual(sources);
});

test("no link preview is blank, and no other image is stored with them", () => {
  const paths = previews.map(({ id }) => previewPath(id));
  expect(paths.filter((path) => statSync(join(ROOT, "static", path)).size < BYTES_MIN)).toEqual([]);
  const stored = readdirSync(join(ROOT, "static/img/previews")).filter((name) => !name.startsWith("."));
  expect(stored.map((name) => `img/previews/${name}`).toSorted()).toEqual(paths.toSorted());
});
