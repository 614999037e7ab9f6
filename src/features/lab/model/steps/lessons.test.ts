import { labOf, labs, words } from "@workbook/labs";
import { expect, test } from "vitest";
import { benchCard } from "../../../../cards/lab-cards.ts";
import { listLessons } from "./lessons.ts";

test("the ending has the lesson of a step that only a guard checks", () => {
  expect(listLessons(benchCard(labOf("maintenance/patch-a-node")!, words, 0, labs))).toEqual([
    expect.stringContaining("A Deployment replaces"),
    expect.stringContaining("without a controller"),
  ]);
});
