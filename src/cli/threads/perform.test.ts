import { type Lab, labOf } from "@workbook/labs";
import { expect, onTestFinished, test, vi } from "vitest";
import { perform } from "./perform.ts";

test("the time that a lab takes to prepare does not count against an answer", () => {
  const lab = labOf("probes/four-mechanisms") as Lab;
  let seconds = 0;
  const usage = (): NodeJS.CpuUsage => ({ user: seconds * 1_000_000, system: 0 });
  vi.spyOn(performance, "now").mockImplementation(() => seconds * 1000);
  vi.spyOn(process, "threadCpuUsage").mockImplementation(usage);
  Object.assign(lab, { prepare: () => void (seconds += 60) });
  onTestFinished(() => {
    vi.restoreAllMocks();
    Reflect.deleteProperty(lab, "prepare");
  });
  const task = {
    kind: "grade",
    lab: lab.id,
    submission: lab.solution,
    seed: lab.seed,
    count: 11,
    cpuSeconds: 5,
  } as const;
  expect(perform(task, () => {})).toMatchObject({ report: { passed: true }, durationMs: 0 });
  expect(seconds).toBe(60);
});

test.each([
  [10, undefined],
  [11, "CpuSecondsMax -1"],
])("a right answer that is out of time after 10 of %i schedules has the limit %s", (count, limit) => {
  const { id: lab, solution: submission, seed } = labOf("probes/four-mechanisms") as Lab;
  const outcome = perform({ kind: "grade", lab, submission, seed, count, cpuSeconds: -1 }, () => {});
  expect(outcome.kind === "graded" && outcome.report.limit).toBe(limit);
});
