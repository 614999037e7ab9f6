// Which lock file grades which work.
import { symlinkSync } from "node:fs";
import { join } from "node:path";
import { zipSync } from "fflate";
import { expect, test } from "vitest";
import { desk } from "../../../test/cli/desk.ts";

const FIRST = "termination/save-the-requests";
const SECOND = "termination/catch-it-terminating";
const OTHER = "first-steps/run-a-pod";

/** `week` requires two levels, of which it has only the first, solved. */
async function halfDone() {
  const at = desk();
  await at.run(`start ${FIRST} ${SECOND} --assignment week --solution --weight ${SECOND}=8`);
  at.copy("week", "whole");
  at.remove(`week/${SECOND}`);
  return at;
}

function zipOf(read: (path: string) => string, paths: readonly string[]): Uint8Array {
  return zipSync(Object.fromEntries(paths.map((path) => [path, Buffer.from(read(path))])));
}

const ANSWER = [`week/${FIRST}/workbook.yaml`, `week/${FIRST}/web.yaml`];

test.each(["week", ".", "week/termination", "week.zip"])("missing work counts in a grade of %s", async (path) => {
  const { grade, remove, write, read } = await halfDone();
  remove("whole");
  if (path === "week.zip") write(path, zipOf(read, [...ANSWER, "week/workbook.lock.json"]));
  expect(await grade(path)).toMatchObject({ code: 1, passed: false, points: 2, maxPoints: 10 });
});

test("one lab of an assignment is graded alone, with its weight", async () => {
  const { grade } = await halfDone();
  expect(await grade(`whole/${SECOND}`)).toMatchObject({ code: 0, points: 8, maxPoints: 8 });
  expect(await grade(`week --lab ${FIRST}`)).toMatchObject({ code: 0, points: 2, maxPoints: 2 });
});

test("each assignment is graded by its own lock file, and other work by none", async () => {
  const { run, grade, remove } = await halfDone();
  remove("whole");
  await run(`start ${FIRST} ${OTHER} --assignment later --solution --weight ${FIRST}=20`);
  for (const paths of [".", "week later"])
    expect(await grade(paths)).toMatchObject({ code: 1, points: 27, maxPoints: 35, invalid: [] });
  expect(await grade(`. --lab ${OTHER}`)).toMatchObject({ code: 0, points: 5 });
  remove("later");
  await run(`start ${OTHER} extra --solution`);
  expect((await run("grade --reporter csv")).out).toMatch(/^learner,.*\r\n.*,5,0,2,7,15,missing: .*\r\n$/);
});

test("--locked takes the place of the work's own lock file", async () => {
  const { run, grade } = await halfDone();
  await run(`start ${FIRST} --assignment short`);
  expect(await grade("week --locked short/workbook.lock.json")).toMatchObject({ code: 0, maxPoints: 2 });
});

test("a damaged lock file stops the grade of its assignment", async () => {
  const { grade, write } = await halfDone();
  write("week/workbook.lock.json", "{");
  expect(await grade("week")).toMatchObject({ code: 2, error: expect.stringContaining("Restore it") });
});

test.each(["class --class", "class", "class/ada class/ben"])(
  "%s is not graded by the learners' lock files",
  async (args) => {
    const { grade, copy, remove, editLock } = await halfDone();
    copy("week", "class/ada");
    copy("whole", "class/ben");
    remove(`class/ben/${FIRST}`);
    editLock("class/ada", { weights: { [FIRST]: 100 } });
    expect(await grade(args)).toEqual({ code: 2, error: expect.stringContaining("--locked") });
    expect((await grade("class --class --locked week")).learners?.[0]).toMatchObject({ name: "ada", points: 2 });
  },
);

test("a class is graded by the lock file beside its learners", async () => {
  const { grade, copy } = await halfDone();
  copy("week", "class/ada");
  copy("week/workbook.lock.json", "class/workbook.lock.json");
  for (const args of ["class --class", "class --class --locked class/workbook.lock.json"])
    expect((await grade(args)).learners).toMatchObject([{ points: 2, maxPoints: 10 }]);
});

test.each([
  ["class --class", "class/ada/", "class/ada/"],
  ["class --class", "class/ada/week/", "class/ada/week/"],
  ["class --class --shard 2/2", "class/ada/", "class/ada/"],
  ["class --class", "class/ada_1_assignsubmission_file/", "class/ada_1_assignsubmission_file/"],
  ["class --class", "class/ada_1_2_", "class/ada_1_2_"],
  ["class --class", "class/ada/", "link/ada/"],
  ["link --class", "class/ada/", "class/ada/"],
])("%s refuses the lock file of the learner %s, named as %s", async (args, prefix, named) => {
  const { home, grade, copy } = await halfDone();
  copy("whole", "class/ben");
  copy("week/workbook.lock.json", `${prefix}workbook.lock.json`);
  symlinkSync(join(home, "class"), join(home, "link"), "junction");
  expect(await grade(`${args} --locked ${named}workbook.lock.json`)).toMatchObject({
    code: 2,
    error: expect.stringMatching(/work of ada.*your own copy/),
  });
});

test("a hand-out in the class's directory is the teacher's if the roster does not list it", async () => {
  const { grade, copy, write } = await halfDone();
  copy("week", "ada");
  write("roster.csv", "directory\nada\n");
  const { learners } = await grade(". --roster roster.csv --locked week/workbook.lock.json");
  expect(learners).toMatchObject([{ name: "ada", points: 2, maxPoints: 10 }]);
});

test("the grade of a series' download names the levels that it lacks, also in the job summary", async () => {
  const { run, write, read } = await halfDone();
  write("termination.series.zip", zipOf(read, ANSWER));
  const { out, error } = await run("grade termination.series.zip --reporter markdown");
  for (const text of [out, error]) expect(text).toMatch(/lacks 7 levels.*termination.slow-proxy/);
  expect((await run(`grade week/${FIRST}`)).error).toBe("");
});
