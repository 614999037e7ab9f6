// New assignments leave out retired labs, and older ones keep their grades.
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { isRetired, labOf, labs, pointsOf } from "@workbook/labs";
import { afterAll, expect, test, vi } from "vitest";
import type { GradeDocument } from "../../src/cli/grade/grade-document.ts";
import { runWorkbook } from "../cli/run-workbook.ts";
import { top } from "../structure/tree.ts";

vi.mock(import("../../src/cli/threads/start-thread.ts"), () => ({ startEarly: () => {} }));
vi.mock(import("../../src/cli/threads/pool.ts"), () => import("../cli/perform-once.ts"));

const RETIRED = "probes/detection-time";
const home = mkdtempSync(join(tmpdir(), "workbook-retired-"));
const typed = (line: string) => runWorkbook(home, line.split(" "));
afterAll(() => rmSync(home, { recursive: true }));

async function assign(names: string, directory: string) {
  expect(await typed(`start ${names} --assignment ${directory}`)).toMatchObject({ code: 0 });
  return Object.keys(JSON.parse(readFileSync(join(home, directory, "workbook.lock.json"), "utf8")).labs).toSorted();
}

async function pointsIn(args: string) {
  const { out, error } = await typed(`grade ${args} --reporter json`);
  expect(out, error).not.toBe("");
  return Object.fromEntries((JSON.parse(out) as GradeDocument).labs.map(({ id, points }) => [id, points]));
}

test("only the JSON list has retired labs, and marks them", async () => {
  expect((await typed("list")).out).not.toContain(RETIRED);
  const listed = JSON.parse((await typed("list --json")).out).labs as { id: string; retired?: true }[];
  expect(listed.map(({ id, retired = false }) => [id, retired])).toEqual(labs.map(({ id }) => [id, isRetired(id)]));
});

test.each([
  ["chapter", "probes", []],
  ["all", "--all", []],
  ["argument", `probes ${RETIRED}`, [RETIRED]],
  ["option", `probes --weight ${RETIRED}=3`, [RETIRED]],
])("a new assignment has only the retired labs that are named: %s", async (directory, names, expected) => {
  expect((await assign(names, directory)).filter(isRetired)).toEqual(expected);
});

test("a chapter's id grades an older and a newer assignment, each with its own labs", async () => {
  expect((await typed(`start ${RETIRED} class/ada --solution`)).out).toContain("probes/frozen-shop");
  const released = readFileSync(`${top}/test/released/ids.txt`, "utf8").match(/(?<=^lab )probes\/\S+/gm) ?? [];
  const older = await assign(`${released.join(" ")} probes/quiz`, "older");
  for (const args of ["class/ada --locked older/workbook.lock.json", "class --class"]) {
    const points = await pointsIn(`${args} --lab probes`);
    expect(Object.keys(points).toSorted()).toEqual(older);
    expect(points[RETIRED]).toBe(pointsOf(labOf(RETIRED)!));
  }
  const newer = await assign("probes", "newer");
  expect(newer).toContain("probes/worst-day");
  const graded = await pointsIn("class/ada --locked newer/workbook.lock.json --lab probes");
  expect(Object.keys(graded).toSorted()).toEqual(newer);
  expect(await typed(`grade class/ada --locked newer/workbook.lock.json --lab ${RETIRED}`)).toMatchObject({ code: 2 });
});
