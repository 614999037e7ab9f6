import { labOf, prepare } from "@workbook/labs";
import { expect, test } from "vitest";
import { liveDrawing } from "../../src/pictures/worker/lab-picture/live.ts";

test.each([
  ["capstone/build-the-image", "page"],
  ["capstone/let-it-grow", "storm"],
])("the untouched %s blames the subject of its first step", (id, culprit) => {
  const lab = labOf(id)!;
  expect(liveDrawing(lab, [prepare(lab).start])?.snapshot.pictures[0]).toMatchObject({ diagram: { culprit } });
});
