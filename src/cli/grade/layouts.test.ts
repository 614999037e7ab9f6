// Which directories count as submissions, whatever their names and whatever is inside them.
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { labs } from "@workbook/labs";
import { zipSync } from "fflate";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { runWorkbook } from "../../../test/cli/run-workbook.ts";
import { exerciseFiles } from "../handout/exercise-files.ts";
import { exerciseNamed } from "../exercises/exercise.ts";
import type { GradeDocument } from "../results/grade-document.ts";

// The cases differ in their layout, so each answer is simulated only once.

type Files = Readonly<Record<string, string | Uint8Array>>;

const LAB = "first-steps/run-a-pod";
const STAGE = labs.find(({ stage }) => stage?.number === 1)!.id;
const home = mkdtempSync(join(tmpdir(), "workbook-layouts-"));
const LOCKED = "--locked ../week/workbook.lock.json";
const CLASS = `--class ${LOCKED} --lab ${STAGE}`;
beforeAll(() => runWorkbook(home, ["start", LAB, STAGE, "--assignment", "week"]));
afterAll(() => rmSync(home, { recursive: true }));

const under = (directory: string, files: Files): Files =>
  Object.fromEntries(Object.entries(files).map(([name, content]) => [`${directory}/${name}`, content]));
const zip = (files: Files): Uint8Array =>
  zipSync(Object.fromEntries(Object.entries(files).map(([name, content]) => [name, Buffer.from(content)])));
const solved = (id: string): Files => exerciseFiles(exerciseNamed(id), true);
const untouched = (id: string): Files => exerciseFiles(exerciseNamed(id), false);
const unmarked = (files: Files): Files =>
  Object.fromEntries(Object.entries(files).filter(([name]) => name !== "workbook.yaml"));

const project = { ...solved(STAGE), "staging/kustomization.yaml": "resources: []\n" };
const older = { ...project, "deploy/web.yaml": "kind: Unfinished\n" };
const cluttered = {
  ...project,
  ...under("backup", older),
  ...under("old", older),
  ...under("ahead", untouched("project/orders")),
  "download.zip": zip(older),
  "probes/quiz/notes.yaml": "",
};

async function graded(files: Files, line: string, from = ".") {
  const directory = mkdtempSync(join(home, "case-"));
  for (const [name, content] of Object.entries(files)) {
    mkdirSync(dirname(join(directory, name)), { recursive: true });
    writeFileSync(join(directory, name), content);
  }
  const argv = `grade ${line} --seeds 1 --reporter json`.split(/ +/);
  const { code, out, error } = await runWorkbook(join(directory, from), argv);
  const ids = out === "" ? [] : (JSON.parse(out) as GradeDocument).labs.map(({ id }) => id);
  return { code, ids, error };
}

describe.each([
  ["project", project],
  ["shop", cluttered],
  ["project", cluttered],
  [LAB, cluttered],
])("project %$, in a directory named %s, is one submission", (name, work) => {
  const files = under(name, work);
  test.each<[string, Files, string, string?]>([
    ["by its path", files, name],
    ["from above", files, ""],
    ["from inside", files, ".", name],
    ["with --lab", files, `${name} --lab ${STAGE}`],
    ["in a zip file of its name", { [`${name}.zip`]: zip(files) }, `${name}.zip`],
    ["in a class", under("class/ada", files), `class ${CLASS}`],
    ["as a learner", under("class", files), `class ${CLASS}`],
    ["in a bulk download", { "all.zip": zip({ "ada_1_2_work.zip": zip(files) }) }, `all.zip ${CLASS}`],
    ["in an assignment", files, `. ${LOCKED} --lab ${STAGE}`],
  ])("%s", async (...[, layout, line, from]) => {
    expect(await graded(layout, line, from)).toMatchObject({ code: 0, ids: [STAGE] });
  });
});

test("a directory with a lab's name is no submission if it holds a marked one", async () => {
  const files = under("probes/quiz", { "grade.sh": "", ...under("mine", solved(LAB)) });
  expect(await graded(files, "probes/quiz")).toEqual({ code: 0, ids: [LAB], error: "" });
});

test("the overlay of a project that has lost its marker is no stage", async () => {
  const { ids, error } = await graded(under("project", unmarked(project)), "project");
  expect([ids, error]).toEqual([[], expect.stringContaining("no submission found")]);
});

test.each([LAB, STAGE])("without a marker, the path %s still names the lab", async (id) => {
  const files = under(id, { ...unmarked(solved(id)), "grade.sh": "", "probes/quiz/notes.yaml": "" });
  expect(await graded(files, "")).toEqual({ code: 0, ids: [id], error: "" });
});

describe("marked work inside a submission", () => {
  const both = under("shop", { ...project, ...under("lab", solved(LAB)) });

  test("is named, and can be graded by its path or its id", async () => {
    const error = expect.stringContaining("shop/lab is inside another submission");
    expect(await graded(both, "shop")).toEqual({ code: 0, ids: [STAGE], error });
    expect(await graded(both, "shop/lab")).toEqual({ code: 0, ids: [LAB], error: "" });
    expect(await graded(both, `shop --lab ${LAB}`)).toEqual({ code: 0, ids: [LAB], error: "" });
  });

  const downloadIn = (id: string): Files => under(id, { ...untouched(id), "download.zip": zip(solved(id)) });
  test.each([
    ["missing", both],
    ["untouched", { ...downloadIn(LAB), ...downloadIn(STAGE) }],
  ])("keeps its points if the assigned answer is otherwise %s", async (_, files) => {
    const { ids, ...rest } = await graded(under("class/ada", files), `class --class ${LOCKED}`);
    expect([ids.toSorted(), rest]).toEqual([[LAB, STAGE], { code: 0, error: "" }]);
  });
});
