// Where the command cannot know whose work it has, or by which rules, it stops and names the cure.
import { zipSync } from "fflate";
import { describe, expect, test } from "vitest";
import { desk } from "../../../test/cli/desk.ts";
import { handInText, recordOf, solved } from "../../../test/cli/records.ts";

const LAB = "first-steps/run-a-pod";
const LEVEL = "termination/save-the-requests";
const SEVERAL = { code: 2, error: expect.stringMatching(/different people.*--class.*--learner/) };

async function withClass() {
  const at = desk();
  await at.run(`start ${LAB} ${LEVEL} --assignment week --solution`);
  for (const name of ["ada", "ben"]) at.copy("week", `term/class/${name}`);
  at.remove("term/class/ada/first-steps");
  at.remove("term/class/ben/termination");
  return at;
}

describe("several learners are never graded as one", () => {
  test.each(["term/class", "term", "term/class --locked week", "term/class/ada term/class/ben"])(
    "in %s",
    async (args) => {
      expect(await (await withClass()).grade(args)).toMatchObject(SEVERAL);
    },
  );

  test.each([
    ["ada/hand-in-1.json", "ben/hand-in-2.json", undefined],
    ["ada.json", "ben.json", undefined],
    ["hand-in-ada.json", "hand-in-ben.json", undefined],
    ["ada_hand-in-week-2027-01-10-120000.json", "ben_hand-in-week-2027-01-10-120000.json", undefined],
    ["hand-in-1.json", "hand-in-2.json", "ben"],
  ])("with %s and %s", async (one, other, learner) => {
    const { write, grade } = await withClass();
    write(`mail/${one}`, handInText(recordOf(solved(LAB)), learner && { learner: "ada" }));
    write(`mail/${other}`, handInText(recordOf(solved(LEVEL)), learner && { learner }));
    expect(await grade("mail --locked week")).toMatchObject(SEVERAL);
    expect((await grade("mail --locked week --class")).learners).toMatchObject([{ passedLabs: 1 }, { passedLabs: 1 }]);
    expect((await grade("mail --locked week --learner ada")).code).toBe(0);
  });

  test("in a download from Canvas that has another entry", async () => {
    const { write, grade } = await withClass();
    write("canvas/ada_1_7_hand-in-1.json", handInText(recordOf(solved(LAB))));
    write("canvas/ben_2_8_hand-in-1.json", handInText(recordOf(solved(LEVEL))));
    write("canvas/feedback/ada.txt", "");
    expect(await grade("canvas --locked week")).toMatchObject(SEVERAL);
  });

  test("without a note, in one of a class's directories", async () => {
    const { write, grade } = await withClass();
    for (const name of ["ada", "ben"]) write(`term/class/monday/${name}.json`, handInText(recordOf(solved(LAB))));
    expect((await grade("term/class --class --locked week")).error).toMatch(/monday: .*may be different people's/);
  });

  test("below a class's only directory", async () => {
    const { grade } = await withClass();
    expect(await grade("term --class --locked week")).toMatchObject({
      code: 2,
      error: expect.stringMatching(/term\/class: may have the work of several/),
    });
  });
});

test("answers that lie side by side, without an assignment, each get their own result", async () => {
  const { run, grade } = await withClass();
  await run(`start ${LAB} answers/right --solution`);
  await run(`start ${LAB} answers/wrong`);
  const labs = [
    { path: "answers/right", passed: true },
    { path: "answers/wrong", passed: false },
  ];
  expect(await grade("answers")).toMatchObject({ code: 1, labs });
  expect(await grade("answers --locked week")).toMatchObject(SEVERAL);
  expect(await run("grade answers --reporter csv")).toMatchObject(SEVERAL);
  expect(await grade("answers --learner ada")).toMatchObject({ code: 0, labs: [labs[0]] });
});

test("one learner is never graded as a class", async () => {
  const { grade } = await withClass();
  expect(await grade("week --class")).toMatchObject({ code: 2, error: expect.stringContaining("leave out --class") });
});

test("a backup inside a hand-out, and hand-ins in its directories, are one learner's", async () => {
  const { copy, write, grade } = await withClass();
  copy("term/class/ben", "term/class/ada/old");
  for (const day of ["monday", "tuesday"])
    write(`term/class/ada/${day}/hand-in-1.json`, handInText(recordOf(solved(LEVEL))));
  expect(await grade("term/class/ada")).toMatchObject({ code: 0, labs: [{ id: LAB }, { id: LEVEL }] });
});

test.each(["--class", "--shard 1/1", "--roster roster.csv", `--class --lab ${LAB}`])(
  "%s needs the teacher's assignment",
  async (option) => {
    const { write, grade } = await withClass();
    write("roster.csv", "directory\nada\nben\n");
    expect(await grade(`term/class ${option}`)).toMatchObject({ code: 2, error: expect.stringContaining("--locked") });
    expect((await grade(`term/class ${option} --locked week`)).code).toBe(1);
  },
);

describe("work that no roster confirms as one person's", () => {
  const UNCONFIRMED = { code: 2, error: expect.stringMatching(/different people.*nothing was graded.*--roster/) };

  /** Each returns the files of one learner who has done only this lab. */
  const LAYOUTS: Record<string, (id: string, name: string, text: string) => Record<string, string>> = {
    "a hand-out's directories": (id, name, text) => ({
      [`${id}/${name}`]: text,
      [`${id}/workbook.yaml`]: `lab: ${id}`,
    }),
    "a lab's directory": (id, name, text) => ({ [name]: text, "workbook.yaml": `lab: ${id}` }),
    "loose files": (_, name, text) => ({ [name]: text }),
  };

  async function withLearners(layout = "a hand-out's directories") {
    const at = await withClass();
    const filesOf = (id: string, name: string) => LAYOUTS[layout]!(id, name, at.read(`week/${id}/${name}`));
    return { ...at, ada: filesOf(LAB, "commands.sh"), ben: filesOf(LEVEL, "web.yaml") };
  }

  const zip = (files: Record<string, string>) =>
    zipSync(Object.fromEntries(Object.entries(files).map(([path, text]) => [path, Buffer.from(text)])));

  test.each(Object.keys(LAYOUTS))("is not added up in sections, with %s", async (layout) => {
    const { write, grade, ada, ben } = await withLearners(layout);
    for (const section of ["monday", "friday"])
      for (const [name, files] of Object.entries({ ada, ben }))
        for (const [path, text] of Object.entries(files)) write(`all/${section}/${name}/${path}`, text);
    expect(await grade("all --class --locked week")).toMatchObject(UNCONFIRMED);
    expect(await grade("all/monday --locked week")).toMatchObject(SEVERAL);
    expect((await grade("all/monday --class --locked week")).learners).toMatchObject([
      { passedLabs: 1 },
      { passedLabs: 1 },
    ]);
  });

  test("is not added up in files that only resemble one learner's uploads to Canvas", async () => {
    const { write, grade, ada, ben } = await withLearners();
    write("mail/hw_1_1001_ada.zip", zip(ada));
    write("mail/hw_1_1002_ben.zip", zip(ben));
    write("roster.csv", "directory\nhw_1_1001_ada\nhw_1_1002_ben\n");
    expect(await grade("mail --locked week")).toMatchObject(SEVERAL);
    expect(await grade("mail --class --locked week")).toMatchObject(UNCONFIRMED);
    const { learners } = await grade("mail --roster roster.csv --locked week");
    expect(learners).toMatchObject([{ passedLabs: 1 }, { passedLabs: 1 }]);
  });

  test.each([
    [["ada_1_7_work.zip", "ada_1_8_work-1.zip"]],
    [["ada_1_7_first-steps.zip", "ada_1_8_termination.zip"]],
    [["ada_1_7_one.zip", "ada_1_8_two.zip", "ben_2_9_two.zip"]],
  ])("adds up in the uploads %j", async (names) => {
    const { write, grade, ada, ben } = await withLearners();
    for (const [index, name] of names.entries()) write(`canvas/${name}`, zip(index === 0 ? ada : ben));
    const { learners, error } = await grade("canvas --class --locked week");
    expect([learners?.[0], error]).toMatchObject([{ passedLabs: 2 }, expect.not.stringContaining("different")]);
  });
});
