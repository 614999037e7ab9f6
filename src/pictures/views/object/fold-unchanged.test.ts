import { editsBetween } from "@workbook/engine";
import { expect, test } from "vitest";
import { foldUnchanged } from "./fold-unchanged.ts";

test("folding keeps the keys that a change is nested in", () => {
  const yaml = (image: string): string =>
    `kind: Pod\nspec:\n  a: 1\n  containers:\n  - args: []\n    b: 2\n    image: ${image}\n    name: web\nstatus: {}\n`;
  expect(
    foldUnchanged(editsBetween(yaml("old"), yaml("new"))).map((edit) =>
      typeof edit === "number" ? edit : edit.line.trim(),
    ),
  ).toEqual([1, "spec:", 1, "containers:", "- args: []", 1, "image: old", "image: new", "name: web", 1]);
});
