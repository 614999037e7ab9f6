// What a learner reads in a subject's directory, on a screen of 100 × 30.
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { labs } from "@workbook/labs";
import { afterAll, beforeAll, expect, test } from "vitest";
import { inThreadPool } from "../../../test/cli/in-thread-pool.ts";
import { runWorkbook } from "../../../test/cli/run-workbook.ts";
import { hintsText } from "../handout/hints-file.ts";
import { savingInstead, withoutButtons } from "../output/without-buttons.ts";
import type { Terminal } from "../terminal.ts";
import type { QuizWork } from "./course.ts";
import { openCourse } from "./open-course.ts";
import { describeQuestion, fileToFix } from "./quiz/question-text.ts";
import { gradeQuiz } from "./quiz/quiz-grade.ts";
import { type AskedQuestion, saveAnswer } from "./quiz/save-answer.ts";
import { describeVerdict } from "./quiz/verdict-text.ts";
import { endingLines } from "./screen/ending.ts";
import { whatToEdit } from "./screen/files-to-edit.ts";
import { taskLines } from "./screen/task.ts";

const home = mkdtempSync(join(tmpdir(), "workbook-termination-"));
const terminal: Terminal = {
  out: () => {},
  error: () => {},
  environment: {},
  workingDirectory: home,
  pool: inThreadPool,
};
const style = { width: 99, hasColor: false };
const typed = (line: string) => runWorkbook(home, line.split(" "));
const open = () => openCourse(["mine"], { playsQuizzes: true }, terminal);
const levelNamed = (name: string) => open().levels.find(({ lab }) => lab.id === `termination/${name}`)!;

function questionAt(number: number): AskedQuestion {
  const course = open();
  const quiz = course.quizzes[0]!;
  const work = quiz.read() as QuizWork;
  return { course, quiz, work, item: work.quiz.items[number - 1]! };
}

async function answer(number: number, text: string) {
  saveAnswer(questionAt(number), text);
  const question = questionAt(number);
  const check = (await gradeQuiz(question.course, question.quiz, question.work))[number - 1]!;
  return { verdict: describeVerdict(question, check, style).join("\n"), observed: check.observed };
}

beforeAll(() => typed("start termination/series termination/quiz --assignment mine"), 60_000);
afterAll(() => rmSync(home, { recursive: true }));

test("an untouched quiz is listed with its status", async () => {
  expect((await typed("list mine")).out).toMatch(/0 of 9 solved[^]*○ 9 {2}Quiz/);
  expect(endingLines(open(), terminal, style).join(" ")).toMatch(/solved the levels[^]*○ Quiz/);
});

test("a question about a file begins with the question, fits, and gets a table's rows back as rows", async () => {
  for (const rows of [25, 14]) {
    const lines = describeQuestion(questionAt(20), [], { ...style, rows });
    expect(lines[1]).toContain("Question 20");
    expect(lines.length).toBeLessThanOrEqual(rows);
    expect(lines.join("\n")).toContain("$ kubectl delete pod");
  }
  const { verdict } = await answer(20, `${fileToFix(questionAt(20)).text}# No repair\n`);
  expect(verdict).toMatch(/^ +\$ .*kubectl get pods.*\n(?:.*\n)* +\w+ +1\/1 +Terminating +0 +\w+\n +\w+ +0\/1 +Error/m);
});

test("the output of a later step is told apart from that of the learner's command", async () => {
  const { verdict, observed } = await answer(22, "kubectl delete pod export");
  expect(verdict).toMatch(
    /\$ kubectl delete pod export.*\n.*"export" deleted.*\n +\$ kubectl get pods\n +No resources/,
  );
  expect(observed).toContain("`kubectl get pods`");
});

test("an example has a label, and one line is not given as the only place of several", () => {
  expect(taskLines(levelNamed("zero-downtime"), style).join("\n")).toMatch(/^Example:\n +lifecycle/m);
  for (const name of ["beat-the-clock", "zero-downtime"])
    expect(whatToEdit(levelNamed(name), terminal).join(" ")).toMatch(/web\.yaml` and save\. Begin at line \d/);
  expect(whatToEdit(levelNamed("save-the-requests"), terminal).join(" ")).toMatch(/web\.yaml:\d+` and save\.$/);
});

test("no hint asks for the Apply button, and only a level of commands asks to apply a file", () => {
  expect(labs.filter((lab) => /press \**Apply/i.test(hintsText(lab))).map(({ id }) => id)).toEqual([]);
  expect(withoutButtons("**Fix it and press Apply**. Press **Apply**.")).toBe(
    "**Fix it and save the file**. Save the file.",
  );
  const step = "Fix it, and apply the file.";
  expect(savingInstead(step, levelNamed("zero-downtime").lab)).toBe("Fix it, and save the file.");
  expect(savingInstead(step, levelNamed("silent-hook").lab)).toBe(step);
});

test("with schedules for each learner, the grade that the ending suggests has the same name", () => {
  const ending = () => endingLines(open(), terminal, { ...style, width: Infinity }).join(" ");
  expect(ending()).not.toContain("--learner");
  const file = join(home, "mine/workbook.lock.json");
  writeFileSync(file, JSON.stringify({ ...JSON.parse(readFileSync(file, "utf8")), seedPerLearner: true }));
  expect(ending()).toContain("--learner mine");
});
