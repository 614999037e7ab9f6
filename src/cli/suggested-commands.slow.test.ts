// Follows the commands that the product prints or writes, exactly as they are given.
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Readable } from "node:stream";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { runWorkbook, type WorkbookResult } from "../../test/cli/run-workbook.ts";
import { HARDENED } from "../../test/drill/applications.ts";

// Several suggestions grade the same answer, which is simulated only once.
vi.mock(import("./exercises/lab-world.ts"), async (original) =>
  (await import("../../test/cli/set-up-once.ts")).setUpOnce(original),
);

const LAB = "probes/slow-starter";
let home: string;
beforeEach(() => void (home = mkdtempSync(join(tmpdir(), "workbook-suggested-"))));
afterEach(() => {
  vi.restoreAllMocks();
  rmSync(home, { recursive: true });
});

const read = (name: string): string => readFileSync(join(home, name), "utf8");

function typed(line: string, directory = "."): Promise<WorkbookResult> {
  vi.spyOn(process, "stdin", "get").mockReturnValue(Readable.from(["echo opened\n"]) as typeof process.stdin);
  const words = line.match(/'[^']*'|\S+/g)!.map((word) => word.replaceAll("'", ""));
  return runWorkbook(join(home, directory), words);
}

/** Runs the first suggestion in a text that matches `pattern`, and requires this exit code. Returns its output. */
async function follow(text: string, pattern: string, code: number, directory?: string): Promise<string> {
  const line = new RegExp(`\\bworkbook(?:\\.mjs)? (${pattern}[^\`"\\n]*)`).exec(text)?.[1];
  if (line === undefined) throw new Error(`no "workbook ${pattern}" in: ${text}`);
  const ran = await typed(line, directory);
  expect(ran.code, `${line}\n${ran.error}${ran.out}`).toBe(code);
  return ran.out;
}

test("the project has all its points in its default directory, although it has an overlay named after a stage", async () => {
  const { out } = await typed("start project project --stage 8 --solution");
  const report = await follow(out, "grade", 0);
  expect(report.match(/^[✓✗] \S+/gm)).toEqual(["✓ project/staging"]);
  await follow(read("project/task.md"), "grade", 0, "project");
  expect(await typed("grade . --locked workbook.lock.json", "project")).toMatchObject({ code: 0, error: "" });
});

test.each([LAB, `${LAB} 'my work'`, "probes/quiz", "first-steps", "project/open", "project --stage 1"])(
  "the solution from `start %s` passes",
  async (words) => {
    expect(await follow((await typed(`start ${words} --solution`)).out, "grade", 0)).not.toContain("✗");
  },
);

test.each([LAB, "project"])("the untouched %s can be explored, and its failure repeated and entered", async (id) => {
  const report = await follow((await typed(`start ${id}`)).out, "grade", 1);
  await follow(report, "grade", 1);
  expect(await follow(report, "shell", 0)).toContain("opened");
  await follow(read(`${id}/task.md`), "grade", 1, id);
  expect(await follow(read(`${id}/task.md`), "shell", 0, id)).toContain("opened");
});

test("a project moves on, takes a checkpoint, goes back and plays its year", async () => {
  await typed("start project --stage 1 --solution");
  const { out } = await typed("next project");
  expect(await follow(out, "grade[^`\\n]* --year", 1)).toContain("The year");
  await follow(out, "grade(?!.*--year)", 1);
  await follow(read("project/README.md"), "next", 0, "project");
  const own = read("project/deploy/web.yaml");
  const offer = await follow(read("project/README.md"), "checkpoint", 0, "project");
  const taken = await follow(offer, "checkpoint", 0, "project");
  expect(read("project/deploy/web.yaml")).not.toBe(own);
  await follow(taken, "checkpoint", 0, "project");
  expect(read("project/deploy/web.yaml")).toBe(own);
});

test("an assignment is graded from outside, from inside and in a class, and can be pinned again", async () => {
  const { out } = await typed(`start ${LAB} project --stage 1 --solution --assignment week`);
  await follow(read("week/README.md"), "grade", 0, "week");
  const lock = "week/workbook.lock.json";
  writeFileSync(join(home, lock), read(lock).replace(/"[\da-f]{16}"/, '"0000000000000000"'));
  await follow((await typed(`grade week --locked ${lock}`)).error, "lock", 0);
  await follow(out, "grade", 0);
  await typed(`start ${LAB} project --stage 1 --assignment own`);
  mkdirSync(join(home, "class"));
  renameSync(join(home, "week"), join(home, "class/Ada L"));
  expect(await follow((await typed("grade class --class --locked own")).out, "grade", 0)).toContain(LAB);
});

test.each([
  ["incident work --seed 1", "task.md"],
  ["exam ckad work --seed 1", "tasks.md"],
])("`%s` is graded and opened", async (line, task) => {
  const { out } = await typed(line);
  await follow(out, "grade", 1);
  await follow(read(`work/${task}`), "grade", 1, "work");
  expect(await follow(out, "shell", 0)).toContain("opened");
  expect(await follow(read(`work/${task}`), "shell", 0, "work")).toContain("opened");
});

test("a learner's own paper is opened, and then needs no name", async () => {
  await typed("start paper/ckad --assignment week --seed-per-learner");
  const directory = `week/paper/${readdirSync(join(home, "week/paper"))[0]}`;
  const task = read(`${directory}/task.md`).replace("--learner NAME", "--learner 'Ada L' --save");
  expect(await follow(task, "shell --learner", 0, directory)).toContain("opened");
  expect(await typed("shell", directory)).toMatchObject({ code: 0, out: expect.stringContaining("opened") });
  await follow(read("week/README.md"), "grade", 1, "week");
});

test("a report for one learner suggests commands that repeat that learner's failure", async () => {
  await typed(`start ${LAB} --assignment week --seed-per-learner`);
  const { out } = await typed("grade week --locked week/workbook.lock.json --learner 'Ada L'");
  const entry = /workbook shell.*/.exec(out)![0];
  expect(await follow(out, "grade", 1)).toContain(entry);
  expect(await follow(out, "shell", 0)).toContain("opened");
});

test("the options that a drill suggests lead to a pass, with the patch beside the input", async () => {
  writeFileSync(join(home, "web.yaml"), HARDENED.replace(/.*startupProbe.*\n/, ""));
  const drill = "drill . --drill slow-start";
  const { out } = await typed(drill);
  const [save, apply] = out.replaceAll("FILE", "fixes.yaml").match(/--\S+\s+fixes\.yaml/g)!;
  expect(await typed(`${drill} ${save}`)).toMatchObject({ code: 1 });
  expect(await typed(`${drill} ${apply}`)).toMatchObject({ code: 0, out: expect.stringContaining("1 passed") });
});

test("a teacher's new lab is verified, handed out and graded", async () => {
  await follow((await typed("new labs/mine")).out, "verify", 0);
  const report = await follow((await typed("start custom/mine --labs labs")).out, "grade", 1);
  await follow(report, "grade", 1);
  await follow(report, "shell", 0);
  await follow(read("custom/mine/task.md"), "grade", 1, "custom/mine");
  expect(await follow(read("custom/mine/task.md"), "shell", 0, "custom/mine")).toContain("opened");
});

test("a teacher's project needs no options but the suggested ones", async () => {
  const labs = join(import.meta.dirname, "../../test/released/stored-0.5.0/labs/cafe");
  await follow((await typed(`start custom/cafe --stage 1 --solution --labs '${labs}'`)).out, "grade", 0);
  const moved = await follow(read("custom/cafe/README.md"), "next", 0, "custom/cafe");
  expect(await follow(moved, "grade[^`\\n]* --year", 1, "custom/cafe")).toContain("The year");
  await follow(read("custom/cafe/task.md"), "grade", 1, "custom/cafe");
});

test("errors suggest commands that work", async () => {
  expect(await follow((await typed("start nothing/known")).error, "list", 0)).toContain(LAB);
  expect(await follow((await typed("grade")).error.replace("LAB", LAB), "start", 0)).toContain(LAB);
});
