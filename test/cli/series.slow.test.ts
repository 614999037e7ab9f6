// Assigns a teacher's series, and hands in the book's series as the page does.
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { grade, labOf, labs, pointsOf, starterOf, words } from "@workbook/labs";
import { zipSync } from "fflate";
import { afterAll, beforeAll, expect, test } from "vitest";
import { handInOf } from "../../src/assignment/hand-in.ts";
import { benchCard } from "../../src/cards/lab-cards.ts";
import { servedLabsIn } from "../../src/cli/custom-labs/served-labs.ts";
import type { GradeDocument } from "../../src/cli/results/grade-document.ts";
import { levelsNamed, seriesIdOf } from "../../src/cli/exercises/series-named.ts";
import type { Terminal } from "../../src/cli/terminal.ts";
import { withBest } from "../../src/runtime/storage/best-work.ts";
import { withWork } from "../../src/runtime/storage/lab-versions.ts";
import { noProgress, type Progress } from "../../src/runtime/storage/progress.ts";
import { runWorkbook } from "./run-workbook.ts";

const home = mkdtempSync(join(tmpdir(), "workbook-series-"));
const typed = (line: string) => runWorkbook(home, line.split(" "));
const read = (name: string) => readFileSync(join(home, name), "utf8");
const OWN = ["custom/drag-the-pause", "custom/write-the-hook"];

function write(name: string, content: string | Uint8Array) {
  mkdirSync(dirname(join(home, name)), { recursive: true });
  writeFileSync(join(home, name), content);
}

function handInWith(progress: Progress): Uint8Array {
  const backup = {
    ...progress,
    incidents: [],
    papers: [],
    clusters: [],
    projects: [],
    otherCopies: [],
    place: undefined,
  };
  const items = Object.keys(progress.labs).map((id) => ({ id }));
  return Buffer.from(JSON.stringify(handInOf(backup, items, { about: "", of: "all", savedAt: 1 })));
}

async function pointsIn(args: string) {
  const { out, error } = await typed(`grade ${args} --reporter json`);
  expect(out, error).not.toBe("");
  return Object.fromEntries((JSON.parse(out) as GradeDocument).labs.map(({ id, points }) => [id, points]));
}

beforeAll(async () => {
  const lines = [
    "new labs/goodbye --example small-series",
    "verify --labs labs",
    "start custom/goodbye/series --labs labs --assignment week-2",
  ];
  for (const line of lines) expect(await typed(line), line).toMatchObject({ code: 0 });
}, 0);
afterAll(() => rmSync(home, { recursive: true }));

test("a teacher's series is assigned, weighted and verified by its id", async () => {
  expect(await pointsIn("week-2 --locked week-2/workbook.lock.json")).toEqual({ [OWN[0]!]: 0, [OWN[1]!]: 0 });
  await typed("start custom/goodbye/series solved --labs labs --solution --weight custom/goodbye/series=3");
  expect(Object.values(await pointsIn("solved --locked solved/workbook.lock.json"))).toEqual([3, 3]);
  expect((await typed("verify --labs labs --lab custom/goodbye/series")).out).toContain("reference    2 of 2");
});

test("an assignment's README says how to hand in levels, and when they earn points", () => {
  expect(read("week-2/README.md")).toMatch(/earns no points until one of its goals[^]*press \*\*Hand in/);
});

test("a level's task file names its goal, and the field to edit", () => {
  expect(read(`week-2/${OWN[0]}/task.md`)).toMatch(/preStop\.sleep\.seconds`\n\n## Goal\n\n- No request is lost/);
});

test("a teacher's series stays apart from the book's of the same name", async () => {
  await typed("new same/first --example small-series");
  for (const file of OWN.map((id) => `${id.replace("custom", "same/first")}/lab.yaml`))
    write(file, read(file).replace("goodbye", "etcd"));
  const [served] = servedLabsIn("same", { workingDirectory: home } as Terminal).labs;
  expect(served?.card.level?.levels.map(({ id }) => id)).toEqual(OWN);
  expect(levelsNamed("custom/etcd/series").map(({ id }) => id)).toEqual(OWN);
  expect(levelsNamed("etcd/series").map(({ id }) => id)).not.toContain(OWN[0]);
});

test("two levels with one number are refused", async () => {
  await typed("new twice --example small-series");
  const file = "twice/write-the-hook/lab.yaml";
  write(file, read(file).replace("number: 2", "number: 1"));
  expect((await typed("verify --labs twice")).error).toMatch(/lab.yaml:6:3: .*drag-the-pause is already level 1/);
});

test("the copy of a finale is a plain lab", async () => {
  await typed("new plain --example opening-day");
  const [served] = servedLabsIn("plain", { workingDirectory: home } as Terminal).labs;
  expect([served?.card.id, served?.card.level]).toEqual(["custom/plain", undefined]);
});

test("the list has each series, and a command that needs one lab names its levels", async () => {
  const { id } = levelsNamed("etcd/series")[0]!;
  expect((await typed("list")).out).toMatch(new RegExp(`etcd/series .* \\d levels\\n {6}${id} `));
  expect(await typed("shell --lab etcd/series")).toMatchObject({ code: 2, error: expect.stringContaining(id) });
});

test.each([...new Set(labs.flatMap((lab) => seriesIdOf(lab) ?? []))])(
  "one hand-in of %s earns the points of the best work, also after starting over",
  { timeout: 0 },
  async (series) => {
    const levels = levelsNamed(series);
    const cards = levels.map((lab) => benchCard(lab, words, pointsOf(lab), labs));
    const progress = cards.reduce((stored, card) => {
      const best = { ...card.reference!, passed: true, points: card.points, maxPoints: card.points };
      return withWork(withBest(stored, card, best), card, { files: {}, commands: [] });
    }, noProgress);
    write(`${series}.json`, handInWith(progress));
    const expected = Object.fromEntries(cards.map(({ id, points }) => [id, points]));
    expect(await pointsIn(`${series}.json --lab ${series} --seeds 1`)).toEqual(expected);
  },
);

test("work without a best copy is handed in as it is stored, and one learner's hand-ins are no class", async () => {
  const [edited, commanded] = ["termination", "etcd"].map((chapter) => levelsNamed(`${chapter}/series`)[0]!);
  const archiveOf = (id: string, work: Partial<Progress["labs"][string]>) => {
    const card = benchCard(labOf(id)!, words, 0, labs);
    return handInWith(withWork(noProgress, card, work));
  };
  const downloads = {
    "hand-in-termination.json": archiveOf(edited.id, { files: starterOf(edited).files, hints: 1 }),
    "hand-in-etcd.json": archiveOf(commanded.id, { commands: commanded.solution.commands }),
  };
  write("class.zip", zipSync({ ada: downloads }));
  await typed(`start ${commanded.id} ${edited.id} --assignment both`);
  const report = JSON.parse(
    (await typed("grade class.zip --class --locked both --reporter json")).out,
  ) as GradeDocument;
  expect(report.labs.map(({ learner, points }) => [learner, points])).toEqual([
    ["ada", pointsOf(commanded)],
    ["ada", grade(edited, starterOf(edited)).points],
  ]);
});
