// Follows docs/guide/write-a-project.md with its example, as a teacher and as learners.
import { cpSync, existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { labs, stagesIn, starterOf } from "@workbook/labs";
import { zipSync } from "fflate";
import { afterAll, beforeAll, expect, test } from "vitest";
import { runWorkbook, type WorkbookResult } from "../../../test/cli/run-workbook.ts";
import { workArchive } from "../../workbench/files/work-archive.ts";
import type { GradeDocument } from "../results/grade-document.ts";
import { projectText } from "../text.ts";

const home = mkdtempSync(join(tmpdir(), "workbook-project-"));
const typed = (line: string): Promise<WorkbookResult> => runWorkbook(home, line.split(" "));
const read = (name: string): string => readFileSync(join(home, name), "utf8");
const has = (name: string): boolean => existsSync(join(home, name));
const refusal = (message: string) => ({ code: 2, error: expect.stringContaining(message) });

function write(name: string, content: string | Uint8Array): void {
  mkdirSync(dirname(join(home, name)), { recursive: true });
  writeFileSync(join(home, name), content);
}

function filesIn(directory: string): Readonly<Record<string, string>> {
  const entries = readdirSync(join(home, directory), { recursive: true, withFileTypes: true });
  const paths = entries.filter((entry) => entry.isFile()).map(({ parentPath, name }) => join(parentPath, name));
  return Object.fromEntries(
    paths.map((path) => [path.slice(join(home, directory).length + 1), readFileSync(path, "utf8")]),
  );
}

beforeAll(async () => {
  expect(await typed("new labs/cafe --example small-project")).toMatchObject({ code: 0 });
  for (const stage of [1, 2, 3])
    await typed(`start custom/cafe solved-${stage} --labs labs --stage ${stage} --solution`);
});
afterAll(() => rmSync(home, { recursive: true }));

test("the example verifies", async () => {
  const { code, out } = await typed("verify --labs labs");
  expect([code, out]).toEqual([0, expect.stringContaining("mistake      5 of 5")]);
});

test("the lock files of release 0.5.0 still pin its stages", async () => {
  cpSync(join(home, "solved-2"), join(home, "pinned"), { recursive: true });
  const lock = { schema: "workbook.lock/v1", labs: { "custom/cafe-hang": "5a5efc386bdef441" } };
  writeFileSync(join(home, "pinned/workbook.lock.json"), JSON.stringify(lock));
  expect(await typed("grade pinned --labs labs")).toMatchObject({ code: 0, error: "" });
});

test("a repository starts at the first stage, and its scorecard shows all stages", async () => {
  await typed("start custom/cafe new --labs labs");
  expect(Object.keys(filesIn("new/deploy"))).toEqual(["service.yaml"]);
  expect(has("new/.github/workflows/grade.yml")).toBe(true);
  const { code, out } = await typed(
    "grade new --locked new/workbook.lock.json --reporter pretty --reporter markdown=job.md",
  );
  expect(code).toBe(1);
  expect(out).toContain("  Stage 1: Open the cafe\n    ✗ Guests are served when a Pod is deleted  0/2\n");
  expect(out).toContain("  Stage 2: Recover from a hang (not reached)\n    ○ A hung container is restarted\n");
  expect(read("job.md")).toContain(
    "| 3. Release during opening hours | No request fails during a release | not reached |",
  );
});

test("files that cannot be applied are not blamed on a check", async () => {
  await typed("start custom/cafe broken --labs labs");
  write("broken/deploy/web.yaml", "{");
  const { out } = await typed("grade broken --labs labs");
  expect(out).toMatch(/✗ The files could not be applied.*\n.*files that can be applied\n.*deploy\/web\.yaml/);
  expect(out).not.toContain("Guests are served");
});

test("a repository has the public checkpoint, and nothing of the other solutions", async () => {
  await typed("start custom/cafe public --labs labs");
  const texts = Object.values(filesIn("public")).join("\n");
  expect([/readinessProbe/.test(texts), /livenessProbe|lifecycle/.test(texts)]).toEqual([true, false]);
  expect(await typed("checkpoint public --stage 3")).toMatchObject(
    refusal(projectText.privateCheckpoint({ number: 3 })),
  );
  const definition = "labs/cafe/cafe-release/lab.yaml";
  const original = read(definition);
  write(definition, `${original}checkpoint: public\n`);
  const pinned = read("solved-3/workbook.lock.json");
  for (const name of ["public", "solved-3"]) await typed(`lock ${name}/workbook.lock.json --labs labs`);
  write(definition, original);
  expect((await typed("checkpoint public --stage 3")).out).toContain("+          livenessProbe:");
  expect(read("solved-3/workbook.lock.json")).toBe(pinned);
});

test("a directory moves on with the learner's files", async () => {
  cpSync(join(home, "solved-1"), join(home, "moving"), { recursive: true });
  write("moving/deploy/budget.yaml", "# mine\n");
  write("moving/task.md", "my notes\n");
  const before = filesIn("moving/deploy");
  expect((await typed("next moving")).out).toContain("Your changed copy is now task.md.orig");
  expect((await typed("next moving")).out).toContain("which were kept: deploy/budget.yaml");
  expect([filesIn("moving/deploy"), read("moving/task.md.orig")]).toEqual([before, "my notes\n"]);
  expect(read("moving/workbook.lock.json")).toContain("custom/cafe-release");
  expect(await typed("next moving")).toMatchObject(refusal("is at stage 3, which is the last one"));
  await typed("next moving --stage 2");
  rmSync(join(home, "moving/deploy/budget.yaml"));
  expect((await typed("next moving")).out).toContain("New starter files: deploy/budget.yaml");
});

test("the year compares the files with those that the first stage was left with", async () => {
  cpSync(join(home, "solved-1"), join(home, "year"), { recursive: true });
  expect((await typed("next year --stage 3")).out).toContain("your first files is in saved/1-stage-1/");
  cpSync(join(home, "solved-3/deploy"), join(home, "year/deploy"), { recursive: true });
  const { code, out } = await typed("grade year --labs labs --year");
  expect([code, out]).toEqual([0, expect.stringMatching(/Your stage 1 +Your stage 3\n/)]);
  expect(out).toMatch(/Day 1\n.*one Pod is deleted. No customer notices[^]*Day 2\n[^]*costs\s+\d+\s+visits/);
  expect(out).toMatch(/ \d\d(?:\.\d)?% +\d\d(?:\.\d)?% +visits served/);
});

test("a checkpoint is shown first, and the learner can go back after taking it", async () => {
  await typed("start custom/cafe stuck --labs labs");
  write("stuck/deploy/own/app.yaml", "# mine\n");
  write("stuck/deploy/.helmignore", "hidden\n");
  const before = filesIn("stuck");
  const { out } = await typed("checkpoint stuck --stage 2");
  expect(out).toContain("--- a/deploy/own/app.yaml\n+++ /dev/null\n@@ -1 +0,0 @@\n-# mine\n");
  expect(filesIn("stuck")).toEqual(before);
  expect((await typed("checkpoint stuck --stage 2 --take")).out).toContain("checkpoint stuck --saved 1 --take");
  expect(filesIn("stuck/deploy")).toEqual(filesIn("solved-1/deploy"));
  await typed("checkpoint stuck --saved 1 --take");
  expect(filesIn("stuck")).toMatchObject(before);
  expect(filesIn("stuck/saved/2-stage-2/deploy")).toEqual(filesIn("solved-1/deploy"));
  expect(await typed("checkpoint stuck --saved 7")).toMatchObject(refusal("--saved must be one of 1, 2"));
});

test("the year plays from a download", async () => {
  const files = Object.fromEntries(Object.entries(filesIn("solved-2")).filter(([path]) => path.startsWith("deploy/")));
  write("year.zip", workArchive({ id: "custom/cafe-hang", version: 1 }, { files, answers: {}, commands: [] }));
  expect(await typed("grade year.zip --labs labs --year")).toMatchObject({
    code: 0,
    out: expect.stringContaining("The year"),
  });
});

test("a download from the page moves into a directory", async () => {
  await typed("start custom/cafe home --labs labs");
  const files = { "deploy/page/app.yaml": "# from the page\n" };
  write("work.zip", workArchive({ id: "custom/cafe-hang", version: 1 }, { files, answers: {}, commands: [] }));
  expect((await typed("checkpoint home --from work.zip --take")).out).toContain("Stage 2");
  expect(filesIn("home/deploy")).toEqual({ "page/app.yaml": "# from the page\n" });
});

test("a download brings its saved sets, hidden and binary files, and the year starts from its first files", async () => {
  await typed("start custom/cafe moved --labs labs");
  const first = { "deploy/first.yaml": "# first\n", "deploy/.env": "A=1\n" };
  const saved = Object.fromEntries(Object.entries(first).map(([name, text]) => [`saved/1-stage-1/${name}`, text]));
  const download = (more: object): Promise<WorkbookResult> => {
    const files = { "deploy/.env": "A=2\n", "deploy/logo.png": "\udc89PNG\r\n\0", ...saved, ...more };
    write("sets.zip", workArchive({ id: "custom/cafe-hang", version: 1 }, { files, answers: {}, commands: [] }));
    return typed("checkpoint moved --from sets.zip --take");
  };
  expect((await download({ "notes.md": "" })).out).toMatch(/^.*them: notes.md\n/);
  expect(readFileSync(join(home, "moved/deploy/logo.png"), "latin1")).toBe("\x89PNG\r\n\0");
  expect([filesIn("moved/deploy"), filesIn("moved/saved/2-stage-1")]).toEqual([
    { ".env": "A=2\n", "logo.png": expect.any(String) },
    first,
  ]);
  await download({ "saved/2-stage-2/deploy/second.yaml": "" });
  expect(readdirSync(join(home, "moved/saved"))).toEqual(["1-stage-1", "2-stage-1", "3-stage-2"]);
});

test("a failed check is reported at the task, because any of the files may have caused it", async () => {
  await typed("start custom/cafe located --labs labs");
  write("located/deploy/a.yaml", "apiVersion: v1\nkind: ConfigMap\nmetadata: { name: a }\n");
  const reported = async () => (await typed("grade located --labs labs --seeds 1 --reporter sarif")).out;
  expect(await reported()).toContain('"uri": "located/task.md"');
  write("located/deploy/b.yaml", "{");
  expect(await reported()).toContain('"uri": "located/deploy/b.yaml"');
});

test("a class hands in through Canvas, behind, at and beyond the assigned stage", async () => {
  await typed("start custom/cafe --stage 2 --labs labs --assignment term --weight custom/cafe=10");
  expect(readdirSync(join(home, "term/.labs"))).toEqual(["cafe-hang", "cafe-open"]);
  expect(read("term/custom/cafe/workbook.yaml")).toContain("lab: custom/cafe-open");
  const zipOf = (directory: string): Uint8Array =>
    zipSync(
      Object.fromEntries(Object.entries(filesIn(directory)).map(([name, text]) => [`repo/${name}`, Buffer.from(text)])),
    );
  const uploads = ["ada", "ben", "cy"].map((name, index) => [
    `${name}_10${index}_90${index}_repo.zip`,
    zipOf(`solved-${index + 1}`),
  ]);
  write("submissions.zip", zipSync(Object.fromEntries(uploads)));
  const { out, error } = await typed(
    "grade submissions.zip --class --locked term/workbook.lock.json --labs labs --reporter json",
  );
  const { labs: graded, invalid } = JSON.parse(out) as GradeDocument;
  expect(invalid, error).toEqual([]);
  expect(graded.map(({ id, points, passed, project }) => [id, project?.stage, points, passed])).toEqual([
    ["custom/cafe-hang", 1, 5, false],
    ["custom/cafe-hang", 2, 10, true],
    ["custom/cafe-hang", 3, 10, true],
  ]);
});

test.each([
  ["start custom/cafe x --labs labs --stage 4", "--stage"],
  ["start probes/slow-starter x --stage 1", projectText.stageNeedsProject()],
  ["grade solved-1 solved-2 --labs labs --year", "--year takes one directory"],
  ["grade solved-1 --labs labs --year --reporter json", "--year takes one directory"],
  ["grade labs --year", projectText.notAProject({ marker: "workbook.yaml" })],
  ["next labs", projectText.notAProject({ marker: "workbook.yaml" })],
  ["checkpoint solved-1 --stage 1 --saved 1", "exclude each other"],
  ["checkpoint solved-1 --from labs", projectText.notOneDownload({ project: "custom/cafe" })],
])("%s is refused", async (line, message) => {
  expect(await typed(line)).toMatchObject(refusal(message));
});

test("the book's project starts at its first stage, or solved at its last, with its application and a workflow", async () => {
  const stages = stagesIn(labs, "project");
  const starts = {
    "": stages[0],
    " --stage 3": stages[2],
    " --solution": stages.at(-1),
    " --stage 1 --solution": stages[0],
  };
  for (const [index, [options, stage]] of Object.entries(starts).entries()) {
    expect(await typed(`start project shop-${index}${options}`)).toMatchObject({ code: 0 });
    const files = filesIn(`shop-${index}`);
    expect(files["workbook.yaml"]).toContain(`lab: ${stage?.id}\n`);
    expect(files).toMatchObject(options.endsWith("--solution") ? stage!.solution.files : starterOf(stage!).files);
    expect(Object.keys(files)).toEqual(
      expect.arrayContaining(["app/Dockerfile", "app/shop.js", "local/lib/kind.sh", ".github/workflows/grade.yml"]),
    );
  }
  const { code, out } = await typed("grade shop-3");
  expect([code, out]).toEqual([0, expect.stringMatching(/Stage 1: .*\n +✓[^]*Stage 2: .* \(not reached\)/)]);
});

test("the shop's last stage leads to its year, against the files that stage 3 was left with", async () => {
  await typed("start project whole --stage 3 --solution");
  expect((await typed("next whole")).out).toContain("first complete shop is in saved/1-stage-3/");
  await typed("start project finished --solution");
  expect((await typed("next finished")).out).toMatch(/Reference of stage 3 +Your stage 11/);
  cpSync(join(home, "whole/saved"), join(home, "finished/saved"), { recursive: true });
  const { code, out } = await typed("next finished");
  expect([code, out]).toEqual([2, expect.stringMatching(/✓ The sale[^]*Your stage 3 +Your stage 11[^]*yours\.\n$/)]);
});

test("the year is told in the chosen language", async () => {
  await typed("start project translated --solution");
  expect((await typed("--lang zh-Hans next translated")).out).toContain("店主的留言");
});
