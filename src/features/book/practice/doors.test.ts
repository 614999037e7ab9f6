import { existsSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { top } from "../../../../test/structure/tree.ts";
import { DOORS } from "./doors.ts";

test("each door has its picture in both color schemes (npm run previews makes them)", () => {
  const names = DOORS.flatMap(({ picture }) => [`${picture}-light.webp`, `${picture}-dark.webp`]);
  expect(names.filter((name) => !existsSync(join(top, "static/img/previews", name)))).toEqual([]);
});
