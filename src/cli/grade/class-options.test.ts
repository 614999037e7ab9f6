// Weights, the newest of two answers, and a report for each learner. Quizzes need no simulation, so they stand for all work.
import { globSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { zipSync } from "fflate";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { desk } from "../../../test/cli/desk.ts";
import { runWorkbook } from "../../../test/cli/run-workbook.ts";
import { exerciseNamed } from "../exercises/exercise.ts";
import { reportText } from "../text.ts";

type Files = Record<string, string | Uint8Array>;

const QUIZ = "probes/quiz";
const ALL = exerciseNamed(QUIZ).points;
const home = mkdtempSync(join(tmpdir(), "workbook-options-"));
const typed = (line: string, directory = home) => runWorkbook(directory, line.split(" "));
const read = (...names: string[]): string => readFileSync(join(...names), "utf8");
const ONE_RIGHT = "readiness-for-an-hour: 0\n";
let right = "";

beforeAll(async () => {
  await typed(`start ${QUIZ} --assignment week --solution --hide-answers`);
  right = read(home, "week", QUIZ, "answers.yaml");
});
afterAll(() => rmSync(home, { recursive: true }));

function answer(directory: string, text: string): Files {
  return { [`${directory}/workbook.yaml`]: `lab: ${QUIZ}\n`, [`${directory}/answers.yaml`]: text };
}

function zip(files: Files, day: number): Uint8Array {
  const entries = Object.entries(files).map(([name, content]) => [name, Buffer.from(content)]);
  return zipSync(Object.fromEntries(entries), { mtime: new Date(2026, 4, day) });
}

async function graded(files: Files, options: string, assignment = "week") {
  const directory = mkdtempSync(join(home, "case-"));
  for (const [name, content] of Object.entries(files)) {
    mkdirSync(dirname(join(directory, "c", name)), { recursive: true });
    writeFileSync(join(directory, "c", name), content);
  }
  const ran = await typed(`grade c --class --locked ../${assignment}/workbook.lock.json ${options}`, directory);
  return { ...ran, directory, rows: ran.out.split("\r\n").slice(1, -1) };
}

describe("the newest answer to a question", () => {
  const download = (text: string, day: number) => zip(answer(QUIZ, text), day);

  test.each<[string, (older: string, newer: string) => Files]>([
    [
      "dates in the downloads",
      (older, newer) => ({ "a/q (1).zip": download(older, 1), "a/q.zip": download(newer, 2) }),
    ],
    [
      "a browser's number",
      (older, newer) => ({ "a/q (9).zip": download(older, 1), "a/q (10).zip": download(newer, 1) }),
    ],
    [
      "Canvas's number",
      (older, newer) => ({ "a_1_9_q-2.zip": download(older, 1), "a_1_10_q-2-1.zip": download(newer, 1) }),
    ],
    [
      "Canvas's number, whatever the dates",
      (older, newer) => ({ "a_1_9_q.zip": download(older, 2), "a_1_10_q-1.zip": download(newer, 1) }),
    ],
    ["a loose file's number", (older, newer) => ({ "a/answers.yaml": older, "a/answers (1).yaml": newer })],
  ])("goes by %s, and not by the points", async (_, files) => {
    expect(await graded(files("readiness-for-an-hour: 99\n", right), "--reporter csv")).toMatchObject({
      code: 0,
      rows: [`a,${ALL},${ALL},${ALL},`],
    });
    const { rows } = await graded(files(right, "readiness-for-an-hour: 99\n"), "--reporter csv");
    expect(rows).toEqual([`a,${ALL - 1},${ALL - 1},${ALL},`]);
  });

  test("does not prefer an untouched download", async () => {
    const files = { "a/q.zip": download(right, 1), "a/q (1).zip": download("", 2) };
    expect((await graded(files, "--reporter csv")).code).toBe(0);
  });

  test.each(["backup", "q (1)"])("earns nothing beside the directory %s, whose age is unknown", async (name) => {
    const { code, rows } = await graded(
      { ...answer("a/q", right), ...answer(`a/${name}`, "readiness-for-an-hour: 99\n"), ...answer("b/q", right) },
      "--reporter csv",
    );
    expect([code, rows]).toEqual([
      1,
      [expect.stringMatching(`^a,${ALL - 1},.*nothing shows which is newer`), expect.anything()],
    ]);
  });
});

describe("--weight", () => {
  const share = (weight: number): number => Math.round((100 * weight) / ALL) / 100;

  test("an assignment keeps its weights in its lock file and its README, also after an update", async () => {
    const ids = `${QUIZ} dns/quiz paper/cka incident/level-1x2`;
    const weights = "--weight dns=0.1 --weight probes/quiz=0.2 --weight paper/cka=20 --weight incident/level-1x2=0";
    const { out } = await typed(`start ${ids} --assignment weighted ${weights}`);
    expect(out).toContain("worth 20.3 points");
    expect(out).toContain(`${QUIZ} has all ${ALL} questions`);
    expect(read(home, "weighted/README.md")).toMatch(/paper\/cka.* \| 20 \|/);
    expect((await typed("lock weighted/workbook.lock.json")).out).toContain("20.3 points");
    const { rows } = await graded(answer("a/q", right), "--reporter csv", "weighted");
    expect(rows).toEqual([expect.stringMatching(/^a,0,0,0,0,0.2,0.2,20.3,/)]);
    const changed = await graded(
      answer("a/q", right),
      "--reporter csv --weight probes=4 --weight paper/cka=1",
      "weighted",
    );
    expect(changed.rows).toEqual([expect.stringMatching(/^a,0,0,0,0,4,4,5.1,/)]);
  });

  test("scales the points, and reports those before", async () => {
    const { out, directory } = await graded(
      answer("a/q", ONE_RIGHT),
      "--weight probes=10 --reporter json --reporter feedback=f",
    );
    const points = { points: share(10), maxPoints: 10 };
    const labs = [{ ...points, unweighted: { points: 1, maxPoints: ALL } }];
    expect(JSON.parse(out)).toMatchObject({ ...points, learners: [points], labs });
    expect(read(directory, "f/a.txt")).toContain(`1 of ${ALL} points\n  counts as ${share(10)} of 10 points`);
  });

  test.each(["probes", "probes=-1", "probes=1,5", "probes=0.125", "probes=10001", "=1", "dns=1", "probe=1"])(
    "%s is refused",
    async (weight) => {
      const error = expect.stringContaining("--weight: ");
      expect(await graded(answer("a/q", right), `--weight ${weight}`)).toMatchObject({ code: 2, out: "", error });
    },
  );

  test.each([[[]], [null], [{ "dns/quiz": 1 }], [{ [QUIZ]: "1" }]])(
    "the weights %j in a lock file are refused",
    async (weights) => {
      const lock = { ...JSON.parse(read(home, "week/workbook.lock.json")), weights };
      writeFileSync(join(home, "bad.json"), JSON.stringify(lock));
      const error = expect.stringContaining('bad.json: "weights" must');
      expect(await typed("grade week --locked bad.json")).toMatchObject({ code: 2, error });
    },
  );
});

describe("--reporter feedback", () => {
  test("gives each learner only their own results and errors, and hides the answers", async () => {
    const files = {
      ...answer("ada/q", right),
      ...answer("ben/q", "readiness-for-an-hour: 7\n"),
      ...answer("cy/q", "["),
    };
    const { directory, out } = await graded(files, "--reporter feedback=f");
    expect([out, globSync("*", { cwd: join(directory, "f") }).toSorted()]).toEqual([
      "",
      ["ada.txt", "ben.txt", "cy.txt"],
    ]);
    expect(read(directory, "f/ada.txt")).toMatch(new RegExp(`^ada\n${ALL} of ${ALL} points\n`));
    expect(read(directory, "f/ben.txt")).toContain(reportText.answersHidden());
    expect(read(directory, "f/ben.txt")).not.toMatch(/c\/(?:ada|cy)/);
    expect(read(directory, "f/cy.txt")).toContain("c/cy/q/answers.yaml:1");
  });

  test("names the files so that they stay in the directory and apart on every system", async () => {
    writeFileSync(join(home, "r.csv"), `directory\ncon\na?b\nA:B\n${"陈".repeat(70)}\n`);
    const plain = await graded(answer("x/q", right), "--roster ../r.csv --reporter feedback=f");
    expect(globSync("*", { cwd: join(plain.directory, "f") }).toSorted()).toEqual([
      "A_B (2).txt",
      "_con.txt",
      "a_b.txt",
      `${"陈".repeat(60)}.txt`,
    ]);
    writeFileSync(join(home, "r.csv"), "Student,ID\n../up,1\n");
    const canvas = await graded(answer("x/q", right), "--roster ../r.csv --reporter feedback=f");
    expect(globSync("*", { cwd: join(canvas.directory, "f") }).toSorted()).toEqual(["_.._up (1).txt"]);
  });
});

test.each([
  ["", true],
  [" --hide-answers", false],
])("with the options %j, it is %s that a paper's feedback has the book's solutions", async (option, isShown) => {
  const { run, copy, read } = desk();
  await run(`start paper/ckad --assignment week${option}`);
  copy("week", "class/ada");
  await run("grade class --class --locked week --reporter feedback=feedback");
  expect(read("feedback/ada.txt").includes("A solution:")).toBe(isShown);
});
