// A teacher's quiz is handed out without its key.
import { readdirSync, statSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { desk } from "../../../test/cli/desk.ts";

// Whatever could reveal a key has the word "secret".
const QUIZ = `pick: { options: [secret-yes, secret-no], right: secret-yes }
count: { kind: number, unit: count, right: 7654.321 }
word: { kind: text, right: [secret-word] }
sort: { kind: order, steps: [secret-1, secret-2], before: [[secret-1, secret-2]] }
pair: { kind: match, left: [secret-l], options: [secret-r, secret-s], pairs: { secret-l: secret-r } }
`;
const WHY = "explanations: { right: A secret., wrong: A secret. }";
const TEXTS = `title: Basics
quiz:
  pick: { stem: Pick., options: { secret-yes: One, secret-no: Two }, explanations: { secret-yes: A secret., secret-no: A secret. } }
  count: { stem: Count., ${WHY} }
  word: { stem: Name it., ${WHY} }
  sort: { stem: Sort., options: { secret-1: One, secret-2: Two }, ${WHY} }
  pair: { stem: Match., options: { secret-l: Left, secret-r: One, secret-s: Two }, ${WHY} }
`;
const SECRET = /secret|7654\.321/;
const ANSWERS = "custom/basics/answers.yaml";
const CLASS = "class --class --locked week/workbook.lock.json";

async function handedOut(options = "") {
  const at = desk();
  const { run, write, copy, edit } = at;
  write("labs/basics/quiz.yaml", QUIZ);
  write("labs/basics/text/en.yaml", TEXTS);
  await run(`start custom/basics --labs labs --assignment week ${options}`.trim());
  await run("start custom/basics key --labs labs --solution");
  copy("week", "class/ada");
  copy("key/answers.yaml", `class/ada/${ANSWERS}`);
  edit(`class/ada/${ANSWERS}`, /^word:.*/m, "word: guess");
  edit(`class/ada/${ANSWERS}`, /^count:.*/m, "count: 3");
  const leaks = (directory: string) =>
    readdirSync(join(at.home, directory), { recursive: true, encoding: "utf8" })
      .map((name) => `${directory}/${name}`)
      .filter((path) => statSync(join(at.home, path)).isFile() && !/README|\.yml$/.test(path))
      .filter((path) => SECRET.test(at.read(path)));
  return { ...at, leaks };
}

test("no file of the hand-out has the key, also after an update, and no command writes it", async () => {
  const { run, leaks, edit } = await handedOut();
  expect(leaks("week")).toEqual([]);
  edit("labs/basics/quiz.yaml", "right: secret-yes", "right: secret-no");
  expect((await run("lock week/workbook.lock.json --labs labs")).out).toContain("1 of 1 pinned lab updated");
  expect(leaks("week")).toEqual([]);
  for (const line of ["start custom/basics out --solution", "verify"])
    expect(await run(`${line} --labs .labs`, "week")).toMatchObject({ code: 2, error: expect.stringContaining("key") });
});

test("a learner's grade checks only the form, says so, and awards no points", async () => {
  const { run, grade, edit, copy } = await handedOut();
  copy("class/ada", "beside");
  for (const directory of ["beside", "class/ada/custom/basics"])
    expect(await grade(".", directory)).toMatchObject({ code: 0, points: 0, maxPoints: 5, labs: [{ formOnly: true }] });
  const { out } = await run("grade class/ada");
  expect(out).toContain("checks the form");
  expect(out).not.toContain("✓");
  expect((await grade("week")).code).toBe(1);
  edit(`class/ada/${ANSWERS}`, "count: 3", "count: many");
  expect((await grade("class/ada")).code).toBe(1);
  edit(`class/ada/${ANSWERS}`, /^pick:.*/m, "pick: z");
  expect(await grade("class/ada")).toMatchObject({ code: 2, error: expect.stringContaining("expected a, b") });
});

test("a class is graded with the key, which its feedback does not reveal", async () => {
  const { run, grade, leaks, read } = await handedOut();
  expect((await grade(CLASS)).learners).toMatchObject([{ points: 3, maxPoints: 5 }]);
  expect((await grade("class/ada --locked week/workbook.lock.json")).points).toBe(3);
  await run(`grade ${CLASS} --reporter feedback=reports`);
  expect([read("reports/ada.txt"), leaks("reports")]).toEqual([expect.stringContaining("3 of 5"), []]);
});

test("a class is not graded until the key is found", async () => {
  const { grade, copy, remove, run } = await handedOut();
  copy("labs", "moved");
  remove("labs");
  for (const args of [CLASS, `${CLASS} --labs week/.labs`])
    expect(await grade(args)).toEqual({ code: 2, error: expect.stringContaining("--labs") });
  expect((await grade(`${CLASS} --labs moved`)).points).toBe(3);
  await run("lock week/workbook.lock.json --labs moved");
  expect((await grade(CLASS)).points).toBe(3);
});

test("a key that was edited after the hand-out is refused with its cure", async () => {
  const { grade, edit } = await handedOut();
  edit("labs/basics/quiz.yaml", "right: secret-yes", "right: secret-no");
  expect((await grade(CLASS)).error).toContain("workbook lock week/workbook.lock.json --labs labs");
});

test("no hash in the hand-out can be computed from the right key", async () => {
  const { run, read, copy, remove, grade } = await handedOut();
  const pinIn = (week: string): string => JSON.parse(read(`${week}/workbook.lock.json`)).labs["custom/basics"];
  copy("labs", "guess");
  remove("guess/basics/salt.txt");
  await run("start custom/basics --labs guess --assignment plain --with-keys");
  await run("start custom/basics --labs guess --assignment salted");
  expect(new Set(["week", "plain", "salted"].map(pinIn)).size).toBe(3);
  expect(JSON.parse(read("week/.labs/basics/form.json")).hash).toBe(pinIn("week"));
  // Later assignments keep the salt, and do not hand it out.
  await run("start custom/basics --labs labs --assignment practice --with-keys");
  await run("start custom/basics --labs labs --assignment later");
  expect(["practice", "later"].map(pinIn)).toEqual(["plain", "week"].map(pinIn));
  expect(() => read("practice/.labs/basics/salt.txt")).toThrow("ENOENT");
  expect((await grade(CLASS)).points).toBe(3);
});

test("a lost salt is not replaced, because the letters would change their meaning", async () => {
  const { run, read, write, remove, grade } = await handedOut();
  const salt = read("labs/basics/salt.txt");
  remove("labs/basics/salt.txt");
  expect((await grade(CLASS)).error).toContain("workbook lock week/workbook.lock.json --labs labs");
  expect((await run("lock week/workbook.lock.json --labs labs")).error).toMatch(/salt.txt: is missing.* Restore it/);
  write("labs/basics/salt.txt", salt);
  expect((await grade(CLASS)).points).toBe(3);
  expect((await grade("week")).code).toBe(1);
});

test("--with-keys lets learners grade the quiz", async () => {
  const { grade } = await handedOut("--with-keys");
  expect(await grade("class/ada")).toMatchObject({ code: 1, points: 3 });
});

test("a quiz inside the assignment is refused", async () => {
  const { run } = await handedOut();
  expect((await run("start custom/basics --labs labs --assignment .")).error).toContain("inside the assignment");
});

test("a damaged form is an error with its file", async () => {
  const { grade, write } = await handedOut();
  write("week/.labs/basics/form.json", '{ "fields": 1 }');
  expect(await grade("week")).toEqual({ code: 2, error: expect.stringContaining("form.json: is damaged") });
});
