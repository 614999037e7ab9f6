// What an author and a teacher are told when they leave the manual's main path.
import { appendFileSync, cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pointsOf } from "@workbook/labs";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { levelsNamed } from "../../src/cli/exercises/series-named.ts";
import { runWorkbook } from "./run-workbook.ts";

const home = mkdtempSync(join(tmpdir(), "workbook-messages-"));
const typed = (line: string) => runWorkbook(home, line.split(" "));
const read = (name: string) => readFileSync(join(home, name), "utf8");
const edit = (name: string, from: string | RegExp, to: string) =>
  writeFileSync(join(home, name), read(name).replace(from, to));
const copy = (from: string, to: string) => cpSync(join(home, from), join(home, to), { recursive: true });
const gradeSuggestedIn = (text: string) => /workbook (grade [^`,\n]*)/.exec(text)?.[1] ?? "";
afterAll(() => rmSync(home, { recursive: true }));

describe("an author's series of one level, which is worth one point", () => {
  const LEVEL = "labs/goodbye/drag-the-pause";
  const printed = { new: "", start: "" };

  beforeAll(async () => {
    printed.new = (await typed("new labs/goodbye --example small-series")).out;
    rmSync(join(home, "labs/goodbye/write-the-hook"), { recursive: true });
    printed.start = (await typed("start custom/goodbye/series play --labs labs")).out;
  });

  test("`new` names a schema that exists", () => {
    const [, url = ""] = /\$schema=(\S+)/.exec(printed.new) ?? [];
    expect(JSON.parse(readFileSync(new URL(url), "utf8"))).toHaveProperty("properties.level");
  });

  test("`next` suggests a grade that finds the level", async () => {
    const line = gradeSuggestedIn((await typed("next play")).out);
    expect(await typed(line), line).toMatchObject({ code: 1, error: "" });
  });

  test("one of anything is singular", async () => {
    const assigned = await typed(
      "start custom/goodbye/series --assignment week --labs labs --weight custom/goodbye/series=1",
    );
    expect(printed.start).toContain("1 level to");
    expect(assigned.out).toContain("worth 1 point to");
    expect((await typed("lock week/workbook.lock.json")).out).toMatch(/has 1 point\.\n0 of 1 pinned lab updated/);
    expect((await typed("list")).out).not.toMatch(/ 1 (?:points|levels|questions)/);
  });

  test("`lock` counts a reworded lab as updated, once", async () => {
    appendFileSync(join(home, LEVEL, "task.md"), "\nTake your time.\n");
    const line = "lock play/workbook.lock.json --labs labs";
    expect((await typed(line)).out).toMatch(/^custom\/drag-the-pause: updated[^]*1 of 1/);
    expect(read("play/.labs/drag-the-pause/task.md")).toContain("Take your time.");
    expect((await typed(line)).out).toContain("0 of 1");
  });
});

test("`verify` warns of an application that only the picture names", async () => {
  await typed("new drawn --example write-a-deployment");
  edit("drawn/lab.yaml", /^picture:.*\n(?: .*\n)*/m, "");
  appendFileSync(join(home, "drawn/lab.yaml"), "picture: { view: apps, apps: [{ name: api }, { name: nowhere }] }\n");
  appendFileSync(join(home, "drawn/task.md"), "\nThere is nowhere to go.\n");
  rmSync(join(home, "drawn/cases.yaml"));
  const { code, error } = await typed("verify --labs drawn");
  expect([code, error.match(/(?<=application ")\w+/g)]).toEqual([0, ["nowhere"]]);
});

test("`next` in a quiz says how to answer it", async () => {
  await typed("start probes/quiz quiz");
  const { code, error } = await typed("next quiz");
  expect([code, error]).toEqual([2, expect.stringContaining("answers.yaml")]);
  expect(await typed(gradeSuggestedIn(error))).toMatchObject({ code: 1, error: "" });
  expect((await typed("shell --lab probes/quiz")).error).toContain("is a quiz");
});

test("the list has the points of a series", async () => {
  const points = levelsNamed("etcd/series").reduce((sum, level) => sum + pointsOf(level), 0);
  expect((await typed("list")).out).toMatch(new RegExp(`etcd/series +${points} points +\\d+ min +\\d levels\\n`));
});

test("a weighted quiz says that it is scaled, and still counts as untouched", async () => {
  await typed("start probes/quiz etcd/quiz --assignment weighted --weight probes/quiz=5");
  expect(read("weighted/probes/quiz/answers.yaml")).toMatch(/^# .*one point\.\n# .*scaled to 5 points\.\n/);
  expect(read("weighted/etcd/quiz/answers.yaml")).not.toContain("scaled to");
  expect((await typed("grade weighted --reporter csv")).out).toContain("untouched: probes/quiz");
});

test("feedback has a file's error under its lab", async () => {
  await typed("start first-steps/fix-two-pods probes/quiz --assignment two");
  copy("two", "slips/ada");
  writeFileSync(
    join(home, "slips/ada/first-steps/fix-two-pods/workbook.yaml"),
    "lab: first-steps/fix-two-pods\nversion: 99\n",
  );
  await typed("grade slips --class --locked two/workbook.lock.json --reporter feedback=reports");
  expect(read("reports/ada.txt")).toMatch(/✗ first-steps\/fix-two-pods .*\n {2}\S+workbook\.yaml.*\n\n○ probes\/quiz/);
});
