import * as fc from "fast-check";
import { expect, test } from "vitest";
import { diffOf, foldUnchanged } from "./diff.ts";

test("a diff contains both texts", async () => {
  const text = fc.array(fc.constantFrom("a: 1", "b: 2", "  c: 3"));
  await fc.assert(
    fc.property(text, text, (before, after) => {
      const lines = diffOf(before.join("\n"), after.join("\n"));
      const without = (change: string): readonly string[] =>
        lines.filter((line) => line.change !== change).map((line) => line.text);
      expect([without("added"), without("removed")]).toEqual([before, after]);
    }),
  );
});

test("folding keeps the keys that a change is nested in", () => {
  const yaml = (image: string): string =>
    `kind: Pod\nspec:\n  a: 1\n  containers:\n  - args: []\n    b: 2\n    image: ${image}\n    name: web\nstatus: {}\n`;
  expect(
    foldUnchanged(diffOf(yaml("old"), yaml("new"))).map((line) => (typeof line === "number" ? line : line.text.trim())),
  ).toEqual([1, "spec:", 1, "containers:", "- args: []", 1, "image: old", "image: new", "name: web", 1]);
});
