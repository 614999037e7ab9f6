import { expect, test } from "vitest";
import sidebars from "../../sidebars.ts";
import { top } from "../structure/tree.ts";
import { readManual } from "./manual.ts";

test("the manual's sidebar lists every page once", () => {
  const listed = JSON.stringify(sidebars["guide"]).match(/guide\/[\w-]+/g) ?? [];
  const ids = readManual(top).map(({ id }) => id);
  expect(listed.toSorted()).toEqual(ids.toSorted());
});
