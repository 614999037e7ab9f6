// Which learners get a row in the files for Canvas and Moodle.
import { expect, test } from "vitest";
import { desk } from "../../../test/cli/desk.ts";

const FIRST = "termination/save-the-requests";
const SECOND = "termination/catch-it-terminating";

/** Each learner's grade in the export, which has a maximum of 10. */
const EXPORT = {
  solved: "9",
  same: "10.00",
  half: "",
  raised: "9",
  idle: "",
  extra: "",
  typo: "10",
  packed: "",
  twice: "",
  absent: "",
  elsewhere: "7",
  letter: "A-",
  excused: "EX",
};

const ROSTERS = {
  canvas: [
    "Student,ID,Section,Week (7)\nPoints Possible,,,10",
    ...Object.entries(EXPORT).map(([name, grade], id) => `${name},${id},,${grade}`),
  ],
  moodle: [
    "Identifier,Full name,Grade,Maximum Grade,Last modified (grade)",
    ...Object.entries(EXPORT).map(([name, grade], id) => `Participant ${id},${name},${grade},10,-`),
  ],
};

async function classOf(system: keyof typeof ROSTERS) {
  const { run, copy, remove, write, edit } = desk();
  const work = `${FIRST} ${SECOND} --weight ${FIRST}=5 --weight ${SECOND}=5`;
  await run(`start ${work} --assignment week`);
  await run(`start ${work} --assignment key --solution`);
  for (const name of ["solved", "same", "half", "raised", "extra", "typo", "twice", "letter", "excused"])
    copy("key", `class/${name}`);
  for (const name of ["half", "raised"]) remove(`class/${name}/${SECOND}`);
  copy("week", "class/idle");
  await run("start first-steps/run-a-pod class/extra/more");
  edit(`class/typo/${FIRST}/workbook.yaml`, /version: .*/, "version: [");
  write("class/packed/work.tar.gz", "packed");
  copy(`key/${FIRST}`, "class/twice/again");
  edit("class/twice/again/web.yaml", /^spec:/m, "spec:\n  terminationGracePeriodSeconds: 31");
  write("export.csv", ROSTERS[system].join("\n"));
  return async (options: string) => {
    const { out, ...rest } = await run(`grade class --roster export.csv --reporter ${system} ${options}`.trim());
    const rows = [...out.matchAll(/^(?:Participant \d+,)?([a-z]+),(?:.*,)?(\d+),?\r/gm)];
    return { ...rest, grades: Object.fromEntries(rows.map(([, name, grade]) => [name, Number(grade)])) };
  };
}

const LOCKED = "--locked week/workbook.lock.json";
const GRADED = { solved: 10, same: 10, half: 5, idle: 0, extra: 10, twice: 10 };

test.each(["canvas", "moodle"] as const)("%s gets only graded work, and loses no grade", async (system) => {
  const { grades, error } = await (await classOf(system))(LOCKED);
  expect(grades).toEqual(GRADED);
  const reasons = [...error.matchAll(/no row for (\w+).*?: (.*)/g)].map(([, name, reason]) => [name, reason]);
  expect(Object.fromEntries(reasons)).toEqual({
    raised: expect.stringMatching(/earns 5.*grade 9.*--lower-grades/),
    typo: expect.stringMatching(/not read.*workbook.yaml.*grade again/),
    packed: expect.stringMatching(/not read.*work.tar.gz/),
    absent: expect.stringContaining("--zero-missing"),
    elsewhere: expect.stringContaining("no work"),
    letter: expect.stringContaining("no number"),
    excused: expect.stringContaining("excused"),
  });
});

test.each([
  ["canvas", "Week (7)"],
  ["moodle", "Grade"],
] as const)("the file for %s is summed up in one line", async (system, column) => {
  const { error } = await (await classOf(system))(`${LOCKED} --output import.csv`);
  expect(error).toContain(`workbook: wrote import.csv, with the column "${column}" and a row for 6 of 13 learners\n`);
});

test("zeros and lower grades each need their option, and unread work gets neither", async () => {
  const grade = await classOf("canvas");
  const lowered = { ...GRADED, raised: 5, letter: 10 };
  expect((await grade(`${LOCKED} --zero-missing`)).grades).toEqual({ ...GRADED, absent: 0 });
  expect((await grade(`${LOCKED} --lower-grades`)).grades).toEqual(lowered);
  expect((await grade(`${LOCKED} --zero-missing --lower-grades`)).grades).toEqual({
    ...lowered,
    absent: 0,
    elsewhere: 0,
  });
});

test.each(["canvas", "moodle"] as const)("%s never gets a part of the work as the whole grade", async (system) => {
  const grade = await classOf(system);
  const refusal = { code: 2, grades: {}, error: expect.stringMatching(`--lab leaves out ${SECOND}.*--weight`) };
  expect(await grade(`${LOCKED} --lab ${FIRST}`)).toEqual(refusal);
  expect((await grade(`${LOCKED} --lab ${FIRST},${SECOND}`)).grades).toEqual(GRADED);
  expect((await grade(`${LOCKED} --weight ${SECOND}=0`)).grades).toMatchObject({ half: 10, idle: 0 });
});

/** A download from Canvas with one solved upload, which is named after `uploader`, and a learner who has none. */
async function canvasClass(uploader: string, grade = "") {
  const { run, read, write } = desk();
  await run(`start ${FIRST} --assignment week --solution`);
  for (const file of ["web.yaml", "workbook.yaml"])
    write(`class/${uploader}_1_9_${file}`, read(`week/${FIRST}/${file}`));
  write(
    "export.csv",
    `Student,ID,Section,Week (7)\nPoints Possible,,,10.00\n"Müller, Ada",1,,${grade}\n"Chen, Ben",2,,\n`,
  );
  return (options = "") => run(`grade class --roster export.csv --reporter canvas ${LOCKED} ${options}`.trim());
}

test("Canvas gets no zeros if the download shows groups, because one would replace its group's grade", async () => {
  const { out, error } = await (await canvasClass("team1"))("--zero-missing");
  expect(out).toMatch(/Ada",1,,,,10\r\n$/);
  expect(error).toMatch(/no row for Chen, Ben.*group "team1"/);
});

test("Canvas gets zeros otherwise, with what the export cannot show", async () => {
  const { out, error } = await (await canvasClass("müllerada", "7.00"))("--zero-missing");
  expect(out).toMatch(/Ben",2,,,,0\r\n$/);
  expect(error).toMatch(/"Week \(7\)".*Complete\/Incomplete[^]*Group Assignment/);
});

test("an export with the labels of a GPA scale is refused", async () => {
  expect(await (await canvasClass("müllerada", "4.0"))()).toMatchObject({
    code: 2,
    out: "",
    error: expect.stringMatching(/export.csv:3.*"4.0".*GPA Scale/),
  });
});

test("the learners whose 0 Moodle may ignore are named", async () => {
  const { error } = await (await classOf("moodle"))(`${LOCKED} --zero-missing --lower-grades`);
  expect(error).toMatch(/Moodle 5.3 .*: idle \(4\), absent \(9\), elsewhere \(10\)\n/);
});

test.each(["canvas", "moodle"] as const)("%s requires --locked", async (system) => {
  expect(await (await classOf(system))("")).toEqual({
    code: 2,
    grades: {},
    error: expect.stringContaining("--locked"),
  });
});

test.each([
  [["A/B", "A-B"], "AB", ["Ada"], /no row for Ben.*no work/],
  [["A/B", "A-B"], "A-B", ["Ben"], /no row for Ada.*no work/],
  [["A/B", "AB"], "AB", [], /no row for Ada[^]*A\/B, AB.*Rename/],
])("of the Moodle groups %j, the directory %s counts for %j", async (groups, directory, graded, reason) => {
  const { run, copy, write } = desk();
  await run(`start ${FIRST} --assignment week --solution`);
  copy(`week/${FIRST}`, `class/${directory}_5_assignsubmission_file/work`);
  const rows = ["Ada", "Ben"].map((name, id) => `Participant ${id},${name},${groups[id]},,10,-`);
  write("export.csv", ["Identifier,Full name,Group,Grade,Maximum Grade,Last modified (grade)", ...rows].join("\n"));
  const { out, error } = await run(`grade class --roster export.csv --reporter moodle ${LOCKED}`);
  expect([out.match(/Ada|Ben/g) ?? [], error]).toEqual([graded, expect.stringMatching(reason)]);
});
