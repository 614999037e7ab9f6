import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { runWorkbook } from "../../../test/cli/run-workbook.ts";
import { exerciseFiles } from "../handout/exercise-files.ts";
import { exerciseNamed } from "../exercises/exercise.ts";

const solved = exerciseFiles(exerciseNamed("probes/quiz"), true)["answers.yaml"]!;
const draft = solved.replace(/^who-asks:.*/m, "");
const CANVAS = "canvas --roster export.csv";
const GRADED = "probes/quiz/answers.yaml";

/** The report on a learner who has written these files into the assignment. */
async function report(files: Record<string, string>, reporter = "csv", teachers: Record<string, string> = {}) {
  const home = mkdtempSync(join(tmpdir(), "workbook-ungraded-"));
  onTestFinished(() => rmSync(home, { recursive: true }));
  await runWorkbook(home, "start probes/quiz --assignment c/ada".split(" "));
  await runWorkbook(home, "start probes/quiz --assignment week".split(" "));
  for (const [directory, added] of Object.entries({ "c/ada": files, week: teachers }))
    for (const [name, text] of Object.entries(added)) {
      mkdirSync(dirname(join(home, directory, name)), { recursive: true });
      writeFileSync(join(home, directory, name), text);
    }
  writeFileSync(join(home, "export.csv"), "Student,ID,Section,week (1)\nPoints Possible,,,10\nada,1,,\n");
  const line = `grade c --class --locked week/workbook.lock.json --reporter ${reporter}`;
  return (await runWorkbook(home, line.split(" "))).out;
}

test.each(["answers.yaml", "probes/quiz/answers (1).yaml", "probes/quiz/answers.yaml.txt"])(
  "%s completes a draft, and the report names it",
  async (name) => {
    const files = { [GRADED]: draft, [name]: solved };
    expect(await report(files)).toMatch(/^ada,(\d+),\1,\1,\r$/m);
    expect(await report(files, "json")).toContain(`c/ada${name === "answers.yaml" ? "" : `/${name}`}`);
  },
);

test.each(["ada.yaml", "probes/quiz/ada_answers.yaml", "probes/quiz/answers.docx", "photo.jpg", "probes/quiz/old"])(
  "%s is named beside untouched work, and prevents a 0 for an LMS",
  async (name) => {
    const files = { [name.replace(/old$/, "old/notes.txt")]: name.endsWith(".docx") ? "PK\0" : solved };
    for (const reporter of ["csv", "pretty"]) expect(await report(files, reporter)).toContain(name);
    expect(await report(files, CANVAS)).not.toContain("\nada,");
  },
);

test.each([".mine/probes/quiz/answers.yaml", "probes/quiz/.old/answers.yaml", "probes/quiz/.answers.yaml"])(
  "the hidden %s is named, and prevents a 0 for an LMS",
  async (name) => {
    expect(await report({ [name]: solved })).toContain(name);
    expect(await report({ [name]: solved }, CANVAS)).not.toContain("\nada,");
  },
);

test("the note on an untouched assignment names no file, and no leftover of a system", async () => {
  const files = {
    "Thumbs.db": "",
    "probes/quiz/.DS_Store": "",
    "probes/quiz/answers.yaml~": "",
    "desktop.ini": "",
    "report.xml": "",
    ".github/dependabot.yml": "",
    ".pre-commit-config.yaml": "",
    ".notes/todo.txt": "",
  };
  expect(await report(files)).toMatch(/\d,untouched: probes\/quiz\r\n$/);
  expect(await report(files, CANVAS)).toContain("\nada,");
});

test.each([
  ["a draft beside work with full points", { [GRADED]: solved, "answers.yaml": draft }],
  ["an identical copy", { [GRADED]: draft, "answers.yaml": draft }],
])("%s gets no note", async (_, files) => expect(await report(files)).toMatch(/\d,\r\n$/));

test.each(["notes.md", ".ci/lint.sh"])(
  "the teacher's %s is named only once the learner has changed it",
  async (name) => {
    const teachers = { [name]: "Write here." };
    expect(await report(teachers, "csv", teachers)).not.toContain(name);
    expect(await report({ [name]: "My answers" }, "csv", teachers)).toContain(name);
  },
);

test.each([
  ["probes/quiz/ada_answers.yaml", draft, false],
  ["probes/quiz/ada_answers.yaml", solved, true],
  ["photo.jpg", draft, true],
])(
  "beside work with points, the unread %s prevents a row only if it may earn more (%#)",
  async (name, work, hasRow) => {
    expect((await report({ [GRADED]: work, [name]: solved }, CANVAS)).includes("\nada,")).toBe(hasRow);
  },
);
