// How an assignment of a series is scored and reported.
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { chapterOf, pointsOf, titleOf, words } from "@workbook/labs";
import { afterAll, beforeAll, expect, test } from "vitest";
import { runWorkbook } from "../../../test/cli/run-workbook.ts";
import { SUBJECTS } from "../../ui/contents/subjects.ts";
import { correctAnswer } from "../exercises/quiz-file.ts";
import { levelsNamed } from "../exercises/series-named.ts";
import type { GradeDocument } from "../results/grade-document.ts";

const home = mkdtempSync(join(tmpdir(), "workbook-levels-"));
const typed = (line: string, directory = ".") => runWorkbook(join(home, directory), line.split(" "));
const read = (path: string) => readFileSync(join(home, path), "utf8");
const write = (path: string, text: string) => writeFileSync(join(home, path), text);
const levels = levelsNamed("termination/series");
const ids = levels.map(({ id }) => id);
const [first] = levels;
const LOCKED = "--locked week/workbook.lock.json";
const idsIn = (text: string) => [...new Set(text.match(/termination\/[a-z-]+/g))];

async function documentOf(args: string) {
  return JSON.parse((await typed(`grade ${args} --reporter json`)).out) as GradeDocument;
}

beforeAll(async () => {
  await typed("start termination/series --assignment week");
  for (const name of ["idle", "begun"]) cpSync(join(home, "week"), join(home, "class", name), { recursive: true });
  for (const [path, text] of Object.entries(first!.solution.files)) write(`class/begun/${first!.id}/${path}`, text);
});
afterAll(() => rmSync(home, { recursive: true }));

test("a level earns nothing until a goal is met, with or without a lock file", async () => {
  const pointsWith = async (args: string) => (await documentOf(`${args} --lab ${first!.id}`)).points;
  expect(await pointsWith(`class/idle ${LOCKED}`)).toBe(0);
  expect(await pointsWith(`class/begun ${LOCKED}`)).toBe(pointsOf(first!));
  cpSync(join(home, "week", first!.id), join(home, "a/b/c/loose"), { recursive: true });
  expect(await pointsWith("a/b/c/loose")).toBe(0);
  write("off.json", JSON.stringify({ ...JSON.parse(read("week/workbook.lock.json")), zeroUntilGoal: false }));
  expect(await pointsWith("class/idle --locked off.json")).toBe(0);
});

test("reports follow the playing order, and the gradebook keeps its columns", async () => {
  const reports = "--reporter pretty --reporter markdown=summary.md --reporter json=grade.json --reporter csv=book.csv";
  const { out } = await typed(`grade class/begun ${LOCKED} ${reports}`);
  expect(idsIn(out)).toEqual(ids);
  expect(idsIn(read("summary.md"))).toEqual(ids);
  expect(idsIn((await typed(`grade class --class ${LOCKED}`)).out.split("\n\n")[1]!)).toEqual(ids);
  expect(idsIn(read("grade.json"))).toEqual(ids);
  expect(idsIn(read("book.csv").split("\n")[0]!)).toEqual(ids.toSorted());
  expect(read("grade.json")).not.toContain("lesson");
  expect(out).toContain(words.labs[first!.id]!.level!.learned.replaceAll("**", ""));
  // The level that is due has its advice, but like the summary, the log calls no untouched work a failure.
  expect(out).not.toMatch(/^✗/m);
  expect(out.match(/^○ .*not attempted.*\n {2}[✓✗]/gm)).toHaveLength(1);
});

test("the job summary has the first open level's reply and its text picture", async () => {
  const summary = (await typed(`grade class/idle ${LOCKED} --reporter markdown`)).out;
  const [, advice] = summary.split(`**Next: 1. ${titleOf(first!.id)}**`);
  expect(advice).toMatch(/^ {4}.* requests failed/m);
  expect(advice).toMatch(/^ {4}Requests +✓.*✗/m);
  const chinese = (await typed(`grade class/idle ${LOCKED} --reporter markdown --lang zh-Hans`)).out;
  expect(chinese).toMatch(/^ {4}请求 +✓.*✗/m);
});

test("the ready course has every series, each followed by its chapter's quiz", async () => {
  await typed("start interview --assignment course --weight interview=1");
  const lock = JSON.parse(read("course/workbook.lock.json"));
  const parts = SUBJECTS.flatMap((id) =>
    levelsNamed(`${id}/series`)
      .map((level) => level.id)
      .concat(`${id}/quiz`),
  );
  expect([Object.keys(lock.labs), Object.keys(lock.weights)]).toEqual([parts, parts]);
});

test("a new assignment of the packet has its quiz, and a lock file from before the quiz keeps its total", async () => {
  await typed("start packet --assignment trip");
  const lock = JSON.parse(read("trip/workbook.lock.json"));
  expect(Object.keys(lock.labs)).toEqual(expect.arrayContaining(["packet/whole-trip", "packet/quiz"]));
  // Release 0.9.0 wrote this, and gave 3 points. The finale has changed since, so it is pinned again.
  write("former.json", JSON.stringify({ schema: lock.schema, labs: { "packet/whole-trip": "1aeead26fbf1b275" } }));
  await typed("lock former.json");
  expect((await documentOf("trip --locked former.json")).maxPoints).toBe(3);
});

test("subtotals follow the released columns and fields, and the tables for people always have them", async () => {
  const graded = async (options: string) => (await typed(`grade class --class ${LOCKED} ${options}`)).out;
  const [title, earned] = [titleOf("termination"), pointsOf(first!)];
  const maxPoints = levels.reduce((sum, lab) => sum + pointsOf(lab), 0);
  const added = [title, earned, 0];
  const rows = (await graded("--reporter csv")).trimEnd().split("\r\n");
  expect(await graded("--reporter csv --subtotals")).toBe(rows.map((row, at) => `${row},${added[at]}\r\n`).join(""));
  expect(await graded("--reporter json")).not.toMatch(/"subtotals"|"blanks"/);
  expect(JSON.parse(await graded("--reporter json --subtotals")).subtotals).toEqual([
    { learner: "begun", series: "termination/series", title, points: earned, maxPoints },
    { learner: "idle", series: "termination/series", title, points: 0, maxPoints },
  ]);
  const table = await graded("--reporter pretty");
  expect(table).toContain(`learner  ${title}\nbegun    ${earned} of ${maxPoints}\nidle     0 of ${maxPoints}\n`);
  // A learner who has not begun a level has missed nothing in it.
  expect(table).toMatch(new RegExp(`^${first!.id} +1 of 2$`, "m"));
  expect(await graded("--reporter markdown")).toMatch(
    new RegExp(`${title} \\|\\n.*\\n.* ${earned} of ${maxPoints} \\|\\n`),
  );
  expect(await typed("grade week --subtotals")).toMatchObject({ code: 2, error: expect.stringContaining("csv") });
});

test("errors come first, and a blank question gets no annotation and is not what the class missed", async () => {
  await typed("start probes/quiz --assignment quiz");
  await typed("start probes/quiz quizzes/ada/probes/quiz");
  const file = "quizzes/ada/probes/quiz/answers.yaml";
  const [wrong, unreadable] = chapterOf("probes")!.quiz.items.filter(({ kind }) => kind === "single");
  const letter = correctAnswer(wrong!) === "a" ? "b" : "a";
  write(file, read(file).replace(`\n${wrong!.id}:`, `$& ${letter}`).replace(`\n${unreadable!.id}:`, "$& z"));
  const graded = async (reporter: string) =>
    (await typed(`grade quizzes --class --locked quiz --reporter ${reporter}`)).out;
  expect((await graded("github")).match(/(?<=Question \d+ \()[\w-]+/g)).toEqual([wrong!.id, unreadable!.id]);
  expect(await graded("pretty")).toMatch(/^learner +error\nada +.*answers.yaml:\d+[^]*0 of 1 +Question \d+ \(1\)/);
  expect(await graded("markdown")).toMatch(/^## .*\n\n\| Learner \| File \| Error \|/);
});
