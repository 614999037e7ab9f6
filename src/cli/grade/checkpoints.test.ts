import { labs } from "@workbook/labs";
import { expect, test } from "vitest";
import { desk } from "../../../test/cli/desk.ts";
import { backupOf } from "../../../test/cli/records.ts";
import { setAt } from "../../kinds/project/file-sets.ts";
import { newProject } from "../../kinds/project/project-history.ts";
import { noProgress } from "../../runtime/storage/progress.ts";

const first = labs.find(({ stage }) => stage?.number === 1)!;

test("a project's checkpoint earns nothing, and the learner's own set in saved/ counts in its place", async () => {
  const { run, copy, write, grade } = desk();
  await run("start project --stage 1 --assignment term");
  for (const name of ["ada", "ben"]) copy("term", `class/${name}`);
  for (const [path, text] of Object.entries(first.solution.files)) write(`class/ben/project/${path}`, text);
  for (const name of ["ada", "ben"]) await run(`checkpoint class/${name}/project --stage 2 --take`);
  const options = "class --class --locked term --seeds 1";
  expect((await grade(options)).labs).toMatchObject([
    { learner: "ada", points: 0, passed: false, attempted: false, isCheckpoint: true },
    { learner: "ben", passed: true, path: "class/ben/project/saved/1-stage-1" },
  ]);
  const rows = (await run(`grade ${options} --reporter csv`)).out.split("\r\n");
  expect(rows.filter((row) => row.includes("public checkpoint"))).toEqual([expect.stringMatching(/^ada,0,/)]);
});

test("a checkpoint earns nothing in a later stage either, and work in the wrong place is named", async () => {
  const { run, copy, write, grade } = desk();
  await run("new labs --example small-project");
  await run("start custom/cafe --labs labs --assignment term");
  for (const name of ["ada", "ben", "cy"]) copy("term", `class/${name}`);
  await run("checkpoint class/ada/custom/cafe --stage 2 --take");
  await run("next class/ada/custom/cafe");
  for (const path of ["cafe.yaml", "deploy/cafe.yaml.txt"]) write(`class/ben/custom/cafe/${path}`, "kind: Pod\n");
  const { labs: results } = await grade("class --class --locked term --seeds 1");
  expect(results.map(({ points, isCheckpoint, ungradedFiles }) => [points, isCheckpoint, ungradedFiles])).toEqual([
    [0, true, undefined],
    [0, undefined, ["class/ben/custom/cafe/deploy/cafe.yaml.txt", "class/ben/custom/cafe/cafe.yaml"]],
    [0, undefined, undefined],
  ]);
});

test("a hand-in at a stage that is no longer assigned is an error, and no silent 0", async () => {
  const { run, write, grade } = desk();
  await run("new labs --example small-project");
  await run("start custom/cafe --stage 1 --labs labs --assignment term");
  const project = newProject("custom/cafe", setAt(3, { "deploy/cafe.yaml": "kind: Pod\n" }, 1));
  write("ada/hand-in.json", JSON.stringify({ ...backupOf(noProgress), projects: [project] }));
  expect(await grade("ada --locked term")).toMatchObject({ code: 2, error: expect.stringContaining("--labs") });
});

/** The learner `ada` of a teacher's project, of which `term` assigns this stage. */
async function withCafe(stage: number) {
  const at = desk();
  await at.run("new course/labs --example small-project");
  at.edit("course/labs/cafe-release/lab.yaml", "answer: files", "answer: files\ncheckpoint: public");
  const last = ["cafe-open", "cafe-hang", "cafe-release"][stage - 1];
  at.write("course/assignment.yaml", `title: Cafe\nsite: false\nparts: [{ title: All, work: [custom/${last}] }]\n`);
  await at.run("assign course");
  at.copy("course/handout", "class/ada");
  const gradeAda = async () => (await at.grade("class --class --locked course --seeds 1")).labs[0];
  return { ...at, gradeAda };
}

const CAFE = "class/ada/custom/cafe";
const REFERENCE = "course/labs/cafe-open/solution/deploy/cafe.yaml";

test("a solution in saved/ counts beside the starter, and for the teacher also beside worse work", async () => {
  const { run, read, write, grade, gradeAda } = await withCafe(1);
  write(`${CAFE}/deploy/cafe.yaml`, read(REFERENCE));
  await run(`checkpoint ${CAFE} --take`);
  const saved = { passed: true, path: `${CAFE}/saved/1-stage-1` };
  expect((await grade("class/ada --seeds 1")).labs).toMatchObject([saved]);
  write(`${CAFE}/deploy/cafe.yaml`, "kind: Pod\n");
  expect(await gradeAda()).toMatchObject(saved);
  expect((await grade("class/ada --seeds 1")).labs).toMatchObject([{ passed: false, path: CAFE }]);
});

test("a later stage's checkpoint earns nothing in an earlier stage", async () => {
  const { run, gradeAda } = await withCafe(3);
  await run(`checkpoint ${CAFE} --stage 3 --take`);
  await run(`next ${CAFE} --stage 1`);
  expect(await gradeAda()).toMatchObject({ points: 0, isCheckpoint: true });
});

test("a checkpoint earns nothing after the teacher has changed it, and the lock file does not show it", async () => {
  const { run, read, edit, gradeAda } = await withCafe(2);
  await run(`checkpoint ${CAFE} --stage 2 --take`);
  edit(REFERENCE, /^metadata:\n/m, "metadata:\n  annotations: { renewed: today }\n");
  expect(await run("assign course")).toMatchObject({ code: 0 });
  expect(await gradeAda()).toMatchObject({ points: 0, isCheckpoint: true });
  expect(read("course/handout/workbook.lock.json")).not.toContain("Deployment");
});
