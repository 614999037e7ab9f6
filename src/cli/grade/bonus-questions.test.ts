// A repair that works is solved, whatever becomes of its questions.
import { describe, expect, test } from "vitest";
import { inThreadPool } from "../../../test/cli/in-thread-pool.ts";
import { desk } from "../../../test/cli/desk.ts";
import type { Work } from "../play/course.ts";
import { LevelSession } from "../play/level-session.ts";
import { openCourse } from "../play/open-course.ts";
import { replyLines } from "../play/screen/reply.ts";

const LAB = "probes/four-mechanisms";
const ANSWERS = `mine/${LAB}/answers.yaml`;

async function repairWith(answers: string) {
  const files = desk();
  await files.run(`start ${LAB} --assignment mine --solution`);
  files.write(ANSWERS, answers);
  return files;
}

describe.each([
  ["skipped", ""],
  ["wrong", "redirect: failure\n"],
])("a repair whose question is %s", (_, answers) => {
  test("passes without the question's points", async () => {
    const { code, passed, points, maxPoints, labs } = await (await repairWith(answers)).grade("mine");
    expect({ code, passed, lab: labs[0]?.passed }).toEqual({ code: 0, passed: true, lab: true });
    const open = labs[0]?.checks.filter((check) => !check.passed) ?? [];
    expect(open).toMatchObject([{ isBonus: true, points: 0 }]);
    expect(points).toBe(maxPoints - (open[0]?.maxPoints ?? 0));
  });

  test.each([
    ["pretty", /^✓ probes[^]*○ .* 0\/\d.*bonus/, /✗/],
    ["junit", /failures="0"[^]*name="Prediction.*bonus.*0 of 1 points"/, /<failure/],
    ["sarif", /"level": "note"/, /"level": "error"/],
    ["markdown", /done.*bonus/, /failing/],
    ["github", /::notice/, /::error/],
    ["github-output", /passed=true/, /passed=false/],
  ])("is no failure for the reporter %s", async (reporter, expected, refused) => {
    const { out, code } = await (await repairWith(answers)).run(`grade mine --reporter ${reporter}`);
    expect(out).toMatch(expected);
    expect(out).not.toMatch(refused);
    expect(code).toBe(0);
  });

  test("counts as passed in a class", async () => {
    const { copy, grade } = await repairWith(answers);
    copy("mine", "class/ada");
    const { code, learners } = await grade("class --class --locked mine/workbook.lock.json");
    expect({ code, learners }).toMatchObject({ code: 0, learners: [{ passedLabs: 1 }] });
  });

  test("is solved for list and next", async () => {
    const { run } = await repairWith(answers);
    expect((await run("list mine")).out).toContain("1 of 1 solved");
    expect((await run("next mine")).out).toContain("You have solved everything");
  });
});

test("play's win offers the open question, and explains a wrong answer", async () => {
  const { home } = await repairWith("redirect: failure\n");
  const terminal = { out: () => {}, error: () => {}, environment: {}, workingDirectory: home, pool: inThreadPool };
  const course = openCourse(["mine"], {}, terminal);
  const session = new LevelSession(course, course.levels[0]!);
  await session.grade(session.level.read() as Work);
  const reply = replyLines(session, terminal, { width: 999, hasColor: false }).join("\n");
  session.close();
  expect(reply).toMatch(/Solved[^]*Bonus: you have 9 of 10 points.*answers\.yaml.*\n.*not the right answer/);
});

test("an answer that cannot be read is an error, and not an open question", async () => {
  const { run, grade } = await repairWith("redirect: sucess\n");
  expect(await grade("mine")).toMatchObject({ code: 2, labs: [{ passed: false }] });
  expect((await run("list mine")).out).toContain("0 of 1 solved");
  expect((await run("next mine")).out).toMatch(/answers.yaml:1.*expected one of/);
});

test("a right answer does not solve a repair that fails", async () => {
  const { run, write, grade } = desk();
  await run(`start ${LAB} --assignment mine`);
  write(ANSWERS, "redirect: success\n");
  expect(await grade("mine")).toMatchObject({ code: 1, passed: false, labs: [{ passed: false }] });
  expect((await run("list mine")).out).toContain("0 of 1 solved");
});
