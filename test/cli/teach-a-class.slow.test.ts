// Grades a class of 30 with one custom lab, and checks the gradebook cell by cell.
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test, vi } from "vitest";
import { performOnce, poolThatPerforms } from "./in-thread-pool.ts";
import { type WorkbookResult, runWorkbook } from "./run-workbook.ts";
import { exerciseNamed } from "../../src/cli/exercises/exercise.ts";
import type { GradeDocument } from "../../src/cli/results/grade-document.ts";
import { ROOT } from "../../src/cli/root.ts";
import { cliText } from "../../src/cli/text.ts";

// The real tasks, in this thread: a worker would spend seconds loading the engine for each command.

const LAB = "probes/slow-starter";
const QUIZ = "probes/quiz";
const OWN = "custom/greeter";
const QUESTIONS = exerciseNamed(QUIZ).points;
const LOCKED = "--locked week-1/workbook.lock.json";
const guide = readFileSync(join(ROOT, "docs/guide/teach-a-class.md"), "utf8");
const create = "workbook new labs/greeter --example run-a-pod";
const assign = `workbook start ${LAB} ${QUIZ} ${OWN} --labs labs --assignment week-1 --hide-answers`;
const gradeClass = `workbook grade class --roster roster.csv ${LOCKED} --reporter pretty --reporter csv=gradebook.csv`;
const gradeShard = `workbook grade class --roster roster.csv ${LOCKED} --shard 2/3 --reporter csv=gradebook-2.csv`;
const home = mkdtempSync(join(tmpdir(), "workbook-class-"));
afterAll(() => rmSync(home, { recursive: true, force: true }));

const perform = vi.fn(performOnce);
const typed = (line: string): Promise<WorkbookResult> =>
  runWorkbook(home, line.split(" ").slice(1), {}, poolThatPerforms(perform));

async function report(args: string): Promise<GradeDocument> {
  return JSON.parse((await typed(`workbook grade ${args} --reporter json`)).out) as GradeDocument;
}

const read = (name: string): string => readFileSync(join(home, name), "utf8");
const write = (name: string, text: string): void => writeFileSync(join(home, name), text);
const copy = (from: string, to: string): void => cpSync(join(home, from), join(home, to), { recursive: true });
const rows = (name: string): readonly string[] => read(name).trimEnd().split("\r\n");
const others = Array.from({ length: 21 }, (_, index) => `learner-${index}`);
const names = ["ada", "ben", "wrong", "untouched", "empty", "absent", "broken", "twice", "=1+1", ...others];

beforeAll(async () => {
  expect((await typed(create)).code).toBe(0);
  expect((await typed(assign)).code).toBe(0);
  await typed(`workbook start ${LAB} ${QUIZ} ${OWN} --labs labs --assignment solved --solution`);
  for (const name of ["ada", "wrong", "broken", "twice", "=1+1", "visitor", ...others]) copy("solved", `class/${name}`);
  copy(`solved/${QUIZ}`, `class/ben/homework/${QUIZ}`);
  copy("week-1", "class/untouched");
  copy(`solved/${LAB}`, "class/twice/backup");
  write("class/twice/backup/answers.yaml", "restarts: not-sure\n");
  mkdirSync(join(home, "class/empty"));
  write(
    `class/wrong/${LAB}/answers.yaml`,
    read(`solved/${LAB}/answers.yaml`).replace(/^restarts:.*/m, "restarts: not-sure"),
  );
  write(`class/wrong/${QUIZ}/answers.yaml`, "readiness-for-an-hour: 120\n");
  write(`class/wrong/${OWN}/commands.sh`, "kubectl delete pod leftover\n");
  write(`class/broken/${LAB}/workbook.yaml`, `lab: ${LAB}\nversion: fine\n`);
  const more = names.slice(2).map((name, index) => `${name},${1003 + index}\n`);
  write("roster.csv", `${/```csv\n([^`]*)/.exec(guide)?.[1]}${more.join("")}`);
});

test("the gradebook has every learner's points, and identical work runs once", async () => {
  perform.mockClear();
  const { code, out, error } = await typed(gradeClass);
  const all = 9 + QUESTIONS + 5;
  const nothing = `0,0,0,0,${all},"missing: ${LAB}; missing: ${QUIZ}; missing: ${OWN}"`;
  expect(rows("gradebook.csv")).toEqual([
    `learner,student id,${OWN},${QUIZ},${LAB},points,max points,notes`,
    `ada,1001,5,${QUESTIONS},9,${all},${all},`,
    `ben,1002,0,${QUESTIONS},0,${QUESTIONS},${all},"missing: ${LAB}; missing: ${OWN}"`,
    `wrong,1003,3,0,8,11,${all},`,
    `untouched,1004,0,0,0,0,${all},"untouched: ${LAB}; untouched: ${QUIZ}; untouched: ${OWN}"`,
    `empty,1005,${nothing}`,
    `absent,1006,${nothing}`,
    expect.stringContaining(
      `broken,1007,5,${QUESTIONS},0,${all - 9},${all},"invalid: ${LAB}; class/broken/${LAB}/workbook.yaml:2:1: `,
    ),
    `twice,1008,5,${QUESTIONS},9,${all},${all},`,
    `'=1+1,1009,5,${QUESTIONS},9,${all},${all},`,
    ...others.map((name, index) => `${name},${1010 + index},5,${QUESTIONS},9,${all},${all},`),
  ]);
  expect(code).toBe(2);
  expect(out).toContain("30 learners");
  expect(error).toContain("visitor is not on the roster");
  // Three different answers to each of the two labs, and one to each of the quiz's three typed questions.
  expect(perform).toHaveBeenCalledTimes(6 + 3);

  await typed(gradeShard);
  const [head, ...learners] = rows("gradebook.csv");
  expect(rows("gradebook-2.csv")).toEqual([head, ...learners.filter((_, index) => index % 3 === 1)]);
});

test("a missing pinned lab scores zero and fails; of two copies the better counts", async () => {
  expect((await typed(`workbook grade class/ada ${LOCKED}`)).code).toBe(0);
  const missing = { code: 1, out: expect.stringContaining("missing: 0 of 5 points") };
  expect(await typed(`workbook grade class/ben ${LOCKED}`)).toMatchObject(missing);
  expect(await typed(`workbook grade class/empty ${LOCKED}`)).toMatchObject(missing);
  const counted = { code: 0, out: expect.stringContaining(`class/twice/${LAB} counts`) };
  expect(await typed(`workbook grade class/twice ${LOCKED}`)).toMatchObject(counted);
});

test("without a roster, the learners are the directories", async () => {
  const { learners = [] } = await report(`class --class ${LOCKED}`);
  expect(learners.map(({ name }) => name)).toEqual(
    [...names.filter((name) => name !== "absent"), "visitor"].toSorted(),
  );
});

test("--hide-answers removes the correct answers from the feedback", async () => {
  const expected = async (args: string) =>
    (await report(`${args} --lab ${LAB},${QUIZ} --labs labs`)).labs.map(
      ({ checks }) => checks.find(({ id }) => /^(?:prediction|readiness-for)/.test(id))?.expected,
    );
  rmSync(join(home, "class/wrong/workbook.lock.json"));
  expect(await expected("class/wrong")).toEqual(["0", expect.not.stringContaining("the correct answer")]);
  expect(await expected(`class/wrong ${LOCKED}`)).toEqual(["the correct answer", "the correct answer"]);
});

test("--seed-per-learner gives each learner schedules that the replay command repeats", async () => {
  await typed("workbook start probes/slow-starter --assignment seeded --seed-per-learner");
  for (const name of ["ann", "bob"]) copy("seeded", `pair/${name}`);
  const [ann, bob] = (await report("pair --class --locked seeded/workbook.lock.json --seeds 1")).labs;
  expect(ann?.failingSchedule?.drawn).not.toEqual(bob?.failingSchedule?.drawn);
  const [again] = (await report(ann?.failingSchedule?.replay.replace("workbook grade ", "") ?? "")).labs;
  expect(again?.digest).toBe(ann?.digest);
});

test("only attempted work is annotated, at the line of the answer", async () => {
  const annotated = async (name: string) =>
    (await typed(`workbook grade class/${name} ${LOCKED} --reporter github`)).out.match(
      /(?<=^::(?:error|warning) )file=.*?line=\d+/gm,
    );
  const line = read(`class/wrong/${LAB}/answers.yaml`).split("\n").indexOf("restarts: not-sure") + 1;
  expect(await annotated("wrong")).toContain(`file=class/wrong/${LAB}/answers.yaml,line=${line}`);
  expect(await annotated("untouched")).toBeNull();
  expect(await annotated("empty")).toBeNull();
});

test.each([
  ["name\nada\n", "bad.csv:1: expected a header row"],
  ["directory\nada\n\nada\n", 'bad.csv:4: "ada" is listed twice'],
  ["directory\n../solved\n", `bad.csv:2: ${cliText.rosterDirectory({ directory: "../solved" })}`],
  ['directory,name\nada,"L, Ada"\nben\n', "bad.csv:3: expected 2 columns, found 1"],
  ['directory\n"ada\n', "bad.csv:2: a quoted field"],
])("the roster %j is refused with its line", async (text, message) => {
  write("bad.csv", text);
  expect(await typed("workbook grade class --roster bad.csv")).toMatchObject({
    code: 2,
    error: expect.stringContaining(message),
  });
});

test.each(["0/2", "3/2", "2"])("--shard %s is refused", async (shard) => {
  expect(await typed(`workbook grade class --shard ${shard}`)).toMatchObject({
    code: 2,
    error: expect.stringContaining("I/N"),
  });
});
