// What the command line of 0.4.0 wrote. stored-0.4.0/README.md says what these files must show.
import { cpSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import type { GradeDocument } from "../../src/cli/results/grade-document.ts";
import { runWorkbook } from "../cli/run-workbook.ts";

// The class and the two bulk downloads have much of their work in common.

const copy = mkdtempSync(join(tmpdir(), "workbook-released-"));
cpSync(join(import.meta.dirname, "../released/stored-0.4.0"), copy, { recursive: true });
afterAll(() => rmSync(copy, { recursive: true }));

const read = (name: string): string => readFileSync(join(copy, name), "utf8");
const typed = (line: string) => runWorkbook(copy, line.split(" "));
const scores = (report: string) =>
  (JSON.parse(report) as GradeDocument).labs.map(({ id, points, maxPoints, paper, draw }) => ({
    score: `${id} ${points}/${maxPoints}`,
    drawn: draw?.id,
    tasks: paper?.tasks.map((task) => task.points),
  }));

test.each(["probes.slow-starter.recording.json", "drill/replays/deployment_api_rollout.json"])(
  "%s replays, and names the engine that wrote it",
  async (file) => {
    const error = expect.stringContaining("recorded by engine 0.4.0");
    expect(await typed(`replay ${file}`)).toMatchObject({ code: 0, error });
  },
);

test("the incident and the paper keep their points", async () => {
  const [incident] = scores((await typed("grade incident --reporter json")).out);
  expect(incident?.score).toBe("incident/880bwdcpm4yykfmav8y9 10/10");
  const [paper] = scores((await typed("grade exam --reporter json")).out);
  expect([paper?.score, paper?.tasks?.slice(0, 3)]).toEqual(["paper/cks 17/100", [6, 5, 3]]);
});

test("the drill's report keeps its keys and ids, and its patch makes the drills pass", async () => {
  const drill = "drill drill/app --images drill/images.yaml";
  const { code, out } = await typed(`${drill} --reporter json`);
  const names = (report: string): readonly string[] => report.match(/"id": "[^"]+"|"\w+":/g) ?? [];
  expect([code, names(out)]).toEqual([1, expect.arrayContaining([...names(read("drill/report.json"))])]);
  expect(await typed(`${drill} --patch drill/fixes.yaml`)).toMatchObject({ code: 0 });
});

describe("after an update of the lock file", () => {
  const LOCKED = "--locked assignment/workbook.lock.json";
  beforeAll(() => typed("lock assignment/workbook.lock.json"));

  test("the learner has the same incident, paper and gradebook", async () => {
    const { code, out } = await typed(`grade class --class ${LOCKED} --reporter json --reporter csv=new.csv`);
    expect([code, new Set(scores(out))]).toEqual([1, new Set(scores(read("grade.json")))]);
    expect(read("new.csv")).toBe(read("gradebook.csv"));
  });

  test("with zeros for missing work, Canvas gets the same files, and the gradebook marks untouched work", async () => {
    const reporters = "--canvas-assignment 7006 --zero-missing --reporter canvas --reporter csv=new.csv";
    const ran = await typed(`grade lms/canvas-submissions.zip --roster lms/canvas-export.csv ${LOCKED} ${reporters}`);
    expect(ran).toMatchObject({ code: 1, out: read("lms/canvas-import.csv") });
    const notes = (incident: string) => `untouched: probes/quiz; untouched: paper/ckad-qb1qa92mec6bm6; ${incident}`;
    expect(read("new.csv")).toBe(read("lms/canvas-gradebook.csv").replace(/(?<=jgarcia.*,146,")incident/, notes));
  });

  test("with zeros for missing work, Moodle gets the same file", async () => {
    const line = `grade lms/moodle-submissions.zip --roster lms/moodle-worksheet.csv ${LOCKED} --reporter moodle --zero-missing`;
    expect(await typed(line)).toMatchObject({ code: 1, out: read("lms/moodle-import.csv") });
  });
});
