// Incidents and papers that differ between learners, from the assignment to the gradebook.
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { Readable } from "node:stream";
import { zipSync } from "fflate";
import { afterAll, beforeAll, describe, expect, test, vi } from "vitest";
import { runWorkbook } from "./run-workbook.ts";
import { idForLearner } from "../../src/cli/exercises/generated-entries.ts";
import { paperNamed } from "../../src/cli/exercises/paper-files.ts";
import { generatedLabOf } from "../../src/cli/input/generated-labs.ts";
import type { GradeDocument } from "../../src/cli/results/grade-document.ts";
import { seedOfLearner } from "../../src/assignment/learner-seed.ts";

vi.mock(import("../../src/cli/exercises/lab-world.ts"), async (original) =>
  (await import("./set-up-once.ts")).setUpOnce(original),
);

type Files = Record<string, string | Uint8Array>;

const home = mkdtempSync(join(tmpdir(), "workbook-personal-"));
afterAll(() => rmSync(home, { recursive: true }));

const LOCKED = `--locked ${join(home, "week-6/workbook.lock.json")}`;
const workbook = (line: string, directory = home) => runWorkbook(directory, line.split(" "));
const idsIn = (assignment: string): string[] =>
  Object.keys(JSON.parse(readFileSync(join(home, assignment, "workbook.lock.json"), "utf8")).labs);
const mapped = (files: Files, change: (name: string, content: Files[string]) => unknown[]) =>
  Object.fromEntries(Object.entries(files).map(([name, content]) => change(name, content)));
const under = (prefix: string, files: Files): Files => mapped(files, (name, content) => [prefix + name, content]);
const zip = (files: Files) => zipSync(mapped(files, (name, content) => [name, Buffer.from(content)]));
const edited = (files: Files, from: RegExp, to: string): Files =>
  mapped(files, (name, text) => [name, String(text).replace(from, to)]);

function filesOf(directory: string): Files {
  const names = [incident, paper].flatMap((id) => readdirSync(join(directory, id)).map((name) => `${id}/${name}`));
  return Object.fromEntries(names.map((name) => [name, readFileSync(join(directory, name), "utf8")]));
}

function directoryWith(files: Files): string {
  const directory = mkdtempSync(join(home, "case-"));
  for (const [name, content] of Object.entries(files)) {
    mkdirSync(dirname(join(directory, name)), { recursive: true });
    writeFileSync(join(directory, name), content);
  }
  return directory;
}

async function shell(directory: string, args: string, lines: readonly string[] = []) {
  const input = vi.spyOn(process, "stdin", "get").mockReturnValue(Readable.from([lines.join("\n")]));
  return await workbook(`shell ${args}${args.startsWith("--lab") ? "" : " --save"}`, directory).finally(() =>
    input.mockRestore(),
  );
}

async function graded(files: Files, args: string) {
  const directory = directoryWith(files);
  const ran = await workbook(`grade ${args} --reporter pretty --reporter json=j --reporter csv=b`, directory);
  expect(ran.out, ran.error).not.toBe("");
  const read = (name: string) => readFileSync(join(directory, name), "utf8");
  const document = JSON.parse(read("j")) as GradeDocument;
  return { ...ran, directory, read, document, rows: read("b").split("\r\n").slice(1, -1) };
}

let incident = "";
let paper = "";
let handedOut: Files = {};
/** Ada has repaired her incident and done one task of her paper. */
let work: Files = {};
let points = 0;
const withoutRecords = () => edited(work, /^(?:learner|drawn): .*\n/gm, "");

beforeAll(async () => {
  await workbook("start incident/level-1 paper/ckad --assignment week-6 --seed-per-learner");
  [incident, paper] = idsIn("week-6");
  handedOut = filesOf(join(home, "week-6"));
  const directory = directoryWith(handedOut);
  const repair = generatedLabOf(idForLearner(incident, seedOfLearner("ada")))!.lab.solution.commands;
  const [task] = paperNamed(idForLearner(paper, seedOfLearner("ada"))).tasks;
  await shell(directory, `${incident} --learner ada`, repair);
  await shell(directory, `${paper} --learner ada`, [`ssh ${task.host}`, ...task.lab.solution.commands]);
  work = filesOf(directory);
  points = 10 + Math.floor(task.weight);
});

test("work from the shell reaches the gradebooks of Canvas and Moodle with its points", async () => {
  expect(points).toBeGreaterThan(10);
  const canvas = await graded(
    {
      "submissions.zip": zip({ "lovelaceada_LATE_101_9001_hw.zip": zip(work) }),
      "r.csv":
        'Student,ID,SIS User ID,SIS Login ID,Section,Week 6 (55),Current Score\n    Points Possible,,,,,110.00,(read only)\n"Lovelace, Ada",101,s1,ada,A,,\n"Okri, Ben",102,s2,ben,A,,\n',
    },
    `submissions.zip --roster r.csv ${LOCKED} --reporter canvas=import.csv`,
  );
  expect(canvas.read("import.csv").split("\r\n")).toEqual([
    "Student,ID,SIS User ID,SIS Login ID,Section,Week 6 (55)",
    "Points Possible,,,,,110",
    `"Lovelace, Ada",101,s1,ada,A,${points}`,
    "",
  ]);
  const moodle = await graded(
    {
      "week.zip": zip({ "Ada Lovelace_72_assignsubmission_file/hw.zip": zip(work) }),
      "r.csv":
        'Identifier,"Full name","Email address",Status,Grade,"Maximum grade","Last modified (grade)","Feedback comments"\n"Participant 72","Ada Lovelace",ada@example.edu,Submitted,,110.00,-,\n',
    },
    `week.zip --roster r.csv ${LOCKED} --reporter moodle=import.csv`,
  );
  expect(moodle.read("import.csv")).toBe(
    `Identifier,Full name,Grade,Last modified (grade)\r\nParticipant 72,Ada Lovelace,${points},\r\n`,
  );
  expect([canvas.error, moodle.error]).toEqual([
    expect.stringMatching(/^.*no row for Okri.*\n.*Display Grade as.*\n.*1 of 2 learners\n$/),
    expect.stringMatching(/^.*1 of 1 learner\n$/),
  ]);
});

describe("the shell", () => {
  test("continues under the recorded name, and refuses another", async () => {
    const directory = directoryWith(work);
    for (const args of [incident, paper, `--lab ${incident}`]) {
      expect(await shell(directory, args)).toEqual(await shell(directory, `${args} --learner ADA`));
      const error = expect.stringMatching(/workbook\.yaml: .*"ada".*"ben"/);
      expect(await shell(directory, `${args} --learner ben`)).toMatchObject({ code: 2, error });
    }
    expect(filesOf(directory)).toEqual(work);
  });

  test.each(["007", 'O\'Neil:"x"#1', "陈伟"])("records the name %s", async (name) => {
    const directory = directoryWith(handedOut);
    await shell(directory, `${paper} --learner ${name}`);
    expect((await graded(filesOf(directory), paper)).document.labs[0].draw?.learner).toBe(name);
  });

  test("refuses an edited record and an empty name", async () => {
    expect((await shell(directoryWith(edited(work, /"ada"/, "ben")), paper)).error).toContain("does not belong");
    expect((await shell(directoryWith(handedOut), `${paper} --learner=`)).code).toBe(2);
  });
});

describe("a recorded draw", () => {
  test("needs no option", async () => {
    const { document, error } = await graded(work, ".");
    expect([document.points, error]).toEqual([points, ""]);
  });

  test("is found among files that were uploaded one by one", async () => {
    const loose = mapped(work, (name, text) => [
      `c/lovelaceada_101_${name.startsWith("paper") ? 1 : 2}_${name.split("/").at(-1)}`,
      text,
    ]);
    expect((await graded(loose, `c --class ${LOCKED}`)).document.points).toBe(points);
  });

  test("under another's name keeps its points and is reported for both, in every shard", async () => {
    const files = { ...under("c/ada/", work), ...under("c/ben/", work) };
    const { rows, error, document } = await graded(files, `c --class ${LOCKED}`);
    expect(document.learners?.map((one) => one.points)).toEqual([points, points]);
    expect(rows).toEqual([
      expect.stringMatching(/^ada,(?!.*none of).*also used by ben/),
      expect.stringMatching(/^ben,.*none of this learner's.*also used by ada/),
    ]);
    expect(error).toContain("also used by ben");
    expect((await graded(files, `c --shard 1/2 ${LOCKED}`)).rows).toEqual([rows[0]]);
  });

  test("under another's name is reported if a teacher grades one directory, but not in the learner's own copy", async () => {
    const lock = readFileSync(join(home, "week-6/workbook.lock.json"));
    const files = under("ben/", { ...work, "workbook.lock.json": lock });
    expect((await graded(files, `ben ${LOCKED}`)).rows[0]).toContain("none of this learner's names");
    expect((await graded(files, "ben --locked ben/workbook.lock.json")).error).toBe("");
  });

  test("that does not follow from the recorded name earns nothing, and is reported", async () => {
    const { rows } = await graded(under("c/ben/", edited(work, /"ada"/, "ben")), `c --class ${LOCKED}`);
    expect(rows).toEqual([expect.stringMatching(/^ben,0,0,.*does not belong/)]);
  });

  test("may be that of any member of a Moodle group", async () => {
    const roster = "Identifier,Full name,Group\nParticipant 1,Ben,Red\nParticipant 2,Ada,Red\n";
    const files = { ...under("c/Red_9_assignsubmission_file/", work), "r.csv": roster };
    const { document, error } = await graded(files, `c --roster r.csv ${LOCKED}`);
    expect([document.points, error]).toEqual([2 * points, ""]);
  });

  test("also selects the fault schedules of the other labs", async () => {
    const lab = "probes/slow-starter";
    await workbook(`start ${lab} paper/ckad --assignment mixed/lovelace --seed-per-learner`);
    await shell(join(home, "mixed/lovelace"), `${idsIn("mixed/lovelace")[1]} --learner ada`);
    await workbook(`start ${lab} --assignment mixed-key --seed-per-learner`);
    const options = `--locked mixed-key/workbook.lock.json --lab ${lab} --seeds 1 --reporter json`;
    expect((await workbook(`grade mixed --class ${options}`)).out).toContain(`--schedule-seed ${seedOfLearner("ada")}`);
  });
});

describe("work without a record", () => {
  test("is tried under the names of its row, and the suggested command repeats the grade", async () => {
    const files = { ...under("c/ben/", withoutRecords()), "r.csv": "directory,login\nben,ada\n" };
    const { rows, out, directory } = await graded(files, `c --roster r.csv ${LOCKED}`);
    expect(rows).toEqual([expect.stringMatching(`,${points},110,.*no name is recorded.*""ada""`)]);
    const again = await workbook(/in full: workbook (.*)/.exec(out)![1], directory);
    expect(again.out).toContain(`${points} of 110 points`);
  });

  test("never scores zero silently, unless it is untouched", async () => {
    const files = { ...under("c/ben/", withoutRecords()), ...under("c/cy/", handedOut) };
    const { rows } = await graded(files, `c --class ${LOCKED}`);
    expect(rows).toEqual([
      expect.stringMatching(/^ben,0,0,.*no name is recorded/),
      expect.stringMatching(/^cy,0,0,0,110,"untouched: incident\/\w+; untouched: paper\/[\w-]+"$/),
    ]);
  });
});

test.each(["", " --seed-per-learner"])("the assignment's name or --seed selects the draws%s", async (option) => {
  const draws = async (name: string, seed = "") => {
    const directory = `seeds-${option.length}/${name}`;
    await workbook(`start incident/level-1x2 paper/cka --assignment ${directory}${option}${seed}`);
    return idsIn(directory).map((id) => idForLearner(id, seedOfLearner("ada")));
  };
  const first = await draws("w6");
  const seeded = await draws("a", " --seed 0");
  expect(new Set([...first, ...seeded, ...(await draws("w7"))]).size).toBe(9);
  expect(await draws("elsewhere/w6/")).toEqual(first);
  expect(await draws("b", " --seed 0")).toEqual(seeded);
});

test("--seed is refused if nothing is drawn", async () => {
  expect((await workbook("start probes/quiz q --seed 1")).error).toContain("--seed selects");
});
