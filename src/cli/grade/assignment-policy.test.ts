// Untouched work, hidden answers, and which failures are annotated.
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { runWorkbook } from "../../../test/cli/run-workbook.ts";
import type { GradeDocument } from "../results/grade-document.ts";
import { reportText } from "../text.ts";

const LAB = "first-steps/run-a-pod";
const WITH_QUESTION = "controllers-tour/relabel-a-pod";
const home = mkdtempSync(join(tmpdir(), "workbook-policy-"));
const typed = (line: string, directory = ".") => runWorkbook(join(home, directory), line.split(" "));
const read = (path: string) => readFileSync(join(home, path), "utf8");
const write = (path: string, text: string) => writeFileSync(join(home, path), text);
afterAll(() => rmSync(home, { recursive: true }));

describe("untouched work", () => {
  const GRADE = "grade class --class --locked week/workbook.lock.json";
  const rowsOf = async (line: string) => (await typed(`${line} --reporter csv`)).out.split("\r\n").slice(1, -1);

  beforeAll(async () => {
    await typed(`start ${LAB} --assignment week`);
    for (const name of ["idle", "tried"]) cpSync(join(home, "week"), join(home, "class", name), { recursive: true });
    write(`class/tried/${LAB}/commands.sh`, "kubectl run other --image=nginx\n");
  });

  test("is marked, and earns nothing, like an attempt that meets no goal, also when it is weighted", async () => {
    expect(await rowsOf(GRADE)).toEqual([`idle,0,0,5,untouched: ${LAB}`, "tried,0,0,5,"]);
    expect(await rowsOf(`${GRADE} --weight ${LAB}=10`)).toEqual([`idle,0,0,10,untouched: ${LAB}`, "tried,0,0,10,"]);
    expect((await typed(GRADE)).out).toContain(`${LAB} (untouched)`);
  });

  test("gets the reason in its feedback", async () => {
    const { out } = await typed("grade week --reporter json");
    const [lab] = (JSON.parse(out) as GradeDocument).labs;
    expect(lab).toMatchObject({ points: 0, warnings: [expect.stringContaining("earns no points")] });
    expect(lab?.checks.filter(({ points }) => points > 0)).toEqual([]);
    expect((await typed("grade", `week/${LAB}`)).out).toContain("0 of 5 points");
  });
});

describe("--hide-answers", () => {
  const ANSWER = "expected  4";

  beforeAll(async () => {
    await typed(`start ${WITH_QUESTION} ${LAB} --assignment hidden --hide-answers`);
    await typed(`start ${WITH_QUESTION} ${LAB} --assignment open`);
    for (const name of ["hidden", "open"]) write(`${name}/${WITH_QUESTION}/answers.yaml`, "running: 3\n");
  });

  test.each([".", "controllers-tour", WITH_QUESTION])("holds for a plain grade in %s", async (directory) => {
    expect((await typed("grade", `open/${directory}`)).out).toContain(ANSWER);
    const { out } = await typed("grade", `hidden/${directory}`);
    expect(out).toContain(reportText.answersHidden());
    expect(out).not.toContain(ANSWER);
  });

  test("leaves out the last hint of a lab with questions", () => {
    expect(read(`open/${WITH_QUESTION}/hints.md`)).toContain("Hint 3");
    expect(read(`hidden/${WITH_QUESTION}/hints.md`).match(/Hint \d/g)).toEqual(["Hint 1", "Hint 2"]);
    expect(read(`hidden/${LAB}/hints.md`)).toBe(read(`open/${LAB}/hints.md`));
  });
});

test("a failure that only follows from another gets no annotation", async () => {
  await typed("start first-steps/fix-two-pods refused");
  const { labs } = JSON.parse((await typed("grade refused --reporter json")).out) as GradeDocument;
  write(`refused/${labs[0]?.file}`, "apiVersion: v1\nkind: Pod\nmetadata: { name: web }\nspec: {}\n");
  const { out } = await typed("grade refused --reporter github --reporter sarif=log.sarif --reporter json=grade.json");
  expect(read("grade.json")).toContain("blockedBy");
  expect(out.match(/^::error/gm)).toHaveLength(1);
  expect(JSON.parse(read("log.sarif")).runs[0].results).toHaveLength(1);
});
