// What holds of all labs together. The tests of each lab are in `test/labs/test-lab.ts`.
import { spawnSync } from "node:child_process";
import { globSync, readFileSync } from "node:fs";
import {
  begin,
  chapters,
  grade,
  isFinished,
  type Lab,
  labOf,
  labs,
  pinnedDigestOf,
  reportOf,
  starterOf,
  step,
  storyOf,
} from "@workbook/labs";
import { describe, expect, test } from "vitest";
import { parseDocument } from "yaml";
import { simulatedOnlyReason } from "../../labs/model/simulated-only.ts";
import { top } from "../structure/tree.ts";
import { labIds } from "./load.ts";
import { listMissingThings } from "./named-things.ts";
import { readRecorded } from "./verdicts.ts";

test("every lab has a directory with recorded verdicts (npm run verdicts -- LAB)", () => {
  expect(labIds().filter((id) => readRecorded(id) !== undefined)).toEqual(labs.map(({ id }) => id).toSorted());
});

test("no lab's text names a file that the lab lacks, or a table or figure of its chapter", () => {
  expect(labs.flatMap((lab) => listMissingThings(lab).map((thing) => `${lab.id}: ${thing}`))).toEqual([]);
});

test("a real cluster can grade some labs", () => {
  expect(labs.filter((lab) => simulatedOnlyReason(lab) === undefined).length).toBeGreaterThanOrEqual(17);
});

test("no key is set twice, because the second would hide the first", () => {
  const files = globSync(`${top}/labs/chapters/**/{lab,cases,quiz,misconceptions,en}.yaml`);
  expect(files.length).toBeGreaterThan(labs.length);
  expect(files.filter((file) => parseDocument(readFileSync(file, "utf8")).errors.length > 0)).toEqual([]);
});

test("another process, with another time zone and locale, gets the same digests", () => {
  const some = labs.filter(({ id }) => /slow-starter|run-a-pod|crash-the-leader|two-teams/.test(id));
  const args = [
    "src/cli/bin.mjs",
    "verify",
    "--repeat",
    "2",
    "--threads",
    "1",
    ...some.flatMap(({ id }) => ["--lab", id]),
  ];
  const env = { ...process.env, TZ: "Asia/Kathmandu", LC_ALL: "tr_TR.UTF-8" };
  const { stdout } = spawnSync(process.execPath, args, { cwd: top, env, encoding: "utf8" });
  const lines = some.map((lab) => `✓ ${lab.id}  2 runs, one digest: ${pinnedDigestOf(lab)}`);
  expect(lines).toHaveLength(4);
  expect(stdout.trim().split("\n").toSorted()).toEqual(lines.toSorted());
});

describe("a grade in steps", () => {
  const lab = labOf("probes/slow-starter") as Lab;

  test("is the grade in one go", () => {
    const seeds = { seed: 5, count: 7 };
    let grading = begin(lab, lab.solution, seeds);
    while (!isFinished(grading)) grading = step(grading, 2);
    expect(reportOf(grading)).toEqual(grade(lab, lab.solution, seeds));
  });

  test("reports how far it is", () => {
    const shares: number[] = [];
    grade(lab, lab.solution, { count: 40, progress: (share) => shares.push(share) });
    expect(shares.at(-1)).toBe(1);
  });

  test("a failing answer gets its smallest story, told in five events at most", () => {
    const report = grade(lab, starterOf(lab), { count: 3 });
    const smallest = report.failingSchedule?.smallest ?? {};
    expect(smallest).toEqual({ hangAfterSeconds: 35, secondStartSeconds: 40, startSeconds: 40 });
    const story = storyOf(report);
    expect(story.length).toBeGreaterThan(1);
    expect(story.length).toBeLessThanOrEqual(5);
    expect(story.join("\n")).toContain("failed liveness probe");
  });

  test("stops when enough schedules have failed, but not because of a wrong prediction", () => {
    expect(grade(lab, starterOf(lab), { count: 60 }).schedules).toEqual({ run: 20, passed: 0 });
    const guessed = { ...lab.solution, answers: { restarts: "never" } };
    const report = grade(lab, guessed, { count: 60 });
    expect(report.schedules).toEqual({ run: 60, passed: 60 });
    expect(report.findings.filter((finding) => !finding.passed).map((finding) => finding.reason)).toEqual([
      "prediction/never",
    ]);
    expect(report.failingSchedule).toBeUndefined();
  });

  test("a manifest that the cluster refuses fails every check with the cluster's words", () => {
    const files = { "app.yaml": "apiVersion: apps/v1\nkind: Deployment\nmetadata: { name: app }\nspec: {}\n" };
    const report = grade(lab, { ...lab.solution, files }, { count: 2 });
    expect(new Set(report.findings.map((finding) => finding.reason))).toEqual(new Set(["hand-in-failed"]));
  });
});

test("every lab belongs to a chapter", () => {
  const ids = chapters.map((chapter) => chapter.id);
  expect(labs.filter((lab) => !ids.includes(lab.id.split("/")[0] ?? ""))).toEqual([]);
});
