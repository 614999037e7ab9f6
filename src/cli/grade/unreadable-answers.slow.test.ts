// A slip in `answers.yaml` costs at most the answer that it is in.
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { isProduced, quizzes } from "@workbook/labs";
import * as fc from "fast-check";
import { afterAll, expect, test } from "vitest";
import { poolThatPerforms } from "../../../test/cli/in-thread-pool.ts";
import { damageToAnswer } from "../../../test/cli/answer-damage.ts";
import { runWorkbook } from "../../../test/cli/run-workbook.ts";
import { exerciseFiles } from "../handout/exercise-files.ts";
import { exerciseNamed } from "../exercises/exercise.ts";
import { answerField, quizText } from "../exercises/quiz-file.ts";
import type { Pool } from "../threads/start-thread.ts";
import type { GradeDocument } from "../results/grade-document.ts";

const quiz = quizzes.find(({ chapter }) => chapter === "probes")!;
const ALL = quiz.items.length;
const SOLVED = quizText(quiz, true);
const fix = quiz.items.find(({ kind }) => kind === "fix")!;
const command = quiz.items.find(({ kind }) => kind === "command")!;
const FIX = answerField(quiz, fix, true);
const COMMAND = answerField(quiz, command, true);
const AT_MARGIN = SOLVED.replace(FIX, () => `${FIX}\nenv: []`);
const LINE = AT_MARGIN.split("\n").indexOf("env: []") + 1;

const root = mkdtempSync(join(tmpdir(), "workbook-unreadable-"));
afterAll(() => rmSync(root, { recursive: true }));

type Files = Readonly<Record<string, string | Buffer>>;

function directoryWith(files: Files) {
  const home = mkdtempSync(join(root, "work-"));
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(home, name)), { recursive: true });
    writeFileSync(join(home, name), text);
  }
  return {
    run: (line: string, pool?: Pool) => runWorkbook(home, line.split(" "), {}, pool),
    read: (name: string) => readFileSync(join(home, name), "utf8"),
  };
}

function quizWith(text: string | Buffer, directory = "q"): Files {
  return { [`${directory}/workbook.yaml`]: "lab: probes/quiz\n", [`${directory}/answers.yaml`]: text };
}

async function graded(files: Files): Promise<GradeDocument> {
  return JSON.parse((await directoryWith(files).run("grade . --seeds 1 --reporter json")).out) as GradeDocument;
}

test("damage to one typed answer never changes another's points", async () => {
  const typed = fc.constantFrom(...quiz.items.filter(isProduced));
  const property = fc.property(typed, damageToAnswer, async (item, damage) => {
    const { labs } = await graded(quizWith(SOLVED.replace(answerField(quiz, item, true), (field) => damage(field))));
    expect(labs[0]?.checks.filter(({ id, points }) => id !== item.id && points === 1)).toHaveLength(ALL - 1);
  });
  await fc.assert(property, { seed: 1, numRuns: 25 });
});

test("the unreadable answer is reported with its file, line and cause", async () => {
  const { points, labs, invalid } = await graded(quizWith(AT_MARGIN));
  const cause = { line: LINE, message: expect.stringContaining("not indented") };
  expect(points).toBe(ALL - 1);
  expect(invalid).toMatchObject([{ file: "q/answers.yaml", ...cause }]);
  expect(labs[0]?.checks.filter(({ passed }) => !passed)).toMatchObject([{ id: fix.id, ...cause }]);
});

test("an answer in another encoding loses only its point", async () => {
  const ascii = SOLVED.replaceAll(/^#.*/gm, "#");
  const { points, invalid } = await graded(quizWith(Buffer.from(ascii.replace(COMMAND, "$& \x96A"), "latin1")));
  expect([points, invalid]).toMatchObject([ALL - 1, [{ message: expect.stringContaining("UTF-8") }]]);
});

test("a look-alike character keeps its point, and is named", async () => {
  const text = SOLVED.replace(COMMAND, (field) => field.replace("kubectl ", "kubectl\u00a0"));
  const { code, out } = await directoryWith(quizWith(text)).run("grade q");
  expect([code, out]).toEqual([0, expect.stringMatching(`${command.id}: .*no-break`)]);
});

test("a class's reports have each learner's own line, also for a loose file and with hidden answers", async () => {
  const { run, read } = directoryWith({
    ...quizWith(AT_MARGIN, "c/Ada_1_assignsubmission_file"),
    ...quizWith(AT_MARGIN, "c/Ben_2_assignsubmission_file"),
    "c/Cy_3_assignsubmission_file/answers.yaml": AT_MARGIN,
    "r.csv": [
      "Identifier,Full name,Grade,Maximum Grade,Feedback comments",
      ...["Ada", "Ben", "Cy"].map((name, index) => `Participant ${index + 1},${name},,${ALL},`),
    ].join("\n"),
  });
  await run("start probes/quiz --assignment week --hide-answers");
  const reporters = "--reporter pretty --reporter csv=g.csv --reporter moodle=m.csv --moodle-comments";
  const { code, out, error } = await run(`grade c --roster r.csv --locked week/workbook.lock.json ${reporters}`);
  expect([code, out], error).toEqual([2, expect.stringContaining(`answers.yaml:${LINE}`)]);
  for (const name of ["Ada", "Ben", "Cy"]) {
    const place = `c/${name}\\S*/answers.yaml:${LINE}:1`;
    expect(read("g.csv")).toMatch(new RegExp(`${name}.*,${ALL - 1}\\b.*${place}: .*indent`));
    expect(error).toMatch(new RegExp(`no row for ${name}.*${place}.*earns ${ALL - 1}`));
    expect(read("m.csv")).not.toContain(name);
  }
});

test.each(["restarts: perhaps", "restarts: [for-ever", "- 1"])(
  "with %j, a lab keeps its other points",
  async (text) => {
    const files = exerciseFiles(exerciseNamed("probes/slow-starter"), true);
    const { labs, invalid } = await graded({ ...files, "answers.yaml": text });
    expect(labs[0]?.checks.filter(({ passed }) => !passed)).toMatchObject([{ id: "prediction" }]);
    expect(invalid).toMatchObject([{ file: "answers.yaml", line: 1 }]);
  },
);

test("a typed answer that reaches a limit exits with 3", async () => {
  const pool = poolThatPerforms(async () => ({ kind: "stopped", limit: "CpuSecondsMax 6" }));
  expect((await directoryWith(quizWith(COMMAND, "c/ada")).run("grade c/ada", pool)).code).toBe(3);
});

test('"as above" refers only to the failure directly above', async () => {
  const { out } = await directoryWith(quizWith(`${quiz.items[2]!.id}: not-sure`)).run("grade q");
  const [, , second, , fourth] = out.split("  ✗ ");
  expect([second, fourth]).toEqual([expect.stringContaining("as above"), expect.stringContaining("no answer")]);
});
