import { expect, test } from "vitest";
import { makeTiles } from "./gallery.ts";

const featured = ["f", "e", "d", "c", "b", "a"];
const entries = [...featured.toSorted(), "appendix", "listed", "hidden"].map((id) => ({
  id,
  title: id,
  chapter: { title: "Pods: the basics", path: `/${id}/` },
}));
const parts = ["a", "listed", "hidden"].map((id) => ({ title: id, chapters: [{ path: `/${id}/` }] }));

test("featured figures keep their order, and the other listed ones are grouped by part", () => {
  const gallery = makeTiles({ featured, unlisted: ["hidden"] }, entries, parts);
  expect(gallery.featured.map(({ id }) => id)).toEqual(featured);
  expect(gallery.parts).toEqual([
    { title: "listed", tiles: [{ id: "listed", title: "listed", chapter: "Pods" }] },
    { tiles: [{ id: "appendix", title: "appendix", chapter: "Pods" }] },
  ]);
});

test.each([
  [{ featured, unlisted: ["typo"] }, 'no explorable with a page has the id "typo"'],
  [{ featured, unlisted: ["a"] }, '"a" is listed twice'],
  [{ featured: ["a"], unlisted: [] }, "expected 6 featured figures, but found 1"],
])("%j is refused", (selection, message) => {
  expect(() => makeTiles(selection, entries, parts)).toThrow(`docs/gallery.json: ${message}`);
});
