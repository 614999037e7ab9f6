// The gradebooks for Canvas and Moodle, and the rosters and downloads that they are made from.
import { cpSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { runWorkbook } from "../../../test/cli/run-workbook.ts";
import { exerciseNamed } from "../exercises/exercise.ts";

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
  expect(rows).toEqual([`${CANVAS},Probes (8)`, "Points Possible,,,,,2.5", "A,101,,,,2.5"]);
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
  const { rows } = await graded(prefixes, roster, "moodle --zero-missing");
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
  ["csv --zero-missing", `${CANVAS}\nA,1,,,\n`, "need --reporter canvas or"],
  ["csv --moodle-comments", `${MOODLE}\nParticipant 1,A,,,,-\n`, "needs --reporter moodle"],
  ["moodle --moodle-comments", `${MOODLE}\nParticipant 1,A,,,,-\n`, 'the column "Feedback comments"'],
  ["csv --moodle-lateness", `${CANVAS}\nA,1,,,\n`, 'the column "Status"'],
  ["feedback", `${CANVAS}\nA,1,,,\n`, "feedback=DIR"],
])("--reporter %s refuses %j", async (options, roster, message) => {
  expect(await graded(["ada/"], roster, options)).toEqual({
    code: 2,
    rows: [],
    error: expect.stringContaining(message),
  });
});

const TEAM = "Student,ID,Section,Week 1 (7)\nPoints Possible,,,10\nA,1,,\nB,2,,\n";

test("a teammate without files gets no row, which Canvas would apply to the whole group", async () => {
  expect((await graded(["team_1_1_"], TEAM, "canvas")).rows.slice(2)).toEqual(["A,1,,,,10"]);
});

test("an id that was saved as a decimal number still finds its work", async () => {
  const { rows } = await graded(["a_1_1_"], TEAM.replace("A,1,", "A,1.0,"), "canvas");
  expect(rows[2]).toBe("A,1,,,,10");
});

const WORKSHEET = [
  "Identifier,Full name,Status,Grade,Maximum Grade,Last modified (grade),Feedback comments",
  "Participant 1,A,Submitted for grading - 1 day 2 hours late - Graded,,10,-,See me.<pre>kube-workbook: old</pre>",
  "Participant 2,B,No submission - Assignment is overdue by: 3 days,,10,-,",
].join("\n");
const FROM_A = ["A_1_assignsubmission_file/"];

test("--moodle-comments keeps the teacher's comment, and replaces earlier feedback", async () => {
  const { rows } = await graded(FROM_A, WORKSHEET, "moodle --moodle-comments --zero-missing");
  expect(rows).toEqual([
    "\ufeffIdentifier,Full name,Grade,Last modified (grade),Feedback comments",
    expect.stringMatching(`^Participant 1,A,10,,"?See me.<pre>kube-workbook: ${ALL} of ${ALL} points<br>.*Question 1 `),
    expect.stringMatching(/^Participant 2,B,0,,"?<pre>kube-workbook: 0 of .*missing/),
  ]);
  expect(rows[1]).not.toContain("old<");
});

/** The comment that is written for a worksheet with this one. */
async function commentAfter(comment: string): Promise<string> {
  const worksheet = WORKSHEET.replace(/See me.*/, () => `"${comment.replaceAll('"', '""')}"`);
  const { rows } = await graded(FROM_A, worksheet, "moodle --moodle-comments");
  return (rows[1] ?? "").replace(/^Participant 1,A,10,,"?|"$/g, "").replaceAll('""', '"');
}

test("a second import keeps the teacher's words, wherever they are", async () => {
  const first = await commentAfter("");
  expect(await commentAfter(first)).toBe(first);
  expect(await commentAfter(`Above${first}<p>Below</p>`)).toBe(`Above${first}<p>Below</p>`);
  expect(await commentAfter(`Above ${first.replaceAll(/<.*?>/g, "")} Below`)).toBe(`Above ${first} Below`);
  expect(await commentAfter(first.replace("</pre>", "<br>Below</pre>"))).toBe(`${first}<pre><br>Below</pre>`);
  const annotated = first.replace("Question 1", "Question 1 (well done)");
  expect(await commentAfter(await commentAfter(annotated))).toBe(annotated + first);
  expect(await commentAfter("On kube-workbook: good.")).toBe(`On kube-workbook: good.${first}`);
});

test("feedback of release 0.5.0 is replaced as far as its end is known", async () => {
  const fresh = await commentAfter("");
  const old = "kube-workbook: 0 of 5 points<br><br>✗ probes/quiz<br>  0 of 5 points";
  expect(await commentAfter(`Above<pre>${old}</pre><p>Below</p>`)).toBe(`Above${fresh}<p>Below</p>`);
  expect(await commentAfter(`<pre>${old}<br />Below</pre>`)).toBe(`${fresh}<pre>Below</pre>`);
  expect(await commentAfter(`<pre>${old} Inside</pre>`)).toContain("Inside");
  const plain = `${old.replaceAll("<br>", "")} Below`;
  expect(await commentAfter(await commentAfter(plain))).toBe(plain + fresh);
});

test("a class of one is counted in the singular", async () => {
  cpSync(join(home, "week-1/probes"), join(home, "alone/ada/probes"), { recursive: true });
  const { out } = await runWorkbook(home, "grade alone --class --locked week-1".split(" "));
  expect(out).toContain("1 learner, 1 answer.");
});

// Windows allows no such file name.
test.skipIf(process.platform === "win32")("a learner's text stays text in Moodle's comment", async () => {
  const { rows } = await graded([`${FROM_A[0]}<img src=x>-1/`], WORKSHEET, "moodle --moodle-comments");
  expect(rows[1]).toContain("&#60;img src=x&#62;&#45;1");
});

test("--moodle-lateness adds the column late", async () => {
  const lateness = async (options: string) =>
    (await graded(FROM_A, WORKSHEET, options)).rows.map((row) => row.split(",")[1]);
  expect(await lateness("csv --moodle-lateness")).toEqual(["late", "1 day 2 hours", ""]);
  expect(await lateness("csv")).not.toContain("late");
});

const NAMESAKES = ["1,Ada Lo", "2,Ben Ng", "3,Ben Ng"].map((one) => `Participant ${one},,,100,-`);

test.each([
  ["moodle", ["Ada Lo/"], [MOODLE, ...NAMESAKES].join("\n"), ["100", "0", "0"]],
  ["moodle", ["ada-lo/", "2/", "Ben Ng/"], [MOODLE, ...NAMESAKES].join("\n"), ["100", "100", "0"]],
  ["canvas", ["Ada Lo/"], 'Student,ID,Section,Week 1 (7)\nPoints Possible,,,100\n"Lo, Ada",1,,\n', ["100", "100"]],
])("%s finds the directories %j by a full name that only one learner has", async (reporter, names, roster, grades) => {
  const { rows, error } = await graded(names, roster, `${reporter} --zero-missing`);
  expect(rows.slice(1).map((row) => /(\d+),?$/.exec(row)?.[1])).toEqual(grades);
  expect(error).not.toMatch(/ada.lo is not/i);
});

test.each([
  ["moodle", `${MOODLE}\nParticipant 1,Ada Lo,,,100,-\n`],
  ["canvas", `${CANVAS}\nAda Lo,1,,,\n`],
])("%s gets no file of zeros if no directory belongs to a learner", async (reporter, roster) => {
  expect(await graded(["ada/", "ben/"], roster, reporter)).toEqual({
    code: 2,
    rows: [],
    error: expect.stringMatching(/"Ada Lo" or "1"[^]*nothing to import/),
  });
});
