import {
  begin,
  grade,
  isPrediction,
  type Lab,
  prepare,
  type Prepared,
  type Report,
  type Submission,
} from "@workbook/labs";
import { type Begin, checkedDrawing } from "../../src/pictures/worker/lab-picture/checked.ts";
import type { RunRequest, Sighting } from "../../src/runtime/protocol/lab-picture.ts";

/** For the tests of single drawings: the run of a report's first failure, or else of its pass. */
export function requestFor(lab: Lab, submission: Submission, { findings }: Report): RunRequest {
  const failure = findings.find(
    ({ id, passed, blockedBy }) =>
      !passed && blockedBy === undefined && !isPrediction(lab.checks.find((check) => check.id === id)),
  );
  return { submission, failure };
}

export function beginIn(lab: Lab, prepared: Prepared): Begin {
  return (submission) => begin(lab, submission, { seed: lab.seed, count: 1 }, prepared);
}

export function drawReport(
  lab: Lab,
  prepared: Prepared,
  submission: Submission,
  report: Report & { seen?: readonly Sighting[] },
) {
  return checkedDrawing(lab, beginIn(lab, prepared), requestFor(lab, submission, report), report.seen);
}

/** The data of the picture for files that fail within `count` schedules. */
export function drawFailure(lab: Lab, files: Submission["files"], count: number): unknown {
  const submission = { ...lab.solution, files };
  const prepared = prepare(lab);
  const result = drawReport(lab, prepared, submission, grade(lab, submission, { prepared, count }));
  return result?.kind === "failed" ? result.drawing.snapshot.pictures[0] : {};
}
