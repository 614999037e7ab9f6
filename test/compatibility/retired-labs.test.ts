// Lock files and work of earlier releases name labs that have left the book.
import { execFileSync } from "node:child_process";
import { cpSync, existsSync, globSync, mkdirSync } from "node:fs";
import { join } from "node:path";
import { isRetired, labs } from "@workbook/labs";
import { expect, test, vi } from "vitest";
import { desk } from "../cli/desk.ts";

vi.mock(import("../../src/cli/play/watch.ts"), () => ({ playCourse: () => Promise.resolve(0) }));

const LOCK = "assignment/workbook.lock.json";
const CLASS = `class --class --locked ${LOCK}`;
const OPTIONAL = "termination/not-ready-yet";

function storedBy(release: string) {
  const at = desk();
  cpSync(join(import.meta.dirname, `../released/stored-${release}`), at.home, { recursive: true });
  const contents = () => globSync("{class,assignment}/**/*.{yaml,json,sh}", { cwd: at.home }).map(at.read);
  return { ...at, contents };
}

test("no lab of the book has a retired id", () => {
  expect(labs.filter(({ id }) => isRetired(id))).toEqual([]);
});

test.each(["0.9.0", "0.10.0"])("a lock file of %s with optional labs is graded as it is", async (release) => {
  const { grade, contents } = storedBy(release);
  const before = contents();
  const { code, learners, labs: results, invalid, notices } = await grade(CLASS);
  expect([code, invalid]).toEqual([1, []]);
  expect(learners).toMatchObject([{ name: "ada", points: 5, maxPoints: 24 }, { maxPoints: 24 }]);
  expect(results.filter(({ id }) => isRetired(id))).toEqual([]);
  expect(notices).toContainEqual(expect.stringMatching(new RegExp(`${OPTIONAL}.*0da00265`)));
  expect(contents()).toEqual(before);
});

test("a lock file that requires a retired lab stops the grade, until the new total is accepted", async () => {
  const { run, grade, read } = storedBy("0.8.0");
  const stopped = { code: 2, error: expect.stringMatching(/components\/lights-out.* lock assignment.*0da00265/) };
  for (const args of [CLASS, `${CLASS} --lab components/series`, `${CLASS} --lab interview`, "assignment/components"])
    expect(await grade(args)).toMatchObject(stopped);
  expect(await grade(`${CLASS} --lab components/undying-pod`)).toMatchObject({ code: 1, invalid: [] });

  expect((await run(`lock ${LOCK} --labs labs`)).out).toMatch(/components\/lights-out has left the book/);
  expect(read(LOCK)).not.toMatch(/lights-out|retired/);
  const { code, invalid, learners, notices } = await grade(CLASS);
  expect([code, invalid]).toEqual([1, []]);
  // The stored gradebook gives Ada 7, of which a retired level earned 1.
  expect(learners).toMatchObject([{ points: 6 }, { points: 5 }]);
  expect(notices).toContainEqual(expect.stringContaining("components/be-the-scheduler, components/lights-out"));
});

test("a weight of a retired lab goes with its pin", async () => {
  const { run, editLock, grade } = storedBy("0.9.0");
  editLock("assignment", { optional: [], weights: { [OPTIONAL]: 10, "termination/save-the-requests": 4 } });
  await run(`lock ${LOCK}`);
  expect(await grade("assignment")).toMatchObject({ code: 1, maxPoints: 26 });
});

test.each([
  `grade class/ada/${OPTIONAL}`,
  `grade class/ada --lab ${OPTIONAL}`,
  `start ${OPTIONAL} new`,
  `shell class/ada/${OPTIONAL}`,
  `hint class/ada/${OPTIONAL}`,
])("`%s` says where the lab still is", async (line) => {
  const { run, home } = storedBy("0.9.0");
  expect(await run(line)).toMatchObject({ code: 2, error: expect.stringMatching(/left the book.*0da00265/) });
  expect(existsSync(join(home, "new"))).toBe(false);
});

test("a played directory lists the labs that are offered, and --update drops a required one that is not", async () => {
  const { run, read, home, editLock } = storedBy("0.9.0");
  mkdirSync(join(home, "mine"));
  execFileSync("tar", ["-xzf", "watched.tar.gz", "-C", "mine"], { cwd: home });
  editLock("mine", { optional: [] });
  expect((await run("list mine")).out).toContain("2 of 8 solved");
  await run("play mine --update");
  expect(read("mine/workbook.lock.json")).not.toContain(OPTIONAL);
  expect(read(`mine/${OPTIONAL}/workbook.yaml`)).toContain(OPTIONAL);
});
