// What the command line of 0.11.0 wrote.
import { execFileSync } from "node:child_process";
import { appendFileSync, cpSync, mkdirSync, mkdtempDisposableSync, readFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { runWorkbook } from "../cli/run-workbook.ts";
import { top } from "../structure/tree.ts";

const home = mkdtempDisposableSync(join(tmpdir(), "workbook-released-"));
const typed = (line: string) => runWorkbook(home.path, line.split(" "));
beforeAll(() => {
  cpSync(join(top, "test/released/stored-0.11.0"), home.path, { recursive: true });
  for (const name of ["played", "reports"]) {
    mkdirSync(join(home.path, name));
    execFileSync("tar", ["-xzf", `${name}.tar.gz`, "-C", name], { cwd: home.path });
  }
});
afterAll(() => home.remove());

const GRADE_CLASS = "grade class --class --locked handout/workbook.lock.json";

test("a quiz that was handed out without its key is graded with the teacher's key and salt", async () => {
  const { code, out } = await typed(GRADE_CLASS);
  expect(code).toBe(1);
  expect(out).toMatch(/ada\b.*4\D+4/);
  expect(out).toMatch(/ben\b.*1\D+4/);
});

test("a gradebook is replaced only while it matches its checksum", async () => {
  const line = `${GRADE_CLASS} --reporter csv=reports/gradebook.csv --reporter feedback=reports/feedback`;
  const gradebook = join(home.path, "reports/gradebook.csv");
  expect((await typed(line)).code).toBe(1);
  appendFileSync(gradebook, "a note\n");
  expect((await typed(line)).code).toBe(2);
  expect(readFileSync(gradebook, "utf8")).toContain("a note");
});

test("a played directory keeps its progress and its learner", async () => {
  const { out } = await typed("next played");
  expect(out).toContain("catch-it-terminating");
  expect(out).toContain("--learner ada");
});

test("a baseline accepts a contradiction", async () => {
  const line = "drill drill/app --images drill/images.yaml --drill rollout --baseline drill/baseline.yaml";
  expect((await typed(line)).code).toBe(0);
});
