// What the page and the command line of 0.7.0 wrote. stored-0.7.0/README.md says what these files must show.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import type { GradeDocument } from "../../src/cli/grade/grade-document.ts";
import { runWorkbook } from "../cli/run-workbook.ts";

const stored = join(import.meta.dirname, "../released/stored-0.7.0");
const typed = (line: string) => runWorkbook(stored, line.split(" "));

test.each([
  ["probes.slow-starter.zip --seeds 20", 8, 9],
  ["first-steps.run-a-pod.zip", 3, 5],
  ["components.stop-one-thing.zip", 0, 10],
  ["project.open.zip", 2, 6],
  ["class/ada --labs labs", 11, 11],
])("%s keeps its %i of %i points", async (path, points, maxPoints) => {
  const { code, out } = await typed(`grade ${path} --reporter json`);
  expect(JSON.parse(out) as GradeDocument).toMatchObject({ points, maxPoints, invalid: [] });
  expect(code).toBe(points === maxPoints ? 0 : 1);
});

test("the teacher's labs and quiz are valid", async () => {
  expect(await typed("verify --labs labs")).toMatchObject({ code: 0 });
});

test("the gradebook is the same, and marks the lab that Ben left untouched", async () => {
  const released = readFileSync(join(stored, "gradebook.csv"), "utf8");
  const ran = await typed("grade class --class --locked assignment/workbook.lock.json --reporter csv");
  expect(ran).toMatchObject({ code: 1, out: released.replace(/^ben,.*/m, "$&untouched: custom/owners") });
});
