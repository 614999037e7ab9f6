// A new assignment has its retired labs as optional work, and an older one keeps its grades.
import { appendFileSync, cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { isRetired, labOf, labs, pointsOf, replacementOf } from "@workbook/labs";
import { parse } from "csv-parse/sync";
import { afterAll, beforeAll, describe, expect, test, vi } from "vitest";
import type { GradeDocument } from "../../src/cli/grade/grade-document.ts";
import type { Lock } from "../../src/cli/lock/lock-file.ts";
import { runWorkbook } from "../cli/run-workbook.ts";
import { top } from "../structure/tree.ts";

vi.mock(import("../../src/cli/threads/start-thread.ts"), () => import("../cli/without-processes.ts"));
vi.mock(import("../../src/cli/threads/pool.ts"), () => import("../cli/perform-once.ts"));

const RETIRED = "probes/detection-time";
const OF_PROBES = labs
  .filter(({ id, level }) => id.startsWith("probes/") && isRetired(id) && (level?.finale ?? !level))
  .map(({ id }) => id);
const WITH_LEVELS = labs.map(({ id }) => id).filter((id) => id.startsWith("probes/") && isRetired(id));
const OTHERS = OF_PROBES.filter((id) => id !== RETIRED);
const LEVEL = replacementOf(RETIRED)!;
const POINTS = pointsOf(labOf(RETIRED)!);
const home = mkdtempSync(join(tmpdir(), "workbook-retired-"));
const typed = (line: string) => runWorkbook(home, line.split(" "));
const read = (path: string) => readFileSync(join(home, path), "utf8");
const lockOf = (directory: string) => JSON.parse(read(`${directory}/workbook.lock.json`)) as Lock;
const copy = (from: string, to: string) => cpSync(join(home, from), join(home, to), { recursive: true });
afterAll(() => rmSync(home, { recursive: true }));

async function assign(names: string, directory: string) {
  expect(await typed(`start ${names} --assignment ${directory}`)).toMatchObject({ code: 0 });
  return Object.keys(lockOf(directory).labs);
}

async function report(args: string) {
  const { out, error } = await typed(`grade ${args} --reporter json`);
  expect(out, error).not.toBe("");
  return JSON.parse(out) as GradeDocument;
}

const idsIn = async (args: string) => [...new Set((await report(args)).labs.map(({ id }) => id))].toSorted();

test("only the JSON list has retired labs, and marks them", async () => {
  expect((await typed("list")).out).not.toContain(RETIRED);
  const listed = JSON.parse((await typed("list --json")).out).labs as { id: string; retired?: true }[];
  expect(listed.map(({ id, retired = false }) => [id, retired])).toEqual(labs.map(({ id }) => [id, isRetired(id)]));
});

test.each([
  ["chapter", "probes", OF_PROBES],
  ["series", "probes/series", WITH_LEVELS],
  ["all", "--all", labs.map(({ id }) => id).filter(isRetired)],
  ["argument", `probes ${RETIRED}`, OTHERS],
  ["option", `probes --weight ${RETIRED}=3`, OTHERS],
])("an assignment ends with the retired labs that are not named, as optional: %s", async (name, names, optional) => {
  const pinned = await assign(names, name);
  expect(pinned).toContain(RETIRED);
  expect(lockOf(name).optional).toEqual(optional);
  expect(pinned.slice(-optional.length)).toEqual(optional);
  const [, last = ""] = read(`${name}/README.md`).split("## Optional");
  expect(last.match(/(?<=^\| \[)[^\]]+/gm)).toEqual(optional);
});

test("no retired lab counts as it is handed out", async () => {
  await assign("--all", "everything");
  for (const { id } of labs) if (!isRetired(id)) rmSync(join(home, "everything", id), { recursive: true, force: true });
  for (const name of ["project", "workbook.lock.json"]) rmSync(join(home, "everything", name), { recursive: true });
  expect(await report("everything")).toMatchObject({ passed: true, maxPoints: 0, labs: [], invalid: [] });
  expect(await typed("grade everything")).toMatchObject({ code: 0, error: expect.stringContaining("optional") });
});

describe("a class in which Ada has solved an optional lab, Ben has left it, and Chen has deleted it", () => {
  const LOCKED = "--locked week/workbook.lock.json";
  let required: readonly string[];
  let total: number;

  beforeAll(async () => {
    required = (await assign("probes", "week")).filter((id) => !isRetired(id)).toSorted();
    await assign("probes --solution", "solved");
    for (const name of ["ada", "ben", "chen"]) copy("week", `class/${name}`);
    copy(`solved/${RETIRED}`, `class/ada/${RETIRED}`);
    rmSync(join(home, "class/chen", RETIRED), { recursive: true });
    total = (await report(`class/ben ${LOCKED}`)).maxPoints;
  });

  test.each(["", LOCKED, "--lab probes", `${LOCKED} --lab probes`, "--weight probes=2"])(
    "it counts only for Ada: grade %s",
    async (options) => {
      const grade = (args: string) => `${args} ${options}`.trim();
      expect(await idsIn(grade("class/ada"))).toEqual([...required, RETIRED].toSorted());
      for (const name of ["ben", "chen"]) expect(await idsIn(grade(`class/${name}`))).toEqual(required);
      for (const args of ["class", "class --class"]) {
        const { learners, labs: results, optional, invalid } = await report(grade(args));
        expect(results.filter(({ id }) => isRetired(id))).toMatchObject([{ learner: "ada", passed: true }]);
        expect(learners?.map((learner) => learner.labs - required.length)).toEqual([1, 0, 0]);
        expect([optional, invalid]).toEqual([[RETIRED], []]);
      }
    },
  );

  test.each([`class/ben --lab ${RETIRED}`, `class/ben/${RETIRED}`, `class/ben --weight ${RETIRED}=${POINTS}`])(
    "it counts untouched if it is named: grade %s",
    async (args) => {
      for (const line of [args, `${args} ${LOCKED}`])
        expect((await report(line)).labs).toContainEqual(
          expect.objectContaining({ id: RETIRED, attempted: false, passed: false, maxPoints: POINTS }),
        );
    },
  );

  test("--lab requires it of everyone", async () => {
    const { labs: results } = await report(`class --class ${LOCKED} --lab ${RETIRED}`);
    expect(results).toMatchObject([{ passed: true }, { attempted: false }, { notGraded: "missing" }]);
  });

  test("every shard's gradebook ends with its column, which is empty for the others", async () => {
    const rowsOf = async (shard: string) =>
      parse((await typed(`grade class ${LOCKED} --shard ${shard} --reporter csv`)).out, { bom: true });
    const [[head, ada], [sameHead, ben]] = [await rowsOf("1/3"), await rowsOf("2/3")];
    expect(head).toEqual(["learner", ...required, RETIRED, "points", "max points", "notes"]);
    expect(sameHead).toEqual(head);
    expect([ada!.at(-4), ada!.at(-2)]).toEqual([String(POINTS), String(total + POINTS)]);
    expect([ben!.at(-4), ben!.at(-2)]).toEqual(["", String(total)]);
  });

  test.each([
    ["week (7)", "100"],
    ["other (7)", ""],
  ])("an LMS gets each learner's share of their own maximum, in the column %s", async (column, maximum) => {
    const head = `Student,ID,SIS User ID,SIS Login ID,Section,${column}\nPoints Possible,,,,,${maximum}\n`;
    writeFileSync(join(home, "canvas.csv"), `${head}Ada,1,,,A,\nBen,2,,,A,\n`);
    copy("class/ada", "lms/1");
    copy("class/ben", "lms/2");
    const { out } = await typed(`grade lms ${LOCKED} --roster canvas.csv --reporter canvas`);
    const { points } = await report(`class/ben ${LOCKED}`);
    const shares = [1, (points + POINTS) / (total + POINTS), points / total];
    const scores = parse(out).map((row) => Number(row.at(-1)));
    expect(scores.slice(1)).toEqual(shares.map((share) => expect.closeTo(share * Number(maximum || total), 1)));
  });

  test("work on it that cannot be read counts only if it is named, and is then reported", async () => {
    copy("week", "slip");
    appendFileSync(join(home, "slip", RETIRED, "answers.yaml"), "\n[\n");
    expect(await report(`slip ${LOCKED}`)).toMatchObject({ maxPoints: total, invalid: [] });
    const { labs: results, invalid } = await report(`slip ${LOCKED} --lab ${RETIRED}`);
    expect(results).toContainEqual(expect.objectContaining({ id: RETIRED, points: 0, maxPoints: POINTS }));
    expect(invalid).toMatchObject([{ file: `slip/${RETIRED}/answers.yaml` }]);
  });

  test("an update of it stops only those who worked on it, and `lock` keeps it optional", async () => {
    copy("week", "updated");
    const file = "updated/workbook.lock.json";
    const lock = lockOf("week");
    writeFileSync(join(home, file), JSON.stringify({ ...lock, labs: { ...lock.labs, [RETIRED]: "0" } }));
    expect(await idsIn(`class/ben --locked ${file}`)).toEqual(required);
    expect(await typed(`grade class/ada --locked ${file}`)).toMatchObject({ code: 2 });
    expect((await typed(`lock ${file}`)).out).toContain(` ${total} points`);
    expect(lockOf("updated")).toEqual(lock);
  });

  test("only the lock file says what is optional, if there is one", async () => {
    const { optional: _, ...strict } = lockOf("week");
    writeFileSync(join(home, "strict.json"), JSON.stringify(strict));
    expect(await idsIn("class/ben --locked strict.json")).toEqual([...required, ...OF_PROBES].toSorted());
    writeFileSync(join(home, "bad.json"), JSON.stringify({ ...strict, optional: ["etcd/quorum-table"] }));
    expect(await typed("grade class/ben --locked bad.json")).toMatchObject({
      code: 2,
      error: expect.stringContaining("bad.json: `optional`"),
    });
  });

  test.each([
    ["class --lab etcd/quorum-table", 2, /etcd\/quorum-table .*handed out[^]*retired.*etcd\/spare-members/],
    ["class --class --lab etcd/quorum-table", 1, /etcd\/quorum-table .*handed out/],
    ["class/ben --lab probes,etcd", 2, /etcd .*handed out/],
    [`class ${LOCKED} --lab etcd/quorum-table`, 2, /etcd\/quorum-table was not handed out[^]*etcd\/spare-members/],
    [`class ${LOCKED} --lab etcd/series`, 2, /etcd\/series was not handed out/],
    [`class ${LOCKED} --lab probes/slow-startr`, 2, /probes\/slow-starter/],
  ])("grade %s says that the work was not handed out", async (args, code, message) => {
    expect(await typed(`grade ${args}`)).toMatchObject({ code, error: expect.stringMatching(message) });
  });
});

test("an older assignment still requires its retired labs", async () => {
  expect((await typed(`start ${RETIRED} old/ada --solution`)).out).toContain(LEVEL);
  const released = readFileSync(`${top}/test/released/ids.txt`, "utf8").match(/(?<=^lab )probes\/\S+/gm) ?? [];
  const withoutLevels = released.filter((id) => labOf(id)?.level === undefined);
  const older = (await assign(`${withoutLevels.join(" ")} probes/quiz`, "older")).toSorted();
  expect(await idsIn("older")).toEqual(older);
  for (const args of ["old/ada --locked older/workbook.lock.json", "old --class"])
    expect(await idsIn(`${args} --lab probes`)).toEqual(older);
});

test("with a lock file, a chapter, a series and a project mean the work that is pinned there", async () => {
  const pinned = [LEVEL, "probes/slow-starter", "project/orders"];
  await assign(pinned.join(" "), "some");
  const chosen = (name: string) => idsIn(`some/.github --locked some/workbook.lock.json --lab ${name},project`);
  expect(await chosen("probes")).toEqual(pinned.toSorted());
  expect(await chosen("probes/series")).toEqual([LEVEL, "project/orders"]);
});

test("with a lock file, a series includes the optional lab that a learner has solved", async () => {
  await assign("probes/series", "levels");
  await typed(`start ${RETIRED} solved/ada --solution`);
  expect(await idsIn("solved/ada --locked levels/workbook.lock.json --lab probes/series")).toContain(RETIRED);
});
