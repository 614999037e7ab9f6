import { advance } from "@workbook/engine";
import { isPrediction } from "@workbook/labs";
import { expect } from "vitest";
import type { TrialGrader } from "../../labs/verify/trial-grader.ts";
import { liveDrawing } from "../../src/pictures/worker/lab-picture/live.ts";
import type { KnownAnswer } from "./known-answers.ts";

/** A level with `draws: cluster` shows no test run, so the learner's cluster must show whatever a check has found. */
export function expectLiveVerdict(grader: TrialGrader, { name, submission }: Pick<KnownAnswer, "name" | "submission">) {
  const { lab, prepared, begin, grade } = grader;
  const goals = new Set(lab.checks.filter((check) => !isPrediction(check)).map(({ id }) => id));
  const hasFailed = grade(submission).findings.some(({ id, passed }) => goals.has(id) && !passed);
  const judged = advance(begin(submission).staged.world, { for: lab.play.lengthMillis({}) });
  expect.soft(liveDrawing(lab, [prepared.start, judged])?.showsTrouble, name).toBe(hasFailed);
}
