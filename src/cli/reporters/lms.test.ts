// The gradebooks for Canvas and Moodle, and the rosters and downloads that they are made from.
import { cpSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test, vi } from "vitest";
import { runWorkbook } from "../../../test/run-workbook.ts";
import { exerciseNamed } from "../assignment/exercise.ts";

vi.setConfig({ testTimeout: 120_000, hookTimeout: 120_000 });

const ALL = exerciseNamed("probes/quiz").points;
const home = mkdtempSync(join(tmpdir(), "workbook-lms-"));
beforeAll(() => runWorkbook(home, "start probes/quiz --assignment week-1 --solution".split(" ")));
afterAll(() => rmSync(home, { recursive: true }));

/** Grades a download that has the correct answers after each of these prefixes. */
async function graded(prefixes: readonly string[], roster: string, options: string) {
  const directory = mkdtempSync(join(home, "case-"));
  for (const prefix of prefixes)
    cpSync(join(home, "week-1/probes/quiz/answers.yaml"), join(directory, "c", `${prefix}answers.yaml`));
  writeFileSync(join(directory, "r.csv"), roster);
  const line = `grade c --roster r.csv --locked ../week-1/workbook.lock.json --reporter ${options}`;
  const { out, ...rest } = await runWorkbook(directory, line.split(" "));
  return { ...rest, rows: out.split("\r\n").slice(0, -1) };
}

const CANVAS = "Student,ID,SIS User ID,SIS Login ID,Section";
const MOODLE = "Identifier,Full name,Group,Grade,Maximum Grade,Last modified (grade)";

test("Canvas gets the header that every account accepts, in any language", async () => {
  const roster = "LastName,FirstName,ID,Section\nPoints Possible,,,\n=Lovelace,Ada,101,A\n";
  expect((await graded(["ada_101_1_"], roster, "canvas --lang zh")).rows).toEqual([
    `${CANVAS},week-1`,
    `Points Possible,,,,,${ALL}`,
    `"'=Lovelace, Ada",101,,,A,${ALL}`,
  ]);
});

test.each(["probes", "8"])("--canvas-assignment %s scales the points, and keeps a learner excused", async (name) => {
  const roster = "Student;ID;Section;Week 1 (7);Probes (8)\nPoints Possible;;;5,00;2,50\nA;101;;;\nB;102;;;EX\n";
  const { rows, error } = await graded(["ada_101_1_"], roster, `canvas --canvas-assignment ${name}`);
  expect(rows).toEqual([`${CANVAS},Probes (8)`, "Points Possible,,,,,2.5", "A,101,,,,2.5", "B,102,,,,EX"]);
  expect(error).toContain("scaled");
});

test("Moodle gets a grade within its maximum, and its own date, also with hidden identities", async () => {
  const date = '"Monday, 4 May 2026, 9:00 AM"';
  const roster = `Identifier,Grade,Maximum grade,Last modified (grade)\nParticipant 5,1.00,3.00,${date}\n`;
  const { rows, error } = await graded(["Participant_5_assignsubmission_file/"], roster, "moodle");
  expect([rows[1], error]).toEqual([`Participant 5,,3,${date}`, expect.stringContaining("scaled")]);
});

test.each([
  [["Team A_5"], [100, 100, 0]],
  [["Default group"], [0, 0, 100]],
  [
    ["Team A-Ada OBrien_1", "Team A-Ben_2"],
    [100, 100, 0],
  ],
])("the Moodle directories %j count for the members of the group", async (names, grades) => {
  const people = ["1,Ada O'Brien,Team_A", "2,Ben,Team_A", "5,Cy,Default group"];
  const roster = [MOODLE, ...people.map((one) => `Participant ${one},,100.00,-`)].join("\n");
  const prefixes = names.map((name) => `${name}_assignsubmission_file/`);
  const { rows } = await graded(prefixes, roster, "moodle");
  expect(rows.slice(1).map((row) => Number(row.split(",")[2]))).toEqual(grades);
});

test.each(["Cy Young", "Participant 5"])("a Moodle group is not %s, who has the same number", async (name) => {
  const roster = `Identifier,Full name\nParticipant 5,${name}\n`;
  const { rows, error } = await graded(["Team A_5_assignsubmission_file/"], roster, "csv");
  expect(rows[1]).toContain("missing: probes/quiz");
  expect(error).toMatch(/Team A is not on the roster[^]*Group/);
});

test.each([
  ["canvas", "directory\nada\n", "needs --roster"],
  ["moodle", `${CANVAS}\nA,1,,,\n`, "needs --roster"],
  ["moodle", "Identifier,Full name,Scale\nParticipant 1,A,Good\n", "uses a scale"],
  [
    "moodle",
    `${MOODLE}\nParticipant 1,A,,,,-\nParticipant 2,B,,,many,-\n`,
    'r.csv:3: expected the maximum points, found "many"',
  ],
  ["canvas --canvas-assignment x", `${CANVAS},Quiz (3)\nA,1,,,,\n`, "Quiz (3)"],
  ["canvas", `${CANVAS},Week 1 (3),Week 1 (4)\nA,1,,,,,\n`, "Week 1 (3), Week 1 (4)"],
  ["csv --canvas-assignment x", `${CANVAS}\nA,1,,,\n`, "needs --reporter canvas"],
])("--reporter %s refuses %j", async (options, roster, message) => {
  expect(await graded(["ada/"], roster, options)).toEqual({
    code: 2,
    rows: [],
    error: expect.stringContaining(message),
  });
});

test.each([
  ["canvas", "a_1_1_", "Student,ID,Section,Week 1 (7)\nPoints Possible,,,100\nA,1,,50\nB,2,,95\nC,3,,\n"],
  [
    "moodle",
    "A_1_assignsubmission_file/",
    `${MOODLE}\nParticipant 1,A,,50,100,-\nParticipant 2,B,,95,100,-\nParticipant 3,C,,,100,-\n`,
  ],
])("%s keeps the existing grade of a learner who handed in no files", async (reporter, prefix, roster) => {
  const { rows, error } = await graded([prefix], roster, reporter);
  expect(rows.slice(-2)).toEqual([expect.stringMatching(/A,.*100/), expect.stringMatching(/C,.*0/)]);
  expect(error).toMatch(/B \(2\).*95/);
});
