// What `workbook play` does to a directory before it opens a level. play/subject.slow.test.ts plays one to its end.
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test, vi } from "vitest";
import { runWorkbook } from "../../../test/cli/run-workbook.ts";
import { SUBJECTS } from "../../ui/contents/subjects.ts";
import { seedOfLearner } from "../../assignment/learner-seed.ts";
import { levelsNamed } from "../exercises/series-named.ts";
import { readLock } from "../lock/lock-file.ts";
import type { Course } from "../play/course.ts";

// The situations of a quiz's questions take seconds to simulate.
vi.mock(import("../exercises/quiz-situation.ts"), () => ({ situationText: () => [] }));
vi.mock(import("../play/watch.ts"), () => ({
  playCourse: (course: Course) => Promise.resolve(opened.push(course) && 0),
}));

const opened: Course[] = [];
const home = mkdtempSync(join(tmpdir(), "workbook-play-"));
const typed = (line: string, directory = ".") => runWorkbook(join(home, directory), line.split(" "));
const read = (path: string) => readFileSync(join(home, path), "utf8");
const write = (path: string, text: string) => writeFileSync(join(home, path), text);
const pinsOf = (directory: string) => Object.keys(readLock(join(home, directory, "workbook.lock.json")).labs);
const IDS = [...levelsNamed("termination/series").map(({ id }) => id), "termination/quiz"];

beforeAll(() => typed("play termination"));
afterAll(() => rmSync(home, { recursive: true }));

test("a new directory has the subject's levels and quiz, which are what is played", () => {
  expect(pinsOf("my-answer")).toEqual(IDS);
  expect(readdirSync(join(home, "my-answer/termination")).map((name) => `termination/${name}`)).toEqual(IDS.toSorted());
  expect([...opened[0]!.levels, ...opened[0]!.quizzes].map(({ exercise }) => exercise.id)).toEqual(IDS);
});

test("the learner's name selects the faults as in a grade, and is remembered", async () => {
  await typed("start probes/slow-starter --assignment own --seed-per-learner");
  const seeds = [];
  for (const line of ["play own", "play own --learner Ada", "play own"]) {
    await typed(line);
    seeds.push(opened.at(-1)?.learner?.scheduleSeed);
  }
  expect(seeds).toEqual(["own", "ada", "ada"].map(seedOfLearner));
});

test("it resumes from outside and inside, keeps the learner's files, and restores deleted work", async () => {
  write(`my-answer/${IDS[0]}/web.yaml`, "mine: [");
  for (const id of IDS.slice(-2)) rmSync(join(home, "my-answer", id), { recursive: true });
  for (const [line, directory] of [
    ["play"],
    ["play my-answer"],
    ["play termination", "my-answer"],
    ["play", "my-answer/termination/quiz"],
  ]) {
    expect(await typed(line!, directory), line).toMatchObject({ code: 0, error: "" });
    expect(opened.at(-1)?.root).toBe(join(home, "my-answer"));
  }
  expect(read(`my-answer/${IDS[0]}/web.yaml`)).toBe("mine: [");
  expect(IDS.filter((id) => !existsSync(join(home, "my-answer", id, "workbook.yaml")))).toEqual([]);
});

test("the life of a packet is played with its quiz", async () => {
  await typed("play packet trip");
  expect(pinsOf("trip")).toEqual([...levelsNamed("packet/series").map(({ id }) => id), "packet/quiz"]);
});

test("a learner's directory gains a subject, but a teacher's assignment does not", async () => {
  await typed("play termination two");
  await typed("play ip-classes two");
  expect(pinsOf("two")).toEqual([...IDS, ...levelsNamed("ip-classes/series").map(({ id }) => id), "ip-classes/quiz"]);
  await typed("start termination/series --assignment week");
  const before = read("week/workbook.lock.json");
  expect(await typed("play termination week")).toMatchObject({ code: 0, error: "" });
  expect(await typed("play pods week")).toMatchObject({ code: 2, error: expect.stringContaining("was not changed") });
  expect(read("week/workbook.lock.json")).toBe(before);
});

test("from a pipe, an old pin and a quiz that the book has gained wait for --update", async () => {
  await typed("play termination old");
  const current = read("old/workbook.lock.json");
  const lock = JSON.parse(current);
  const outdated = JSON.stringify({
    ...lock,
    labs: { ...lock.labs, [IDS[0]!]: "0123", "termination/quiz": undefined },
  });
  write("old/workbook.lock.json", outdated);
  rmSync(join(home, "old/termination/quiz"), { recursive: true });
  expect((await typed("play old")).error).toMatch(/earlier version[^]*Quiz: [^]*workbook play old --update\n$/);
  expect(read("old/workbook.lock.json")).toBe(outdated);
  await typed("play old --update");
  expect(read("old/workbook.lock.json")).toBe(current);
  expect(read("old/termination/quiz/answers.yaml")).toBe(read("my-answer/termination/quiz/answers.yaml"));
});

test("with nothing to continue it offers the nine, and a mistyped subject writes nothing", async () => {
  const { out } = await runWorkbook(join(home, "empty"), ["play"]);
  expect(out.match(/(?<=^ {2})\S+/gm)).toEqual([...SUBJECTS, "interview"]);
  expect(await typed("play terminaton")).toMatchObject({ code: 2, error: expect.stringContaining("mean termination") });
  expect(await typed(`play pods my-answer/${IDS[0]}`)).toMatchObject({ code: 2 });
  expect(["empty", "terminaton"].filter((name) => existsSync(join(home, name)))).toEqual([]);
});
