import { expect, test } from "vitest";
import { drawnAfter } from "../../../../../test/labs/drawn-after.ts";
import type { Sketch } from "../../sketch/model.ts";

test("a part counts as a requirement whether or not it is at fault", () => {
  const { measures } = drawnAfter("capstone/let-it-grow") as Sketch;
  expect(measures.at(-1)).toMatchObject({ kind: "requirements", total: 6 });
});
